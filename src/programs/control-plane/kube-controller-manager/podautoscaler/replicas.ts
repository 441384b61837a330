// Computes the number of replicas from measured usage, like the replica calculator of
// pkg/controller/podautoscaler.
import { isSidecar, podTotal } from '#api/core/pod-resources.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { milliValue } from '#api/meta/quantity.ts';
import { parseTime } from '#lib/time.ts';

/** A pod's usage, in thousandths, as an average over `windowMs` that ended at `atMs`. */
export interface PodMetric {
  readonly atMs: number;
  readonly windowMs: number;
  readonly value: number;
}

export interface Question {
  readonly currentReplicas: number;
  /** All pods that the target selects. */
  readonly pods: readonly Pod[];
  /** By pod name. */
  readonly metrics: ReadonlyMap<string, PodMetric>;
  readonly resource: string;
  /** Count only this container's usage, or the whole pod's if it's ''. */
  readonly container: string;
  /** A percentage of the request, or thousandths per pod. */
  readonly target: { readonly utilization: number } | { readonly average: number };
  /** Whether a ratio of usage to target is within the tolerance. */
  readonly isNear: (ratio: number) => boolean;
  readonly wallMs: number;
  /** The CPU initialization period and the initial readiness delay. */
  readonly initializationMs: number;
  readonly readinessDelayMs: number;
}

/** Average usage per pod in thousandths, and as a percentage of the request. */
interface AverageUsage {
  readonly average: number;
  readonly utilization?: number;
}

export type Proposal = AverageUsage & { readonly replicas: number };

/** The proposal, or Kubernetes' error message. */
export function proposeReplicas(question: Question): Proposal | string {
  const { currentReplicas, pods, target, isNear } = question;
  if (pods.length === 0) return 'no pods returned by selector while calculating replica count';

  const { ready, unready, missing } = groupPods(question);
  if (ready.size === 0) return 'did not receive metrics for targeted pods (pods might be unready)';

  const requests = 'utilization' in target ? requestsOf(question) : undefined;
  if (typeof requests === 'string') return requests;

  const measured = measure(ready, requests, target);
  if (typeof measured === 'string') return measured;

  const { ratio, ...known } = measured;
  const stay = { ...known, replicas: currentReplicas };
  const withUnready = unready.length > 0 && ratio > 1;
  if (!withUnready && missing.length === 0)
    return isNear(ratio) ? stay : { ...known, replicas: Math.ceil(ratio * ready.size) };

  // Assume conservative values for pods without metrics: busy when scaling down, idle when scaling
  // up.
  const assumedUsage = new Map(ready);
  for (const name of missing)
    if (ratio !== 1) {
      if (ratio > 1) assumedUsage.set(name, 0);
      else if ('utilization' in target)
        assumedUsage.set(
          name,
          Math.trunc(((requests?.get(name) ?? 0) * Math.max(100, target.utilization)) / 100),
        );
      else assumedUsage.set(name, target.average);
    }

  if (withUnready) for (const name of unready) assumedUsage.set(name, 0);

  const again = measure(assumedUsage, requests, target);
  if (typeof again === 'string') return again;
  if (isNear(again.ratio) || (ratio < 1 && again.ratio > 1) || (ratio > 1 && again.ratio < 1))
    return stay;

  const replicas = Math.ceil(again.ratio * assumedUsage.size);
  return (again.ratio < 1 && replicas > currentReplicas) ||
    (again.ratio > 1 && replicas < currentReplicas)
    ? stay
    : { ...known, replicas };
}

interface Groups {
  /** The usage of the pods that count. */
  readonly ready: ReadonlyMap<string, number>;
  readonly unready: readonly string[];
  readonly missing: readonly string[];
}

function groupPods(question: Question): Groups {
  const ready = new Map<string, number>();
  const unready: string[] = [];
  const missing: string[] = [];
  for (const pod of question.pods) {
    const { name, deletionTimestamp } = pod.metadata;
    const metric = question.metrics.get(name);
    if (deletionTimestamp !== undefined || pod.status?.phase === 'Failed') continue;
    if (pod.status?.phase === 'Pending') unready.push(name);
    else if (metric === undefined) missing.push(name);
    else if (question.resource === 'cpu' && !isCpuSampleUsable(pod, metric, question))
      unready.push(name);
    else ready.set(name, metric.value);
  }

  return { ready, unready, missing };
}

/** Ignore the CPU that a pod uses during startup. */
function isCpuSampleUsable(
  pod: Pod,
  metric: PodMetric,
  { wallMs, initializationMs, readinessDelayMs }: Question,
): boolean {
  const condition = findCondition(pod.status?.conditions, 'Ready');
  const startedMs = parseTime(pod.status?.startTime);
  if (condition === undefined || startedMs === undefined) return false;

  const sinceMs = parseTime(condition.lastTransitionTime) ?? 0;
  if (startedMs + initializationMs > wallMs)
    return condition.status !== 'False' && metric.atMs >= sinceMs + metric.windowMs;
  return condition.status !== 'False' || startedMs + readinessDelayMs <= sinceMs;
}

/** In thousandths, by pod. */
function requestsOf({ pods, resource, container }: Question): ReadonlyMap<string, number> | string {
  const found = new Map<string, number>();
  for (const { metadata, spec } of pods) {
    if (container === '' && Object.keys(spec.resources?.requests ?? {}).length > 0) {
      const total = podTotal(spec, 'requests')[resource];
      if (total === undefined)
        return `missing pod-level request for ${resource} in Pod ${metadata.name}`;
      found.set(metadata.name, milliValue(total));
      continue;
    }

    const sidecars = (spec.initContainers ?? []).filter(isSidecar);
    const counted = [...spec.containers, ...sidecars].filter(
      ({ name }) => container === '' || container === name,
    );
    if (counted.length === 0) return `container ${container} not found in Pod ${metadata.name}`;

    let sum = 0;
    for (const { name, resources } of counted) {
      const request = resources?.requests?.[resource];
      if (request === undefined)
        return `missing request for ${resource} in container ${name} of Pod ${metadata.name}`;
      sum += milliValue(request);
    }

    found.set(metadata.name, sum);
  }

  return found;
}

function measure(
  uses: ReadonlyMap<string, number>,
  requests: ReadonlyMap<string, number> | undefined,
  target: Question['target'],
): (AverageUsage & { readonly ratio: number }) | string {
  let used = 0;
  let requested = 0;
  let counted = 0;
  for (const [name, use] of uses) {
    const request = requests?.get(name);
    if (requests !== undefined && request === undefined) continue;
    used += use;
    requested += request ?? 0;
    counted++;
  }

  const average = Math.trunc(used / counted);
  if ('average' in target) return { average, ratio: average / target.average };
  if (requested === 0) return 'no metrics returned matched known pods';

  const utilization = Math.trunc((used * 100) / requested);
  return { average, utilization, ratio: utilization / target.utilization };
}
