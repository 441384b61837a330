// Tests the small functions that stories are made of, on literals.
import { describe, expect, it } from 'vitest';
import { verbatim } from '#text/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { SceneRecord } from '../../record/records.ts';
import { beatTitle } from './beats.ts';
import { disasters } from './disasters.ts';
import type { Effect } from '../../judge/effects/effect.ts';
import { Silences } from '../../judge/attribution/silences.ts';
import { failureDelayMs, TrafficWatch } from '../../judge/effects/traffic-watch.ts';
import { Suspects } from '../../judge/attribution/suspects.ts';
import { offerKubectl } from './explainer.ts';
import { followersOf, leaderOf } from '../../model/leaders.ts';
import { shortAddress, shortImage, shortList, shortMachine, shortPod } from '../../record/names.ts';
import { patienceMs } from './pending.ts';
import { errorOf, failureCodeOf, outputOf } from '../../judge/effects/printed.ts';
import { isWrite, namesField, type Received, type Request } from '../../record/request.ts';
import { Stories } from './stories.ts';
import { say } from './testing/words.ts';
import { FaultLog } from '../../record/fault-log.ts';
import { Writers } from '../../judge/attribution/writers.ts';

const effect = (data: object, fields: object = {}) =>
  ({ event: 1, atMs: 0, actor: 'user', place: { machine: 'w1' }, data, ...fields }) as Effect;
const write = (action: string, object: object, fields: object = {}, before?: object) =>
  effect(
    {
      type: 'write',
      action,
      object: { metadata: { name: 'w1' }, ...object },
      before,
      isGone: false,
    },
    fields,
  ) as Effect<'write'>;

const withOwner = (image: string) => shortImage(image, 'tag', { withOwner: true });

it.each([
  [shortPod, 'shop/my-web-766486c5b6-q8xzb', 'my-web-q8xzb'],
  [shortPod, 'web-production-q8xzb', 'web-production-q8xzb'],
  [shortMachine, 'w12-k8s', 'w12'],
  [shortMachine, 'my-w1-k8s', 'my-w1-k8s'],
  [shortMachine, 'docker.io', 'docker.io'],
  [shortMachine, 'ip-10-0-1-23.ec2.internal', 'ip-10-0-1-23'],
  [shortMachine, 'ip-192-168-11-234.ec2.internal', 'ip…-234'],
  [shortMachine, 'gke-demo-default-pool-1a2b', 'gke…1a2b'],
  [
    shortAddress,
    'a1b2c3d4e5f6a7b8c9d0e1f2a3-12.us-east-1.elb.amazonaws.com',
    'a1b2c3….elb.amazonaws.com',
  ],
  [shortAddress, '192.168.1.240', '192.168.1.240'],
  [shortImage, 'localhost:5000/team/web:1.2', 'web'],
  [shortImage, 'nginx@sha256:ab', 'nginx'],
  [shortImage, 'quay.io/calico/node:v3', 'calico/node'],
  [shortImage, 'docker.io/library/node:22', 'node'],
  [(image: string) => shortImage(image, 'tag'), 'localhost:5000/web:1.2@sha256:ab', 'web:1.2'],
  [(image: string) => shortImage(image, 'digest'), 'team/web@sha256:ab', 'web@sha256:ab'],
  [withOwner, 'quay.io/calico/node:v3', 'calico/node:v3'],
  [withOwner, 'docker.io/library/nginx:1.28', 'nginx:1.28'],
  [withOwner, 'localhost:5000/web:1.2', 'web:1.2'],
])('shortens a name (%#)', (shorten, name, expected) => expect(shorten(name)).toBe(expected));

it('lists three distinct names, or two and a count', () =>
  expect([shortList([...'baac']), shortList([...'abcd'])]).toEqual(['b, a, c', 'a, b, +2']));

it('titles a known beat, and falls back to the id', () =>
  expect(['node', 'toString'].map((beat) => say('en', beatTitle(beat)))).toEqual([
    'Node status',
    'toString',
  ]));

it.each([
  ['Pod/shop/web', 'kubectl get pods -n shop'],
  ['Pod/default/web', 'kubectl get pods'],
  [undefined, 'kubectl get pods'],
])('offers a command in the namespace of %s', (ref, line) =>
  expect(offerKubectl(verbatim('Look'), 'get pods', ref).command).toEqual({
    do: 'run',
    machine: 'laptop',
    line,
  }),
);

