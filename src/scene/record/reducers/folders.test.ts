import { expect, test } from 'vitest';
import { Workbench } from '../../draw/apps/testing/workbench.ts';

const foldersOf = (bench: Workbench) =>
  [...bench.live.scene.store.records()].filter((record) => record.table === 'folder');

const podWith = (name: string, volume: string) => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  nodeSelector: {kubernetes.io/hostname: w1-k8s}
  volumes: [{name: d, ${volume}}, {name: file, hostPath: {path: /mnt/file, type: FileOrCreate}}]
  containers:
  - name: c
    image: nginx:1.27
    volumeMounts: [{name: d, mountPath: /notes}, {name: file, mountPath: /file}]
`;

test('a hostPath folder is mounted until its last pod goes, and keeps its data', () => {
  const bench = new Workbench();
  for (const name of ['a', 'b']) {
    bench.apply(podWith(name, 'hostPath: {path: /mnt/notes/}'));
    bench.wait(20);
  }

  const folder = { node: 'w1-k8s', path: '/mnt/notes', volume: 'd', claim: null, pod: 'b' };
  expect(foldersOf(bench)).toMatchObject([{ ...folder, hasData: false, isMounted: true }]);

  bench.run(`kubectl exec a -- sh -c 'echo kept > /notes/a'; kubectl delete pod a`);
  expect(foldersOf(bench)).toMatchObject([{ ...folder, hasData: true, isMounted: true }]);

  bench.live.perform({ do: 'power', machine: 'w1-k8s', on: false });
  expect(foldersOf(bench)).toMatchObject([{ isMounted: false }]);
  bench.live.perform({ do: 'power', machine: 'w1-k8s', on: true });
  bench.wait(40);
  expect(foldersOf(bench)).toMatchObject([{ isMounted: true }]);

  bench.run('kubectl delete pod b');
  expect(foldersOf(bench)).toMatchObject([{ ...folder, hasData: true, isMounted: false }]);
});

test('a provisioned folder names its claim, and goes with it', () => {
  const bench = new Workbench();
  bench.install('storage');
  bench.apply(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---${podWith('a', 'persistentVolumeClaim: {claimName: notes}')}`);
  bench.wait(60);
  expect(foldersOf(bench)).toMatchObject([{ claim: 'notes', volume: 'd', hasData: false }]);

  bench.run('kubectl delete pod/a pvc/notes');
  bench.wait(30);
  expect(foldersOf(bench)).toEqual([]);
});
