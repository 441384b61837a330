// Copies an object with more fields, for code that runs for every request or pod.

/**
 * `{ ...base, ...more }`. In Node 20, a literal that starts with a spread and then adds a key
 * creates a new hidden class every time: it takes ten times as long, and slows down all code that
 * reads the object. V8 stops doing that here, where it sees many shapes.
 */
export function merged<Base extends object, const More extends object>(
  base: Base | undefined,
  more: More,
): Base & More {
  return { ...base, ...more } as Base & More;
}
