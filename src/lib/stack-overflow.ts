// The parsers limit nesting, but a program can still build a value that is too deep or too long.

/** Firefox has an error of its own for a full stack. */
export const isOverflow = (error: unknown): error is Error =>
  error instanceof RangeError || (error instanceof Error && error.name === 'InternalError');
