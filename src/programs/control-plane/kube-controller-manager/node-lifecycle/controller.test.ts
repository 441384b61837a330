// When nodes are marked, tainted and relieved, against a fake API server.
import { expect, it } from 'vitest';
import { findCondition, type Condition } from '#api/meta/conditions.ts';
import { notReadyTaint, unreachableTaint } from '#api/meta/well-known.ts';
import type { AnyObject } from '../testing/fake-cluster.ts';
import { cluster, template } from '../testing/start-controllers.ts';
import type { WaitReport } from '#wire/waits.ts';

/** The nodes n1, n2 and so on, with the pod `web` on n1. */
function start(count: number) {
  const names = Array.from({ length: count }, (_, at) => `n${at + 1}`);
  const fake = cluster(names);
  const now = () => new Date(fake.world.epochMs + fake.world.nowMs).toISOString();
  const node = (name: string) => fake.get('nodes', name);

  /** Only the nodes in `alive` renew their Leases. */
  const pass = (seconds: number, ...alive: string[]) => {
    for (let left = seconds; left > 0; left -= 5) {
      for (const name of alive)
        fake.put('leases', {
          metadata: { name, namespace: 'kube-node-lease' },
          spec: { renewTime: now() },
        });
      fake.run(Math.min(left, 5) * 1000);
    }
  };

  const report = (name: string, status: string) =>
    fake.put('nodes', {
      ...node(name),
      status: { conditions: [{ type: 'Ready', status, lastHeartbeatTime: now() }] },
    });
  const taints = (name: string, effect = 'NoExecute'): string[] =>
    (node(name).spec.taints ?? []).flatMap((each: AnyObject) =>
      each.effect === effect ? each.key : [],
    );
  const tainted = () => names.filter((name) => taints(name).length > 0);

  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300 }];
  fake.put('pods', { metadata: { name: 'web' }, spec: { ...template('x').spec, tolerations } });
  pass(2);
  fake.silent.add('n1');

  return { fake, node, pass, report, taints, tainted, pod: () => fake.get('pods', 'default/web') };
}

const ready = ({ status }: AnyObject) =>
  findCondition<Condition>(status.conditions, 'Ready')?.status;

it('marks a silent node and its pods after 50 seconds, and evicts them five minutes later', () => {
  const { fake, node, pod, pass, taints } = start(2);
  pass(48, 'n2');
  expect([ready(node('n1')), ready(pod())]).toEqual(['True', 'True']);

  for (let left = 8; left > 0 && ready(node('n1')) === 'True'; left--) pass(1, 'n2');
  expect([ready(node('n1')), ready(pod())]).toEqual(['Unknown', 'False']);

  pass(298, 'n2');
  expect(pod().metadata.deletionTimestamp).toBeUndefined();
  pass(4, 'n2');
  expect(pod().metadata.deletionTimestamp).toBeDefined();

  expect([taints('n1'), taints('n1', 'NoSchedule')]).toEqual([
    [unreachableTaint],
    [unreachableTaint],
  ]);
  expect(node('n2').spec.taints ?? []).toEqual([]);
  expect(fake.recordedEvents.filter((each) => each.startsWith('NodeNotReady'))).toEqual([
    'NodeNotReady: Node n1 status is now: NodeNotReady',
    'NodeNotReady: Node is not ready',
  ]);
});

/** A list that grows by the end of each countdown that is reported for n1. */
function collectDeadlines(fake: ReturnType<typeof cluster>): number[] {
  const deadlines: number[] = [];
  fake.world.onReport(({ data }) => {
    const report = data as WaitReport;
    if (report.type === 'wait.started' && report.wait.subject === 'n1')
      deadlines.push(report.wait.untilMs);
  });

  return deadlines;
}

it('counts down to the check that marks a silent node, and no further', () => {
  const { fake, pass } = start(2);
  const deadlines = collectDeadlines(fake);
  pass(45, 'n2');

  const promisedMs = deadlines.at(-1) ?? 0;
  pass(15, 'n2');

  const marked = fake.events.find(({ data }) => data.type === 'controller.node-silent');
  expect(marked?.atMs).toBeCloseTo(promisedMs, -2);

  // A heartbeat doesn't make the node Ready again, so there is still nothing to count down to.
  deadlines.length = 0;
  pass(10, 'n2');
  pass(10, 'n1', 'n2');
  expect(deadlines).toEqual([]);
});

