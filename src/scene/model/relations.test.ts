// Tests that a relation appears in the picture, and that a dangling reference is reported.
import { expect, it } from 'vitest';
import { Workbench } from '../draw/apps/testing/workbench.ts';

const bench = new Workbench();
const missing = () =>
  bench
    .apps()
    .problems.flatMap(({ rule, sentence }) =>
      rule === 'missing-reference' ? [sentence.params['target']] : [],
    );
const chips = () =>
  bench
    .apps()
    .spaces.flatMap(({ nodes }) =>
      nodes.flatMap((node) => (node.shape === 'card' ? node.chips : [])),
    );

it('draws the ConfigMap of a pod as missing until it is there', () => {
  const ref = 'ConfigMap/default/settings';
  bench.apply(`{apiVersion: v1, kind: Pod, metadata: {name: web},
    spec: {containers: [{name: web, image: nginx, envFrom: [{configMapRef: {name: settings}}]}]}}`);
  bench.wait(30);
  expect(missing()).toContain('settings');
  expect(chips()).toContainEqual(expect.objectContaining({ ref, isMissing: true }));
  bench.apply('{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}');
  bench.wait(5);
  expect(missing()).not.toContain('settings');
  expect(chips()).toContainEqual(expect.objectContaining({ ref, isMissing: false }));
});

it('reports the volume that a claim names and that does not exist', () => {
  bench.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
    spec: {volumeName: old-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`);
  bench.wait(30);
  expect(missing()).toContain('old-disk');
});

it("draws the Role that is bound to a pod's ServiceAccount, and no other", () => {
  bench.run('kubectl create serviceaccount app');
  bench.run('kubectl create role reader --verb=get --resource=pods');
  bench.run('kubectl create role unbound --verb=get --resource=pods');
  bench.run('kubectl create rolebinding reader --role=reader --serviceaccount=default:app');
  bench.apply(`{apiVersion: v1, kind: Pod, metadata: {name: client},
    spec: {serviceAccountName: app, containers: [{name: app, image: nginx}]}}`);
  bench.wait(5);
  expect(chips().filter(({ kind }) => kind === 'Role')).toMatchObject([{ name: 'reader' }]);
});