it.each([
  ['patch', 'deployments.apps/scale', true],
  ['deletecollection', 'pods', true],
  ['create', 'pods/eviction', true],
  ['get', 'pods', false],
  ['create', 'pods/exec', false],
  ['create', 'serviceaccounts/token', false],
  ['create', 'tokenreviews.authentication.k8s.io', false],
])('%s %s is a write: %s', (verb, resource, expected) =>
  expect(isWrite({ verb, resource } as Received)).toBe(expected),
);

it.each([
  [{ spec: { labels: {} } }, true],
  [[{ path: '/metadata/labels' }], true],
  [[{ path: '/metadata/labels/app' }], true],
  [{ matchlabels: 1, labelsOf: 2 }, false],
  [undefined, false],
])('the body %j names the field "labels": %s', (body, expected) =>
  expect(namesField({ body } as unknown as Request, 'labels')).toBe(expected),
);

describe("a command's output", () => {
  const printed = (stream: string, text: string) => effect({ type: 'printed', stream, text });
  const exec = effect({ type: 'answer', request: { subresource: 'exec' } });

  it.each([
    ['\n \n', undefined],
    ['a   b\r\n\n  c', { lines: ['a   b', '  c'], wraps: false, isCut: false }],
    ['  a   b', { lines: ['  a b'], wraps: true, isCut: false }],
    ['1\n2\n3\n4', { lines: ['1', '2', '3'], wraps: false, isCut: true }],
    [`${'x'.repeat(76)}\n2\n3`, { lines: ['x'.repeat(76), '2', '3'], wraps: false, isCut: false }],
    [`${'x'.repeat(77)}\n2\n3`, { lines: ['x'.repeat(77), '2'], wraps: true, isCut: true }],
  ])('%j is fitted into three rows', (text, expected) =>
    expect(outputOf('stdout', text, 3)).toEqual(expected && { label: 'stdout', ...expected }),
  );

  it.each([
    [[printed('stdout', 'fine\n')], ''],
    [
      [printed('stderr', 'Warning: old\n\n(hint)\nerror: no '), printed('stderr', 'Warning\nmore')],
      'error: no Warning',
    ],
    [[printed('stderr', 'before\n'), exec, printed('stderr', 'inside')], 'inside'],
    [[exec, write('delete', {}), printed('stderr', 'after')], ''],
    [[exec, write('update', {}, { actor: 'kubelet' }), printed('stderr', 'inside')], 'inside'],
  ])('has an error line (%#)', (effects, line) => expect(errorOf(effects)).toBe(line));

  it('stays aligned if a table fits without its padding', () => {
    const row = (name: string, kind: string) => `${name.padEnd(80)}${kind}\n`;
    expect(outputOf('stdout', row('NAME', 'KIND') + row('pods', 'Pod'), 9)).toMatchObject({
      lines: ['NAME  KIND', 'pods  Pod'],
      wraps: false,
    });
  });

  it("isn't a failure after Ctrl+C or a timeout", () =>
    expect(
      [0, 2, 124, 130].map((exitCode) =>
        failureCodeOf([effect({ type: 'exit', exitCode, isLast: true })]),
      ),
    ).toEqual([0, 2, 0, 0]));
});

describe('a story waits', () => {
  const ready = { conditions: [{ type: 'Ready', status: 'True' }] };
  const pod = (status: object, container: object = {}, restartPolicy = 'Always') => ({
    kind: 'Pod',
    status,
    spec: { restartPolicy, containers: [{}, container] },
  });
  const probe = (initialDelaySeconds: number) => ({ initialDelaySeconds });
  const hasAddress = { status: { loadBalancer: { ingress: [{}] } } };

  it.each([
    ['a starting pod', pod({}), 45],
    [
      'its probes',
      pod({}, { startupProbe: probe(1), readinessProbe: probe(20), livenessProbe: probe(5) }),
      45 + 31 + 50,
    ],
    ['a ready pod that may finish', pod(ready, {}, 'Never'), 45],
    ['a finished pod', pod({ phase: 'Succeeded' }), 3],
    [
      'a grace period',
      { ...pod(ready), metadata: { deletionTimestamp: 'now', deletionGracePeriodSeconds: 20 } },
      23,
    ],
    ['a running Job', { kind: 'Job' }, 180],
    ['a finished Job', { kind: 'Job', status: { conditions: [] } }, 3],
    ["an Ingress's address", { kind: 'Ingress' }, 45],
    ["a load balancer's address", { spec: { type: 'LoadBalancer' } }, 45],
    ['an Ingress with an address', { kind: 'Ingress', ...hasAddress }, 3],
    ['a Pending claim', { status: { phase: 'Pending' } }, 45],
    ['a finalizer', { metadata: { deletionTimestamp: 'now' } }, 45],
    ['minReadySeconds', { spec: { minReadySeconds: 10 } }, 13],
  ])('for %s', (_, object, seconds) =>
    expect(patienceMs({ metadata: {}, ...object } as ApiObject)).toBe(seconds * 1000),
  );
});

