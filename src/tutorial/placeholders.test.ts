// Placeholders offer the live objects that fit, and ordinary shell syntax is left alone.
import { expect, test } from 'vitest';
import { findPlaceholders } from './placeholders.ts';

const web = 'web-766486c5b6-7crv9';
const objects = [
  { kind: 'Pod', metadata: { name: web, namespace: 'default' }, status: { podIP: '10.0.0.7' } },
  { kind: 'Pod', metadata: { name: 'etcd', namespace: 'kube-system' } },
  { kind: 'Node', metadata: { name: 'w1' } },
].map((object) => ({ apiVersion: 'v1', ...object }));

test.each([
  ['kubectl logs <pod-name>', '<pod-name>', [web]],
  ['kubectl logs -n kube-system <name of the pod>', '<name of the pod>', ['etcd']],
  ['kubectl describe node <name>', '<name>', ['w1']],
  ['kubectl logs [파드 이름]', '[파드 이름]', [web]],
  ['kubectl drain NODE_NAME', 'NODE_NAME', ['w1']],
  ['kubectl logs ${POD_NAME}', '${POD_NAME}', [web]],
  ['curl <pod-ip>:80', '<pod-ip>', ['10.0.0.7']],
  ['kubectl logs web-5d59d67564-x2k4p', 'web-5d59d67564-x2k4p', [web]],
  ['echo <token>', '<token>', []],
])('%s', (command, text, choices) =>
  expect(findPlaceholders(command, objects)).toEqual([{ text, choices }]),
);

test.each([
  `kubectl logs ${web}`,
  'kubectl logs $MY_NAME',
  'kubectl exec a -- printenv POD_NAME',
  'kubectl get po -o jsonpath={.metadata.name}',
  'echo "<h1>Hi</h1>" > index.html',
  'sort <in >out',
  'cat <<EOF>a\nEOF',
])('%j has none', (command) => expect(findPlaceholders(command, objects, ['MY_NAME'])).toEqual([]));
