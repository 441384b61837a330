// Which close-up opens when you select something.
import { expect, it } from 'vitest';
import type { SceneRecord } from '../../record/records.ts';
import { subjectOf } from './subject-of.ts';

const subject = (record: object) =>
  subjectOf({ namespace: 'shop', name: 'web', ...record } as SceneRecord);

it.each([
  [{ node: '' }, 'choice'],
  [{ mark: 'pending' }, 'start'],
  [{ mark: 'creating' }, 'start'],
  [{ status: 'Init:0/1' }, 'start'],
  [{ status: 'ErrImagePull' }, 'start'],
  [{ status: 'CreateContainerConfigError' }, 'start'],
  [{ status: 'Init:Error', restarts: 1 }, 'life'],
  [{}, 'life'],
  [{ isStatic: true }, undefined],
])('a pod with %j', (fields, name) =>
  expect(
    subject({ table: 'pod', node: 'w1', mark: 'failing', status: 'Error', restarts: 0, ...fields }),
  ).toEqual(name && { name, pod: 'shop/web' }),
);

it.each([
  ['loop', 'Deployment ReplicaSet StatefulSet DaemonSet Job CronJob'],
  ['service', 'Service'],
  ['scaling', 'HorizontalPodAutoscaler'],
  ['volume', 'PersistentVolumeClaim'],
  ['match', 'NetworkPolicy PodDisruptionBudget ResourceQuota'],
  ['access', 'ServiceAccount Role ClusterRole RoleBinding ClusterRoleBinding'],
  ['config', 'ConfigMap Secret'],
  [undefined, 'Lease constructor'],
])('%s for %s', (name, kinds) => {
  for (const kind of kinds.split(' '))
    expect(subject({ table: 'object', kind })).toEqual(name && { name, ref: `${kind}/shop/web` });
});

it.each([
  [
    { table: 'machine', role: 'worker', name: 'w1' },
    { name: 'clocks', node: 'w1' },
  ],
  [{ table: 'machine', role: 'master' }, undefined],
  [{ table: 'process', name: 'etcd' }, { name: 'election' }],
  [{ table: 'process', name: 'kube-apiserver' }, { name: 'request' }],
  [
    { table: 'process', name: 'kube-scheduler' },
    { name: 'lease', program: 'kube-scheduler' },
  ],
  [
    { table: 'process', name: 'kube-controller-manager' },
    { name: 'lease', program: 'kube-controller-manager' },
  ],
  [{ table: 'process', name: 'kubelet' }, undefined],
  [{ table: 'wire', name: 'etcd' }, undefined],
])('%j', (record, expected) => expect(subject(record)).toEqual(expected));
