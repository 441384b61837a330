// Bounded caches for pure functions. They affect speed and memory but never results, so all worlds
// in a process may share them.

/**
 * Caches `compute` by its argument, and clears the cache after `limit` entries. Callers share the
 * results and must not mutate them.
 */
export function memoize<Key extends string | number, Result>(
  compute: (key: Key) => Result,
  limit = 1024,
): (key: Key) => Result {
  const results = new Map<Key, Result>();
  return (key) => {
    const known = results.get(key);
    if (known !== undefined) return known;

    const result = compute(key);
    if (results.size >= limit) results.clear();
    results.set(key, result);
    return result;
  };
}

/** Caches `compute` by the identity of its immutable argument. */
export function memoizeByIdentity<Key extends object, Result>(
  compute: (key: Key) => Result,
): (key: Key) => Result {
  const results = new IdentityCache<Result>();
  return (key) => results.get(key) ?? results.set(key, compute(key));
}

const parseShared = memoize((text: string): unknown => JSON.parse(text));

/**
 * Interns a small JSON value, so that all callers with an equal value share one copy. Use it for
 * values that thousands of pods would each store.
 */
export const shared = <Value extends object>(value: Value): Value =>
  parseShared(JSON.stringify(value)) as Value;

const maxIdentities = 1 << 15;

/**
 * A WeakMap that resets when it's full. A large one slows down every lookup and every garbage
 * collection.
 */
export class IdentityCache<Value> {
  private values = new WeakMap<object, Value>();
  private writes = 0;

  get(key: object): Value | undefined {
    return this.values.get(key);
  }

  /** Returns `value`. */
  set(key: object, value: Value): Value {
    if (++this.writes % maxIdentities === 0) this.values = new WeakMap();
    this.values.set(key, value);
    return value;
  }
}