it.each([
  [{ type: 'write' }, true],
  [{ type: 'net.opened' }, true],
  [{ type: 'net.failed' }, true],
  [{ type: 'net.unanswered' }, true],
  [{ type: 'net.dropped' }, true],
  [{ type: 'answer' }, false],
  [{ type: 'rejection', code: 404, request: { verb: 'get' } }, false],
  [{ type: 'rejection', code: 403, request: { verb: 'get' } }, true],
  [{ type: 'rejection', code: 404, request: { verb: 'delete' } }, true],
])('a command with %j is offered as a story: %s', (data, expected) => {
  const log = new Map([[1, { effects: [effect({ type: 'printed' }), effect(data)] }]]);
  const stories = new Stories(
    log as never,
    { root: (event: number) => event - 10 } as never,
    undefined as never,
  );
  expect([1, 11, 2].map((event) => stories.isEventful(event))).toEqual([expected, expected, false]);
});

describe('the creator of an object', () => {
  const change = (action: string, object: { kind: string }, actor = 'kubelet') => {
    const written = write(action, object, { object: 'a', actor });
    const isGone = action === 'delete' && !('metadata' in object);
    return { ...written, data: { ...written.data, isGone } };
  };

  const pod = (fields: object = {}) => ({ kind: 'Pod', ...fields });
  const claim = (phase: string) => ({ kind: 'PersistentVolumeClaim', status: { phase } });
  const terminating = pod({ metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } });
  const ready = pod({ status: { conditions: [{ type: 'Ready', status: 'True' }] } });

  it.each([
    ['a pod that is still starting', pod(), change('update', pod()), 7, 7],
    ['a pod that becomes ready', pod(), change('update', ready), 7, 0],
    ['a pod that fails', pod(), change('update', pod({ status: { phase: 'Failed' } })), 7, 0],
    ['a pod that has yet to stop', pod(), change('delete', terminating), undefined, 8],
    ['a deleted pod', pod(), change('delete', pod()), undefined, 0],
    ['a pod that the user edits', pod(), change('update', pod(), 'user'), undefined, 7],
    [
      "a pod's event",
      pod(),
      effect({ type: 'kubelet.pulling' }, { object: 'a', actor: 'kubelet' }),
      7,
      7,
    ],
    ['a Pending claim', claim('Pending'), change('update', claim('Pending')), 7, 7],
    ['a claim that is bound', claim('Pending'), change('update', claim('Bound')), 7, 0],
  ])('is told about %s', (_, object, next: Effect, told, remembered) => {
    const writers = new Writers();
    writers.note(7, change('create', object));
    expect(writers.audienceOf(next)).toBe(told);

    if (next.data.type === 'write') writers.note(8, next as Effect<'write'>);
    expect(writers.waitingFor('a') ?? 0).toBe(remembered);
  });

  it("isn't remembered for other kinds", () => {
    const writers = new Writers();
    writers.note(7, change('create', { kind: 'Service' }));
    expect(writers.waitingFor('a')).toBeUndefined();
  });
});

