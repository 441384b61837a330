// The facts of literal clusters, and which sentence each state gets. test/facts runs real ones.
import { describe, expect, it } from 'vitest';
import type { Sentence } from '#text/text.ts';
import {
  cluster,
  crashing,
  withWeb,
  type LiteralCluster,
} from '../../judge/diagnosis/testing/literal-cluster.ts';
import type { PodRecord, RaftRecord, SceneRecord } from '../../record/records.ts';
import { describeComponents, describeEtcd } from './control-plane.ts';
import { readEtcd } from './etcd.ts';
import { factsOf, factsOfRecords } from './facts.ts';
import { describeNodes, stateOfNode } from './node.ts';
import { podVerdict } from './verdicts.ts';
import { describeApp, describeWorkloads } from './workload.ts';
import { workloadState } from './workload-state.ts';

const single = () => cluster().controlPlane();
const ha = (masters = 3) => cluster().controlPlane(masters);
const noQuorum = () => ha().powerOff('m2', 'm3');
const raft = (role: string, term = 1, voters?: number) => ({
  raft: { role, term, voters } as RaftRecord,
});
const frozen = { state: 'frozen' } as const;

/** The facts of a cluster with some more records. */
const facts = (base: LiteralCluster, ...more: readonly object[]) =>
  factsOfRecords([...base.application().infrastructure.records, ...(more as SceneRecord[])]);

const w1 = (ready: string) => ({ table: 'node', id: 'node:w1', name: 'w1', ready });
const pod = (fields: Partial<PodRecord> = {}, uid = 'a') =>
  ({
    table: 'pod',
    id: `pod:${uid}`,
    uid,
    namespace: 'team',
    name: uid,
    labels: {},
    node: 'w1',
    mark: 'ready',
    readyContainers: 1,
    totalContainers: 1,
    owner: { kind: 'ReplicaSet', name: 'web', uid: 'web' },
    ...fields,
  }) as PodRecord;
const timer = (reason: string, subject: string) => ({
  table: 'wait',
  machine: 'm1',
  reason,
  subject,
});

/** A sentence's key without its group. */
const keyOf = (sentence: Sentence | undefined) => sentence?.key.split('.').at(-1);

describe('etcd', () => {
  const twoLeaders = () =>
    ha().process('m1/etcd', raft('leader')).process('m2/etcd', raft('leader', 2));

  it.each([
    ['all members', ha(), 'led', 'm1', 'm1,m2,m3', 'complete'],
    ['a lost follower', ha().powerOff('m3'), 'led', 'm1', 'm1,m2', 'quorum'],
    ['a frozen leader', ha().process('m1/etcd', frozen), 'electing', '', 'm2,m3', 'election'],
    ['an isolated leader', ha().fault('m1', '*'), 'electing', '', 'm2,m3', 'election'],
    ['a newer leader', twoLeaders(), 'led', 'm2', 'm1,m2,m3', 'elected'],
    ['two lost members', noQuorum(), 'no-majority', '', 'm1', 'minority'],
    ['an even split', ha(4).fault('m1,m2', 'm3,m4'), 'no-majority', '', 'm1,m2', 'minority'],
    ['a learner', ha(2).process('m2/etcd', raft('learner')), 'led', 'm1', 'm1', 'complete'],
    ['a removal', ha(2).process('m2/etcd', { isRemoved: true }), 'led', 'm1', 'm1', 'complete'],
    [
      'an unstarted voter',
      single().process('m1/etcd', raft('candidate', 1, 2)),
      'no-majority',
      '',
      'm1',
      'minority',
    ],
    ['no member', cluster(), 'absent', '', '', 'noEtcd'],
  ])('with %s', (_, base, ...expected) => {
    const { state, leader, together } = facts(base).etcd;
    const { sentence } = describeEtcd(facts(base), facts(ha()));
    expect([state, leader, together.join(), keyOf(sentence)]).toEqual(expected);
  });

  it('names its leader', () => {
    expect(describeEtcd(facts(twoLeaders())).sentence.params).toMatchObject({ leader: 'm2' });
  });

  it('forecasts the loss of one more member', () => {
    const { records } = facts(ha().powerOff('m3')).infrastructure;
    expect(readEtcd(records, 'm2').state).toBe('no-majority');
  });

  it('lists only the outages that keep a member out', () => {
    const broken = ha(5).process('m5/etcd', frozen).fault('m4', 'm1,m2,m3').fault('w1', '*');
    expect(facts(broken).etcd.outages).toMatchObject([{ machines: ['m4'] }, { machines: ['m5'] }]);
  });
});

