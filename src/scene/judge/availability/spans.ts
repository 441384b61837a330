// Turns recorded changes into the bars of a lane.
import { sameData } from '../../record/diff.ts';
import type { Interval } from '../../record/request-counts.ts';
import type { Change } from '../../record/series.ts';
import type { Lane, State } from './timeline.ts';
import type { Sentence } from '#text/text.ts';

/** A bar's look, with its labels from the longest to the shortest. */
export const state = (tone: State['tone'], ...labels: Sentence[]): State => ({ tone, labels });

export const timesOf = (...series: readonly (readonly Change<unknown>[])[]): readonly number[] =>
  series.flatMap((changes) => changes.map(({ atMs }) => atMs));

export const edgesOf = (intervals: readonly Interval[]): readonly number[] =>
  intervals.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);

/**
 * Divides a range at `times`, and reads the value at the start of each part. Neighbors with equal
 * values are joined, and parts without a value are left out.
 */
export function spansOf<T extends object>(
  range: Interval,
  times: readonly number[],
  read: (atMs: number) => T | undefined,
): readonly (T & Interval)[] {
  const inside = times.filter((atMs) => atMs > range.fromMs && atMs < range.toMs);
  const starts = [range.fromMs, ...new Set(inside.sort((a, b) => a - b))];

  const spans: (T & { fromMs: number; toMs: number })[] = [];
  let previous: T | undefined;
  for (const [at, fromMs] of starts.entries()) {
    const value = read(fromMs);
    const toMs = starts[at + 1] ?? range.toMs;
    const last = spans.at(-1);
    if (value !== undefined && last !== undefined && sameData(previous, value)) last.toMs = toMs;
    else if (value !== undefined) spans.push({ ...value, fromMs, toMs });
    previous = value;
  }

  return spans;
}

/** When these lanes' states change within a range. A metric's readings don't count. */
export function changesIn(lanes: readonly Lane[], range: Interval): readonly number[] {
  return lanes
    .flatMap((lane) => (lane.kind === 'states' ? edgesOf(lane.spans) : []))
    .filter((atMs) => atMs > range.fromMs && atMs < range.toMs);
}
