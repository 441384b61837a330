// Converts wildcard patterns (the shell's `*`, SQL's `%`) to regular expressions that cannot hang.

/**
 * Joins the expressions between wildcards; `any` matches one character of a wildcard. Every piece
 * but the last takes its first occurrence and keeps it. A lookahead does that, because JavaScript
 * never backtracks into one.
 */
export function joinWildcards(pieces: readonly string[], any = '[^]'): string {
  const [first = '', ...rest] = pieces;
  const last = rest.pop();
  const middle = rest.map((piece, at) => `(?=(${any}*?${piece}))(?:\\${at + 1})`).join('');
  return last === undefined ? first : `${first}${middle}${any}*${last}`;
}
