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
  return app.workloads.some(
    (each) => each.ref === workload && !workloadState(app, each).isUnserved,
  );
}

/** The first outage that began within `period`, up to `now`. */
export function findDowntime(
  { timeline, faults }: DowntimeSources,
  workload: Ref,
  period: Interval,
  now: Snapshot,
): Interval | undefined {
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
  // A Service without a ready pod falls back on those that are terminating.
  const fromMs = changes.find(
    (atMs) => atMs < period.toMs && !isServedAt(atMs, ['ready', 'terminating']),
  );
  if (fromMs === undefined) return undefined;

  return { fromMs, toMs: changes.find((atMs) => atMs > fromMs && isServedAt(atMs)) ?? now.atMs };
}
