// Computes a Deployment's status and its Available, Progressing and ReplicaFailure conditions.
import type {
  Deployment,
  DeploymentCondition,
  DeploymentStatus,
  ReplicaSet,
} from '#api/generated/apps-v1.ts';
import { findCondition, removeCondition } from '#api/meta/conditions.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { parseTime } from '#lib/time.ts';
import { sum, availableOf, actualOf } from './decide.ts';
import { replicasOf, computeFenceposts } from '#api/apps/rollout-limits.ts';

export function isComplete(deployment: Deployment, status: DeploymentStatus): boolean {
  const wanted = replicasOf(deployment);
  return (
    (status.updatedReplicas ?? 0) === wanted &&
    (status.replicas ?? 0) === wanted &&
    (status.availableReplicas ?? 0) === wanted &&
    (status.observedGeneration ?? 0) >= (deployment.metadata.generation ?? 0)
  );
}

function isProgressing(deployment: Deployment, status: DeploymentStatus): boolean {
  const old = deployment.status ?? {};
  const oldOld = (old.replicas ?? 0) - (old.updatedReplicas ?? 0);
  const newOld = (status.replicas ?? 0) - (status.updatedReplicas ?? 0);
  return (
    (status.updatedReplicas ?? 0) > (old.updatedReplicas ?? 0) ||
    newOld < oldOld ||
    (status.readyReplicas ?? 0) > (old.readyReplicas ?? 0) ||
    (status.availableReplicas ?? 0) > (old.availableReplicas ?? 0)
  );
}

export function hasProgressDeadline(deployment: Deployment): boolean {
  const deadline = deployment.spec.progressDeadlineSeconds;
  return deadline !== undefined && deadline !== 2147483647;
}

function isTimedOut(deployment: Deployment, status: DeploymentStatus, wallMs: number): boolean {
  const condition = findCondition(status.conditions, 'Progressing');
  if (condition === undefined || condition.reason === 'NewReplicaSetAvailable') return false;
  if (condition.reason === 'ProgressDeadlineExceeded') return true;

  const from = parseTime(condition.lastUpdateTime) ?? wallMs;
  return from + (deployment.spec.progressDeadlineSeconds ?? 600) * 1000 < wallMs;
}

/**
 * Replaces the condition, keeping its lastTransitionTime if its status is unchanged. As in
 * upstream, an identical condition is left untouched.
 */
export function setDeploymentCondition(
  status: DeploymentStatus,
  condition: DeploymentCondition,
): DeploymentStatus {
  const old = findCondition(status.conditions, condition.type);
  if (old !== undefined && old.status === condition.status && old.reason === condition.reason)
    return status;

  const next =
    old !== undefined && old.status === condition.status && old.lastTransitionTime !== undefined
      ? { ...condition, lastTransitionTime: old.lastTransitionTime }
      : condition;

  return {
    ...status,
    conditions: [...(status.conditions ?? []).filter(({ type }) => type !== condition.type), next],
  };
}

export function newCondition(
  type: string,
  status: 'True' | 'False' | 'Unknown',
  reason: string,
  message: string,
  now: string,
): DeploymentCondition {
  return { type, status, lastUpdateTime: now, lastTransitionTime: now, reason, message };
}

export function computeStatus(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  newSet: ReplicaSet | undefined,
  now: string,
): DeploymentStatus {
  const available = sum(all, availableOf);
  const replicas = sum(all, actualOf);
  const unavailable = Math.max(0, sum(all, replicasOf) - available);
  const count = (name: string, value: number): object => (value === 0 ? {} : { [name]: value });
  let status: DeploymentStatus = {
    ...definedFields({ observedGeneration: deployment.metadata.generation }),
    ...count('replicas', replicas),
    ...count('updatedReplicas', newSet === undefined ? 0 : actualOf(newSet)),
    ...count(
      'readyReplicas',
      sum(all, (set) => set.status?.readyReplicas ?? 0),
    ),
    ...count('availableReplicas', available),
    ...count('unavailableReplicas', unavailable),
    // Unknown until every ReplicaSet has reported its count.
    ...(all.every((set) => set.status?.terminatingReplicas !== undefined)
      ? { terminatingReplicas: sum(all, (set) => set.status?.terminatingReplicas ?? 0) }
      : {}),
    ...definedFields({
      collisionCount: deployment.status?.collisionCount,
      conditions: deployment.status?.conditions,
    }),
  };
  const { unavailable: allowed } = computeFenceposts(deployment);
  status =
    available >= replicasOf(deployment) - allowed
      ? setDeploymentCondition(
          status,
          newCondition(
            'Available',
            'True',
            'MinimumReplicasAvailable',
            'Deployment has minimum availability.',
            now,
          ),
        )
      : setDeploymentCondition(
          status,
          newCondition(
            'Available',
            'False',
            'MinimumReplicasUnavailable',
            'Deployment does not have minimum availability.',
            now,
          ),
        );

  return status;
}

