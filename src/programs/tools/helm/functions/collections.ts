// Sprig's functions for lists, dictionaries, defaults and types.
import { show } from '#lang/template/format.ts';
import {
  CallError,
  deepCopy,
  func,
  goType,
  isDict,
  isList,
  isNil,
  isTrue,
  sortedEntries,
  Struct,
  variadic,
} from '#lang/template/values.ts';
import type { Dict, Func, Funcs, Value } from '#lang/template/values.ts';
import { toInteger } from './numbers.ts';

function kindOf(value: Value): string {
  if (isNil(value)) return 'invalid';
  if (isList(value)) return 'slice';
  if (isDict(value)) return 'map';
  return value instanceof Struct ? 'struct' : goType(value);
}

/** The engine has one kind of integer, so it matches both type names. */
const isNamed = (asked: string, name: string): boolean =>
  name === asked || (name === 'int64' && asked === 'int');

function listOf(value: Value): readonly Value[] {
  if (isList(value)) return value;
  if (isNil(value))
    throw new CallError('runtime error: invalid memory address or nil pointer dereference');
  throw new CallError(`Cannot use type ${kindOf(value)} as a list`);
}

function isDeepEqual(a: Value, b: Value): boolean {
  if (isList(a) && isList(b))
    return a.length === b.length && a.every((item, at) => isDeepEqual(item, b[at]));
  if (isDict(a) && isDict(b))
    return (
      a.size === b.size &&
      [...a].every(([key, item]) => b.has(key) && isDeepEqual(item, b.get(key)))
    );
  return (a ?? null) === (b ?? null);
}

/** Mutates `target`. Without `overwrites`, the source fills in only missing or empty values. */
function merge(target: Dict, source: Dict, overwrites: boolean): Dict {
  for (const [key, value] of source) {
    const present = target.get(key);
    if (isDict(present) && isDict(value)) merge(present, value, overwrites);
    else if (overwrites || (!isTrue(present) && !isNil(value))) target.set(key, value);
  }

  return target;
}

function dig(args: readonly Value[]): Value {
  if (args.length < 3) throw new CallError('dig needs at least three arguments');

  let value = args.at(-1);
  for (const key of args.slice(0, -2).map(show)) {
    if (!isDict(value))
      throw new CallError(
        `interface conversion: interface {} is ${goType(value)}, not map[string]interface {}`,
      );
    if (!value.has(key)) return args.at(-2);
    value = value.get(key);
  }

  return value;
}

function pairs(items: readonly Value[]): Dict {
  const dict: Dict = new Map();
  for (let at = 0; at < items.length; at += 2)
    dict.set(show(items[at]), at + 1 < items.length ? (items[at + 1] ?? null) : '');
  return dict;
}

const ofList = (body: (list: readonly Value[]) => Value): Func =>
  func(['any'], (list) => body(listOf(list)));
const has = (list: readonly Value[], wanted: Value): boolean =>
  list.some((item) => isDeepEqual(item, wanted));
const list = variadic([], 'any', (items) => items.map((item) => item ?? null));
const append = func(['any', 'any'], (items, item) => [...listOf(items), item]);

export const collectionFunctions: Funcs = {
  default: variadic(['any'], 'any', (fallback, [given]) => (isTrue(given) ? given : fallback)),
  empty: func(['any'], (value) => !isTrue(value)),
  coalesce: variadic([], 'any', (values) => values.find(isTrue)),
  all: variadic([], 'any', (values) => values.every(isTrue)),
  any: variadic([], 'any', (values) => values.some(isTrue)),
  ternary: func(['any', 'any', 'bool'], (yes, no, condition) => (condition ? yes : no)),
  typeOf: func(['any'], goType),
  kindOf: func(['any'], kindOf),
  typeIs: func(['string', 'any'], (name, value) => isNamed(name, goType(value))),
  typeIsLike: func(['string', 'any'], (name, value) => isNamed(name, goType(value))),
  kindIs: func(['string', 'any'], (name, value) => isNamed(name, kindOf(value))),
  deepEqual: func(['any', 'any'], isDeepEqual),
  deepCopy: func(['any'], deepCopy),

  list,
  tuple: list,
  append,
  push: append,
  prepend: func(['any', 'any'], (items, item) => [item, ...listOf(items)]),
  concat: variadic([], 'any', (lists) => lists.flatMap(listOf)),
  first: ofList((items) => items[0]),
  last: ofList((items) => items.at(-1)),
  rest: ofList((items) => items.slice(1)),
  initial: ofList((items) => items.slice(0, -1)),
  reverse: ofList((items) => items.toReversed()),
  compact: ofList((items) => items.filter(isTrue)),
  uniq: ofList((items) => items.filter((item, at) => !has(items.slice(0, at), item))),
  without: variadic(['any'], 'any', (items, unwanted) =>
    listOf(items).filter((item) => !has(unwanted, item)),
  ),
  has: func(['any', 'any'], (wanted, items) => !isNil(items) && has(listOf(items), wanted)),
  slice: variadic(['any'], 'any', (items, bounds) =>
    listOf(items).slice(...bounds.map((bound) => Number(toInteger(bound)))),
  ),

  dict: variadic([], 'any', pairs),
  get: func(['map', 'string'], (dict, key) => (dict.has(key) ? dict.get(key) : '')),
  set: func(['map', 'string', 'any'], (dict, key, value) => dict.set(key, value ?? null)),
  unset: func(['map', 'string'], (dict, key) => {
    dict.delete(key);
    return dict;
  }),
  hasKey: func(['map', 'string'], (dict, key) => dict.has(key)),
  // Go returns keys and values in random order. Here they are sorted.
  keys: variadic([], 'map', (dicts) => dicts.flatMap((dict) => [...dict.keys()].sort())),
  values: func(['map'], (dict) => sortedEntries(dict).map(([, value]) => value)),
  pluck: variadic(['string'], 'map', (key, dicts) =>
    dicts.filter((dict) => dict.has(key)).map((dict) => dict.get(key)),
  ),
  pick: variadic(
    ['map'],
    'string',
    (dict, keys) => new Map([...dict].filter(([key]) => keys.includes(key))),
  ),
  omit: variadic(
    ['map'],
    'string',
    (dict, keys) => new Map([...dict].filter(([key]) => !keys.includes(key))),
  ),
  merge: variadic(['map'], 'map', (target, sources) =>
    sources.reduce((all, source) => merge(all, source, false), target),
  ),
  mergeOverwrite: variadic(['map'], 'map', (target, sources) =>
    sources.reduce((all, source) => merge(all, source, true), target),
  ),
  dig: variadic([], 'any', dig),
};