describe('a timeout', () => {
  const roles: Record<string, string> = {
    m1: 'master',
    e1: 'etcd',
    lb: 'load-balancer',
    w1: 'worker',
  };

  /** The faults are inputs 1, 2 and so on. Each is a machine, or `machine/process`. */
  function after(...faults: string[]) {
    const [log, writers] = [new FaultLog(), new Writers()];
    const store = {
      records: () =>
        Object.entries(roles).flatMap(([name, role]) => [
          { table: 'machine', name, role },
          ...(name === 'e1'
            ? [
                {
                  table: 'process',
                  name: 'etcd',
                  machine: name,
                  state: faults.includes(name) ? 'exited' : 'running',
                },
              ]
            : []),
        ]) as SceneRecord[],
    };
    const suspects = new Suspects(store, log);
    const silences = new Silences(store, log, suspects);

    for (const [at, fault] of faults.entries()) {
      const [machine = '', name] = fault.split(/\/(.*)/);
      const target = name ? ({ kind: 'frozen', name } as const) : ({ kind: 'power' } as const);
      log.apply(at + 1, 0, { ...target, machine, isActive: true });
      suspects.updateQuorum(0);
    }

    return { silences, log, writers };
  }

  it.each([
    ['etcd', ['m1', 'w1', 'lb'], 1],
    ['etcd', ['m1', 'e1'], 1],
    ['kube-scheduler', ['e1', 'lb', 'w1'], 1],
    ['kube-scheduler', ['lb', 'm1'], 2],
    ['kube-scheduler', ['m1/kube-scheduler', 'm1/kube-controller-manager'], 1],
    ['kube-scheduler', ['m1/etcd'], 1],
    ['kube-scheduler', ['m1/kube-apiserver'], 1],
    ['kube-scheduler', ['w1'], 0],
  ])('of %s on m1 after %j belongs to input %i', (program, faults, root) =>
    expect(
      after(...faults).silences.ofControlPlane({
        atMs: 0,
        machine: 'm1',
        process: program,
        data: { type: 'lease.lost' },
      } as never),
    ).toBe(root),
  );

  const node = (status: string) => ({
    kind: 'Node',
    status: { conditions: [{ type: 'Ready', status }] },
  });
  const pod = { metadata: { name: 'web' }, spec: { nodeName: 'w1' } };
  it.each([
    ["a node's return", effect({ type: 'controller.node-back', node: 'w3' }), 5],
    [
      'a silent node without a fault of its own',
      effect({ type: 'controller.node-silent', node: 'w2' }),
      2,
    ],
    ['a failed probe', effect({ type: 'kubelet.probe', container: 'app' }, { pod }), 4],
    [
      'a synced volume',
      effect({
        type: 'kubelet.volume-updated',
        sources: ['ConfigMap/a/b', 'Secret/a/b', 'Secret/a/other'],
      }),
      12,
    ],
    ["a deleted Node's pod", write('delete', {}, { actor: 'pod-garbage-collector', pod }), 13],
    [
      'an eviction',
      write('update', {}, { actor: 'kubelet', pod: { status: { reason: 'Evicted' } } }),
      6,
    ],
    [
      "a change in a node's health to the earliest fault that blocks it",
      write('update', node('Unknown'), { actor: 'node-controller' }, node('True')),
      1,
    ],
    [
      "a node's routine update",
      write('update', node('True'), { actor: 'kubelet' }, node('True')),
      undefined,
    ],
    ["the user's own change", write('update', node('Unknown'), {}, node('True')), undefined],
  ])('attributes %s', (_, happened, root) => {
    const { silences, log, writers } = after('w1', 'lb', 'w1/kubelet', 'w1/app/web');
    log.apply(0, 0, { kind: 'power', machine: 'w3', isActive: true });
    log.apply(5, 0, { kind: 'power', machine: 'w3', isActive: false });
    log.apply(6, 0, { kind: 'big-file', machine: 'w1', isActive: true });
    log.apply(7, 0, { kind: 'clock', machine: 'w1', isActive: true });

    const data = { key: 'value' };
    writers.note(11, write('update', { kind: 'ConfigMap', data }, { object: 'ConfigMap/a/b' }));
    writers.note(12, write('update', { kind: 'Secret', data }, { object: 'Secret/a/b' }));
    writers.note(13, write('delete', { kind: 'Node', spec: {} }, { object: 'Node//w1' }));
    writers.note(14, write('update', { kind: 'Node' }, { object: 'Node//w1', actor: 'kubelet' }));
    // This one changes no data, as a new label wouldn't.
    writers.note(15, write('update', { kind: 'Secret', data }, { object: 'Secret/a/b' }, { data }));
    expect(silences.ofNode(happened) ?? writers.ownerOf(happened)).toBe(root);
  });
});

