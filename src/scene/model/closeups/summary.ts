// The close-up at the end of every story. `story/conclusion.ts` builds it.
import type { Sentence } from '#text/text.ts';
import type { Ref } from '../catalog.ts';

/** What one actor did. Its cause is the nearest row above it with a smaller depth. */
export interface SummaryRow {
  readonly depth: number;
  readonly actor: string;
  readonly sentence: Sentence;
  readonly objects: readonly Ref[];
  /** The time from the input to the row's first effect. */
  readonly afterMs: number;
  /** The time to its last effect. */
  readonly untilMs?: number;
  /** The 1-based number of the step that described it. */
  readonly step: number | undefined;
}

export interface SummaryModel {
  readonly name: 'summary';
  readonly rows: readonly SummaryRow[];
  /** The definitions of the story's terms, each marked `**like this**`. */
  readonly terms?: readonly Sentence[];
  /** The headlines of the diagnosis. */
  readonly problems: readonly Sentence[];
  /** There were more effects than could be kept. */
  readonly isIncomplete: boolean;
}
