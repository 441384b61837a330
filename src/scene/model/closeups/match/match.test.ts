// The match close-up: a rule, and a verdict for each candidate.
import { describe, expect, it } from 'vitest';
import type { Toleration } from '#api/generated/core-v1.ts';
import { say } from '../../../tell/story/testing/words.ts';
import { LiteralHistory, ownedBy } from '../testing/literal-history.ts';
import { matchModel, type MatchSubject } from './match.ts';

function tableOf(history: LiteralHistory, subject: string | object): string {
  const asked = { name: 'match', ...(typeof subject === 'string' ? { ref: subject } : subject) };
  const { rule, columns, candidates } = matchModel(history.snapshot(), asked as MatchSubject);
  const rows = candidates.shown.map(({ name, pod, values, valuesVerdict, note, verdict, result }) =>
    [
      pod ? `pod ${name}` : name,
      [...values, valuesVerdict && '✓', note && `(${say('en', note)})`].filter(Boolean).join(' '),
      `${verdict}: ${say('en', result)}`,
    ].join(' | '),
  );

  return [
    rule && `${rule.kind} ${rule.name}, ${rule.field}: ${rule.values.join(' ')}`,
    columns.map((each) => say('en', each)).join(' | '),
    ...rows,
    candidates.more > 0 && `+${candidates.more}`,
  ]
    .filter((line) => typeof line === 'string')
    .join('\n');
}

const deleted = { deletionTimestamp: '1970-01-01T00:00:30Z' };

describe('a selector', () => {
  const labels = { app: 'web', tier: 'front' };
  const pods = () =>
    new LiteralHistory()
      .pod('bare')
      .pod('db', { metadata: { labels: { app: 'db' } } })
      .pod('ready', { metadata: { labels } })
      .pod('starting', { metadata: { labels }, waiting: 'ContainerCreating' })
      .put('Pod', 'finished', {
        metadata: { labels },
        spec: { containers: [] },
        status: { phase: 'Succeeded' },
      });
  const service = { spec: { selector: { app: 'web' } } };

  it('of a Service lists the closest pods first, and no finished one', () =>
    expect(tableOf(pods().put('Service', 'front', service), 'Service/shop/front'))
      .toMatchInlineSnapshot(`
      "Service front, selector: app=web
      Pods in shop | Labels
      pod ready | app=web ✓ | good: Selected and ready
      pod starting | app=web ✓ | later: Selected, not ready
      pod db | app=db | neutral: Not selected
      pod bare | (No such label) | neutral: Not selected"
    `));

  it("of a Service keeps the pods that can't answer when there are too many", () => {
    const history = pods()
      .put('Service', 'front', service)
      .pod('leaving', { metadata: { labels, ...deleted } })
      .pod('dark', { metadata: { labels }, spec: { nodeName: 'w2' } })
      .pod('far', { metadata: { labels }, spec: { nodeName: 'w3' } })
      .powerOff('w2')
      .cut('w3', '*');
    expect(tableOf(history, 'Service/shop/front')).toMatchInlineSnapshot(`
      "Service front, selector: app=web
      Pods in shop | Labels
      pod dark | app=web ✓ | bad: w2 is powered off
      pod far | app=web ✓ | bad: w3 is cut off
      pod leaving | app=web ✓ | bad: Terminating
      pod ready | app=web ✓ | good: Selected and ready
      pod starting | app=web ✓ | later: Selected, not ready
      +2"
    `);
  });

  it('of a NetworkPolicy applies to every pod if it is empty', () =>
    expect(tableOf(pods().put('NetworkPolicy', 'all', { spec: {} }), 'NetworkPolicy/shop/all'))
      .toMatchInlineSnapshot(`
      "NetworkPolicy all, podSelector: {}
      Pods in shop | Labels
      pod bare | ✓ | good: Selected
      pod db | ✓ | good: Selected
      pod ready | ✓ | good: Selected
      pod starting | ✓ | good: Selected"
    `));

  it.each([
    [{ minAvailable: 2 }, 'minAvailable: 2'],
    [{ maxUnavailable: '25%' }, 'maxUnavailable: 25%'],
  ])('of a budget with %j', (limit, rule) => {
    const history = pods().put('PodDisruptionBudget', 'safe', {
      spec: { ...limit, selector: { matchLabels: { app: 'db' } } },
    });
    const [heading, , first] = tableOf(history, 'PodDisruptionBudget/shop/safe').split('\n');
    expect([heading, first]).toEqual([
      `PodDisruptionBudget safe, ${rule}`,
      'pod db | app=db ✓ | good: Selected and ready',
    ]);
  });
});