describe('visitor traffic', () => {
  it.each([
    ['create', 'Service', 0],
    ['update', 'Service', 5000],
    ['create', 'NetworkPolicy', 5000],
    ['delete', 'Ingress', 5000],
    ['update', 'HTTPRoute', 5000],
    ['update', 'Gateway', 5000],
    ['update', 'Pod', 0],
  ])('may still fail after the %s of a %s for %i ms', (action, kind, ms) =>
    expect(failureDelayMs(write(action, { kind }))).toBe(ms),
  );

  /**
   * One character for each second: `.` succeeds, `x` fails because of input 1, `?` fails without an
   * owner, `F` is a fault, and `R` its repair. An input's id is its second.
   */
  function watch(seconds: string): string[] {
    const faults = new FaultLog();
    const traffic = new TrafficWatch(faults, { repairOf: () => undefined });
    return [...seconds].flatMap((what, at) => {
      const hasFailed = what === 'x' || what === '?';
      const request = { entrance: '', sentMs: 0, call: undefined, error: '' };
      if (hasFailed) traffic.noteFailure('a', { ...request, owner: Number(what === 'x') });
      if (what === 'F' || what === 'R')
        faults.apply(at, at * 1000, { kind: 'power', machine: 'w1', isActive: what === 'F' });

      const second = {
        type: 'traffic.second',
        name: 'a',
        target: 'web',
        ok: Number(what === '.'),
        failed: Number(hasFailed),
      };

      return [...traffic.see(at * 1000, second as never)].map(
        ([root, { state, outageMs }]) =>
          `${root} ${state} at ${at}${outageMs ? ` after ${outageMs}` : ''}`,
      );
    });
  }

  it.each([
    [`.F${'.'.repeat(12)}`, ['1 unaffected at 11']],
    [`.F${' '.repeat(30)}x`, ['1 failing at 32']],
    ['.F?R........', ['0 failing at 2', '0 recovered at 11 after 1000']],
    [
      '.Fx xR........',
      ['1 failing at 2', '1 recovered at 13 after 3000', '5 recovered at 13 after 3000'],
    ],
    // A few answers in a row may be luck.
    ['.Fx..x.....x.........', ['1 failing at 2']],
    ['.Fx........x', ['1 failing at 2', '1 recovered at 10 after 1000', '1 failing at 11']],
    [`.R${'.'.repeat(12)}`, []],
  ])('with the seconds "%s"', (seconds, expected) => expect(watch(seconds)).toEqual(expected));
});

describe('a control plane whose leaders are on m2 and m3', () => {
  const process = (machine: string, name: string, fields: object = {}) => ({
    table: 'process',
    machine,
    name,
    state: 'running',
    lease: '',
    ...fields,
  });
  const records = [
    process('m4', 'etcd'),
    process('m0', 'etcd', { raft: { role: 'leader' }, state: 'frozen' }),
    process('m1', 'etcd'),
    process('m2', 'etcd', { raft: { role: 'leader' } }),
    process('m5', 'etcd'),
    process('m1', 'kube-scheduler', { lease: 'a', standby: true }),
    process('m3', 'kube-scheduler', { lease: 'a' }),
  ] as SceneRecord[];
  const off = (machine: string) => ({ do: 'power', machine, on: false });
  const run = (line: string) => ({ do: 'run', machine: 'laptop', line });

  it('has these followers', () => {
    expect(followersOf(records, 'etcd')).toEqual(['m1', 'm4', 'm5']);
    expect(leaderOf(records, 'kube-controller-manager')).toBeUndefined();
  });

  it.each([
    ['worker-dies', 'default', [off('w2-k8s')]],
    [
      'master-cut-off',
      'ha',
      [{ do: 'fault', name: 'cut-m2', rule: { kind: 'cut', from: ['m2'], to: ['*'] } }],
    ],
    ['scheduler-freezes', 'ha', [{ do: 'freeze', machine: 'm3', process: 'kube-scheduler' }]],
    ['majority-lost', 'ha', [off('m1'), off('m4')]],
    ['all-masters-die', 'ha', ['m1-k8s', 'm2-k8s', 'm3-k8s'].map(off)],
    ['bad-image', 'default', [run('kubectl set image deployment/web nginx=nginx:9.99')]],
    [
      'registry-down',
      'default',
      [off('docker.io'), run('kubectl create deployment shop  --image=httpd:2.4')],
    ],
    [
      'certificate-expires',
      'default',
      [{ do: 'skew', machine: 'm-k8s', ms: 400 * 24 * 3_600_000 }],
    ],
  ])('gets the disaster %s, after its site has visitors', (id, preset, commands) => {
    const disaster = disasters.find((each) => each.id === id);
    expect(disaster?.faults(records)).toEqual(commands);
    expect(disaster?.run).toMatchObject({
      preset,
      inputs: [
        { command: { do: 'run' } },
        { command: { do: 'run' } },
        { command: { target: 'web.default' } },
      ],
    });

    const times = [...(disaster?.run.inputs ?? []).map(({ atMs }) => atMs), disaster?.atMs ?? 0];
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });
});
