// The regular expressions of grep, sed and awk.
import { compilePerlPattern, type Pattern } from '#lang/regex/perl-pattern.ts';

export type { Pattern };

/** Throws an Error with a user-facing message. */
export function compilePattern(source: string, ignoresCase = false): Pattern {
  const pattern = compilePerlPattern(source, ignoresCase);
  if ('problem' in pattern) throw new Error(`bad regex '${source}': ${pattern.problem}`);
  return pattern;
}

/** The text before, between and after the matches. */
export function splitAt(
  text: string,
  matches: readonly { readonly start: number; readonly end: number }[],
): string[] {
  return [0, ...matches.map(({ end }) => end)].map((from, at) =>
    text.slice(from, matches[at]?.start),
  );
}
