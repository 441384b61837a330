// Decides a Deployment's next step: surge and unavailability, proportional scaling and history
// cleanup.
import type { Deployment, ReplicaSet } from '#api/generated/apps-v1.ts';
import type { PodTemplateSpec } from '#api/generated/core-v1.ts';
import { canonicalText } from '#lib/hash.ts';
import { ascending } from '#lib/order.ts';
import { lastAppliedAnnotation, revisionAnnotation } from '#api/meta/well-known.ts';
import { computeFenceposts, isRollingUpdate, replicasOf } from '#api/apps/rollout-limits.ts';

const revisionHistoryAnnotation = 'deployment.kubernetes.io/revision-history';
export const desiredReplicasAnnotation = 'deployment.kubernetes.io/desired-replicas';
const maxReplicasAnnotation = 'deployment.kubernetes.io/max-replicas';
const deprecatedRollbackTo = 'deprecated.deployment.rollback.to';
const ownAnnotations = new Set([
  lastAppliedAnnotation,
  revisionAnnotation,
  revisionHistoryAnnotation,
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  deprecatedRollbackTo,
]);

/** Whether the templates are equal, ignoring the hash label. */
function sameTemplate(one: PodTemplateSpec, other: PodTemplateSpec): boolean {
  return textOf(one) === textOf(other);
}

/** Caches each template's text, because templates are compared in every reconcile. */
const texts = new WeakMap<PodTemplateSpec, string>();

function textOf(template: PodTemplateSpec): string {
  let text = texts.get(template);
  if (text === undefined) texts.set(template, (text = canonicalText(withoutHash(template))));
  return text;
}

function withoutHash(template: PodTemplateSpec): object {
  const { 'pod-template-hash': _hash, ...labels } = template.metadata?.labels ?? {};
  const annotations = template.metadata?.annotations;
  return {
    spec: template.spec,
    labels,
    annotations:
      annotations !== undefined && Object.keys(annotations).length > 0 ? annotations : undefined,
  };
}

/**
 * Returns the oldest ReplicaSet with the Deployment's template, so a rollback reuses its old
 * ReplicaSet.
 */
export function findNewReplicaSet(
  deployment: Deployment,
  sets: readonly ReplicaSet[],
): ReplicaSet | undefined {
  return [...sets]
    .sort(byCreation)
    .find((set) => sameTemplate(set.spec.template, deployment.spec.template));
}

export function byCreation(left: ReplicaSet, right: ReplicaSet): number {
  const a = left.metadata.creationTimestamp ?? '';
  const b = right.metadata.creationTimestamp ?? '';
  if (a !== b) return a < b ? -1 : 1;
  return ascending(left.metadata.name, right.metadata.name);
}

function bySizeOlder(left: ReplicaSet, right: ReplicaSet): number {
  return replicasOf(right) - replicasOf(left) || byCreation(left, right);
}

function bySizeNewer(left: ReplicaSet, right: ReplicaSet): number {
  return replicasOf(right) - replicasOf(left) || byCreation(right, left);
}

export function sum(
  sets: readonly (ReplicaSet | undefined)[],
  of: (set: ReplicaSet) => number,
): number {
  return sets.reduce((total, set) => total + (set === undefined ? 0 : of(set)), 0);
}

export const availableOf = (set: ReplicaSet): number => set.status?.availableReplicas ?? 0;
export const actualOf = (set: ReplicaSet): number => set.status?.replicas ?? 0;

export function maxRevision(sets: readonly ReplicaSet[]): bigint {
  return sets
    .map(revisionOf)
    .reduce((highest, revision) => (revision > highest ? revision : highest), 0n);
}

/** An int64 upstream: an adopted ReplicaSet may have a number that doesn't fit in a double. */
function revisionOf(object: ReplicaSet | Deployment): bigint {
  return parseRevision(object.metadata.annotations?.[revisionAnnotation]);
}

function parseRevision(text: string | undefined): bigint {
  return text !== undefined && /^\d{1,19}$/.test(text) ? BigInt(text) : 0n;
}

/**
 * Annotations that a ReplicaSet inherits from its Deployment, with its revision; `undefined` when
 * nothing changes.
 */
export function computeSetAnnotations(
  deployment: Deployment,
  set: ReplicaSet | undefined,
  newRevision: bigint,
  replicas: boolean,
): Readonly<Record<string, string>> | undefined {
  const before = set?.metadata.annotations ?? {};
  const next: Record<string, string> = { ...before };
  for (const [name, value] of Object.entries(deployment.metadata.annotations ?? {}))
    if (!ownAnnotations.has(name)) next[name] = value;
  const oldRevision = before[revisionAnnotation];
  if (parseRevision(oldRevision) < newRevision) {
    next[revisionAnnotation] = String(newRevision);
    if (oldRevision !== undefined) {
      const history = before[revisionHistoryAnnotation];
      next[revisionHistoryAnnotation] =
        history === undefined ? oldRevision : [...history.split(','), oldRevision].join(',');
    }
  }

  if (replicas) Object.assign(next, replicasAnnotations(deployment));
  return canonicalText(before) === canonicalText(next) ? undefined : next;
}

