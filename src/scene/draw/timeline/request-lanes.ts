// A visited Service's lane: its answered and failed requests, and each run of failures.
import { defineTexts, verbatim } from '#text/text.ts';
import {
  joinRuns,
  lengthOf,
  longestRequestMs,
  overlaps,
  sumOf,
} from '../../record/request-counts.ts';
import type { FailureRun, Interval } from '../../record/request-counts.ts';
import { valueAt } from '../../record/series.ts';
import type { Visited } from '../../record/visits.ts';
import type { RequestLane } from '../../judge/availability/timeline.ts';

const texts = defineTexts('timeline.requests', {
  rate: { zero: 'stopped', one: '1 per second', other: '{{count}} per second' },
});

export interface RequestAxis extends Interval {
  readonly folds: readonly Interval[];
  /** About how many bars there is room for. */
  readonly bars: number;
  readonly nowMs: number;
}

/** The runs of failures within a range, whoever they belong to. */
export function runsIn({ counts }: Visited, range: Interval): readonly FailureRun[] {
  return joinRuns(counts.losses)
    .filter((run) => overlaps(run, range))
    .map((run) => {
      const fromMs = Math.max(run.fromMs, range.fromMs);
      const toMs = Math.min(run.toMs, Math.ceil(range.toMs / 1000) * 1000);
      const isWhole = toMs - fromMs === lengthOf(run);
      return isWhole ? run : { fromMs, toMs, failed: counts.between({ fromMs, toMs }).failed };
    })
    .filter(({ failed }) => failed > 0);
}

/** Bars of equal length in whole seconds, and one for each fold. */
function divide({ fromMs, toMs, folds, bars }: RequestAxis): readonly Interval[] {
  const barMs = 1000 * Math.ceil((toMs - fromMs - sumOf(folds, lengthOf)) / bars / 1000);
  const parts: Interval[] = [];
  for (let atMs = fromMs; atMs < toMs;) {
    const fold = folds.find((each) => each.toMs > atMs);
    const endMs = fold?.fromMs === atMs ? fold.toMs : Math.min(atMs + barMs, fold?.fromMs ?? toMs);
    parts.push({ fromMs: atMs, toMs: endMs });
    atMs = endMs;
  }

  return parts;
}

/** Those of the `disruptions` during which every request was answered are marked as such. */
export function requestLane(
  visited: Visited,
  axis: RequestAxis,
  disruptions: readonly Interval[],
): RequestLane {
  const { namespace, name, counts, rate } = visited;
  const runs = runsIn(visited, axis);
  const clean = disruptions
    .filter((each) => overlaps(each, axis))
    .map((each) => ({ ...each, ...counts.between(each) }))
    .filter(({ ok, failed }) => ok > 0 && failed === 0);

  return {
    kind: 'requests',
    id: `requests/${namespace}/${name}`,
    name: verbatim(name),
    note: texts.rate({ count: valueAt(rate, axis.toMs) ?? 0 }),
    buckets: divide(axis)
      .map((part) => ({ ...part, ...counts.between(part) }))
      .filter(({ ok, failed }) => ok + failed > 0),
    isFailing: (runs.at(-1)?.toMs ?? 0) > axis.nowMs - longestRequestMs,
    runs: [...runs, ...joinRuns(clean, 0)].sort((a, b) => a.fromMs - b.fromMs),
  };
}
