import { expect, it } from 'vitest';
import type { Measure } from '#scene/series.ts';
import { parseQuestion } from './question.ts';

const workloads = ['web', 'web-2', 'kube-system/calico-node'].flatMap((name) => [
  `readyPods ${name}`,
  `pods ${name}`,
  `restarts ${name}`,
]);
const all = [...workloads, 'readyNodes ', 'etcdLeaders ', 'podsOnNode w2-k8s'].map((id) => {
  const [measure, subject] = id.split(' ') as [Measure, string];
  return { id, measure, subject };
});

it.each([
  ['first moment when web had 0 ready pods', 'readyPods web', 0, 0],
  ['When were no pods of web-2 Ready?', 'readyPods web-2', 0, 0],
  ['web had no more than three pods.', 'pods web', -1, 4],
  ['ready nodes<4', 'readyNodes ', -1, 4],
  ['pods on node w2-k8s >= 5', 'podsOnNode w2-k8s', 1, 4],
  ['calico-node restarted', 'restarts kube-system/calico-node', 1, 0],
  ['web의 Ready 파드가 0개였던 첫 순간', 'readyPods web', 0, 0],
  ['Ready 노드가 4개보다 적었을 때', 'readyNodes ', -1, 4],
  ['etcd 리더가 없었던 때', 'etcdLeaders ', 0, 0],
])('reads "%s"', (text, id, sign, number) =>
  expect(parseQuestion(text, all)).toEqual({ id, sign, number }),
);

it.each([
  ['why is it slow', 'measure'],
  ['1 node was NotReady', 'measure'],
  ['web had 2 pending pods', 'measure'],
  ['shop had 0 ready pods', 'subject'],
  ['ready pods of web-2', 'number'],
  ['web had 1.5 pods', 'number'],
])('does not guess at "%s"', (text, missing) => expect(parseQuestion(text, all)).toBe(missing));
