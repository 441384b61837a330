// The edit distance between two words, for "did you mean".

/** The Levenshtein distance. */
export function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      next.push(
        Math.min(
          (next[j - 1] as number) + 1,
          (row[j] as number) + 1,
          (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1),
        ),
      );
    }

    row = next;
  }

  return row[b.length] as number;
}

/**
 * The edits that still count as a typo. Parts that both names have, such as a Helm release's name,
 * don't make the rest any more alike.
 */
function typoLimit(word: string, candidate: string): number {
  const shared = candidate.split('-');
  const { length } = word
    .split('-')
    .filter((part) => !shared.includes(part))
    .join('-');

  return word.length < 3 ? 1 : Math.max(2, Math.floor(length / 4));
}

/** The candidate that `word` is probably a typo for. */
export function findMeant(word: string, candidates: Iterable<string>): string | undefined {
  const near = [...candidates].map(
    (each) => [each, distance(word.toLowerCase(), each.toLowerCase())] as const,
  );

  return near
    .filter(([each, apart]) => each !== word && apart <= typoLimit(word, each))
    .sort(([, a], [, b]) => a - b)[0]?.[0];
}