it.each([
  ['kube-node-lease', true],
  ['default', false],
])("a renewed Lease in %s moves its namesake node's deadline at once: %s", (namespace, moves) => {
  const { fake, pass } = start(2);
  const renew = (renewTime: string) =>
    fake.put('leases', { metadata: { name: 'n1', namespace }, spec: { renewTime } });
  renew('2026-01-01T00:00:00Z');

  const deadlines = collectDeadlines(fake);
  pass(20, 'n2');

  const before = deadlines.at(-1) ?? 0;
  renew('2026-01-01T00:00:20Z');
  fake.run(100);
  expect((deadlines.at(-1) ?? 0) > before).toBe(moves);
});

it("swaps the taints as a node's condition changes, and removes only its own", () => {
  const { fake, node, pass, report, taints } = start(2);
  const users = { key: 'gpu', effect: 'NoExecute' };
  fake.put('nodes', { ...node('n1'), spec: { ...node('n1').spec, taints: [users] } });

  for (const [status, taint] of [
    ['False', notReadyTaint],
    ['Unknown', unreachableTaint],
    ['False', notReadyTaint],
  ] as const) {
    report('n1', status);
    pass(5, 'n2');
    expect([taints('n1'), taints('n1', 'NoSchedule')]).toEqual([['gpu', taint], [taint]]);
  }

  report('n1', 'True');
  pass(5, 'n2');
  expect(node('n1').spec.taints).toEqual([users]);
});

it('taints one node every ten seconds, and spares one that recovers while it waits', () => {
  const { pass, report, tainted } = start(6);
  for (const name of ['n1', 'n2', 'n3']) report(name, 'False');
  pass(5);
  report('n2', 'True');
  pass(5);
  expect(tainted()).toEqual(['n1']);

  pass(5);
  expect(tainted()).toEqual(['n1', 'n3']);
});

it('taints no node while most of a small cluster is down', () => {
  const { pass, report, tainted } = start(4);
  for (const name of ['n1', 'n2', 'n3']) report(name, 'False');
  pass(20);
  expect(tainted()).toEqual([]);
});

it('keeps evicting from a zone that is down, if another zone is up', () => {
  const { fake, node, pass, report, tainted } = start(4);
  for (const name of ['n1', 'n2', 'n3']) {
    fake.put('nodes', {
      ...node(name),
      metadata: { name, labels: { 'topology.kubernetes.io/zone': 'b' } },
    });
    report(name, 'False');
  }

  pass(30);
  expect(tainted()).toEqual(['n1', 'n2', 'n3']);
});

it('stops evicting in a full disruption, and restarts the grace periods when that ends', () => {
  const { node, pass, report, tainted } = start(2);
  report('n1', 'False');
  pass(5);
  expect(tainted()).toEqual(['n1']);

  report('n2', 'False');
  pass(30);
  expect(tainted()).toEqual([]);

  // n1 has now been silent for 35 seconds, and gets another 50.
  report('n2', 'True');
  pass(50, 'n2');
  expect([ready(node('n1')), tainted()]).toEqual(['False', ['n1']]);

  pass(10, 'n2');
  expect(ready(node('n1'))).toBe('Unknown');
});

it('restarts no grace period while a full disruption begins or lasts', () => {
  const { node, pass, report } = start(2);
  report('n1', 'False');
  pass(30);
  report('n2', 'False');
  pass(30);
  expect(ready(node('n1'))).toBe('Unknown');
});

it('gives a node that has never reported a minute', () => {
  const { fake, node, pass } = start(1);
  fake.put('nodes', { metadata: { name: 'new' }, spec: {}, status: {} });
  pass(60, 'n1');
  expect(ready(node('new'))).toBeUndefined();

  pass(10, 'n1');
  expect(node('new').status.conditions).toMatchObject(
    ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'].map((type) => ({
      type,
      status: 'Unknown',
      reason: 'NodeStatusNeverUpdated',
    })),
  );
});

it("marks a pod that arrives on a node that isn't ready", () => {
  const { fake, pod, pass, report } = start(2);
  report('n1', 'False');
  pass(5);

  const status = {
    phase: 'Running',
    conditions: ['Initialized', 'Ready'].map((type) => ({ type, status: 'True' })),
  };
  for (const name of ['n1', 'n2'])
    fake.put('pods', {
      metadata: { name },
      spec: { ...pod().spec, nodeName: name },
      status,
    });
  pass(1);

  expect(fake.get('pods', 'default/n1').status.conditions).toMatchObject([
    { status: 'True' },
    { status: 'False' },
  ]);
  expect(ready(fake.get('pods', 'default/n2'))).toBe('True');
});
