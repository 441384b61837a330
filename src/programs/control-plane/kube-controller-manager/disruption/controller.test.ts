// How many disruptions a PodDisruptionBudget allows, on literals.
import { expect, it } from 'vitest';
import { formatTime } from '#lib/time.ts';
import { reconcileOnce } from '../testing/reconcile-once.ts';
import { startDisruptionController } from './controller.ts';

const named = (name: string, kind?: string) => ({
  name,
  namespace: 'default',
  uid: name,
  ownerReferences: kind === undefined ? [] : [{ kind, name: 'web', uid: 'web', controller: true }],
});

/** Five pods, the last of which isn't ready. A Deployment wants 5, and a StatefulSet 7. */
function statusOf(spec: object, { owner = 'ReplicaSet', second = 0, disruptedPods = {} } = {}) {
  const pods = ['True', 'True', 'True', 'True', 'False'].map((status, at) => ({
    metadata: { ...named(`p${at}`, owner), labels: { app: 'web' } },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status }] },
  }));
  const budget = {
    metadata: named('budget'),
    spec: { selector: { matchLabels: { app: 'web' } }, ...spec },
    status: { disruptedPods },
  };
  const objects = {
    pods,
    poddisruptionbudgets: [budget],
    replicasets: [{ metadata: named('web', 'Deployment'), spec: { replicas: 2 } }],
    deployments: [{ metadata: named('web'), spec: { replicas: 5 } }],
    statefulsets: [{ metadata: named('web'), spec: { replicas: 7 } }],
  };

  return reconcileOnce(startDisruptionController, 'budget', objects, second * 1000).status;
}

it.each([
  [{ minAvailable: 3 }, 'ReplicaSet', 5, 3, 1],
  [{ minAvailable: 4 }, 'ReplicaSet', 5, 4, 0],
  [{ minAvailable: 9 }, 'ReplicaSet', 5, 9, 0],
  [{ minAvailable: '41%' }, 'ReplicaSet', 5, 3, 1],
  [{ maxUnavailable: 1 }, 'ReplicaSet', 5, 4, 0],
  [{ maxUnavailable: '21%' }, 'ReplicaSet', 5, 3, 1],
  [{ maxUnavailable: 9 }, 'ReplicaSet', 5, 0, 4],
  [{ minAvailable: 3 }, 'StatefulSet', 5, 3, 1],
  [{ minAvailable: '50%' }, 'StatefulSet', 7, 4, 0],
  [{ maxUnavailable: 1, selector: { matchLabels: { app: 'db' } } }, 'ReplicaSet', 0, 0, 0],
])(
  '%j for a %s expects %i pods, needs %i, and allows %i',
  (spec, owner, expectedPods, desiredHealthy, allowed) => {
    const [status, reason] =
      allowed > 0 ? ['True', 'SufficientPods'] : ['False', 'InsufficientPods'];
    expect(statusOf(spec, { owner })).toMatchObject({
      expectedPods,
      desiredHealthy,
      disruptionsAllowed: allowed,
      conditions: [{ type: 'DisruptionAllowed', status, reason }],
    });
  },
);

it.each([
  [120, 3],
  [121, 4],
])('%i s after an eviction that deleted nothing, %i pods count as healthy', (second, healthy) => {
  const disruptedPods = { p0: formatTime(0) };
  expect(statusOf({ minAvailable: 3 }, { second, disruptedPods }).currentHealthy).toBe(healthy);
});
