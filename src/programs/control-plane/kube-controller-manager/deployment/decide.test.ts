// The sizes that a Deployment gives its ReplicaSets, on literals.
import { expect, it } from 'vitest';
import type { Deployment, ReplicaSet } from '#api/generated/apps-v1.ts';
import { revisionAnnotation } from '#api/meta/well-known.ts';
import {
  computeNewReplicas,
  decideCleanup,
  decideOldScales,
  decideProportionalScales,
  type Scale,
} from './decide.ts';

/** It may surge by three pods, and lack two. */
const deploymentOf = (replicas: number, more: object = {}) =>
  ({
    metadata: { name: 'web' },
    spec: {
      replicas,
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 3, maxUnavailable: 2 } },
      ...more,
    },
  }) as Deployment;

/** ReplicaSets named a, b, c, oldest first, from text such as `8/10 0/3` (available/desired). */
const setsOf = (text: string): ReplicaSet[] =>
  text.split(' ').map((each, at) => {
    const [availableReplicas, replicas] = each.split('/').map(Number);
    return {
      metadata: {
        name: 'abcd'[at],
        creationTimestamp: `2026-01-0${at + 1}T00:00:00Z`,
        annotations: { [revisionAnnotation]: String(at + 1) },
      },
      spec: { replicas },
      status: { replicas, availableReplicas },
    } as unknown as ReplicaSet;
  });

const sizesOf = (scales: readonly Scale[]) =>
  Object.fromEntries(scales.map(({ set, replicas }) => [set.metadata.name, replicas]));

it.each([
  ['surges', '10/10 0/0', 3],
  ['waits at the limit', '10/10 0/3', 3],
  ['never shrinks above the limit', '12/12 0/3', 3],
  ['takes the room that old pods left', '8/8 0/3', 5],
  ['stops at the desired count', '1/1 9/9', 10],
])('the new ReplicaSet of ten pods %s', (_, text, expected) => {
  const sets = setsOf(text);
  expect(computeNewReplicas(deploymentOf(10), sets, sets[1]?.spec.replicas ?? 0)).toBe(expected);
});

it.each([
  ['give up maxUnavailable', '10/10 0/3', { a: 8 }],
  ['wait for new pods to be available', '8/8 0/5', {}],
  ['give up one pod for each available new one', '8/8 3/5', { a: 5 }],
  ['lose unhealthy pods first', '5/5 3/5 0/3', { b: 3 }],
  ['lose only as many unhealthy pods as the budget allows', '0/10 0/3', { a: 8 }],
  ['shrink oldest first', '1/1 9/9 0/3', { a: 0, b: 8 }],
])('the old ReplicaSets of ten pods %s', (_, text, expected) => {
  const sets = setsOf(text);
  const scales = decideOldScales(deploymentOf(10), sets, sets.at(-1), sets.slice(0, -1));
  expect(sizesOf(scales)).toEqual(expected);
});

it.each([
  ['8/8 0/5', 15, { a: 11, b: 7 }],
  ['8/8 0/5', 10, { a: 8, b: 5 }],
  ['8/8 0/5', 4, { a: 4, b: 3 }],
  ['8/8 0/5', 0, { a: 0, b: 0 }],
  // A tie: the newer one grows, and the older one shrinks.
  ['5/5 0/5', 8, { a: 5, b: 6 }],
  ['5/5 0/5', 6, { a: 4, b: 5 }],
])('scaling %s to %i in mid-rollout keeps the proportions', (text, replicas, expected) => {
  expect(sizesOf(decideProportionalScales(deploymentOf(replicas), setsOf(text)))).toEqual(expected);
});

it.each([
  ['0/0 0/0 0/0', 1, ['a', 'b']],
  ['0/0 0/0 0/0', 3, []],
  ['0/0 0/0 0/0', 4, []],
  ['1/1 0/0 0/0', 1, ['b']],
])('of %s, a history limit of %i deletes %j', (text, revisionHistoryLimit, expected) => {
  const deleted = decideCleanup(deploymentOf(1, { revisionHistoryLimit }), setsOf(text));
  expect(deleted.map(({ metadata }) => metadata.name)).toEqual(expected);
});
