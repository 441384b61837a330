// Copies optional fields without creating keys whose value is undefined.

/** The fields of `source` that are named in `keys` and defined, in the order of `keys`. */
export function pickDefined<T, K extends keyof T>(
  source: T,
  keys: readonly K[],
): { [P in K]?: Exclude<T[P], undefined> } {
  const picked: Partial<T> = {};
  for (const key of keys) if (source[key] !== undefined) picked[key] = source[key];
  return picked as never;
}
