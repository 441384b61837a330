import { expect, it } from 'vitest';
import { formatText } from '#text/formats.ts';
import { cluster, type LiteralCluster } from '#scene/judge/diagnosis/testing/literal-cluster.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { SceneStore } from '../store/mirror/scene-store.ts';
import { describeOutage, describeUnnoticed } from './outage-title.ts';

const ha = () => cluster().controlPlane(3);
const frozen = { state: 'frozen' } as const;
const withoutLoop = (program: string) => cluster().controlPlane().process(`m1/${program}`, frozen);

/** The title, while the API lists w1 as `ready`. */
function titleOf(base: LiteralCluster, ready = 'True') {
  const w1 = { table: 'node', id: 'node:w1', name: 'w1', ready } as SceneRecord;
  const scene = new SceneStore();
  scene.restart([...base.application().infrastructure.records, w1]);

  const sentence = describeUnnoticed(scene.state) ?? describeOutage(scene.state);
  return sentence && formatText(sentence.text, sentence.params, 'en');
}

it.each([
  [ha(), undefined],
  [ha().powerOff('m3'), undefined],
  [ha().powerOff('m2', 'm3'), "etcd has no quorum, so the cluster can't store any change."],
  [ha().powerOff('m1', 'm2', 'm3'), "etcd is down, so the cluster can't store changes."],
  [cluster().controlPlane().powerOff('m1'), "etcd is down, so the cluster can't store changes."],
  [withoutLoop('kube-scheduler'), 'No scheduler is active.'],
  [withoutLoop('kube-apiserver'), 'No API server can store a change.'],
])('names the most basic part of the control plane that is down: %#', (base, title) => {
  expect(titleOf(base)).toBe(title);
});

it('says why a lost worker has no countdown, and only then', () => {
  expect(titleOf(ha().powerOff('w1'))).toBeUndefined();
  expect(titleOf(ha().powerOff('w1', 'm2', 'm3'))).toBe(
    "Without an etcd quorum, Kubernetes can't notice losing w1.",
  );
  expect(titleOf(cluster().controlPlane().powerOff('w1', 'm1'))).toBe(
    "etcd is down, so Kubernetes can't notice losing w1.",
  );
  expect(titleOf(withoutLoop('kube-controller-manager').powerOff('w1'))).toBe(
    'No controller manager is active to notice losing w1.',
  );
});

it('names a node that has been marked NotReady', () => {
  expect(titleOf(ha().powerOff('w1'), 'Unknown')).toBe('w1 is NotReady.');
});
