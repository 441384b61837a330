// The shutdown close-up: a pod's SIGTERM against each node's rules.
import { expect, it } from 'vitest';
import { shutdownModel } from './shutdown.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

it.each([
  [1000, 800],
  [6000, -4200],
])('compares a SIGTERM at %d ms with the last node’s rules', (sigtermMs, lagMs) => {
  const labels = { app: 'web' };
  const history = new LiteralHistory().put('Service', 'web', { spec: { selector: labels } });
  const sync = (atMs: number, node: string, ...addresses: string[]) =>
    history.at(atMs).trace('kube-proxy.rules', {
      node,
      changes: ['shop/web:http'],
      backends: { 'shop/web:http': addresses },
    });

  for (const node of ['w1', 'w2']) sync(0, node, '10.0.0.1:80');
  history.at(1000).pod('a', { metadata: { labels, deletionTimestamp: 'now' }, podIP: '10.0.0.1' });
  history.at(sigtermMs).trace('containerd.stopping', { podUid: 'a', signal: 'SIGTERM' });
  sync(1100, 'w2');
  sync(1800, 'w1');

  expect(
    shutdownModel(history.snapshot(9000), { name: 'shutdown', ref: 'Service/shop/web' }),
  ).toMatchObject({
    lagMs,
    nodes: [
      { name: 'w1', untilMs: 1800 },
      { name: 'w2', untilMs: 1100 },
    ],
  });
});
