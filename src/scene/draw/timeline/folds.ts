// Chooses where the time axis ends, and which quiet stretches it folds away.
import { lengthOf, sumOf, type Interval } from '../../record/request-counts.ts';

/** This much of a quiet stretch stays on either side of its fold. */
const marginMs = 5000;
const shortestFoldMs = 15_000;
const maxFolds = 6;
/** A live axis grows by about this share of its length at a time. */
const growth = 1 / 12;

/** The stretches of a range that none of the `busy` intervals touches, without their margins. */
function findQuiet(range: Interval, busy: readonly Interval[]): readonly Interval[] {
  const quiet: Interval[] = [];
  const end = { fromMs: range.toMs, toMs: range.toMs };
  let sinceMs = range.fromMs;
  for (const next of [...busy, end].sort((a, b) => a.fromMs - b.fromMs)) {
    const fromMs = Math.ceil((sinceMs + marginMs) / 1000) * 1000;
    const toMs = Math.floor((Math.min(next.fromMs, range.toMs) - marginMs) / 1000) * 1000;
    if (toMs - fromMs >= shortestFoldMs) quiet.push({ fromMs, toMs });
    sinceMs = Math.max(sinceMs, next.toMs);
  }

  return quiet;
}

/** A stretch is folded if it would otherwise be much wider than its fold. */
function findFolds(range: Interval, busy: readonly Interval[]): readonly Interval[] {
  const longest = findQuiet(range, busy)
    .toSorted((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, maxFolds);
  const restMs = lengthOf(range) - sumOf(longest, lengthOf);

  return longest.filter((each) => lengthOf(each) > restMs / 4).sort((a, b) => a.fromMs - b.fromMs);
}

/**
 * `busy` is what must stay unfolded: each change as an empty interval, and each run of failures. A
 * live axis ends a little after the present, and keeps its scale until the present gets there.
 */
export function planAxis(
  range: Interval,
  busy: readonly Interval[],
  isLive: boolean,
): Interval & { readonly folds: readonly Interval[] } {
  const folds = findFolds(range, busy);
  if (!isLive) return { ...range, folds };

  const shownMs = lengthOf(range) - sumOf(folds, lengthOf);
  let stepMs = 5000;
  while (stepMs < shownMs * growth) stepMs *= 2;

  const lastStepMs = Math.floor(range.toMs / stepMs) * stepMs;
  return {
    fromMs: range.fromMs,
    toMs: lastStepMs + stepMs,
    folds: findFolds({ fromMs: range.fromMs, toMs: lastStepMs }, busy),
  };
}
