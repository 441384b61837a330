// JSON values as jq sees them: their order, arithmetic and paths.

export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json };
export type Path = readonly Json[];

/**
 * A value and, if a filter only selected it, its path in the input. Assignments and `del` need the
 * path.
 */
export interface Item {
  readonly value: Json;
  readonly path?: Path | undefined;
}
export interface Scope {
  readonly variables: ReadonlyMap<string, Json>;
  /** The steps remaining for this run. Without a limit, a filter could block the simulation. */
  readonly budget: { steps: number };
  readonly sizes: WeakMap<object, number>;
}
export type Filter = (input: Item, scope: Scope) => Iterable<Item>;

/** A runtime error in a filter. `try` and `?` catch it. */
export class JqError extends Error {}
/** An uncatchable error: an invalid or unsupported filter. */
export class JqSyntaxError extends Error {}

export function spend({ budget }: Scope, steps = 1): void {
  budget.steps -= steps;
  if (budget.steps < 0)
    throw new JqSyntaxError('the filter takes too many steps for this simulation');
}

/** The cost in steps of copying or comparing one member. */
export const memberCost = 1 / 4;

/**
 * The number of values nested in a value, counting 8 characters as one. A part that occurs twice
 * counts twice. Measuring a new value costs steps.
 */
export function sizeOf(value: Json, scope: Scope): number {
  if (typeof value === 'string') return 1 + value.length / 8;
  if (typeof value !== 'object' || value === null) return 1;

  let size = scope.sizes.get(value);
  if (size === undefined) {
    const members = isList(value) ? value : Object.values(value);
    spend(scope, members.length * memberCost);
    size = members.reduce((sum: number, each) => sum + sizeOf(each, scope), 1);
    scope.sizes.set(value, size);
  }

  return size;
}

/** Each result costs a step, and none may be larger than the remaining steps. */
export const metered = (filter: Filter): Filter =>
  function* (input, scope) {
    for (const item of filter(input, scope)) {
      spend(scope, sizeOf(item.value, scope) > scope.budget.steps ? Infinity : 1);
      yield item;
    }
  };

export const isList = (value: Json): value is readonly Json[] => Array.isArray(value);
export const isMap = (value: Json): value is Readonly<Record<string, Json>> =>
  typeOf(value) === 'object';
export const isTrue = (value: Json): boolean => value !== null && value !== false;
export const textOf = (value: Json): string =>
  typeof value === 'string' ? value : JSON.stringify(value);
export const valuesOf = (items: Iterable<Item>): Json[] => [...items].map(({ value }) => value);

export function typeOf(value: Json): string {
  if (value === null) return 'null';
  return isList(value) ? 'array' : typeof value;
}

/** Describes a value for error messages, e.g. `string ("abc")`. */
export function describe(value: Json): string {
  const text = JSON.stringify(value);
  return `${typeOf(value)} (${text.length > 14 ? `${text.slice(0, 11)}...` : text})`;
}

const typeOrder = ['null', 'boolean', 'number', 'string', 'array', 'object'];

export function compare(a: Json, b: Json): number {
  if (typeOf(a) !== typeOf(b)) return typeOrder.indexOf(typeOf(a)) - typeOrder.indexOf(typeOf(b));
  if (isList(a) && isList(b)) {
    for (let at = 0; at < Math.min(a.length, b.length); at++) {
      const order = compare(a[at] as Json, b[at] as Json);
      if (order !== 0) return order;
    }

    return a.length - b.length;
  }

  if (!isMap(a) || !isMap(b)) return a === b ? 0 : Number((a as number) > (b as number)) * 2 - 1;

  const keys = Object.keys(a).sort();
  const valuesIn = (map: Json): Json => keys.map((key) => member(map, key));
  return compare(keys, Object.keys(b).sort()) || compare(valuesIn(a), valuesIn(b));
}

/** A key is a name, an index, or a slice `{start, end}`. */
export function member(value: Json, key: Json): Json {
  if (value === null) return null;
  if (isMap(value) && typeof key === 'string')
    return Object.hasOwn(value, key) ? (value[key] as Json) : null;
  if (isList(value) && typeof key === 'number') return value.at(key) ?? null;
  if (isMap(key) && (isList(value) || typeof value === 'string'))
    return value.slice(Number(key['start'] ?? 0), Number(key['end'] ?? value.length));
  throw new JqError(
    `Cannot index ${typeOf(value)} with ${typeof key === 'string' ? `string "${key}"` : typeOf(key)}`,
  );
}

export function keysOf(value: Json): readonly (string | number)[] {
  if (isMap(value)) return Object.keys(value);
  if (isList(value)) return [...value.keys()];
  throw new JqError(`Cannot iterate over ${describe(value)}`);
}

