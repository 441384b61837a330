// Copies an object with additional fields, for code that runs on every request or pod.

/**
 * Equivalent to `{ ...base, ...more }`. In Node 20, a literal that starts with a spread and then
 * adds a key creates a new hidden class every time. That takes ten times as long, and slows down
 * all code that reads the object. V8 doesn't do that here, because this call site sees many shapes.
 */
export function merged<Base extends object, const More extends object>(
  base: Base | undefined,
  more: More,
): Base & More {
  return { ...base, ...more } as Base & More;
}
