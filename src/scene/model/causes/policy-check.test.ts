// The diagnosis evaluates a call from the objects alone. Its verdict must match the network's
// behavior.
import { expect, it } from 'vitest';
import { createRandom } from '#kernel/random.ts';
import type { Workload } from '../application.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { findDrop } from './policy-check.ts';

const selectors = [{}, ...['web', 'caller', 'other'].map((app) => ({ matchLabels: { app } }))];
const teams = [{}, { matchLabels: { team: 'a' } }, { matchLabels: { team: 'b' } }];
const ports = [
  [],
  [{ port: 80 }],
  [{ port: 81 }],
  [{ port: 'http' }],
  [{ port: 'https' }],
  [{ port: 70, endPort: 90 }],
  [{ port: 80, protocol: 'UDP' }],
];

it('agrees with the network on random policies', () => {
  const random = createRandom(1, 'policies');
  const pick = <T>(list: readonly T[]) => list[random.below(list.length)] as T;
  const some = <T>(most: number, draw: () => T) =>
    Array.from({ length: random.below(most + 1) }, draw);
  const peer = () =>
    pick([
      { podSelector: pick(selectors) },
      { namespaceSelector: pick(teams) },
      { namespaceSelector: pick(teams), podSelector: pick(selectors) },
    ]);
  const policy = (name: string, namespace: string) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace },
    spec: {
      podSelector: pick(selectors),
      policyTypes: pick([['Ingress'], ['Egress'], ['Ingress', 'Egress']]),
      ingress: some(2, () => ({ from: some(2, peer), ports: pick(ports) })),
      egress: some(2, () => ({ to: some(2, peer), ports: pick(ports) })),
    },
  });

  const bench = new Workbench();
  bench.run(`kubectl create namespace far
    kubectl label namespace default team=a; kubectl label namespace far team=b
    for n in default far; do kubectl run caller -n $n -l app=caller --image=busybox -- sleep 9999; done`);
  bench.apply(`{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}},
    spec: {containers: [{name: web, image: nginx, ports: [{name: http, containerPort: 80}]}]}}`);
  bench.wait(30);

  const verdicts = new Set<boolean>();
  for (let round = 0; round < 40; round++) {
    const items = [policy('one', 'default'), policy('two', 'default'), policy('one', 'far')];
    bench.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    bench.wait(1);

    const app = bench.live.scene.applicationAt(bench.live.nowMs);
    const web = app.workloads.find(({ name }) => name === 'web') as Workload;
    const address = web.pods[0]?.object.status?.podIP;
    for (const caller of app.workloads.filter(({ name }) => name === 'caller')) {
      const line = `kubectl exec -n ${caller.namespace} caller -- wget -T 1 -O- ${address}`;
      const arrives = bench.attempt(line).exitCode === 0;
      const about = `from ${caller.namespace}: ${JSON.stringify(items)}`;
      expect(findDrop(app, caller, web, 80) === undefined, about).toBe(arrives);
      verdicts.add(arrives);
    }
  }

  expect(verdicts.size).toBe(2);
});
