// The shape of the `match` close-up: a rule, and each candidate with its deciding field.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Labels } from '#api/meta/labels.ts';
import type { PodTile, Truncated } from '../pod-tile.ts';

export interface Candidate {
  readonly name: string;
  readonly pod?: PodTile;
  /** The candidate's values of the deciding field. */
  readonly values: readonly string[];
  readonly note?: Sentence | undefined;
  /** `neutral` is a candidate that the rule doesn't affect. */
  readonly verdict: 'good' | 'bad' | 'later' | 'neutral';
  /** Set if the values match but something else decides the verdict. */
  readonly valuesVerdict?: 'good';
  readonly result: Sentence;
}

export interface MatchTable {
  readonly rule?: {
    readonly kind: string;
    readonly name: string;
    /** The field's name in the API, and its values. */
    readonly field: string;
    readonly values: readonly string[];
  };
  /** The headings of the candidates and of their values. */
  readonly columns: readonly [Sentence, Sentence];
  readonly candidates: readonly Candidate[];
}

export interface MatchModel extends Omit<MatchTable, 'candidates'> {
  readonly name: 'match';
  readonly candidates: Truncated<Candidate>;
}

/** `key=value` for each label, or only for those with one of `keys`. */
export const labelTexts = (labels: Labels = {}, keys?: readonly string[]): readonly string[] =>
  Object.entries(labels)
    .filter(([key]) => keys?.includes(key) ?? true)
    .map((label) => label.join('='));

/** The words that several tables use. */
export const tableTexts = defineTexts('match.table', {
  objects: 'Objects',
  terminating: 'Terminating',
  unselected: 'Not selected',
});