describe('the control plane', () => {
  const scheduler = 'm1/kube-scheduler';
  const takeover = () => ha().process(scheduler, frozen);

  it.each([
    ['no fault', ha(), undefined, undefined],
    ['an election', ha().powerOff('m1'), undefined, undefined],
    ['no quorum', noQuorum(), 'down', 'frozen'],
    ['an alarm', ha().process('m2/etcd', { alarm: 'NOSPACE' }), 'down', 'noServer'],
    ['no load balancer', ha().powerOff('lb'), 'down', 'unreachable'],
    ['a standby', takeover(), 'changing', 'changing'],
    ['a new instance', single().process(scheduler, { lease: '' }, 39), 'changing', 'changing'],
    ['a stuck instance', single().process(scheduler, { lease: '' }, 40), 'down', 'none'],
    [
      'a successor',
      takeover().process('m2/kube-scheduler', { lease: 'x' }),
      'failover',
      'failover',
    ],
  ])('with %s', (_, base, ...expected) => {
    const described = describeComponents(factsOf(base.application()), facts(ha()));
    expect([described?.name, keyOf(described?.sentence)]).toEqual(expected);
  });

  it.each([
    ['m2', 'failoverOfBoth'],
    ['m3', 'failoverOfEach'],
  ])('with the scheduler moved to m2 and the controllers to %s says %s', (machine, expected) => {
    const moved = takeover()
      .process('m1/kube-controller-manager', frozen)
      .process('m2/kube-scheduler', { lease: 'x' })
      .process(`${machine}/kube-controller-manager`, { lease: 'y' });
    const described = describeComponents(factsOf(moved.application()), facts(ha()));
    expect(keyOf(described?.sentence)).toBe(expected);
  });

  it.each([
    ['is frozen', ha().process('m3/kube-apiserver', frozen)],
    ["isn't ready", ha().process('m3/kube-apiserver', { ready: false })],
    ['refuses certificates', ha().process('m3/kube-apiserver', { refusesCertificates: true })],
    ["has a member that isn't ready", ha().process('m3/etcd', { ready: false })],
    ['has a member in the minority', ha().fault('m3', 'm1,m2')],
  ])("doesn't count an API server that %s", (_, base) => {
    expect(facts(base).servers).toEqual(['m1', 'm2']);
  });

  it("counts an API server without a member of its own, if it reaches one of the quorum's", () => {
    const external = () => ha().machine('m4', { role: 'master' }).process('m4/kube-apiserver');
    const serversWith = (cutOff: string) =>
      facts(external().fault('m3', 'm1,m2').fault('m4', cutOff)).servers;

    expect(serversWith('m1')).toEqual(['m1', 'm2', 'm4']);
    expect(serversWith('m1,m2')).toEqual(['m1', 'm2']);
  });

  it.each([
    ['a real cluster', withWeb(), 'unknown'],
    ['a healthy cluster', ha(), 'work'],
    ['one of three servers cut off', ha().fault('lb', 'm1'), 'work'],
    ['all servers cut off', ha().fault('lb', 'm1,m2,m3'), 'fail'],
    ['the load balancer cut off', ha().fault('lb', 'laptop'), 'fail'],
    ["a cut of only Raft's messages", single().fault('laptop', 'm1', { family: 'raft' }), 'work'],
    ["a member that isn't ready", single().process('m1/etcd', { ready: false }), 'fail'],
    ['an alarm', single().process('m1/etcd', { alarm: 'CORRUPT' }), 'fail'],
    ['a frozen shell', single().process('laptop/shell-session', { state: 'frozen' }), 'fail'],
    ['a lossy master', single().fault('m1', '*', { kind: 'lossy' }), 'unknown'],
    ['a slow laptop', single().fault('laptop', '*', { kind: 'slow' }), 'unknown'],
    ['a slow worker', single().fault('w1', '*', { kind: 'slow' }), 'work'],
    ["a master's wrong clock", single().machine('m1', { skewMs: 60_000 }), 'unknown'],
    ['a clock that is almost right', single().machine('m1', { skewMs: 59_999 }), 'work'],
  ])('takes changes with %s', (_, broken, expected) =>
    expect(factsOf(broken.application()).changes).toBe(expected),
  );

  it.each([
    ['toleration', 'a quorum', true, ha().powerOff('m3')],
    ['toleration', 'no quorum', false, noQuorum()],
    ['lease', 'no quorum', false, noQuorum()],
    ['node-heartbeat', 'no API server', false, ha().process('m1/kube-apiserver', frozen)],
    ['boot', 'no quorum', true, noQuorum()],
    ['lease', 'an unknown etcd', true, cluster()],
  ] as const)('a %s timer with %s can end: %s', (reason, _, expected, base) => {
    expect(facts(base, timer(reason, 'w1')).timer(reason, 'w1') !== undefined).toBe(expected);
  });
});

