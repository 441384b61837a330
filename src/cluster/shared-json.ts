// JSON that writes equal parts only once. A boot snapshot contains each etcd object several times,
// and its objects share most of their parts.
import { assert } from '#kernel/assert.ts';

/** Strings shorter than this are smaller than a reference. */
const minSharedLength = 40;
/**
 * References to nearby parts are relative. That makes them repeat, so the text compresses 13%
 * better.
 */
const maxRelativeDistance = 30;

/**
 * Serializes an object as a list of its distinct parts, children first and the object itself last.
 * Inside a part, `[n]` refers to part n, and `[-n]` to the part n places earlier. Like JSON, it
 * omits undefined fields. Asserts that JSON would lose nothing else.
 */
export function stringifyShared(root: object): string {
  const indexes = new Map<string, number>();
  const written: string[] = [];

  function refer(part: unknown): readonly [number] {
    const text = JSON.stringify(part);
    if (!indexes.has(text)) {
      written.push(stringifyPart(part, indexes.size));
      indexes.set(text, indexes.size);
    }

    return [indexes.get(text) as number];
  }

  function encode(value: unknown): unknown {
    if (typeof value === 'string') return value.length < minSharedLength ? value : refer(value);
    if (value === null || typeof value === 'boolean' || Number.isFinite(value)) return value;
    if (Array.isArray(value)) return refer(value.map(encode));
    assert(isPlainObject(value), 'a value cannot be written as JSON');

    const fields = Object.entries(value).filter(([, field]) => field !== undefined);
    return refer(Object.fromEntries(fields.map(([name, field]) => [name, encode(field)])));
  }

  encode(root);
  return `[${written.join(',')}]`;
}

function stringifyPart(part: unknown, index: number): string {
  return JSON.stringify(part, (_name, value: unknown) => {
    if (value === part || !Array.isArray(value)) return value;

    const distance = index - (value[0] as number);
    return distance <= maxRelativeDistance ? [-distance] : value;
  });
}

/**
 * Parses the output of `stringifyShared`. Equal parts share one object, so they must not be
 * modified. `revive` may replace each value that isn't an object or array.
 */
export function parseShared(text: string, revive = (value: unknown) => value): unknown {
  const parts: unknown[] = [];

  function resolve(part: Record<string, unknown>): object {
    for (const name of Object.keys(part)) {
      const field = part[name];
      part[name] = Array.isArray(field) ? parts.at(field[0] as number) : revive(field);
    }

    return part;
  }

  for (const part of JSON.parse(text) as (string | Record<string, unknown>)[])
    parts.push(typeof part === 'string' ? revive(part) : resolve(part));
  return parts.at(-1);
}

function isPlainObject(value: unknown): value is object {
  return typeof value === 'object' && Object.getPrototypeOf(value) === Object.prototype;
}
