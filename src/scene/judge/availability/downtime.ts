// For how long a workload had no serving pod.
import type { FaultLog } from '../../record/fault-log.ts';
import { cutOffBy } from '../../record/network-rules.ts';
import { valueAt } from '../../record/series.ts';
import type { Ref } from '../../model/catalog.ts';
import { nodesAmong } from '../../model/infrastructure.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Interval } from './timeline.ts';
import type { TimelineRecorder } from './recorder.ts';
import { edgesOf, timesOf } from './spans.ts';
import { workloadState } from '../../model/facts/workload-state.ts';

export interface DowntimeSources {
  readonly timeline: TimelineRecorder;
  readonly faults: FaultLog;
}

function isServedByFacts(workload: Ref, moment: Snapshot): boolean {
  const app = moment.application();
  const found = app.workload(workload);
  return found !== undefined && !workloadState(app, found).isUnserved;
}

/** The outages that began within `period`, up to `now`, oldest first. */
export function* findDowntimes(
  { timeline, faults }: DowntimeSources,
  workload: Ref,
  period: Interval,
  now: Snapshot,
): Iterable<Interval> {
  const pods = [...(timeline.workloads.get(workload)?.pods ?? [])];
  const nodes = nodesAmong(now.infrastructure.machines);
  const isServedAt = (atMs: number, verdicts = ['ready']) => {
    const cutOff = faults.activeAt(atMs).flatMap(({ rule }) => (rule ? cutOffBy(rule, nodes) : []));
    const up = pods.flatMap(({ states, node }) => {
      const state = valueAt(states, atMs);
      return state && !cutOff.includes(node) ? state.verdict : [];
    });
    if (up.some((verdict) => verdicts.includes(verdict))) return true;

    // A pod that is listed as not Ready may still serve. Only the facts know, and they cost a snapshot.
    return up.includes('running') && isServedByFacts(workload, now.at(atMs));
  };

  const changes = [...edgesOf(faults.all), ...timesOf(...pods.map(({ states }) => states))]
    .filter((atMs) => atMs >= period.fromMs && atMs <= now.atMs)
    .sort((a, b) => a - b);

  let fromMs: number | undefined;
  for (const atMs of changes) {
    if (fromMs === undefined) {
      // A Service without a ready pod falls back on those that are terminating.
      if (atMs < period.toMs && !isServedAt(atMs, ['ready', 'terminating'])) fromMs = atMs;
    } else if (atMs > fromMs && isServedAt(atMs)) {
      yield { fromMs, toMs: atMs };
      fromMs = undefined;
    }
  }

  if (fromMs !== undefined) yield { fromMs, toMs: now.atMs };
}
