import { expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import { Catalog } from '../../catalog.ts';
import { say } from '../../../tell/story/testing/words.ts';
import { dependentsTable } from './dependents.ts';

function object(kind: string, name: string, metadata = {}, spec = {}): ApiObject {
  const whole = { kind, apiVersion: 'v1', spec };
  return { ...whole, metadata: { namespace: 'a', name, uid: `${kind}-${name}`, ...metadata } };
}

const ownedBy = (uid: string) => ({ ownerReferences: [{ uid }] });
const catalogOf = (objects: ApiObject[]) => new Catalog(objects.map((each) => ['', each]));
const rows = (before: ApiObject[], now: ApiObject[], ref: string, alsoDeleted: string[] = []) =>
  dependentsTable(catalogOf(before), catalogOf(now), ref, alsoDeleted).candidates.map(
    ({ name, values, note, result }) =>
      [name, ...values, note && say('en', note), say('en', result)].filter(Boolean).join(' | '),
  );

it('follows owner references down, and shows how far the deletion has come', () => {
  const set = object('ReplicaSet', 'web-1', ownedBy('Deployment-web'));
  const pod = (name: string, more = {}) =>
    object('Pod', name, { ...ownedBy('ReplicaSet-web-1'), ...more });
  const before = [object('Deployment', 'web'), set, pod('x'), pod('y'), object('Pod', 'other')];
  const now = [pod('x', { deletionTimestamp: 'now' }), pod('y'), object('Pod', 'other')];
  expect(rows(before, now, 'Deployment/a/web')).toEqual([
    'Deployment web | Deleted',
    'ReplicaSet web-1 | Owned by Deployment web | Deleted',
    'Pod x | Owned by ReplicaSet web-1 | Terminating',
    'Pod y | Owned by ReplicaSet web-1 | Still exists',
  ]);
});

it('shows that an orphaned object has lost its owner', () => {
  const before = [object('Job', 'sum'), object('Pod', 'x', ownedBy('Job-sum'))];
  expect(rows(before, [object('Pod', 'x')], 'Job/a/sum')).toEqual([
    'Job sum | Deleted',
    'Pod x | No longer owned by Job sum | Still exists',
  ]);
});

it('shows the finalizer that holds an object, and the pod that uses it', () => {
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }];
  const pod = object('Pod', 'db', {}, { containers: [], volumes });
  const held = object('PersistentVolumeClaim', 'data', {
    deletionTimestamp: 'now',
    finalizers: ['kubernetes.io/pvc-protection'],
  });
  const before = [object('PersistentVolumeClaim', 'data'), pod];
  expect(rows(before, [held, pod], 'PersistentVolumeClaim/a/data')).toEqual([
    'PersistentVolumeClaim data | kubernetes.io/pvc-protection | Terminating',
    'Pod db | Refers to PersistentVolumeClaim data | Still exists',
  ]);
  expect(rows(before, [held, pod], 'PersistentVolumeClaim/a/data', ['Pod/a/db'])).toHaveLength(1);
});

it("doesn't mistake a new object of the same name for the deleted one", () => {
  const again = object('Pod', 'db-0', { uid: 'new' });
  expect(rows([object('Pod', 'db-0')], [again], 'Pod/a/db-0')).toEqual(['Pod db-0 | Deleted']);
});
