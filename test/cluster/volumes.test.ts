// Tests claims and volumes in a full cluster: bound immediately, on their first consumer, or not at
// all.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { storage } from '#api/add-ons/storage.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { sh } from '../testing/commands.ts';

const local = (name: string, size: string, node: string): string => `---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${name}}
spec:
  capacity: {storage: ${size}}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  local: {path: /mnt/${name}}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [${node}]}]}]}}
`;

const claim = (name: string, more: string): string => `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${more}}
`;

const pod = (name: string, claimName: string): string => `---
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: ${claimName}}}]
`;

describe('volumes', () => {
  const { world } = createCluster('default', { seed: 7 });
  world.run(60_000);

  const shell = (script: string): string => sh(world, 'laptop', script);
  const apply = (yaml: string): void => void shell(`kubectl apply -f - <<'EOF'\n${yaml}EOF`);
  const messages = (kind: string, name: string): string =>
    shell(
      `kubectl get events --field-selector involvedObject.kind=${kind},involvedObject.name=${name} -o jsonpath='{range .items[*]}{.reason}: {.message}{"\\n"}{end}'`,
    );

  it('that wait for their first consumer are bound on the node where the pod can run', () => {
    apply(
      'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: local}\n' +
        'provisioner: kubernetes.io/no-provisioner\nvolumeBindingMode: WaitForFirstConsumer\n' +
        `${local('small', '1Gi', 'w2-k8s')}${local('large', '5Gi', 'w3-k8s')}${claim('data', 'storageClassName: local')}`,
    );
    world.run(world.nowMs + 5000);
    expect(shell('kubectl get pvc --no-headers')).toMatch(
      /^data +Pending +local +<unset> +\d+s\n$/,
    );
    expect(messages('PersistentVolumeClaim', 'data')).toBe(
      'WaitForFirstConsumer: waiting for first consumer to be created before binding\n',
    );
    for (const [name, machine] of [
      ['small', 'w2-k8s'],
      ['large', 'w3-k8s'],
    ] as const)
      sh(world, machine, `mkdir -p /mnt/${name}`);
    shell('kubectl cordon w2-k8s');
    apply(pod('web', 'data') + claim('second', 'storageClassName: local') + pod('late', 'second'));
    world.run(world.nowMs + 20_000);
    expect(shell('kubectl get pod web -o jsonpath="{.status.phase} {.spec.nodeName}"')).toBe(
      'Running w3-k8s',
    );
    expect(shell('kubectl get pvc data -o jsonpath="{.status.phase} {.spec.volumeName}"')).toBe(
      'Bound large',
    );
    expect(messages('Pod', 'late')).toMatch(
      /^FailedScheduling: 0\/4 nodes are available: 1 node\(s\) had untolerated taint\(s\), 1 node\(s\) were unschedulable, 2 node\(s\) didn't find available persistent volumes to bind\./,
    );
    shell('kubectl uncordon w2-k8s');
    world.run(world.nowMs + 20_000);
    expect(shell('kubectl get pod late -o jsonpath="{.status.phase} {.spec.nodeName}"')).toBe(
      'Running w2-k8s',
    );
  });

  it('that a claim names must suit it', () => {
    apply(
      claim('picky', 'storageClassName: other, volumeName: spare') +
        local('spare', '2Gi', 'w1-k8s'),
    );
    world.run(world.nowMs + 5000);
    expect(messages('PersistentVolumeClaim', 'picky')).toBe(
      'VolumeMismatch: Cannot bind to requested volume "spare": storageClassName does not match\n',
    );
  });

  it('are made by a provisioner, and go with their claims', () => {
    apply(`${storage}---\n${readFileSync('src/ui/panels/editor/examples/database.yaml', 'utf8')}`);
    world.run(world.nowMs + 60_000);

    const node = shell('kubectl get pod postgres-0 -o jsonpath={.spec.nodeName}');
    expect(shell('kubectl get pod postgres-0 --no-headers')).toMatch(/^postgres-0 +1\/1 +Running/);
    expect(messages('PersistentVolumeClaim', 'data-postgres-0')).toMatch(
      /^(?:WaitFor.*\n)*(?:Provisioning: External provisioner is provisioning volume for claim "default\/data-postgres-0"|ExternalProvisioning: Waiting for a volume to be created either by the external provisioner 'rancher.io\/local-path'.*)\n/,
    );

    const folder = shell(
      `kubectl get pv -o jsonpath='{.items[?(@.spec.storageClassName=="local-path")].spec.hostPath.path}'`,
    );
    expect(folder).toMatch(/^\/opt\/local-path-provisioner\/pvc-[\w-]+_default_data-postgres-0$/);
    shell(
      'kubectl exec postgres-0 -- sh -c "echo kept > /var/lib/postgresql/note"; kubectl delete pod postgres-0',
    );
    world.run(world.nowMs + 60_000);
    expect(shell('kubectl exec postgres-0 -- cat /var/lib/postgresql/note')).toBe('kept\n');
    expect(shell('kubectl get pod postgres-0 -o jsonpath={.spec.nodeName}')).toBe(node);
    shell('kubectl delete statefulset postgres; kubectl delete pvc data-postgres-0');
    world.run(world.nowMs + 60_000);
    expect(shell('kubectl get pv --no-headers | grep -c local-path || true').trim()).toBe('0');
    expect(sh(world, node, 'ls /opt/local-path-provisioner')).toBe('');
    expect(shell('kubectl get pods -n local-path-storage --no-headers | wc -l').trim()).toBe('1');
  });

  it('that are ephemeral are created and deleted with their pod', () => {
    apply(`apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: tmp, mountPath: /tmp}]}]
  volumes: [{name: tmp, ephemeral: {volumeClaimTemplate: {metadata: {labels: {of: scratch}},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}]
`);
    world.run(world.nowMs + 60_000);
    expect(shell('kubectl get pod scratch --no-headers')).toMatch(/Running/);
    expect(shell('kubectl get pvc -l of=scratch --no-headers')).toMatch(
      /^scratch-tmp +Bound +pvc-/,
    );
    shell('kubectl delete pod scratch');
    world.run(world.nowMs + 60_000);
    expect(shell('kubectl get pvc -l of=scratch --no-headers')).toBe(
      'No resources found in default namespace.\n',
    );
  });
});
