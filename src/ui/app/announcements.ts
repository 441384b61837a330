// Decides which of the sentences on the screen a screen reader gets, and when.

/** A sentence that is on the screen. */
export interface Shown {
  readonly source: string;
  readonly text: string;
  /** The user has asked for it, or for what it tells, so it doesn't wait for its turn. */
  readonly isAnswer: boolean;
  /** It comes back between other sentences, as a countdown's caption does, and isn't news then. */
  readonly recurs?: boolean;
}

/** About 240 words a minute. */
const msPerCharacter = 40;
const minGapMs = 2500;
const memoryMs = 60_000;

/** A countdown or a counter isn't news each time it moves. The digit in a name such as `w2` is. */
const gistOf = ({ text, isAnswer }: Shown): string =>
  isAnswer ? text : text.replaceAll(/(?<![\w-])\d[\d.,:]*/g, '#');

export class Announcements {
  private readonly spoken = new Map<string, string>();
  private recent: readonly { readonly gist: string; readonly atMs: number }[] = [];
  private freeAtMs = 0;

  /**
   * Returns what to say now, if anything. `shown` has the most important first. Nothing is queued,
   * so a sentence that leaves the screen before its turn is never spoken.
   */
  next(shown: readonly Shown[], nowMs: number): string | undefined {
    for (const source of this.spoken.keys())
      if (!shown.some((each) => each.source === source)) this.spoken.delete(source);

    const known = new Set(this.spoken.values());
    this.recent = this.recent.filter(({ atMs }) => nowMs - atMs < memoryMs);

    const isRepeat = (each: Shown) =>
      each.recurs === true && this.recent.some(({ gist }) => gist === gistOf(each));
    const news = shown.find((each) => !known.has(gistOf(each)) && !isRepeat(each));
    if (news === undefined || (!news.isAnswer && nowMs < this.freeAtMs)) return undefined;

    this.spoken.set(news.source, gistOf(news));
    this.recent = [...this.recent, { gist: gistOf(news), atMs: nowMs }];
    this.freeAtMs = nowMs + Math.max(minGapMs, news.text.length * msPerCharacter);
    return news.text;
  }
}
