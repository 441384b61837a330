// Go templates' built-in functions, except `and` and `or`, which the engine evaluates lazily.
import { byteLengthOf } from '#lib/byte-text.ts';
import { queryEscape } from '../go/go-text.ts';
import { show, sprint, sprintf } from './format.ts';
import {
  CallError,
  func,
  goType,
  isDict,
  isList,
  isNil,
  isTrue,
  variadic,
  type Funcs,
  type Value,
} from './values.ts';

const htmlEscapes: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&#34;',
  "'": '&#39;',
};
const escapeJs = (c: string): string =>
  `\\'"`.includes(c)
    ? `\\${c}`
    : `\\u${c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;

export const builtins: Funcs = {
  len: func(['any'], lengthOf),
  index: variadic(['any'], 'any', (value, keys) => {
    if (isNil(value)) throw new CallError('index of untyped nil');
    return keys.reduce(indexed, value);
  }),
  slice: variadic(['any'], 'int', (value, [from = 0n, to]) => {
    if (!isList(value) && typeof value !== 'string')
      throw new CallError(`can't slice item of type ${goType(value)}`);

    const end = to ?? BigInt(value.length);
    if (end > value.length || from < 0 || from > end)
      throw new CallError(`index out of range: ${end > value.length ? end : from}`);
    return value.slice(Number(from), Number(end));
  }),
  print: variadic([], 'any', sprint),
  println: variadic([], 'any', (args) => `${args.map(show).join(' ')}\n`),
  printf: variadic(['string'], 'any', sprintf),
  eq: variadic(['any'], 'any', (a, others) => {
    if (others.length === 0) throw new CallError('missing argument for comparison');
    return others.some((b) => isEqual(a, b));
  }),
  ne: func(['any', 'any'], (a, b) => !isEqual(a, b)),
  lt: func(['any', 'any'], isLess),
  le: func(['any', 'any'], (a, b) => isLess(a, b) || a === b),
  gt: func(['any', 'any'], (a, b) => !isLess(a, b) && a !== b),
  ge: func(['any', 'any'], (a, b) => !isLess(a, b)),
  not: func(['any'], (value) => !isTrue(value)),
  html: variadic([], 'any', (args) => sprint(args).replace(/[&<>"']/g, (c) => htmlEscapes[c] ?? c)),
  js: variadic([], 'any', (args) => sprint(args).replace(/[\\'"<>&=\n\r\t\0]/g, escapeJs)),
  urlquery: variadic([], 'any', (args) => queryEscape(sprint(args))),
};

/** The integers in these errors are nearly always literals, which are ints. */
const operandType = (value: Value): string => (typeof value === 'bigint' ? 'int' : goType(value));

function lengthOf(value: Value): bigint {
  if (value === undefined) throw new CallError('reflect: call of reflect.Value.Type on zero Value');
  if (value === null) throw new CallError('len of nil pointer');
  if (typeof value === 'string') return BigInt(byteLengthOf(value));
  if (isDict(value)) return BigInt(value.size);
  if (isList(value)) return BigInt(value.length);
  throw new CallError(`len of type ${goType(value)}`);
}

function indexed(value: Value, key: Value): Value {
  if (isList(value) || typeof value === 'string') {
    if (typeof key !== 'bigint')
      throw new CallError(
        `cannot index slice/array with ${isNil(key) ? 'nil' : `type ${goType(key)}`}`,
      );
    if (key < 0 || key >= value.length)
      throw new CallError(
        Number(key) === value.length
          ? 'reflect: slice index out of range'
          : `index out of range: ${key}`,
      );
    return isList(value) ? value[Number(key)] : BigInt(value.charCodeAt(Number(key)));
  }

  if (isNil(value)) throw new CallError('index of nil pointer');
  if (!isDict(value)) throw new CallError(`can't index item of type ${goType(value)}`);
  if (typeof key !== 'string')
    throw new CallError(`value has type ${operandType(key)}; should be string`);
  return value.get(key) ?? null;
}

function requireAlike(a: Value, b: Value): void {
  if (typeof a !== typeof b)
    throw new CallError(
      `incompatible types for comparison: ${operandType(a)} and ${operandType(b)}`,
    );
}

function isEqual(a: Value, b: Value): boolean {
  if (isNil(a) || isNil(b)) return isNil(a) && isNil(b);
  requireAlike(a, b);
  if (typeof a === 'object') throw new CallError(`non-comparable type ${show(a)}: ${goType(a)}`);
  return a === b;
}

function isLess(a: Value, b: Value): boolean {
  if (isNil(a) || isNil(b) || typeof a === 'object' || typeof b === 'object')
    throw new CallError('invalid type for comparison');
  requireAlike(a, b);
  if (typeof a === 'boolean') throw new CallError('invalid type for comparison');
  return a < b;
}
