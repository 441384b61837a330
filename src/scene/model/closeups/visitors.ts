// The visitors' requests over time, for the close-ups that draw them.
import type { Application } from '../application.ts';
import type { Ref } from '../catalog.ts';
import { ofType, type Snapshot } from '../snapshot.ts';

/** The requests that finished in the `widthMs` starting at `fromMs`. */
export interface VisitorBucket {
  readonly fromMs: number;
  readonly ok: number;
  readonly failed: number;
}

/**
 * Whether requests to a traffic client's target lead to a workload, directly or through the calls of
 * others. An address or an unknown host may be an ingress, which can lead anywhere.
 */
function leadsTo(app: Application, target: string, ref: Ref): boolean {
  const service = /^\d/.test(target) ? undefined : app.serviceNamed(target);
  if (service === undefined) return true;

  const reached = new Set(app.selectedBy(service));
  for (const workload of reached)
    for (const call of app.callsOf(workload))
      for (const next of call.service ? app.selectedBy(call.service) : []) reached.add(next);
  return [...reached].some((workload) => workload.ref === ref);
}

/** Empty buckets are omitted. With `workload`, so are the requests that don't lead to it. */
export function visitorBuckets(
  snapshot: Snapshot,
  fromMs: number,
  widthMs: number,
  workload?: Ref,
): readonly VisitorBucket[] {
  const buckets = new Map<number, VisitorBucket>();
  const seconds = ofType(snapshot.events('traffic'), 'traffic.second').filter(
    ({ data }) => workload !== undefined || snapshot.isShown(data.name),
  );
  const targets = [...new Set(seconds.map(({ data }) => data.target))].filter(
    (target) => workload === undefined || leadsTo(snapshot.application(), target, workload),
  );

  for (const { atMs, data } of seconds) {
    if (atMs <= fromMs || data.ok + data.failed === 0 || !targets.includes(data.target)) continue;

    // The event is emitted at the end of its second.
    const index = Math.ceil((atMs - fromMs) / widthMs) - 1;
    const { ok = 0, failed = 0 } = buckets.get(index) ?? {};
    buckets.set(index, {
      fromMs: fromMs + index * widthMs,
      ok: ok + data.ok,
      failed: failed + data.failed,
    });
  }

  return [...buckets.values()];
}
