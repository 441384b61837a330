// Base class of expected errors, such as a conflict or a lost connection. It captures no stack
// trace, because that is expensive.
export class PlainError extends Error {
  constructor(message?: string) {
    const engine = Error as { stackTraceLimit?: number };
    const limit = engine.stackTraceLimit;
    engine.stackTraceLimit = 0;
    super(message);
    if (limit !== undefined) engine.stackTraceLimit = limit;
  }
}
