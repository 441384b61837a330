// Reads a nested value by its path.

/** Undefined if any step of the path is missing. */
export const valueAt = (object: unknown, path: readonly (string | number)[]): unknown =>
  path.reduce<unknown>(
    (value, step) => (value as Readonly<Record<string, unknown>> | null | undefined)?.[step],
    object,
  );
