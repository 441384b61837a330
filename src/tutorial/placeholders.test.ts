// Tests that placeholders suggest matching live objects, and that ordinary shell syntax is left
// alone.
import { expect, test } from 'vitest';
import { fillIn } from './fill-in.ts';
import { findPlaceholders } from './placeholders.ts';

const web = 'web-766486c5b6-7crv9';
const objects = [
  { kind: 'Pod', metadata: { name: web, namespace: 'default' }, status: { podIP: '10.0.0.7' } },
  { kind: 'Pod', metadata: { name: 'etcd', namespace: 'kube-system' } },
  { kind: 'Node', metadata: { name: 'w1' }, status: { addresses: [{ address: '192.168.1.5' }] } },
  {
    kind: 'Service',
    metadata: { name: 'kube-dns', namespace: 'kube-system' },
    spec: { clusterIP: '10.96.0.10' },
  },
  { kind: 'Namespace', metadata: { name: 'default' } },
  { kind: 'ReplicaSet', metadata: { name: 'web-766486c5b6' } },
  { kind: 'EndpointSlice', metadata: { name: 'web-b2c4d' } },
  {
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { clusterIP: '10.96.0.9', ports: [{ nodePort: 30080 }] },
    status: { loadBalancer: { ingress: [{ ip: '192.168.1.200' }] } },
  },
].map((object) => ({ apiVersion: 'v1', ...object }));

test.each([
  ['kubectl logs <pod-name>', '<pod-name>', [web]],
  ['kubectl logs -n kube-system <name of the pod>', '<name of the pod>', ['etcd']],
  ['kubectl logs web-<pod-id>', '<pod-id>', ['766486c5b6-7crv9']],
  ['kubectl get rs web-<pod-template-hash>', '<pod-template-hash>', ['766486c5b6']],
  ['kubectl describe rs/web-xxxxx', 'web-xxxxx', ['web-766486c5b6']],
  ['kubectl logs -f <name>', '<name>', [web]],
  ['kubectl describe node <name>', '<name>', ['w1']],
  ['kubectl drain --ignore-daemonsets <node name>', '<node name>', ['w1']],
  ['kubectl get all --namespace <name>', '<name>', ['default']],
  ['curl http://YOUR_NODE_IP:80', 'YOUR_NODE_IP', ['192.168.1.5']],
  ['curl worker_node_ip:30080/', 'worker_node_ip', ['192.168.1.5']],
  ['wget $(minikube ip):{nodePort}', '{nodePort}', ['30080']],
  ['data:\n  key: "REPLACE_WITH_KEY"', 'REPLACE_WITH_KEY', []],
  ['kubectl logs [파드 이름]', '[파드 이름]', [web]],
  ['kubectl drain NODE_NAME', 'NODE_NAME', ['w1']],
  ['kubectl logs ${POD_NAME}', '${POD_NAME}', [web]],
  ['curl <pod-ip>:80', '<pod-ip>', ['10.0.0.7']],
  ['kubectl logs web-5d59d67564-x2k4p', 'web-5d59d67564-x2k4p', [web]],
  ['kubectl get endpointslice web-x7z9q', 'web-x7z9q', ['web-b2c4d']],
  ['kubectl label node kind-worker disk=ssd', 'kind-worker', ['w1', 'kind-worker']],
  ['kubectl debug node/mine -it', 'mine', ['w1', 'mine']],
  ['curl http://$EXTERNAL_IP', '$EXTERNAL_IP', ['192.168.1.200']],
  ['wget 10.244.3.3:80', '10.244.3.3:80', ['10.0.0.7:80', '10.96.0.9:80', '10.244.3.3:80']],
  ['curl 127.0.0.1:54321', '127.0.0.1:54321', ['192.168.1.5:30080', '127.0.0.1:54321']],
  ['nslookup web 10.0.0.10', '10.0.0.10', ['10.96.0.10', '10.0.0.10']],
  ['dig @10.0.0.10 web', '10.0.0.10', ['10.96.0.10', '10.0.0.10']],
  ['kubectl create namespace <name>', '<name>', []],
  ['kubectl logs <<pod>>', '<<pod>>', [web]],
  ['echo <token>', '<token>', []],
])('%s', (command, text, choices) =>
  expect(findPlaceholders(command, objects, [])).toEqual([{ text, choices }]),
);

test.each([
  `kubectl logs ${web}`,
  'kubectl logs $MY_NAME',
  'kubectl exec a -- printenv POD_NAME',
  'kubectl get po -o jsonpath={.metadata.name}',
  'echo "<h1>Hi</h1>" > index.html',
  'kubectl taint nodes w1 key-',
  'kubectl get nodes -o wide',
  'curl 10.96.0.9 localhost:8080 8.8.8.8 192.168.1.1',
  'sort <in >out',
  'export YOUR_KEY=1; echo $YOUR_KEY',
  'cat <<EOF>a\nEOF',
])('%j has none', (command) => expect(findPlaceholders(command, objects, ['MY_NAME'])).toEqual([]));

test('several addresses in one command start with different choices', () => {
  const found = findPlaceholders('curl 10.244.0.5 10.244.0.6', objects);
  expect(found.map(({ choices }) => choices[0])).toEqual(['10.0.0.7', '10.96.0.9']);
});

test('the object that a placeholder names comes first', () => {
  const metadata = { name: 'app', namespace: 'default' };
  const other = { apiVersion: 'v1', kind: 'Pod', metadata, status: { podIP: '10.0.0.6' } };
  const [found] = findPlaceholders('curl <WEB_POD_IP>', [other, ...objects]);
  expect(found?.choices).toEqual(['10.0.0.7', '10.0.0.6']);
});

test('a pod with a generated name comes before one that the author named', () => {
  const pods = [{ name: 'web' }, { name: web, generateName: 'web-766486c5b6-' }].map(
    (metadata) => ({ apiVersion: 'v1', kind: 'Pod', metadata }),
  );
  expect(findPlaceholders('kubectl delete pod <name>', pods)[0]?.choices).toEqual([web, 'web']);
});

test('values replace whole words, once', () => {
  const values = new Map([
    ['n1', 'n2'],
    ['n2', '$&'],
    ['[이름]', 'web'],
  ]);
  expect(fillIn('n1 n2 n10 pod/[이름]', values)).toBe('n2 $& n10 pod/web');
});
