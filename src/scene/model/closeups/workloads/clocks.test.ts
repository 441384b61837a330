// The lost node close-up: heartbeats, the grace period, the toleration and the replacement.
import { expect, it } from 'vitest';
import { clocksModel } from './clocks.ts';
import { LiteralHistory, ownedBy } from '../testing/literal-history.ts';

const key = 'node.kubernetes.io/unreachable';
const spec = { tolerations: [{ key, tolerationSeconds: 120 }] };
const metadata = { ...ownedBy('ReplicaSet', 'set'), labels: { app: 'web' } };
const node = (status: string) => ({ status: { conditions: [{ type: 'Ready', status }] } });
const slice = (ready: boolean) => ({
  metadata: { labels: { 'kubernetes.io/service-name': 'front' } },
  endpoints: [{ conditions: { ready } }, {}],
});

/** w1's last heartbeat is at 100 seconds. */
function modelAt(
  atMs: number,
  hasTimer = true,
  deletedMs = 280_000,
  reason = 'DeletionByTaintManager',
) {
  const history = new LiteralHistory().trace('controller.node-monitor', { graceMs: 50_000 });
  history.put('Node', 'w1', node('True')).powerOff('w1');
  history
    .pod('web-a', { metadata, spec })
    .pod('web-b', { metadata, spec: { ...spec, nodeName: 'w2' } });
  history
    .pod('batch', { spec })
    .pod('daemon')
    .pod('dns', { metadata: { namespace: 'kube-system' }, spec });
  history
    .put('Service', 'front', { spec: { selector: { app: 'web' } } })
    .put('EndpointSlice', 'front-1', slice(true));
  for (const beatMs of [30_000, 40_000, 100_000])
    history.at(beatMs).put('Lease', 'w1', { metadata: { namespace: 'kube-node-lease' } });
  history.at(101_000).trace('traffic.second', { ok: 4, failed: 1 });
  history.at(110_000).trace('traffic.second', { ok: 3, failed: 2 });
  history.at(152_000).put('Node', 'w1', node('Unknown'));
  history.at(153_000).put('EndpointSlice', 'front-1', slice(false));
  history
    .at(160_000)
    .put('Node', 'w1', { ...node('Unknown'), spec: { taints: [{ key, effect: 'NoExecute' }] } });
  history.at(deletedMs).put('Pod', 'web-a', {
    metadata: { ...metadata, deletionTimestamp: '1970-01-01T00:05:10Z' },
    spec: { ...spec, nodeName: 'w1', containers: [] },
    status: { conditions: [{ type: 'DisruptionTarget', status: 'True', reason }] },
  });
  history
    .at(281_000)
    .pod('unrelated')
    .pod('web-c', { metadata, spec: { nodeName: 'w3' } });
  // It comes first by its name, but is from a later scaling.
  history.at(285_000).pod('web-0', { metadata, spec: { nodeName: 'w2' } });

  const timer = {
    reason: 'toleration',
    subject: 'shop/web-a',
    sinceMs: 160_000,
    untilMs: 280_000,
  } as const;
  if (hasTimer && atMs >= timer.sinceMs && atMs < timer.untilMs)
    history.records.push({ table: 'wait', id: '', machine: '', process: '', ...timer });

  return clocksModel(history.snapshot(atMs), { name: 'clocks', node: 'w1' });
}

it("doesn't count down for a node that was already NotReady", () => {
  const history = new LiteralHistory().trace('controller.node-monitor', { graceMs: 50_000 });
  history.put('Node', 'w1', node('Unknown')).powerOff('w1');

  const subject = { name: 'clocks', node: 'w1', sinceMs: 1000 } as const;
  expect(clocksModel(history.snapshot(5000), subject)?.grace.startedMs).toBeUndefined();
});

it('treats a node as lost after 12 seconds without a heartbeat', () => {
  expect(modelAt(112_000)).toMatchObject({ lostMs: undefined });
  expect(modelAt(112_001)).toMatchObject({
    lostMs: 100_000,
    isOff: true,
    heartbeats: [40_000, 100_000],
    grace: { durationMs: 50_000, startedMs: 100_000, endedMs: undefined },
    toleration: { startedMs: undefined },
    visitors: [{ fromMs: 100_000, ok: 7, failed: 3 }],
  });
});

it('starts the toleration at the taint, not when the node becomes NotReady', () => {
  expect(modelAt(200_000)).toMatchObject({
    fromMs: 40_000,
    toMs: 310_000,
    grace: { endedMs: 152_000 },
    toleration: { durationMs: 120_000, startedMs: 160_000, endedMs: undefined },
    readiness: [
      { fromMs: 40_000, value: true },
      { fromMs: 152_000, value: false },
    ],
    replacement: undefined,
  });
});

it('follows a pod behind a Service to its replacement', () => {
  expect(modelAt(290_000)).toMatchObject({
    pod: { name: 'web-a', others: 1 },
    service: {
      name: 'front',
      ready: [
        { fromMs: 40_000, value: 2 },
        { fromMs: 153_000, value: 1 },
      ],
    },
    toleration: { endedMs: 280_000 },
    replacement: { name: 'web-c', node: 'w3', isReady: true, fromMs: 281_000 },
  });
});

it.each([
  [10_000, 40_000],
  [90_000, 90_000],
  [110_000, undefined],
])('draws a pod that starts at %i ms as running since %s', (startMs, runningSinceMs) => {
  const history = new LiteralHistory().trace('controller.node-monitor', { graceMs: 50_000 });
  history.put('Node', 'w1', node('True')).pod('web-a', { spec, waiting: 'ContainerCreating' });
  history.at(startMs).pod('web-a', { spec });

  const subject = { name: 'clocks', node: 'w1', sinceMs: 100_000 } as const;
  expect(clocksModel(history.snapshot(120_000), subject)).toMatchObject({ runningSinceMs });
});

it('counts down to no eviction while no controller does', () =>
  expect(modelAt(200_000, false)).toMatchObject({ toleration: { startedMs: undefined } }));

it.each([
  ['a drain', 280_000, 'EvictionByEvictionAPI'],
  ['another taint', 200_000, 'DeletionByTaintManager'],
])("doesn't blame the toleration for a pod that %s removed", (_, deletedMs, reason) =>
  expect(modelAt(290_000, true, deletedMs, reason)).toMatchObject({
    pod: { name: 'batch' },
    toleration: { endedMs: undefined },
  }),
);

it("doesn't count a later outage for a node that came back in time", () => {
  const history = new LiteralHistory().trace('controller.node-monitor', { graceMs: 50_000 });
  history.put('Node', 'w1', node('True'));
  history.at(120_000).put('Lease', 'w1', { metadata: { namespace: 'kube-node-lease' } });
  history.at(170_000).put('Node', 'w1', node('Unknown'));

  const subject = { name: 'clocks', node: 'w1', sinceMs: 100_000 } as const;
  expect(clocksModel(history.snapshot(), subject)?.grace).toMatchObject({
    startedMs: undefined,
    endedMs: undefined,
  });
});
