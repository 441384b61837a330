// Pod predicates and orderings shared by the workload controllers.
import { isReady } from '#api/core/pod-state.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { parseTime } from '#lib/time.ts';

/** Whether the pod has been ready for at least `minReadySeconds`. */
export function isAvailable(pod: Pod, minReadySeconds: number, wallMs: number): boolean {
  return availableInMs(pod, minReadySeconds, wallMs) === 0;
}

/**
 * Returns 0 if the pod is available now, Infinity if it isn't ready, or else how much longer it
 * must stay ready.
 */
export function availableInMs(pod: Pod, minReadySeconds: number, wallMs: number): number {
  const ready = findCondition(pod.status?.conditions, 'Ready');
  if (ready?.status !== 'True') return Infinity;
  if (minReadySeconds === 0) return 0;

  const since = parseTime(ready.lastTransitionTime) ?? wallMs;
  return Math.max(0, since + minReadySeconds * 1000 - wallMs);
}

/** The time until the next of these pods becomes available, if any is waiting for that. */
export function nextAvailableInMs(
  pods: readonly Pod[],
  minReadySeconds: number,
  wallMs: number,
): number | undefined {
  if (minReadySeconds === 0) return undefined;

  const soonest = pods.reduce(
    (least, pod) => Math.min(least, availableInMs(pod, minReadySeconds, wallMs) || Infinity),
    Infinity,
  );

  return soonest === Infinity ? undefined : soonest;
}

/** The order in which surplus pods are deleted: the least useful first. */
export function compareForDeletion(
  left: Pod,
  right: Pod,
  podsOnSameNode: (pod: Pod) => number,
  wallMs: number,
): number {
  const assigned = (pod: Pod): number => ((pod.spec.nodeName ?? '') === '' ? 0 : 1);
  const phase = (pod: Pod): number =>
    ({ Pending: 0, Unknown: 1, Running: 2, Succeeded: 0, Failed: 0 })[
      pod.status?.phase ?? 'Pending'
    ] ?? 0;
  const ready = (pod: Pod): number => (isReady(pod) ? 1 : 0);
  const cost = (pod: Pod): number =>
    Number(pod.metadata.annotations?.['controller.kubernetes.io/pod-deletion-cost'] ?? 0) || 0;
  const restarts = (pod: Pod): number =>
    (pod.status?.containerStatuses ?? []).reduce(
      (most, { restartCount }) => Math.max(most, restartCount ?? 0),
      0,
    );

  for (const rank of [assigned, phase, ready, cost]) {
    const difference = rank(left) - rank(right);
    if (difference !== 0) return difference;
  }

  const byPodsOnNode = podsOnSameNode(right) - podsOnSameNode(left);
  if (byPodsOnNode !== 0) return byPodsOnNode;
  if (isReady(left) && isReady(right)) {
    const age =
      logarithmicAge(readySince(left), wallMs) - logarithmicAge(readySince(right), wallMs);
    if (age !== 0) return age;
  }

  const byRestarts = restarts(right) - restarts(left);
  if (byRestarts !== 0) return byRestarts;

  const age =
    logarithmicAge(parseTime(left.metadata.creationTimestamp), wallMs) -
    logarithmicAge(parseTime(right.metadata.creationTimestamp), wallMs);
  if (age !== 0) return age;
  return (left.metadata.uid ?? '') < (right.metadata.uid ?? '') ? -1 : 1;
}

function readySince(pod: Pod): number | undefined {
  return parseTime(findCondition(pod.status?.conditions, 'Ready')?.lastTransitionTime);
}

/**
 * Ages are compared on a log2 scale, so that among pods of similar age the newest is not always the
 * one deleted.
 */
function logarithmicAge(since: number | undefined, wallMs: number): number {
  if (since === undefined) return 0;

  let nanoseconds = (wallMs - since) * 1e6;
  if (nanoseconds <= 0) return 0;

  let power = 1;
  while (nanoseconds >= 2) {
    nanoseconds /= 2;
    power++;
  }

  return power;
}

/**
 * Names of the claims that a pod mounts; those of its ephemeral volumes are named `<pod>-<volume>`.
 */
export function claimsOf(pod: Pod): readonly string[] {
  return (pod.spec.volumes ?? []).flatMap((volume) => {
    const mounted = volume['persistentVolumeClaim'] as { readonly claimName: string } | undefined;
    if (mounted !== undefined) return [mounted.claimName];
    return volume['ephemeral'] === undefined ? [] : [`${pod.metadata.name}-${volume.name}`];
  });
}