describe('a taint', () => {
  const gpu = { key: 'gpu', value: 'a100' };
  const node = (...taints: object[]) =>
    new LiteralHistory().put('Node', 'w1', { spec: { taints } });
  const [evicts, repels] = [
    { ...gpu, effect: 'NoExecute' },
    { ...gpu, effect: 'NoSchedule' },
  ];

  it.each([
    [evicts, undefined, '(None for this taint) | bad: Evicted at once'],
    [evicts, evicts, 'gpu=a100:NoExecute | good: Not evicted for this'],
    [evicts, { operator: 'Exists' }, 'operator: Exists | good: Not evicted for this'],
    [
      evicts,
      { ...evicts, tolerationSeconds: 45 },
      'gpu=a100:NoExecute (tolerationSeconds: 45) | later: Evicted after 45 s',
    ],
    [evicts, repels, 'gpu=a100:NoSchedule (The effect differs) | bad: Evicted at once'],
    [evicts, { key: 'gpu', value: 't4' }, 'gpu=t4 (The value differs) | bad: Evicted at once'],
    [
      evicts,
      { ...evicts, value: 't4' },
      'gpu=t4:NoExecute (The value differs) | bad: Evicted at once',
    ],
    [
      repels,
      { key: 'disk', operator: 'Exists' },
      '(None for this taint) | neutral: Not evicted for this',
    ],
    [
      { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' },
      { key: 'node.kubernetes.io/not-ready', operator: 'Exists' },
      'not-ready | good: Not evicted for this',
    ],
  ])('%j with the toleration %j', (taint, toleration, row) => {
    const history = node(taint).pod('web', {
      spec: { tolerations: toleration ? [toleration as Toleration] : [] },
    });
    expect(tableOf(history, 'Node//w1').split('\n').at(-1)).toBe(`pod web | ${row}`);
  });

  const history = () =>
    node({ key: 'spot', effect: 'NoSchedule' }, evicts)
      .pod('agent', { metadata: { namespace: 'kube-system' } })
      .pod('leaving', { metadata: deleted })
      .pod('web')
      .pod('elsewhere', { spec: { nodeName: 'w2' } });
  it("that evicts is shown alone, with the user's pods first", () =>
    expect(tableOf(history(), 'Node//w1')).toMatchInlineSnapshot(`
    "Node w1, taints: gpu=a100:NoExecute
    Pods on w1 | Toleration
    pod leaving | (None for this taint) | bad: Evicted at once
    pod web | (None for this taint) | bad: Evicted at once
    pod agent | (None for this taint) | bad: Evicted at once"
  `));
  it('can be chosen', () =>
    expect(tableOf(history(), { ref: 'Node//w1', taint: 'spot:NoSchedule' }))
      .toMatchInlineSnapshot(`
    "Node w1, taints: spot:NoSchedule
    Pods on w1 | Toleration
    pod web | (None for this taint) | neutral: Not evicted for this
    pod agent | (None for this taint) | neutral: Not evicted for this"
  `));
});

it('shows which nodes get a pod of a DaemonSet', () => {
  const ssd = (effect: string, key = 'node-role.kubernetes.io/control-plane') => ({
    metadata: { labels: { disk: 'ssd', os: 'linux' } },
    spec: { taints: [{ key, effect }] },
  });
  const history = new LiteralHistory()
    .put('DaemonSet', 'agent', {
      spec: { template: { spec: { containers: [], nodeSelector: { disk: 'ssd' } } } },
    })
    .put('Node', 'a-master', ssd('NoSchedule'))
    .put('Node', 'b-cordoned', ssd('NoSchedule', 'node.kubernetes.io/unschedulable'))
    .put('Node', 'c-soft', ssd('PreferNoSchedule'))
    .put('Node', 'd-slow', { metadata: { labels: { disk: 'hdd' } } });
  expect(tableOf(history, 'DaemonSet/shop/agent')).toMatchInlineSnapshot(`
    "DaemonSet agent, nodeSelector: disk=ssd
    Nodes | Taints and labels
    a-master | control-plane:NoSchedule | neutral: Not tolerated
    b-cordoned | disk=ssd | good: Eligible for a pod
    c-soft | disk=ssd | good: Eligible for a pod
    d-slow | disk=hdd | neutral: Not selected"
  `);
});

describe('a machine', () => {
  const metadata = ownedBy('ReplicaSet', 'set');
  const history = () =>
    new LiteralHistory()
      .pod('web', { metadata })
      .pod('web-b', { metadata, spec: { nodeName: 'w3' } })
      .pod('web-c', { metadata, spec: { nodeName: 'w2' } })
      .pod('web-d', { metadata, spec: { nodeName: 'w4' } })
      .pod('web-e', { metadata: { ...metadata, ...deleted }, spec: { nodeName: 'w5' } })
      .pod('single')
      .pod('dns', { metadata: { namespace: 'kube-system' } })
      .powerOff('w4')
      .process('w1', 'app/web')
      .process('w1', 'app/single', { state: 'exited' })
      .process('w1', 'kubelet', { state: 'frozen' })
      .process('w1', 'etcd')
      .process('w1', 'etcdctl')
      .process('w2', 'kubelet')
      .process('w2', 'etcd')
      .process('w3', 'etcd', { state: 'exited' });
  it('lists what runs on it, and on which other working machines', () =>
    expect(tableOf(history(), 'Machine//w1')).toMatchInlineSnapshot(`
    "On w1 | Also runs on
    pod single | (No other machine) | bad: Not running
    pod web | w2 w3 | good: Running
    etcd | w2 | good: Running
    kubelet |  | bad: Frozen"
  `));
  it('keeps running when it is cut off', () =>
    expect(tableOf(history().cut('w1', '*'), 'Machine//w1')).toContain(
      'pod web | w2 w3 | later: Running, but cut off',
    ));
});

it('compares a claim with each volume', () => {
  const volume = (storage: string, more: object = {}) => ({
    spec: { capacity: { storage }, accessModes: ['ReadWriteOnce'], ...more },
  });
  const claimRef = (name: string) => ({ claimRef: { namespace: 'shop', name, uid: name } });
  const history = new LiteralHistory()
    .put('PersistentVolumeClaim', 'data', {
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '2Gi' } } },
    })
    .put('PersistentVolume', 'fast', volume('9Gi', { storageClassName: 'ssd' }))
    .put('PersistentVolume', 'free', volume('3Gi'))
    .put('PersistentVolume', 'pvc-12345678-abcd', {
      ...volume('4Gi', claimRef('data')),
      status: { phase: 'Bound' },
    })

    .put('PersistentVolume', 'small', volume('1Gi', claimRef('data')))
    .put('PersistentVolume', 'taken', volume('5Gi', claimRef('logs')));
  expect(tableOf(history, 'PersistentVolumeClaim/shop/data')).toMatchInlineSnapshot(`
    "PersistentVolumeClaim data, spec: 2Gi ReadWriteOnce
    PersistentVolumes | Size, access and class
    fast | 9Gi ReadWriteOnce ssd | bad: storageClassName does not match
    free | 3Gi ReadWriteOnce | later: Fits
    pvc-12345678… | 4Gi ReadWriteOnce | good: Bound to this claim
    small | 1Gi ReadWriteOnce | bad: requested PV is too small
    taken | 5Gi ReadWriteOnce | neutral: Reserved for another claim"
  `);
});

