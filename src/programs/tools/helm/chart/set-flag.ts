// The syntax of `--set`: `a.b=1,list[0].name=x,hosts={a,b},escaped\.key=y`.
import { isDict, isList, type Dict, type Value } from '#lang/template/values.ts';
import { HelmError } from '../errors.ts';

const maxIndex = 65536;
const unescaped = (text: string): string => text.replace(/\\(.)/gs, '$1');

/** `--set` recognizes booleans, null and integers without a leading zero. `1.5` stays a string. */
export function typedValue(text: string): Value {
  if (/^(true|false)$/i.test(text)) return text.toLowerCase() === 'true';
  if (/^null$/i.test(text)) return null;
  return /^(0|[+-]?[1-9]\d{0,17})$/.test(text) ? BigInt(text) : text;
}

function withValue(
  owner: Value,
  [step, ...rest]: readonly (string | number)[],
  value: Value,
): Value {
  if (step === undefined) return value;
  if (typeof step === 'string') {
    const dict = isDict(owner) ? owner : new Map<string, Value>();
    return dict.set(step, withValue(dict.get(step), rest, value));
  }

  const list = isList(owner) ? owner : [];
  return Array.from({ length: Math.max(list.length, step + 1) }, (_, at) =>
    at === step ? withValue(list[at], rest, value) : (list[at] ?? null),
  );
}

/** Mutates `values`. `key` is a path such as `a.b[0].c`. */
export function setValue(values: Dict, key: string, value: Value, flag: string): void {
  const steps = [...key.matchAll(/\[(\d+)\]|(?:\\.|[^.[\\])+/gs)].map(([name, index]) =>
    index === undefined ? unescaped(name) : Number(index),
  );
  const tooLarge = steps.find((step) => typeof step === 'number' && step > maxIndex);
  if (tooLarge !== undefined)
    throw new HelmError(
      `failed parsing --${flag} data: index of ${tooLarge} is greater than maximum supported index of ${maxIndex}`,
    );
  withValue(values, steps, value);
}

/** Applies one flag's assignments to `values`. `read` converts a string to a value. */
export function applyAssignments(
  values: Dict,
  line: string,
  flag: string,
  read: (text: string) => Value,
): void {
  const assignment =
    /((?:\\.|[^=,\\])*)(?:=(?:\{((?:\\.|[^}\\])*)\}|((?:\\.|[^,\\])*)))?(?:,|\\?$)/gsy;

  for (const [whole, key = '', list, scalar] of line.matchAll(assignment)) {
    if (whole === '') continue;
    if (list === undefined && scalar === undefined)
      throw new HelmError(`failed parsing --${flag} data: key "${key}" has no value`);

    const items = list?.split(/(?<!\\),/).map((item) => read(unescaped(item)));
    setValue(values, key, items ?? read(unescaped(scalar ?? '')), flag);
  }
}
