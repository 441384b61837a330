// Decides which of the sentences on the screen a screen reader gets, and when.

/** A sentence that is on the screen. */
export interface Shown {
  readonly source: string;
  readonly text: string;
  /** The user has asked for it, so it doesn't wait for its turn. */
  readonly isAnswer: boolean;
}

/** About 240 words a minute. */
const msPerCharacter = 40;
const minGapMs = 2500;

/** A countdown or a counter isn't news each time it moves. The digit in a name such as `w2` is. */
const gistOf = ({ text, isAnswer }: Shown): string =>
  isAnswer ? text : text.replaceAll(/(?<![\w-])\d[\d.,:]*/g, '#');

export class Announcements {
  private readonly spoken = new Map<string, string>();
  private freeAtMs = 0;

  /**
   * Returns what to say now, if anything. `shown` has the most important first. Nothing is queued,
   * so a sentence that leaves the screen before its turn is never spoken.
   */
  next(shown: readonly Shown[], nowMs: number): string | undefined {
    for (const source of this.spoken.keys())
      if (!shown.some((each) => each.source === source)) this.spoken.delete(source);

    const known = new Set(this.spoken.values());
    const news = shown.find((each) => !known.has(gistOf(each)));
    if (news === undefined || (!news.isAnswer && nowMs < this.freeAtMs)) return undefined;

    this.spoken.set(news.source, gistOf(news));
    this.freeAtMs = nowMs + Math.max(minGapMs, news.text.length * msPerCharacter);
    return news.text;
  }
}
