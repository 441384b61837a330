// `-o go-template`: Go's templates with the two functions that kubectl adds.
import { decodeBase64 } from '#lib/base64.ts';
import { ParseError } from '#lang/template/lexer.ts';
import { Templates } from '#lang/template/template.ts';
import {
  fromJson,
  func,
  isDict,
  isList,
  variadic,
  type Funcs,
  type Value,
} from '#lang/template/values.ts';
import { CommandError } from '../errors.ts';

function member(owner: Value, key: Value): Value {
  if (isList(owner)) return owner[Number(key)];
  return isDict(owner) ? owner.get(String(key)) : undefined;
}

const functions: Funcs = {
  exists: variadic(['any'], 'any', (value, keys) => keys.reduce(member, value) !== undefined),
  base64decode: func(['string'], (text) => decodeBase64(text) ?? ''),
};

/** The returned function throws ExecError. */
export function compileGoTemplate(
  text: string,
  allowsMissingKeys: boolean,
): (object: unknown) => string {
  const templates = new Templates(functions, allowsMissingKeys ? 'default' : 'error');
  try {
    templates.add('output', text);
  } catch (error) {
    throw error instanceof ParseError
      ? new CommandError(`error parsing template ${text}, ${error.message}`)
      : error;
  }

  return (object) => {
    templates.steps = 0;
    return templates.execute('output', fromJson(object, 'int64'));
  };
}
