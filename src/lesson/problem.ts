// A problem in a lesson's files, reported to its author.

/** One mistake in a lesson's files, with its file and line. */
export interface Problem {
  readonly file: string;
  /** From 1; 0 when the whole file is meant. */
  readonly line: number;
  readonly message: string;
}