export const childOf = ({ value, path }: Item, key: Json): Item => ({
  value: member(value, key),
  path: path && [...path, key],
});
export const childrenOf = (item: Item): readonly Item[] =>
  keysOf(item.value).map((key) => childOf(item, key));
export const descendantsOf = (item: Item): readonly Item[] =>
  isList(item.value) || isMap(item.value)
    ? [item, ...childrenOf(item).flatMap(descendantsOf)]
    : [item];

export function pathsOf(filter: Filter, value: Json, scope: Scope): Path[] {
  return [...filter({ value, path: [] }, scope)].map((item) => {
    if (item.path === undefined)
      throw new JqError(`Invalid path expression with result ${JSON.stringify(item.value)}`);
    return item.path;
  });
}

/** Returns a copy with `next` at the path. Undefined removes the existing value. */
export function withPath(
  value: Json,
  [key, ...rest]: Path,
  next: Json | undefined,
  scope: Scope,
): Json {
  if (key === undefined) return next ?? null;

  const inner = member(value, key);
  if (next === undefined && (value === null || (rest.length > 0 && inner === null))) return value;

  const child = rest.length === 0 ? next : withPath(inner, rest, next, scope);
  if (typeof key === 'string') {
    const { [key]: _, ...others } = (value ?? {}) as Record<string, Json>;
    spend(scope, Object.keys(others).length);
    return child === undefined ? others : { ...(value as object), [key]: child };
  }

  const list = (value ?? []) as readonly Json[];
  if (typeof key !== 'number' || key > 100_000)
    throw new JqSyntaxError('assigning to a slice or a large index is not simulated');

  const at = key < 0 ? list.length + key : key;
  spend(scope, Math.max(list.length, at) * memberCost);
  if (child === undefined) return list.filter((_, index) => index !== at);
  return Array.from({ length: Math.max(list.length, at + 1) }, (_, index) =>
    index === at ? child : (list[index] ?? null),
  );
}

/** Removes from last to first, so that the other indexes stay valid. */
export const withoutPaths = (value: Json, paths: readonly Path[], scope: Scope): Json =>
  [...paths]
    .sort((a, b) => compare(b, a))
    .reduce((rest: Json, path) => withPath(rest, path, undefined, scope), value);

const verbs: Readonly<Record<string, string>> = {
  '+': 'added',
  '-': 'subtracted',
  '*': 'multiplied',
  '/': 'divided',
  '%': 'divided',
};

/** How many members an operation may touch. */
function workOf(operator: string, a: Json, b: Json, scope: Scope): number {
  if (operator === '-') return sizeOf(a, scope) * sizeOf(b, scope);
  if (verbs[operator] === undefined) return Math.min(sizeOf(a, scope), sizeOf(b, scope));
  if (operator !== '+') return sizeOf(a, scope) + sizeOf(b, scope);

  const widthOf = (value: Json): number =>
    isList(value) ? value.length : Object.keys(isMap(value) ? value : {}).length / memberCost;

  return widthOf(a) + widthOf(b);
}

export function operate(operator: string, a: Json, b: Json, scope: Scope): Json {
  spend(scope, workOf(operator, a, b, scope) * memberCost);

  const verb = verbs[operator];
  if (verb === undefined) {
    const order = compare(a, b);
    if (operator === '!=') return order !== 0;
    return operator.includes(['<', '=', '>'][Math.sign(order) + 1] as string);
  }

  const refuse = (why = ''): never => {
    throw new JqError(`${describe(a)} and ${describe(b)} cannot be ${verb}${why}`);
  };

  if (typeof a === 'number' && typeof b === 'number') {
    if (b === 0 && verb === 'divided') refuse(' because the divisor is zero');
    return (
      { '+': a + b, '-': a - b, '*': a * b, '/': a / b }[operator] ?? Math.trunc(a) % Math.trunc(b)
    );
  }

  if (operator === '+' && (a === null || b === null)) return a ?? b;
  if (typeof a === 'string' && typeof b === 'string')
    return { '+': a + b, '/': a.split(b) }[operator] ?? refuse();
  if (isList(a) && isList(b) && operator === '+') return [...a, ...b];
  if (isList(a) && isList(b) && operator === '-')
    return a.filter((each) => b.every((other) => compare(each, other) !== 0));
  if (!isMap(a) || !isMap(b) || !'+*'.includes(operator)) return refuse();

  const merge = (old: Json, next: Json): Json =>
    operator === '*' && isMap(old) && isMap(next) ? operate('*', old, next, scope) : next;

  return {
    ...a,
    ...Object.fromEntries(
      Object.entries(b).map(([key, next]) => [key, merge(member(a, key), next)]),
    ),
  };
}
