// The change close-up of one write: its verb, its lines, and the relations that it changes.
import { expect, it } from 'vitest';
import { fitLines, shorten } from './annotated.ts';
import { changeModel, diffFields } from './change.ts';
import { keyOf, LiteralHistory, ownedBy } from './testing/literal-history.ts';
import { withoutUsual } from './usual-values.ts';

function lastChange(history: LiteralHistory, kind: string, name: string): string {
  const subject = { name: 'change', key: keyOf(kind, name), event: 0, actor: 'user' } as const;
  const { verb, objectName, lines, relations, ...model } = changeModel(history.snapshot(), subject);
  return [
    `${model.actor} ${verb} ${model.kind} ${objectName}`,
    ...lines.shown.map(({ sign, text }) => `${sign || ' '} ${text}`),
    ...(lines.more > 0 ? [`+${lines.more}`] : []),
    ...relations.map(({ relation, before, after }) => `${relation}: [${before}] > [${after}]`),
  ].join('\n');
}

const app = (name: string) => ({ labels: { app: name } });
const shop = () =>
  new LiteralHistory()
    .put('Service', 'front', { spec: { selector: { app: 'web' } } })
    .put('Service', 'manual', { spec: {} })
    .put('NetworkPolicy', 'quarantine', {
      spec: { podSelector: { matchLabels: { app: 'debug' } } },
    })
    .pod('web', { metadata: { ...app('web'), ...ownedBy('ReplicaSet', 'set') } })
    .pod('db', { metadata: app('db') })
    .pod('old-db', { metadata: { ...app('db'), deletionTimestamp: '1970-01-01T00:00:30Z' } });

it('shows who selects and owns a relabeled pod', () =>
  expect(lastChange(shop().pod('web', { metadata: app('debug') }), 'Pod', 'web'))
    .toMatchInlineSnapshot(`
    "user updates Pod web
      metadata:
        labels:
    -     app: web
    +     app: debug
        ownerReferences:
    -     - kind: ReplicaSet
    -       name: set
    ownedBy: [ReplicaSet set] > []
    selectedBy: [Service front] > [NetworkPolicy quarantine]"
  `));

it('shows which active pods a Service now selects', () =>
  expect(
    lastChange(
      shop().put('Service', 'front', { spec: { selector: { app: 'db' } } }),
      'Service',
      'front',
    ),
  ).toMatchInlineSnapshot(`
    "user updates Service front
      spec:
        selector:
    -     app: web
    +     app: db
    selects: [web] > [db]"
  `));

it('leaves the defaults out of a new object, and lists what it refers to', () => {
  const spec = {
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
    containers: [{ name: 'app' }],
    volumes: [{ name: 'a', configMap: { name: 'settings' } }],
  };
  const history = new LiteralHistory().put('Deployment', 'web', {
    spec: { revisionHistoryLimit: 10, template: { spec } },
  });
  expect(lastChange(history, 'Deployment', 'web')).toMatchInlineSnapshot(`
    "user creates Deployment web
      spec:
        template:
          spec:
            containers:
    +         - name: app
            volumes:
    +         - name: a
                configMap:
    +             name: settings
    uses: [] > [ConfigMap settings]"
  `);
});

it('masks a deleted Secret', () => {
  const history = new LiteralHistory()
    .put('Secret', 'key', { type: 'Opaque', data: { token: 'eA==' } })
    .delete('Secret', 'key');
  expect(lastChange(history, 'Secret', 'key')).toMatchInlineSnapshot(`
    "user deletes Secret key
    - type: Opaque
      data:
    -   token: ••••••"
  `);
});

it('calls the start of a graceful deletion a deletion', () => {
  const history = shop().pod('db', {
    metadata: { ...app('db'), deletionTimestamp: '1970-01-01T00:00:30Z' },
  });
  expect(lastChange(history, 'Pod', 'db')).toMatch(/^user deletes Pod db\n/);
});

