// Assertions for bugs in Terrarium itself. A failed one stops the run, and the caller prints the
// seed.

export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure';
}

export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message);
}