export function replicasAnnotations(deployment: Deployment): Readonly<Record<string, string>> {
  return {
    [desiredReplicasAnnotation]: String(replicasOf(deployment)),
    [maxReplicasAnnotation]: String(replicasOf(deployment) + computeFenceposts(deployment).surge),
  };
}

/** Computes the new ReplicaSet's desired size for this step. */
export function computeNewReplicas(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  current: number,
): number {
  const wanted = replicasOf(deployment);
  if (!isRollingUpdate(deployment)) return wanted;

  const most = wanted + computeFenceposts(deployment).surge;
  const total = sum(all, replicasOf);
  if (total >= most) return current;
  return current + Math.min(most - total, wanted - current);
}

export interface Scale {
  readonly set: ReplicaSet;
  readonly replicas: number;
}

/**
 * Scales down the old ReplicaSets in one step of a rolling update: first their unhealthy pods, then
 * as many as maxUnavailable allows.
 */
export function decideOldScales(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  newSet: ReplicaSet | undefined,
  olds: readonly ReplicaSet[],
): readonly Scale[] {
  const oldCount = sum(olds, replicasOf);
  if (oldCount === 0) return [];

  const { unavailable } = computeFenceposts(deployment);
  const minAvailable = replicasOf(deployment) - unavailable;
  const newUnavailable = newSet === undefined ? 0 : replicasOf(newSet) - availableOf(newSet);
  const maxScaledDown = sum(all, replicasOf) - minAvailable - newUnavailable;
  if (maxScaledDown <= 0) return [];

  const sizes = new Map(olds.map((set) => [set, replicasOf(set)]));
  const sorted = [...olds].sort(byCreation);
  // Remove unhealthy replicas first, which does not reduce availability.
  let cleaned = 0;
  for (const set of sorted) {
    if (cleaned >= maxScaledDown) break;

    const size = sizes.get(set) ?? 0;
    if (size === 0 || size === availableOf(set)) continue;

    const count = Math.min(maxScaledDown - cleaned, size - availableOf(set));
    // The status still counts pods that were scaled away. Trusting it could delete the last ones.
    if (count < 0) return [];
    sizes.set(set, size - count);
    cleaned += count;
  }

  // Then healthy ones, as long as enough stay available.
  const available = sum(all, availableOf);
  let left = available - minAvailable;
  for (const set of sorted) {
    if (left <= 0) break;

    const size = sizes.get(set) ?? 0;
    if (size === 0) continue;

    const count = Math.min(size, left);
    sizes.set(set, size - count);
    left -= count;
  }

  return sorted
    .filter((set) => sizes.get(set) !== replicasOf(set))
    .map((set) => ({ set, replicas: sizes.get(set) ?? 0 }));
}

/**
 * When a Deployment is scaled mid-rollout, distributes the difference proportionally across the
 * active ReplicaSets.
 */
export function decideProportionalScales(
  deployment: Deployment,
  all: readonly ReplicaSet[],
): readonly Scale[] {
  const total = sum(all, replicasOf);
  const wanted = replicasOf(deployment);
  const allowed = wanted > 0 ? wanted + computeFenceposts(deployment).surge : 0;
  let toAdd = allowed - total;
  if (toAdd === 0) return all.map((set) => ({ set, replicas: replicasOf(set) }));

  const sorted = [...all].sort(toAdd > 0 ? bySizeNewer : bySizeOlder);
  let added = 0;
  const sizes = sorted.map((set) => {
    const before =
      Number(
        set.metadata.annotations?.[maxReplicasAnnotation] ?? deployment.status?.replicas ?? total,
      ) ||
      (deployment.status?.replicas ?? total);
    const share =
      before === 0 ? 0 : roundHalfAway((replicasOf(set) * allowed) / before) - replicasOf(set);
    const left = toAdd - added;
    if (left === 0) return replicasOf(set);

    const part = toAdd > 0 ? Math.min(share, left) : Math.max(share, left);
    added += part;
    return replicasOf(set) + part;
  });
  toAdd -= added;
  if (sizes.length > 0) sizes[0] = Math.max(0, (sizes[0] ?? 0) + toAdd);
  return sorted.map((set, index) => ({ set, replicas: sizes[index] ?? 0 }));
}

function roundHalfAway(value: number): number {
  return value < 0 ? Math.ceil(value - 0.5) : Math.floor(value + 0.5);
}

/** Old ReplicaSets beyond the limit that are empty and settled, oldest first. */
export function decideCleanup(
  deployment: Deployment,
  olds: readonly ReplicaSet[],
): readonly ReplicaSet[] {
  const limit = deployment.spec.revisionHistoryLimit ?? 2147483647;
  if (limit === 2147483647) return [];

  const alive = olds.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const count = alive.length - limit;
  if (count <= 0) return [];

  const sorted = [...alive].sort(
    (left, right) => ascending(revisionOf(left), revisionOf(right)) || byCreation(left, right),
  );

  return sorted
    .slice(0, count)
    .filter(
      (set) =>
        actualOf(set) === 0 &&
        replicasOf(set) === 0 &&
        (set.metadata.generation ?? 0) <= (set.status?.observedGeneration ?? 0),
    );
}
