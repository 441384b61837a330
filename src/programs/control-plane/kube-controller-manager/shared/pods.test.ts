import { expect, it } from 'vitest';
import type { Pod } from '#api/generated/core-v1.ts';
import { formatTime } from '#lib/time.ts';
import { compareForDeletion } from './pods.ts';

const nowMs = 1_800_000_000_000;

/** A pod that has been running and ready for an hour, alone on its node. */
const usual = {
  node: 'w1',
  phase: 'Running',
  isReady: true,
  cost: 0,
  neighbors: 1,
  readySeconds: 3600,
  restarts: 0,
  ageSeconds: 7200,
};

function podOf(uid: string, traits: Partial<typeof usual>): Pod {
  const { node, phase, isReady, cost, readySeconds, restarts, ageSeconds } = {
    ...usual,
    ...traits,
  };
  const ago = (seconds: number) => formatTime(nowMs - 1000 * seconds);
  const annotations = { 'controller.kubernetes.io/pod-deletion-cost': String(cost) };
  const ready = {
    type: 'Ready',
    status: isReady ? 'True' : 'False',
    lastTransitionTime: ago(readySeconds),
  };

  return {
    metadata: { name: uid, uid, annotations, creationTimestamp: ago(ageSeconds) },
    spec: { nodeName: node, containers: [] },
    status: { phase, conditions: [ready], containerStatuses: [{ restartCount: restarts }] },
  } as unknown as Pod;
}

// The pod that stays is worse by the next rule, so each row also tests the order of the rules.
it.each<[string, Partial<typeof usual>, Partial<typeof usual>]>([
  ['has no node', { node: '' }, { phase: 'Pending' }],
  ['is Pending', { phase: 'Pending' }, { phase: 'Unknown' }],
  ['is in an unknown phase', { phase: 'Unknown' }, { isReady: false }],
  ["isn't Ready", { isReady: false }, { cost: -1 }],
  ['costs less to delete', { cost: -1 }, { neighbors: 3 }],
  ['shares its node with more replicas', { neighbors: 3 }, { readySeconds: 5 }],
  ['has been Ready for less time', { readySeconds: 5 }, { restarts: 2 }],
  ['has restarted more often', { restarts: 2 }, { ageSeconds: 3600 }],
  ['is newer', { ageSeconds: 3600 }, {}],
])('a scale-down first deletes the pod that %s', (_name, goes, stays) => {
  // A tie would be decided by the UID, in the other direction.
  const [first, second] = [podOf('z', goes), podOf('a', stays)];
  const neighborsOf = (pod: Pod) => (pod === first ? goes : stays).neighbors ?? 1;

  expect(compareForDeletion(first, second, neighborsOf, nowMs)).toBeLessThan(0);
  expect(compareForDeletion(second, first, neighborsOf, nowMs)).toBeGreaterThan(0);
});