describe('a node', () => {
  const off = () => ha().powerOff('w1');
  const evicted = pod({ mark: 'terminating', isEvicted: true });
  const daemon = pod({ owner: { kind: 'DaemonSet', name: 'logs', uid: 'logs' } }, 'logs');
  const sibling = pod({ node: 'w2' }, 'sibling');

  it.each([
    ['silent', off(), 'True', []],
    ['silent', ha().fault('w1', 'lb'), 'True', []],
    ['silent', ha().process('w1/kubelet', frozen), 'True', []],
    ['unwatched', noQuorum().fault('w1', '*'), 'True', []],
    ['tolerating', off(), 'Unknown', [pod(), pod({}, 'b'), timer('toleration', 'team/a')]],
    ['lost', off(), 'Unknown', [pod(), timer('toleration', 'team/b'), timer('lease', 'team/a')]],
    ['lost', off(), 'Unknown', [evicted, pod({}, 'b')]],
    ['lost', off(), 'Unknown', [pod({ mark: 'terminating' })]],
    ['evicted', off(), 'Unknown', [evicted, sibling, pod({ node: '' }, 'b')]],
    ['evicted', off(), 'Unknown', [evicted, { ...daemon, node: 'w2' }]],
    ['evicted', off(), 'Unknown', [{ ...evicted, owner: null }, pod({ node: 'w2' }, 'b')]],
    [
      'evicted',
      off(),
      'Unknown',
      [evicted, pod({ mark: 'terminating' }, 'c'), pod({ node: 'w2' }, 'b')],
    ],
    ['replaced', off(), 'Unknown', [evicted, daemon, pod({ node: 'w2' }, 'b')]],
    ['booting', ha(), 'Unknown', [timer('boot', 'w1')]],
    ['blocked', ha().powerOff('lb'), 'True', [pod()]],
    ['blocked', noQuorum(), 'True', [pod({ actual: 'down' }), pod({ actual: 'running' }, 'b')]],
    ['stranded', noQuorum(), 'True', [pod({ actual: 'down' }), pod({}, 'b')]],
    ['returning', ha(), 'Unknown', []],
    ['backInTime', ha(), 'True', [pod(), pod({}, 'b')]],
    ['back', ha(), 'True', [pod({ mark: 'failing', phase: 'Failed' })]],
    ['back', ha(), 'True', [evicted, pod({}, 'b')]],
  ])('is %s (%#)', (expected, base, reported, records) => {
    const before = facts(ha(), pod(), sibling);
    expect(stateOfNode(facts(base, w1(reported), ...records), 'w1', before)).toBe(expected);
  });

  it('shares a sentence with the others in its state', () => {
    const nodes = [w1('Unknown'), { ...w1('Unknown'), id: 'node:w2', name: 'w2' }];
    expect(describeNodes(facts(off().powerOff('w2'), ...nodes), ['w2', 'w1'])).toMatchObject([
      { sentence: { key: 'node.lost', params: { count: 2 } } },
    ]);
  });

  it.each([off(), ha()])("has no sentence if it isn't registered (%#)", (base) => {
    expect(describeNodes(facts(base), ['w1'])).toEqual([]);
  });
});

