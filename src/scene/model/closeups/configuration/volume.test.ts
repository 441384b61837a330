// The storage close-up: a claim from Pending to deleted.
import { expect, it } from 'vitest';
import { volumeModel } from './volume.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const kind = 'PersistentVolumeClaim';
const spec = { storageClassName: 'fast', resources: { requests: { storage: '1Gi' } } };
const user = { spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] } };
const modelOf = (history: LiteralHistory) =>
  volumeModel(history.snapshot(), { name: 'volume', ref: `${kind}/shop/data` });

function bound(key = 'kubernetes.io/hostname', operator = 'In', values = ['a']) {
  const nodeSelectorTerms = [{ matchExpressions: [{ key, operator, values }] }];
  return new LiteralHistory()
    .put(kind, 'data', { spec, status: { phase: 'Bound' } })
    .put('PersistentVolume', 'other', { spec: { claimRef: { uid: 'other' } } })
    .put('PersistentVolume', 'pv', {
      spec: {
        claimRef: { uid: 'data' },
        capacity: { storage: '5Gi' },
        nodeAffinity: { required: { nodeSelectorTerms } },
      },
      status: { phase: 'Bound' },
    });
}

it('tells a missing StorageClass from one that waits for a pod', () => {
  const history = new LiteralHistory().put(kind, 'data', { spec });
  expect(modelOf(history)).toMatchObject({
    claim: { phase: 'Pending' },
    storageClass: { provisioner: undefined, waitsForPod: false },
    volume: undefined,
  });
  history.put('StorageClass', 'fast', {
    provisioner: 'local',
    volumeBindingMode: 'WaitForFirstConsumer',
  });
  expect(modelOf(history)?.storageClass).toEqual({
    name: 'fast',
    provisioner: 'local',
    waitsForPod: true,
  });
  expect(modelOf(history.pod('pinned', user))?.storageClass?.waitsForPod).toBe(false);
});

it.each([
  ['kubernetes.io/hostname', 'node'],
  ['topology.kubernetes.io/zone', 'zone'],
])('%s ties the volume to a %s', (key, place) => {
  expect(modelOf(bound(key))).toMatchObject({
    claim: { size: '1Gi', phase: 'Bound' },
    volume: {
      name: 'pv',
      size: '5Gi',
      phase: 'Bound',
      reclaimPolicy: 'Retain',
      place: { kind: place, name: 'a' },
    },
  });
});

it('counts the pods that used the claim earlier', () => {
  const history = bound()
    .pod('a', user)
    .pod('b', user)
    .pod('c', user)
    .pod('unrelated')
    .delete('Pod', 'a');
  expect(modelOf(history)).toMatchObject({
    formerPods: 1,
    pods: { shown: [{ name: 'b' }, { name: 'c' }] },
  });
});

it("doesn't count the pods of an earlier claim with the same name", () => {
  const history = bound().pod('old', user).delete('Pod', 'old').delete(kind, 'data').at(5000);
  history.put(kind, 'data', { spec, metadata: { uid: 'second' } }).pod('new', user);
  expect(modelOf(history)?.formerPods).toBe(0);
});

it('shows the StorageClass only if it created the volume', () => {
  expect(modelOf(bound())?.storageClass).toBeUndefined();

  const provisioned = bound().put('PersistentVolume', 'pv', {
    metadata: { annotations: { 'pv.kubernetes.io/provisioned-by': 'local' } },
    spec: { claimRef: { uid: 'data' } },
  });
  expect(modelOf(provisioned)?.storageClass?.name).toBe('fast');
});

it('follows a deletion', () => {
  const history = bound().put(kind, 'data', {
    spec,
    metadata: { deletionTimestamp: '1970-01-01T00:00:00Z' },
  });
  expect(modelOf(history)?.claim.phase).toBe('Terminating');
  history.delete(kind, 'data').delete('PersistentVolume', 'pv');
  expect(modelOf(history)).toMatchObject({
    claim: { phase: 'Deleted' },
    volume: { phase: 'Deleted' },
  });
});

it.each([
  ['disk', 'In', ['ssd']],
  ['kubernetes.io/hostname', 'NotIn', ['a']],
  ['kubernetes.io/hostname', 'In', ['a', 'b']],
])('names no place for the affinity %s %s %j', (key, operator, values) =>
  expect(modelOf(bound(key, operator, values))?.volume).toMatchObject({ place: undefined }),
);
