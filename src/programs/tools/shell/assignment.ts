// The grammar of assignments: `a=1`, `a+=1`, `a=(1 2)`, alone or after `export` and similar
// builtins.
import type { Lexer } from './lexer.ts';
import { type Assignment, ShellSyntaxError, type Word } from './syntax.ts';

const declaring = new Set(['export', 'local', 'declare', 'readonly']);

/** Whether the arguments of this command may be assignments. */
export const declares = ([part]: Word): boolean =>
  part?.type === 'text' && declaring.has(part.text);

/** Consumes the next word if it is an assignment. Throws ShellSyntaxError. */
export function parseAssignment(lexer: Lexer): Assignment | undefined {
  const token = lexer.peek();
  if (token.type !== 'word') return undefined;

  const [first, ...others] = token.word;
  const match =
    first?.type === 'text' && !first.quoted ? /^([A-Za-z_]\w*)(\+?)=(.*)$/s.exec(first.text) : null;
  if (match === null) return undefined;
  lexer.next();

  const [, name = '', plus, text = ''] = match;
  const value: Word = text === '' ? others : [{ type: 'text', text, quoted: false }, ...others];
  const assignment = { name, value, appends: plus === '+' };
  return value.length === 0 && lexer.text[token.end] === '('
    ? { ...assignment, items: parseItems(lexer) }
    : assignment;
}

function parseItems(lexer: Lexer): readonly Word[] {
  const items: Word[] = [];
  lexer.next();
  for (let token = lexer.next(); token.type !== 'end'; token = lexer.next()) {
    if (token.type === 'word') items.push(token.word);
    else if (token.text === ')') return items;
    else if (token.text !== '\n')
      throw new ShellSyntaxError(`syntax error near unexpected token \`${token.text}'`);
  }

  throw new ShellSyntaxError("unexpected EOF while looking for matching `)'", true);
}
