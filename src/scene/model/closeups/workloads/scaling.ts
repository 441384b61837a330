// The close-up of an autoscaler: the load, utilization against its target, and the replicas over
// time.
import type { HorizontalPodAutoscaler } from '#api/generated/autoscaling-v2.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { parseRef, refOf, type Ref } from '../../catalog.ts';
import type { Period } from './clocks.ts';
import type { Snapshot } from '../../snapshot.ts';
import { visitorBuckets } from '../visitors.ts';

export interface ScalingSubject {
  readonly name: 'scaling';
  readonly ref: Ref;
}

/** All times are virtual milliseconds. */
export interface ScalingModel {
  readonly name: 'scaling';
  readonly workload: string;
  /** `cpu` or `memory`. */
  readonly resource: string;
  /** A percentage of the pods' requests, like `use`. */
  readonly target: number;
  readonly minReplicas: number;
  readonly maxReplicas: number;
  readonly fromMs: number;
  readonly nowMs: number;
  /** Requests per second. */
  readonly load: readonly Period<number>[];
  readonly use: readonly Period<number>[];
  /** The autoscaler's desired replica count. */
  readonly replicas: readonly Period<number>[];
  /**
   * Set during the stabilization window, when fewer pods would be enough but the autoscaler is
   * still waiting.
   */
  readonly waiting: { readonly sinceMs: number; readonly durationMs: number } | undefined;
  /** The autoscaler's own message explaining why it can't get its target or metrics. */
  readonly failure: string | undefined;
}

const shownMs = 600_000;
const shortestMs = 120_000;
const loadBucketMs = 5000;
/** The default of `behavior.scaleDown.stabilizationWindowSeconds`. */
const defaultWindowSeconds = 300;

/** Returns undefined for an autoscaler that does not scale by utilization. */
export function scalingModel(
  snapshot: Snapshot,
  { ref }: ScalingSubject,
): ScalingModel | undefined {
  const { namespace, name } = parseRef(ref);
  const versions = snapshot.versions<HorizontalPodAutoscaler>(
    'HorizontalPodAutoscaler',
    namespace,
    name,
  );
  const scaler = versions.at(-1)?.object;
  const metric = scaler?.spec?.metrics?.find(
    ({ resource }) => resource?.target.averageUtilization !== undefined,
  )?.resource;
  if (scaler?.spec === undefined || metric?.target.averageUtilization === undefined)
    return undefined;

  const nowMs = snapshot.atMs;
  const fromMs = Math.min(nowMs - shortestMs, Math.max(versions[0]?.atMs ?? 0, nowMs - shownMs));

  const series = (read: (each: HorizontalPodAutoscaler) => number | undefined) =>
    versions
      .filter((_, at) => (versions[at + 1]?.atMs ?? Infinity) > fromMs)
      .flatMap(({ atMs, object }) => {
        const value = object && read(object);
        return value === undefined ? [] : [{ fromMs: Math.max(atMs, fromMs), value }];
      });
  const conditionOf = (each: HorizontalPodAutoscaler | undefined, type: string) =>
    findCondition(each?.status?.conditions, type);
  const lastDecided = versions.findLastIndex(
    ({ object }) => conditionOf(object, 'AbleToScale')?.reason !== 'ScaleDownStabilized',
  );
  const waitingSinceMs = versions[lastDecided + 1]?.atMs;
  const windowSeconds = scaler.spec.behavior?.scaleDown?.stabilizationWindowSeconds;
  // Without its target, the autoscaler stops before it updates ScalingActive.
  const failed = ['AbleToScale', 'ScalingActive']
    .map((type) => conditionOf(scaler, type))
    .find((condition) => condition?.status === 'False');
  const { kind, name: workload } = scaler.spec.scaleTargetRef;
  const buckets = visitorBuckets(snapshot, fromMs, loadBucketMs, refOf(kind, namespace, workload));
  const minReplicas = scaler.spec.minReplicas ?? 1;
  // The controller also reports a stabilized scale-down when there's nothing left to remove.
  const isAtMinimum = (scaler.status?.desiredReplicas ?? 0) <= minReplicas;
  return {
    name: 'scaling',
    workload,
    resource: metric.name,
    target: metric.target.averageUtilization,
    minReplicas,
    maxReplicas: scaler.spec.maxReplicas,
    fromMs,
    nowMs,
    load: buckets
      .filter((bucket) => bucket.fromMs + loadBucketMs <= nowMs)
      .flatMap(({ fromMs: atMs, ok, failed }, at) => {
        const period = { fromMs: atMs, value: Math.round(((ok + failed) * 1000) / loadBucketMs) };
        const endMs = atMs + loadBucketMs;
        const isFollowed = buckets[at + 1]?.fromMs === endMs || endMs + loadBucketMs > nowMs;
        return isFollowed ? [period] : [period, { fromMs: endMs, value: 0 }];
      }),
    use: series(
      ({ status }) =>
        status?.currentMetrics?.find(({ resource }) => resource?.name === metric.name)?.resource
          ?.current.averageUtilization,
    ),
    replicas: series(({ status }) => status?.desiredReplicas || status?.currentReplicas),
    waiting:
      waitingSinceMs === undefined || isAtMinimum
        ? undefined
        : { sinceMs: waitingSinceMs, durationMs: (windowSeconds ?? defaultWindowSeconds) * 1000 },
    failure: failed?.message,
  };
}
