// Chooses the Ctrl-K results for a query. The best come first.

export interface Entry {
  readonly title: string;
  /** Its kind: `Deployment default`, `Lesson`. */
  readonly about: string;
  /** An object's labels, such as `app=web`. */
  readonly labels?: readonly string[];
  readonly run: () => void;
}

export interface Query {
  readonly text: string;
  /** Enter was pressed before there was a result. The best one is chosen once it has loaded. */
  readonly isEntered?: boolean;
}

/** While Hangul is being composed, that key only completes a syllable. */
export const isEnter = ({ key, isComposing }: KeyboardEvent): boolean =>
  key === 'Enter' && !isComposing;

/**
 * Every word must be in the title, the description or a label. Exact titles rank first, then titles
 * that begin with a word.
 */
export function findEntries(
  entries: readonly Entry[],
  text: string,
): readonly { readonly entry: Entry; readonly label?: string | undefined }[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const found = entries.flatMap((entry) => {
    const title = entry.title.toLowerCase();
    const rest = words.filter((word) => !`${title} ${entry.about.toLowerCase()}`.includes(word));
    const labels = rest.map((word) =>
      entry.labels?.find((label) => label.toLowerCase().includes(word)),
    );
    const rank =
      Number(words.includes(title)) +
      Number(words.some((word) => title.startsWith(word))) -
      rest.length;

    return labels.includes(undefined) ? [] : [{ entry, label: labels[0], rank }];
  });

  return found.toSorted((a, b) => b.rank - a.rank);
}
