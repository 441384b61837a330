// A value that changes over a run, stored as the moments at which it changed.
import { sameData } from './diff.ts';

/** Shows the scene just before an event. Virtual times have a resolution of microseconds. */
export const justBeforeMs = 0.0001;

/** The value from this virtual time until the next change. Undefined while its subject doesn't exist. */
export interface Change<T> {
  readonly atMs: number;
  readonly value: T | undefined;
}

/** Oldest first. It's a plain array, because a large cluster has thousands. */
export type Series<T> = Change<T>[];

const maxChanges = 2000;

/** Records the value, unless it's unchanged. A full series loses the briefest of its older values. */
export function record<T>(series: Series<T>, atMs: number, value: T | undefined): void {
  if (series.at(-1)?.atMs === atMs) series.pop();
  if (sameData(series.at(-1)?.value, value)) return;
  if (series.push({ atMs, value }) <= maxChanges) return;

  const lengthAt = (at: number) => (series[at + 1]?.atMs ?? 0) - (series[at]?.atMs ?? 0);
  const older = Array.from({ length: maxChanges >> 1 }, (_, at) => at + 1);
  const briefest = older.sort((a, b) => lengthAt(a) - lengthAt(b)).slice(0, maxChanges >> 2);
  for (const at of briefest.sort((a, b) => b - a)) series.splice(at, 1);
}

export const valueAt = <T>(series: readonly Change<T>[], atMs: number): T | undefined =>
  series.findLast((change) => change.atMs <= atMs)?.value;
