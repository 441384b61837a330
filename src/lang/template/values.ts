// The values that templates work on, and the typed functions that they call.
import { ascending } from '#lib/order.ts';

/**
 * A `bigint` is any of Go's integers and a `number` is a float64. `null` is a nil inside a map or
 * list, and `undefined` is no value at all. They differ as in Go: a field of `null` is an error,
 * and a field of `undefined` is `undefined`.
 */
export type Value =
  | undefined
  | null
  | boolean
  | string
  | bigint
  | number
  | readonly Value[]
  | Dict
  | Struct;
export type Dict = Map<string, Value>;

export class Struct {
  readonly type: string;
  readonly fields: Dict;
  /** The result of its String method. */
  readonly text: string;

  constructor(type: string, text: string, fields: Readonly<Record<string, Value>> = {}) {
    this.type = type;
    this.text = text;
    this.fields = dictOf(fields);
  }
}

export const dictOf = (entries: Readonly<Record<string, Value>>): Dict =>
  new Map(Object.entries(entries));
export const isDict = (value: Value): value is Dict => value instanceof Map;
export const isList = (value: Value): value is readonly Value[] => Array.isArray(value);
export const isNil = (value: Value): value is null | undefined =>
  value === undefined || value === null;
export const sortedEntries = (dict: Dict): [string, Value][] =>
  [...dict].sort(([a], [b]) => ascending(a, b));

export function isTrue(value: Value): boolean {
  if (isList(value)) return value.length > 0;
  return isDict(value) ? value.size > 0 : Boolean(value);
}

/** The name that `%T` prints. */
export function goType(value: Value): string {
  if (isNil(value)) return '<nil>';
  if (isList(value)) return '[]interface {}';
  if (isDict(value)) return 'map[string]interface {}';
  if (value instanceof Struct) return value.type;
  if (typeof value === 'bigint') return 'int64';
  if (typeof value === 'number') return 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Kubernetes decodes an integer as an int64, and encoding/json as a float64. */
export function fromJson(json: unknown, wholeNumbers: 'int64' | 'float64'): Value {
  if (Array.isArray(json)) return json.map((item) => fromJson(item, wholeNumbers));
  if (typeof json === 'number')
    return wholeNumbers === 'int64' && Number.isInteger(json) ? BigInt(json) : json;
  if (typeof json === 'string' || typeof json === 'boolean') return json;
  if (typeof json !== 'object' || json === null) return null;

  const entries = Object.entries(json).filter(([, item]) => item !== undefined);
  return new Map(entries.map(([key, item]) => [key, fromJson(item, wholeNumbers)]));
}

export function toJson(value: Value): unknown {
  if (isList(value)) return value.map(toJson);
  if (isDict(value))
    return Object.fromEntries([...value].map(([key, item]) => [key, toJson(item)]));
  if (value instanceof Struct) return value.fields.size > 0 ? toJson(value.fields) : value.text;
  return typeof value === 'bigint' ? Number(value) : (value ?? null);
}

interface ParameterTypes {
  string: string;
  int: bigint;
  bool: boolean;
  map: Dict;
  any: Value;
}
export type Parameter = keyof ParameterTypes;
type Arguments<P extends readonly Parameter[]> = { [I in keyof P]: ParameterTypes[P[I]] };

/** The engine checks the arguments against `parameters` and `rest` before the call. */
export interface Func {
  readonly parameters: readonly Parameter[];
  readonly rest?: Parameter;
  call(args: readonly Value[]): Value;
}
export type Funcs = Readonly<Record<string, Func>>;

/** An error raised by a function itself. The engine adds the call's position. */
export class CallError extends Error {}

export function func<const P extends readonly Parameter[]>(
  parameters: P,
  body: (...args: Arguments<P>) => Value,
): Func {
  return { parameters, call: (args) => body(...(args as Arguments<P>)) };
}

/** `body` receives the arguments that follow `parameters` as one list. */
export function variadic<const P extends readonly Parameter[], R extends Parameter>(
  parameters: P,
  rest: R,
  body: (...args: [...Arguments<P>, ParameterTypes[R][]]) => Value,
): Func {
  const grouped = (args: readonly Value[]): Value[] => [
    ...args.slice(0, parameters.length),
    args.slice(parameters.length),
  ];

  return { parameters, rest, call: (args) => body(...(grouped(args) as Parameters<typeof body>)) };
}

const methodsByOwner = new WeakMap<object, Funcs>();

/** Gives a map, list or struct the methods of a named Go type. */
export function withMethods<T extends object>(owner: T, methods: Funcs): T {
  methodsByOwner.set(owner, methods);
  return owner;
}

/** A copy of a map or list keeps the methods of the original. */
export function deepCopy<T extends Value>(value: T): T;
export function deepCopy(value: Value): Value {
  if (!isList(value) && !isDict(value)) return value;

  const copy = isList(value)
    ? value.map(deepCopy)
    : new Map([...value].map(([key, item]) => [key, deepCopy(item)]));
  const methods = methodsByOwner.get(value);
  return methods === undefined ? copy : withMethods(copy, methods);
}

export function methodOf(owner: Value, name: string): Func | undefined {
  const methods =
    typeof owner === 'object' && owner !== null ? methodsByOwner.get(owner) : undefined;

  return methods !== undefined && Object.hasOwn(methods, name) ? methods[name] : undefined;
}