/** The status with its Progressing condition updated. */
export function computeRolloutStatus(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  newSet: ReplicaSet | undefined,
  wallMs: number,
  now: string,
): DeploymentStatus {
  let status = computeStatus(deployment, all, newSet, now);
  const current = findCondition(deployment.status?.conditions, 'Progressing');
  if (!hasProgressDeadline(deployment))
    status = { ...status, conditions: removeCondition(status.conditions, 'Progressing') };
  else if (!(
    status.replicas === status.updatedReplicas && current?.reason === 'NewReplicaSetAvailable'
  )) {
    if (isComplete(deployment, status)) {
      const message =
        newSet === undefined
          ? `Deployment "${deployment.metadata.name}" has successfully progressed.`
          : `ReplicaSet "${newSet.metadata.name}" has successfully progressed.`;
      status = setDeploymentCondition(
        status,
        newCondition('Progressing', 'True', 'NewReplicaSetAvailable', message, now),
      );
    } else if (isProgressing(deployment, status)) {
      const message =
        newSet === undefined
          ? `Deployment "${deployment.metadata.name}" is progressing.`
          : `ReplicaSet "${newSet.metadata.name}" is progressing.`;
      const condition = newCondition('Progressing', 'True', 'ReplicaSetUpdated', message, now);
      // Any progress restarts the deadline.
      const kept =
        current?.status === 'True' && current.lastTransitionTime !== undefined
          ? { ...condition, lastTransitionTime: current.lastTransitionTime }
          : condition;
      status = {
        ...status,
        conditions: [...removeCondition(status.conditions, 'Progressing'), kept],
      };
    } else if (isTimedOut(deployment, status, wallMs)) {
      const message =
        newSet === undefined
          ? `Deployment "${deployment.metadata.name}" has timed out progressing.`
          : `ReplicaSet "${newSet.metadata.name}" has timed out progressing.`;
      status = setDeploymentCondition(
        status,
        newCondition('Progressing', 'False', 'ProgressDeadlineExceeded', message, now),
      );
    }
  }

  const failure = replicaFailure(all, newSet, now);
  if (failure !== undefined) status = setDeploymentCondition(status, failure);
  else
    status = {
      ...status,
      ...(status.conditions === undefined
        ? {}
        : { conditions: removeCondition(status.conditions, 'ReplicaFailure') }),
    };
  return status;
}

function replicaFailure(
  all: readonly ReplicaSet[],
  newSet: ReplicaSet | undefined,
  now: string,
): DeploymentCondition | undefined {
  const ordered = newSet === undefined ? all : [newSet, ...all.filter((set) => set !== newSet)];
  for (const set of ordered) {
    const found = findCondition(set.status?.conditions, 'ReplicaFailure');
    if (found !== undefined)
      return {
        ...newCondition(
          'ReplicaFailure',
          found.status,
          found.reason ?? '',
          found.message ?? '',
          now,
        ),
        ...(found.lastTransitionTime === undefined
          ? {}
          : {
              lastTransitionTime: found.lastTransitionTime,
              lastUpdateTime: found.lastTransitionTime,
            }),
      };
  }

  return undefined;
}

/** Time until the progress deadline must be checked; undefined if it is not running. */
export function progressCheckInMs(
  deployment: Deployment,
  status: DeploymentStatus,
  wallMs: number,
): number | undefined {
  const condition = findCondition(deployment.status?.conditions, 'Progressing');
  if (!hasProgressDeadline(deployment) || condition === undefined) return undefined;
  if (isComplete(deployment, status) || condition.reason === 'ProgressDeadlineExceeded')
    return undefined;

  const from = parseTime(condition.lastUpdateTime) ?? wallMs;
  const after = from + (deployment.spec.progressDeadlineSeconds ?? 600) * 1000 - wallMs;
  return after < 1000 ? 0 : after + 1000;
}
