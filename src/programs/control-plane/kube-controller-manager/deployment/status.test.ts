// A Deployment's counts and conditions during a rollout, on literals.
import { expect, it } from 'vitest';
import type { Deployment, DeploymentStatus, ReplicaSet } from '#api/generated/apps-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { formatTime } from '#lib/time.ts';
import { computeRolloutStatus, newCondition, progressCheckInMs } from './status.ts';

/** It wants four pods, and may lack one. */
const deploymentOf = (status: DeploymentStatus, progressDeadlineSeconds = 600) =>
  ({
    metadata: { name: 'web', generation: 2 },
    spec: {
      replicas: 4,
      progressDeadlineSeconds,
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } },
    },
    status,
  }) as Deployment;

/** ReplicaSets from text such as `3/3 0/2` (available/desired). The last is the new one. */
function statusOf(deployment: Deployment, text: string, second = 0, conditions: object[] = []) {
  const sets = text.split(' ').map((each, at) => {
    const [ready, replicas] = each.split('/').map(Number);
    const status = { replicas, readyReplicas: ready, availableReplicas: ready, conditions };
    return { metadata: { name: `web-${at}` }, spec: { replicas }, status } as unknown as ReplicaSet;
  });

  return computeRolloutStatus(
    deployment,
    sets,
    sets.at(-1),
    second * 1000,
    formatTime(second * 1000),
  );
}

/** A Deployment whose Progressing condition got this reason at second 0. */
function after(text: string, reason: string, deadline?: number): Deployment {
  const holds = reason === 'ProgressDeadlineExceeded' ? 'False' : 'True';
  const conditions = [newCondition('Progressing', holds, reason, '', formatTime(0))];
  return deploymentOf({ ...statusOf(deploymentOf({}), text), conditions }, deadline);
}

it('adds up the ReplicaSets', () => {
  expect(statusOf(deploymentOf({}), '3/3 1/2')).toMatchObject({
    observedGeneration: 2,
    replicas: 5,
    updatedReplicas: 2,
    readyReplicas: 4,
    availableReplicas: 4,
    unavailableReplicas: 1,
  });
});

it.each([
  ['3/3 0/2', 'True', 'MinimumReplicasAvailable'],
  ['2/3 0/2', 'False', 'MinimumReplicasUnavailable'],
])('with %s, Available is %s', (text, status, reason) => {
  const { conditions } = statusOf(deploymentOf({}), text);
  expect(findCondition(conditions, 'Available')).toMatchObject({ status, reason });
});

const updated = 'ReplicaSetUpdated';
const complete = 'NewReplicaSetAvailable';
const exceeded = 'ProgressDeadlineExceeded';

it.each([
  // Before, its reason, now, the second, and then the reason and the seconds of its two times.
  ['3/3 0/2', updated, '3/3 0/2', 600, updated, 0, 0],
  ['3/3 0/2', updated, '3/3 0/2', 601, exceeded, 601, 601],
  ['3/3 0/2', updated, '2/3 0/2', 601, exceeded, 601, 601],
  ['3/3 0/2', updated, '3/3 1/2', 601, updated, 601, 0],
  ['3/3 0/1', updated, '3/3 0/2', 601, updated, 601, 0],
  ['3/3 0/2', updated, '2/2 0/2', 601, updated, 601, 0],
  ['3/3 0/2', exceeded, '3/3 0/2', 700, exceeded, 0, 0],
  ['3/3 0/2', exceeded, '3/3 1/2', 700, updated, 700, 700],
  ['1/1 3/4', updated, '1/1 4/4', 5, updated, 5, 0],
  ['1/1 3/4', updated, '0/0 3/4', 5, updated, 5, 0],
  ['1/1 3/4', updated, '0/0 4/4', 5, complete, 5, 0],
  // Pods that fail or recover after a rollout don't restart it.
  ['4/4', complete, '1/4', 700, complete, 0, 0],
  ['1/4', complete, '2/4', 700, complete, 0, 0],
])(
  'from %s (%s) to %s at second %i: %s',
  (before, was, now, second, reason, update, transition) => {
    const { conditions } = statusOf(after(before, was), now, second);
    expect(findCondition(conditions, 'Progressing')).toMatchObject({
      status: reason === exceeded ? 'False' : 'True',
      reason,
      lastUpdateTime: formatTime(update * 1000),
      lastTransitionTime: formatTime(transition * 1000),
    });
  },
);

it('has no Progressing condition without a deadline', () => {
  const { conditions } = statusOf(after('0/4', updated, 2 ** 31 - 1), '1/4');
  expect(conditions?.map(({ type }) => type)).toEqual(['Available']);
});

it("shows a ReplicaSet's failure for as long as it lasts", () => {
  const failure = {
    type: 'ReplicaFailure',
    status: 'True',
    reason: 'FailedCreate',
    message: 'quota',
  };
  const failing = statusOf(deploymentOf({}), '0/4', 0, [failure]);
  const recovered = statusOf(deploymentOf(failing), '0/4');

  expect(findCondition(failing.conditions, 'ReplicaFailure')).toMatchObject(failure);
  expect(findCondition(recovered.conditions, 'ReplicaFailure')).toBeUndefined();
});

it.each([
  ['0/4', updated, 100, 501_000],
  ['0/4', updated, 599, 2000],
  ['0/4', updated, 599.5, 0],
  ['0/4', exceeded, 100, undefined],
  ['4/4', complete, 100, undefined],
])('with %s (%s) at second %d, the deadline is checked in %s ms', (text, reason, second, ms) => {
  const deployment = after(text, reason);
  expect(progressCheckInMs(deployment, deployment.status ?? {}, second * 1000)).toBe(ms);
});