describe('pods', () => {
  const unready = pod({ mark: 'running' });

  it.each([
    ['is healthy', ha(), pod({ actual: 'running' }), [1, 1, 1]],
    ['is in a real cluster', cluster(), pod(), [1, 1, 1]],
    ['is Pending', ha(), pod({ mark: 'pending' }), [0, 0, 0]],
    ['is being deleted', ha(), pod({ mark: 'terminating', actual: 'running' }), [0, 0, 0]],
    ['has lost power', ha(), pod({ actual: 'down' }), [0, 1, 0]],
    ['is cut off', ha().fault('w1', '*'), pod(), [1, 1, 0]],
    ['is behind one broken link', ha().fault('w1', 'w2'), pod(), [1, 1, 1]],
    ['fails a probe', ha().process('w1/app', { pod: 'pod:a', ready: false }), pod(), [1, 1, 0]],
    ["isn't Ready", ha(), unready, [1, 0, 0]],
    ['is unready only in the API', ha().powerOff('lb'), unready, [1, 0, 1]],
    ['is really unready', ha().powerOff('lb'), { ...unready, readyContainers: 0 }, [1, 0, 0]],
    ['was dropped with its node', ha().fault('w1', 'lb'), unready, [1, 0, 0]],
  ])('counts one that %s', (_, base, record, [running, ready, serving]) => {
    expect(facts(base).count([record])).toEqual({ running, ready, serving });
  });
});

describe('workloads', () => {
  const workload = (name: string, wanted: number, ready = wanted, serving = ready) => ({
    name,
    wanted,
    ready,
    serving,
    running: serving,
    isPod: name === 'bare',
  });

  it.each([
    ['noneReady', [workload('a', 2, 0)], { count: 1 }],
    ['podNotReady', [workload('bare', 1, 0)], { names: 'bare' }],
    ['allReady', [workload('a', 2), workload('b', 3), workload('c', 0)], { ready: 5 }],
    ['ready', [workload('a', 2), workload('b', 3, 1)], { count: 1, wanted: 3, ready: 1 }],
    ['differs', [workload('a', 3, 3, 2)], { ready: 3, serving: 2 }],
    ['ready', [{ ...workload('a', 3), hasUnready: true }], { wanted: 3, ready: 3 }],
    ['empty', [workload('a', 0)], { count: 1 }],
    ['unwanted', [{ ...workload('a', 0), hasPods: true }], { count: 1 }],
  ])('get the sentence "%s" (%#)', (key, workloads, params) => {
    expect(describeWorkloads(workloads)).toMatchObject({ key: `workload.${key}`, params });
  });

  it.each([
    ['a ready pod', false, withWeb()],
    ['a pod without power', true, withWeb().controlPlane().powerOff('w1')],
    ['no replicas', false, withWeb({ pods: [] })],
    ["a Job's crashing pod", false, withWeb({ kind: 'Job', app: crashing() })],
  ])('with %s are unserved: %s', (_, expected, base) => {
    const app = base.application();
    expect(app.workloads.map((each) => workloadState(app, each).isUnserved)).toEqual([expected]);
  });

  it("count in a fault's outcome only if they served on its machine before", () => {
    const up = withWeb().application();
    const down = withWeb({ app: crashing() }).application();
    const hosts = up.catalog.list('Pod').map(({ object }) => object.spec.nodeName ?? '');

    expect(describeApp(down, down, hosts)).toBeUndefined();
    expect(describeApp(down, up, ['elsewhere'])).toBeUndefined();
    expect(describeApp(down, up, hosts)?.params).toMatchObject({ ready: 0 });
    expect(describeApp(up, down, ['elsewhere'])?.params).toMatchObject({ ready: 1 });
  });
});

it('a pod on a deleted Node runs, but does not serve', () => {
  const stray = pod({ node: 'w2', actual: 'running' });
  expect(facts(single(), w1('True'), stray).count([stray])).toEqual({
    running: 1,
    ready: 1,
    serving: 0,
  });
});

describe('the verdict', () => {
  it.each([
    ['ready', undefined, 'ready'],
    ['ready', 'running', 'ready'],
    ['ready', 'failing', 'exited'],
    ['running', 'done', 'exited'],
    ['ready', 'starting', 'creating'],
    ['ready', 'down', 'down'],
    ['terminating', 'down', 'down'],
    ['terminating', 'done', 'terminating'],
    ['failing', 'running', 'failing'],
    ['done', 'down', 'done'],
  ] as const)('on a pod listed as %s that is really %s is %s', (mark, actual, expected) => {
    expect(podVerdict(actual === undefined ? { mark } : { mark, actual })).toBe(expected);
  });

  it.each([
    ['ready', single(), 'True'],
    ['notReady', single(), 'False'],
    ['silent', single(), 'Unknown'],
    ['off', single().powerOff('w1'), 'True'],
  ])('on a node can be %s', (expected, base, reported) => {
    expect(facts(base, w1(reported)).node('w1').verdict).toBe(expected);
  });
});
