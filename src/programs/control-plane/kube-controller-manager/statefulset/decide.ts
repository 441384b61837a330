// Decides a StatefulSet's next step. Its pods have stable names and an order, and are changed one
// at a time.
import { isActive, isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import type { StatefulSet, StatefulSetStatus } from '#api/generated/apps-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { OwnerReference } from '#api/meta/object.ts';
import type { Hold } from '#wire/waits.ts';
import { ownerRef } from '../shared/objects.ts';
import { isAvailable } from '../shared/pods.ts';

export const revisionLabel = 'controller-revision-hash';

/** Returns -1 if the pod's name isn't one of this set's. */
export function ordinalOf(set: StatefulSet, pod: Pod): number {
  const prefix = `${set.metadata.name}-`;
  const rest = pod.metadata.name.startsWith(prefix) ? pod.metadata.name.slice(prefix.length) : '';
  return /^\d+$/.test(rest) ? Number(rest) : -1;
}

export function isInRange(set: StatefulSet, pod: Pod): boolean {
  const ordinal = ordinalOf(set, pod) - (set.spec.ordinals?.start ?? 0);
  return ordinal >= 0 && ordinal < (set.spec.replicas ?? 1);
}

/**
 * The owner of a pod's claims under the retention policy: the set, the pod being removed by a
 * scale-down, or none.
 */
export function decideClaimOwner(
  set: StatefulSet,
  pod: Pod,
  own: OwnerReference,
): OwnerReference | undefined {
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  if (whenScaled === 'Delete' && !isInRange(set, pod)) return ownerRef(pod, 'v1', 'Pod');
  return whenDeleted === 'Delete' ? own : undefined;
}

export function revisionOf(pod: Pod): string {
  return pod.metadata.labels?.[revisionLabel] ?? '';
}

export interface Revisions {
  readonly current: string;
  readonly update: string;
}

/** The revision to use for a new pod with this ordinal. */
function revisionForNew(set: StatefulSet, revisions: Revisions, ordinal: number): string {
  const partition = set.spec.updateStrategy?.rollingUpdate?.partition;
  const start = set.spec.ordinals?.start ?? 0;
  // With OnDelete, a deleted pod is recreated at the new revision.
  if (set.spec.updateStrategy?.type === 'OnDelete') return revisions.update;
  if (partition === undefined && ordinal < start + (set.status?.currentReplicas ?? 0))
    return revisions.current;
  if (partition !== undefined && ordinal < start + partition) return revisions.current;
  return revisions.update;
}

export type Step =
  | { readonly kind: 'create'; readonly ordinal: number; readonly revision: string }
  | { readonly kind: 'wait'; readonly hold: Hold }
  /** Restores the pod's identity labels and its claims, where needed. */
  | { readonly kind: 'repair'; readonly pod: Pod }
  /** `why` is used in the trace. */
  | {
      readonly kind: 'delete';
      readonly pod: Pod;
      readonly why: 'ended' | 'surplus' | 'old';
    };

/**
 * Decides the next steps. Ordered sets wait for each pod to be ready (or gone) before the next;
 * parallel sets handle all pods at once. A list of two billion steps wouldn't fit in memory, so they
 * come one at a time.
 */
export function* decideSteps(
  set: StatefulSet,
  pods: readonly Pod[],
  revisions: Revisions,
  wallMs: number,
): Generator<Step, void> {
  const replicas = set.spec.replicas ?? 1;
  const start = set.spec.ordinals?.start ?? 0;
  const parallel = set.spec.podManagementPolicy === 'Parallel';
  const minReadySeconds = set.spec.minReadySeconds ?? 0;
  const byOrdinal = new Map<number, Pod>();
  const condemned: Pod[] = [];
  for (const pod of pods) {
    const ordinal = ordinalOf(set, pod);
    if (ordinal < 0) continue;
    if (isInRange(set, pod)) byOrdinal.set(ordinal, pod);
    else condemned.push(pod);
  }

  condemned.sort((left, right) => ordinalOf(set, right) - ordinalOf(set, left));

  const isHealthy = (pod: Pod) => !isTerminating(pod) && isAvailable(pod, minReadySeconds, wallMs);
  for (let ordinal = start; ordinal < start + replicas; ordinal++) {
    const pod = byOrdinal.get(ordinal);
    if (pod === undefined)
      yield { kind: 'create', ordinal, revision: revisionForNew(set, revisions, ordinal) };
    else if (isTerminal(pod)) {
      if (!isTerminating(pod)) yield { kind: 'delete', pod, why: 'ended' };
    } else {
      const mayPass = parallel || isHealthy(pod);
      if (mayPass || pod.status?.phase === 'Pending') yield { kind: 'repair', pod };
      if (mayPass) continue;
      yield* waitFor(set, pod, byOrdinal, revisions);
    }

    if (!parallel) return;
  }

  // Only now may a surplus pod come to own its claims, which are then deleted with it.
  for (const pod of condemned) yield { kind: 'repair', pod };

  // Scale down from the highest ordinal. An unhealthy pod waits if a lower one is unhealthy too.
  const lowestUnhealthy = condemned.findLast((pod) => !isHealthy(pod));
  for (const pod of condemned) {
    if (!isTerminating(pod) && (parallel || isHealthy(pod) || pod === lowestUnhealthy))
      yield { kind: 'delete', pod, why: 'surplus' };
    if (!parallel) return;
  }

  if (set.spec.updateStrategy?.type === 'OnDelete') return;
  yield* decideUpdate(set, byOrdinal, revisions, isHealthy);
}

/** An ordered set does nothing while `pod` is unavailable. This names the pod that is held up. */
function waitFor(
  set: StatefulSet,
  pod: Pod,
  byOrdinal: ReadonlyMap<number, Pod>,
  revisions: Revisions,
): readonly Step[] {
  if (isTerminating(pod)) return [];

  const { replicas = 1, ordinals, updateStrategy } = set.spec;
  const start = ordinals?.start ?? 0;
  const names = (ordinal: number) => ({
    pod: pod.metadata.name,
    next: `${set.metadata.name}-${ordinal}`,
  });

  const following = ordinalOf(set, pod) + 1;
  if (following < start + replicas && !byOrdinal.has(following))
    return [{ kind: 'wait', hold: { waitsFor: 'previous-pod', ...names(following) } }];

  const preceding = ordinalOf(set, pod) - 1;
  const old = byOrdinal.get(preceding);
  const isDue =
    updateStrategy?.type !== 'OnDelete' &&
    preceding >= start + (updateStrategy?.rollingUpdate?.partition ?? 0) &&
    revisionOf(pod) === revisions.update;
  if (isDue && old !== undefined && revisionOf(old) !== revisions.update)
    return [{ kind: 'wait', hold: { waitsFor: 'updated-pod', ...names(preceding) } }];

  return [];
}

/** Rolling update from the highest ordinal down to the partition. An unhealthy updated pod blocks it. */
function decideUpdate(
  set: StatefulSet,
  byOrdinal: ReadonlyMap<number, Pod>,
  revisions: Revisions,
  isHealthy: (pod: Pod) => boolean,
): readonly Step[] {
  const replicas = set.spec.replicas ?? 1;
  const start = set.spec.ordinals?.start ?? 0;
  const { partition = 0 } = set.spec.updateStrategy?.rollingUpdate ?? {};

  for (let ordinal = start + replicas - 1; ordinal >= start + partition; ordinal--) {
    const pod = byOrdinal.get(ordinal);
    if (pod === undefined || !isActive(pod)) return [];
    if (revisionOf(pod) !== revisions.update) return [{ kind: 'delete', pod, why: 'old' }];
    if (!isHealthy(pod)) return [];
  }

  return [];
}

export function computeStatus(
  set: StatefulSet,
  pods: readonly Pod[],
  revisions: Revisions,
  wallMs: number,
): StatefulSetStatus {
  const minReadySeconds = set.spec.minReadySeconds ?? 0;
  let replicas = 0;
  let ready = 0;
  let available = 0;
  let current = 0;
  let updated = 0;
  for (const pod of pods) {
    if (ordinalOf(set, pod) < 0) continue;
    // Every created pod counts until it is gone.
    replicas++;
    if (pod.status?.phase === 'Running' && isReady(pod)) {
      ready++;
      if (isAvailable(pod, minReadySeconds, wallMs)) available++;
    }

    if (isTerminating(pod)) continue;
    if (revisionOf(pod) === revisions.current) current++;
    if (revisionOf(pod) === revisions.update) updated++;
  }

  let currentRevision = revisions.current;
  const wanted = set.spec.replicas ?? 1;
  const rolling = (set.spec.updateStrategy?.type ?? 'RollingUpdate') === 'RollingUpdate';
  // The rollout is complete: the update revision becomes current.
  if (rolling && [replicas, updated, ready].every((count) => count === wanted)) {
    currentRevision = revisions.update;
    current = updated;
  }

  const count = (name: string, value: number): object => (value === 0 ? {} : { [name]: value });
  return {
    ...definedFields({ observedGeneration: set.metadata.generation }),
    replicas,
    ...count('readyReplicas', ready),
    ...count('currentReplicas', current),
    ...count('updatedReplicas', updated),
    currentRevision,
    updateRevision: revisions.update,
    collisionCount: set.status?.collisionCount ?? 0,
    availableReplicas: available,
    ...definedFields({ conditions: set.status?.conditions }),
  };
}
