// The commonly used part of bash's history expansion: `!!`, `!$`, `!12`, and `!kub` as a whole
// line.

/** Quoted and escaped parts come first, so that a `!` inside them is skipped. */
const outsideQuotes = /\\.|\$!|'[^']*'?|"(?:\\.|[^"\\])*"?|![!$]|!\d+|^![A-Za-z][\w.-]*/gs;
const insideDoubleQuotes = /\\.|\$!|![!$]/gs;
const word = /(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^\s\\'"])+/gs;

function findEvent(event: string, history: readonly string[]): string | undefined {
  if (event === '!') return history.at(-1);
  if (event === '$') return history.at(-1)?.match(word)?.at(-1);
  if (/^\d/.test(event)) return history[Number(event) - 1];
  return history.findLast((line) => line.startsWith(event));
}

/**
 * Expands the line's references to `history` (oldest first). `missing` is the first reference that
 * matches no entry; bash then runs nothing.
 */
export function expandHistory(
  line: string,
  history: readonly string[],
): { readonly text: string; readonly missing: string | undefined } {
  let missing: string | undefined;

  function expand(part: string): string {
    if (part.startsWith('"')) return part.replace(insideDoubleQuotes, expand);
    if (!part.startsWith('!')) return part;

    const found = findEvent(part.slice(1), history);
    if (found === undefined) missing ??= part;
    return found ?? part;
  }

  const text = line.replace(outsideQuotes, expand);
  return { text, missing };
}
