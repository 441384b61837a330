// The rolling update close-up: old and new pods between the two limits.
import { expect, it } from 'vitest';
import { rolloutModel } from './rollout.ts';
import { LiteralHistory, ownedBy } from '../testing/literal-history.ts';

const template = (version: string) => ({
  spec: { containers: [{ name: 'app', image: `web:${version}` }] },
});
const rolling = { type: 'RollingUpdate', rollingUpdate: { maxSurge: 3, maxUnavailable: 1 } };
const deployment = (version: string, strategy: object = rolling) => ({
  spec: { replicas: 2, strategy, template: template(version) },
});
const set = (version: string, replicas: number) => ({
  metadata: ownedBy('Deployment', 'web'),
  spec: { replicas, template: template(version) },
});
const oldPod = { metadata: ownedBy('ReplicaSet', 'v1') };
const newPod = { metadata: ownedBy('ReplicaSet', 'v2') };
const modelOf = (history: LiteralHistory) =>
  rolloutModel(history.snapshot(), { name: 'rollout', ref: 'Deployment/shop/web' });

/** The template changes at ten seconds. */
function updated() {
  const history = new LiteralHistory().put('Deployment', 'web', deployment('v1'));
  history.put('ReplicaSet', 'v1', set('v1', 2)).pod('a', oldPod).pod('b', oldPod).pod('unrelated');
  return history
    .at(10_000)
    .put('Deployment', 'web', deployment('v2'))
    .put('ReplicaSet', 'v2', set('v2', 2));
}

it('has one column before the first update', () => {
  expect(modelOf(updated().at(9000))).toMatchObject({
    columns: [{ ready: 2 }],
    images: undefined,
    isDone: false,
    lostRequests: undefined,
  });
});

it('shows the limits, and what the ReplicaSets have yet to do', () => {
  expect(modelOf(updated().put('ReplicaSet', 'v1', set('v1', 1)))).toMatchObject({
    limits: { maxPods: 5, minReady: 1 },
    images: { old: 'web:v1', now: 'web:v2' },
    isDone: false,
    columns: [{ oldReady: 2 }, { oldReady: 1, leaving: 1, planned: 2 }],
  });
});

it('has no limits with the Recreate strategy', () => {
  const history = updated().put('Deployment', 'web', deployment('v2', { type: 'Recreate' }));
  expect(modelOf(history)).toMatchObject({ limits: undefined });
});

it('merges a burst of changes, and is done when the old pods are gone', () => {
  const history = updated().trace('traffic.second', { target: '10.0.0.1', ok: 0, failed: 50 });
  history.at(11_000).pod('c', newPod).at(11_150).pod('d', newPod);
  expect(modelOf(history)?.isDone).toBe(false);
  history
    .at(14_000)
    .delete('Pod', 'a')
    .delete('Pod', 'b')
    .trace('traffic.second', { target: '10.0.0.1', ok: 7, failed: 3 });
  expect(modelOf(history.at(20_000))).toMatchObject({
    columns: [
      { oldReady: 2, ready: 0 },
      { oldReady: 2, ready: 2 },
      { oldReady: 0, ready: 2 },
    ],
    isDone: true,
    tookMs: 4000,
    lostRequests: 3,
  });
});

it("counts a failed pull before it reaches the pod's status", () => {
  const history = updated()
    .at(11_000)
    .pod('c', { ...newPod, waiting: 'ContainerCreating' })
    .pod('d', { ...newPod, waiting: 'ImagePullBackOff' });
  history.trace('kubelet.pull-failed', { pod: 'shop/c' });
  expect(modelOf(history)?.columns.slice(1)).toMatchObject([
    { starting: 1, failing: 1 },
    { starting: 0, failing: 2 },
  ]);
});

it('keeps the first column and the last eleven', () => {
  const history = updated();
  for (let count = 1; count <= 14; count++)
    history.at(10_000 + count * 1000).pod(`new-${count}`, newPod);
  const model = modelOf(history);
  expect(model?.skipped).toBe(3);
  expect(model?.columns.map(({ ready }) => ready)).toEqual([
    0, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14,
  ]);
});

it("doesn't add a later scaling to the time that it took", () => {
  const history = updated().at(11_000).pod('c', newPod).pod('d', newPod);
  history.at(14_000).delete('Pod', 'a').delete('Pod', 'b');
  history.at(60_000).put('Deployment', 'web', { spec: { ...deployment('v2').spec, replicas: 3 } });
  expect(modelOf(history.pod('e', newPod))).toMatchObject({ isDone: true, tookMs: 4000 });
});
