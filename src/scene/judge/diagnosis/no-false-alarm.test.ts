// Tests setups that look odd but aren't faults: the picture draws them normally, and no rule flags
// them.
import { beforeAll, expect, it } from 'vitest';
import type { Card } from '../../model/apps/graph.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';

const pod = (name: string, container: string, rest = '') => `---
{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}},
  spec: {${rest} containers: [{name: main, ${container}}]}}\n`;
const service = (name: string, rest = '') => `---
{apiVersion: v1, kind: Service, metadata: {name: ${name}},
  spec: {${rest} selector: {app: ${name}}, ports: [{port: 80}]}}\n`;
const sharesAddresses = 'image: example.com/app, envFrom: [{configMapRef: {name: addresses}}]';

const manifest = [
  '{apiVersion: v1, kind: ConfigMap, metadata: {name: addresses}, data: {WEB_URL: "http://web"}}\n',
  pod('web', 'image: nginx') + service('web'),
  pod('one', sharesAddresses) + pod('two', sharesAddresses),
  pod('worker', "image: busybox, command: [sleep, '9999']") + service('worker', 'clusterIP: None,'),
  service('db'),
  pod('db', 'image: nginx', 'volumes: [{name: a, persistentVolumeClaim: {claimName: data}}],'),
  `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {storageClassName: gone, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db},
  spec: {podSelector: {matchLabels: {app: db}}, ingress: [{ports: [{port: 80}]}]}}`,
].join('');

const bench = new Workbench();
let apps: ReturnType<Workbench['apps']>;
beforeAll(() => {
  bench.apply(manifest);
  bench.wait(60);
  apps = bench.apps();
});

const cardOf = (name: string) =>
  apps.spaces
    .flatMap(({ nodes }) => nodes)
    .find((node): node is Card => node.shape === 'card' && node.name === name);
const blamed = () =>
  apps.problems
    .filter(({ level }) => level !== 'note')
    .flatMap(({ places }) => places.map(({ object }) => object));

it('does not accuse a headless Service whose pods listen nowhere', () =>
  expect(blamed().filter((ref) => ref.endsWith('/worker'))).toEqual([]));

it('draws the calls that a shared ConfigMap names as guesses', () => {
  const calls = apps.spaces.flatMap(({ wires }) => wires).filter(({ kind }) => kind === 'call');
  expect(calls).toMatchObject([{ isGuess: true }, { isGuess: true }]);
});

it('names the one port that a policy admits, and does not blame it for a claim', () => {
  expect(cardOf('db')?.fence?.from).toEqual([':80']);

  const subject = { name: 'service', ref: 'Service/default/db' } as const;
  expect(bench.live.scene.closeUp(subject, bench.live.nowMs)).toMatchObject({
    policy: { names: ['db'], admits: [':80'], isEnforced: true },
  });
  expect(blamed()).toContain('PersistentVolumeClaim/default/data');
  expect(blamed()).not.toContain('NetworkPolicy/default/db');
});
