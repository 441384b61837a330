// Builds the optional part of an object. API objects never have a key whose value is undefined.

/**
 * A copy without the undefined fields, in the same order: `{ name, ...definedFields({ namespace,
 * uid }) }`.
 */
export function definedFields<const T extends object>(
  fields: T,
): { [K in keyof T]?: Exclude<T[K], undefined> } {
  const defined: Record<string, unknown> = {};
  for (const key in fields) if (fields[key] !== undefined) defined[key] = fields[key];
  return defined as never;
}

/**
 * A copy without the fields that Go's `omitempty` drops: undefined, false, 0, '', and empty lists
 * and maps.
 */
export function omitEmpty<const T extends object>(
  fields: T,
): { [K in keyof T]?: Exclude<T[K], undefined | false> } {
  const kept: Record<string, unknown> = {};
  for (const key in fields) {
    const value = fields[key];
    if (value && (typeof value !== 'object' || nonEmpty(value))) kept[key] = value;
  }

  return kept as never;
}

/** The list or map itself, or undefined if it has no entries. */
export function nonEmpty<T extends object>(entries: T | undefined): T | undefined {
  return entries !== undefined && Object.keys(entries).length > 0 ? entries : undefined;
}