it('keeps content before metadata and status, and counts a long line twice', () => {
  const data = {
    ...Object.fromEntries([...'abcdefgh'].map((key) => [key, '1'])),
    long: 'x'.repeat(40),
  };
  const history = new LiteralHistory().put('ConfigMap', 'big', {
    status: { a: 1 },
    metadata: app('web'),
    data,
  });
  const lines = lastChange(history, 'ConfigMap', 'big').split('\n');
  expect([lines[1], lines.length, lines.at(-1)]).toEqual(['  data:', 12, '+5']);
});

const start = 'a'.repeat(30) + 'b'.repeat(16);
it.each([
  [{ args: ['a', ''] }, { args: [] }, ['-args: [a, ""]', '+args: []']],
  [{ name: null }, { name: '' }, ['+name: ""']],
  [{}, { emptyDir: {}, resources: {} }, ['+emptyDir: {}']],
  [{ podSelector: {} }, {}, ['-podSelector: {}']],
  [
    { status: { observedGeneration: 1, lastScaleTime: 'a' } },
    { status: { observedGeneration: 2 } },
    [],
  ],
  [{ text: `${start}1` }, { text: `${start}2` }, [`-text: ${start}1`, `+text: ${start}2`]],
  [
    { text: `${start}1` },
    { text: start + '2'.repeat(30) },
    [`-text: …${'b'.repeat(16)}1`, `+text: …${'b'.repeat(16)}${'2'.repeat(30)}`],
  ],
  [
    {
      taints: [
        { key: 'a', value: '1' },
        { key: 'b', value: '2' },
      ],
    },
    { taints: [{ key: 'b', value: '3' }] },
    ['taints:', '-  - key: a', '-    value: 1', '  - key: b', '-    value: 2', '+    value: 3'],
  ],
  [
    {
      conditions: [
        { status: 'True', type: 'A' },
        { status: 'True', type: 'B' },
      ],
    },
    {
      conditions: [
        { status: 'False', type: 'B' },
        { status: 'True', type: 'A' },
      ],
    },
    ['conditions:', '  - type: B', '-    status: True', '+    status: False'],
  ],
])('compares %j with %j', (before, after, expected) =>
  expect(diffFields(before, after).map(({ sign, text }) => sign + text)).toEqual(expected),
);

it('leaves out what every pod gets, but not what someone chose', () => {
  const notReady = { key: 'node.kubernetes.io/not-ready', tolerationSeconds: 300 };
  const chosen = [
    { ...notReady, tolerationSeconds: 20 },
    { ...notReady, key: 'gpu' },
  ];
  const sidecar = { name: 'log', restartPolicy: 'Always' };
  const spec = {
    containers: [
      {
        name: 'app',
        terminationMessagePath: '/dev/termination-log',
        terminationMessagePolicy: 'File',
        ports: [{ protocol: 'TCP', port: 80 }],
      },
    ],
    initContainers: [sidecar],
    restartPolicy: 'Always',
    enableServiceLinks: true,
    preemptionPolicy: 'PreemptLowerPriority',
    priority: 0,
    schedulerName: 'default-scheduler',
    serviceAccount: 'default',
    serviceAccountName: 'default',
    terminationGracePeriodSeconds: 30,
    tolerations: [notReady, ...chosen],
    volumes: [{ name: 'kube-api-access-x' }],
  };
  expect(withoutUsual(spec)).toEqual({
    containers: [{ name: 'app', ports: [{ port: 80 }] }],
    initContainers: [sidecar],
    tolerations: chosen,
  });
  expect(withoutUsual({ containers: null, restartPolicy: 'Never', priority: 5 })).toEqual({
    containers: null,
    restartPolicy: 'Never',
    priority: 5,
  });
});

it('shortens text to one line without backticks', () =>
  expect([shorten(' a\n  `b` ', 5), shorten('abcdef', 5)]).toEqual(["a 'b'", 'abcd…']));

it('fits annotated lines by the rows that they take once wrapped', () => {
  const note = { key: 'note', params: {}, text: { en: 'n'.repeat(55) } };
  const lines = [{ text: 'x'.repeat(41) }, { text: 'x', note }, { text: 'x' }];
  expect([4, 5, 6].map((rows) => fitLines(lines, rows).more)).toEqual([2, 1, 0]);
});