it("compares a quota's usage with its limits", () => {
  const quota = {
    spec: { hard: { cpu: '2', pods: '5', secrets: '3' } },
    status: { used: { cpu: '2000m', pods: '4' } },
  };
  expect(
    tableOf(new LiteralHistory().put('ResourceQuota', 'team', quota), 'ResourceQuota/shop/team'),
  ).toMatchInlineSnapshot(`
    "ResourceQuota team, namespace: shop
    Resource | Used / limit
    cpu | 2000m / 2 | bad: Used up
    pods | 4 / 5 | good: Below the limit
    secrets | 0 / 3 | good: Below the limit"
  `);
});

describe('a Pod Security level', () => {
  const enforce = 'pod-security.kubernetes.io/enforce';
  const tableFor = (labels: Record<string, string>) =>
    tableOf(
      new LiteralHistory()
        .put('Namespace', 'shop', { metadata: { labels } })
        .pod('host', { spec: { hostPID: true } })
        .pod('plain'),
      'Namespace//shop',
    );
  it('lists the pods that violate it', () =>
    expect(tableFor({ [enforce]: 'baseline' })).toMatchInlineSnapshot(`
    "Namespace shop, enforce: baseline
    Existing pods | Violations
    pod host | (host namespaces) | bad: Stays, but can't be recreated
    pod plain |  | good: Meets the standard"
  `));
  it('asks only for what its version did', () =>
    expect(tableFor({ [enforce]: 'restricted', [`${enforce}-version`]: 'v1.7' })).toContain(
      'pod plain | (runAsNonRoot != true) | bad',
    ));
});

it.each([
  'DaemonSet',
  'Namespace',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'PodDisruptionBudget',
  'ResourceQuota',
  'Service',
  'Widget',
])('says that a missing %s is not stored', (kind) =>
  expect(tableOf(new LiteralHistory(), `${kind}/shop/x`)).toBe(
    `Objects | Selects or uses\n${kind} x |  | neutral: Not stored`,
  ),
);

it('shows how far a file has been applied', () => {
  const uses = ['ConfigMap/shop/a', 'Secret/shop/b', 'Secret/shop/c'];
  const objects = [
    { ref: 'ConfigMap/shop/a', uses: [] },
    { ref: 'Deployment/shop/web', uses },
  ];
  expect(tableOf(new LiteralHistory().put('ConfigMap', 'a'), { objects, isSending: true }))
    .toMatchInlineSnapshot(`
    "Objects | Selects or uses
    ConfigMap a |  | good: Stored
    Deployment web | ConfigMap a Secret b | neutral: Up next"
  `);
});

it('shows what a deleted object owned', () => {
  const history = new LiteralHistory()
    .put('Job', 'backup')
    .pod('run', { metadata: ownedBy('Job', 'backup') })
    .at(10)
    .delete('Job', 'backup');
  expect(tableOf(history, { ref: 'Job/shop/backup', deletedMs: 10 })).toMatchInlineSnapshot(`
    "Objects | Relation
    Job backup |  | bad: Deleted
    Pod run | (Owned by Job backup) | neutral: Still exists"
  `);
});
