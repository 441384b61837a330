// The lines of an object in the request close-up, with what was added and what was rejected.
import { expect, it } from 'vitest';
import { manifestLines, type ManifestLine } from './manifest-lines.ts';

const print = (lines: readonly ManifestLine[]) =>
  lines.map(
    ({ indent, text, addedBy, isRefused }) =>
      `${' '.repeat(indent)}${text}${addedBy ? `  # ${addedBy}` : ''}${isRefused ? '  # refused' : ''}`,
  );
const printPlain = (body: unknown, refused: string[] = []) =>
  print(manifestLines(body, [], refused, false));

it('puts the fields that people write first on top, and leaves out bookkeeping', () => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': '{}', team: 'a' };
  const body = {
    status: { phase: 'Running' },
    spec: {
      '$setElementOrder/containers': [],
      containers: [{ args: ['run'], image: 'web:1', name: 'app' }],
      selector: 'x',
      replicas: 2,
      template: { metadata: { creationTimestamp: null, uid: undefined, labels: null } },
    },
    metadata: { annotations, managedFields: [], creationTimestamp: '2026', name: 'web' },
    kind: 'Pod',
    apiVersion: 'v1',
  };
  expect(printPlain(body).join('\n')).toBe(`apiVersion: v1
kind: Pod
metadata:
  name: web
  annotations:
    team: a
spec:
  replicas: 2
  selector: x
  containers:
  - name: app
    image: web:1
    args:
    - run
  template:
    metadata:
      labels: null`);
});

it.each([
  ['', '""'],
  ['a\nb', 'a…'],
  ['x'.repeat(60), 'x'.repeat(60)],
  ['x'.repeat(61), `${'x'.repeat(60)}…`],
  [[], '[]'],
  [[1], '[1]'],
  [[1, 2], '[1, …]'],
  [{}, '{}'],
  [{ a: { b: 1 } }, '{a: {b: 1}}'],
  [{ limits: {}, type: 'Recreate' }, '{type: Recreate, …}'],
])('shows the added value %j on one line', (value, text) =>
  expect(
    print(manifestLines({}, [{ plugin: 'defaults', before: {}, after: { value } }], [], false)),
  ).toEqual([`value: ${text}  # defaults`]),
);

it('names the step that added or last changed each field', () => {
  const sent = { mine: 1, policy: 'Never', list: [{ a: 1 }] };
  const defaulted = { ...sent, port: 80, policy: 'IfNotPresent' };
  const admitted = { ...defaulted, policy: 'Always', list: [{ a: 1 }, { b: 2, c: 3 }] };
  const mutations = [
    { plugin: 'defaults', before: sent, after: defaulted },
    { plugin: 'Webhook', before: defaulted, after: admitted },
  ];
  expect(print(manifestLines(sent, mutations, [], false))).toEqual([
    'mine: 1',
    'policy: Always  # Webhook',
    'list:',
    '- a: 1',
    '- {b: 2, …}  # Webhook',
    'port: 80  # defaults',
  ]);
});

it("never shows a Secret's values, even after stringData has become data", () => {
  const sent = { type: 'Opaque', stringData: { token: 'hunter2' } };
  const stored = { type: 'Opaque', data: { token: 'aHVudGVyMg==' } };
  expect(print(manifestLines(sent, [], [], true))).toEqual([
    'type: Opaque',
    'stringData:',
    '  token: ••••••',
  ]);
  expect(
    print(manifestLines(sent, [{ plugin: 'defaults', before: sent, after: stored }], [], true)),
  ).toEqual(['type: Opaque', 'data:  # defaults', '  token: ••••••']);
  expect(printPlain(stored).at(-1)).toBe('  token: aHVudGVyMg==');
});

it.each([
  ['spec.ports[1].port', ['  - port: 0  # refused']],
  ['spec.ports', ['  ports:  # refused']],
  ['spec.ports[1].name', ['  ports:  # refused']],
  ['spec.port', ['spec:  # refused']],
  ['metadata.name', []],
])('marks %s, or its closest parent', (field, expected) =>
  expect(
    printPlain({ spec: { ports: [{ port: 80 }, { port: 0 }] } }, [field]).filter((line) =>
      line.includes('#'),
    ),
  ).toEqual(expected),
);

it('collapses a long object to its identity, its rejected field and three notable additions', () => {
  const containers = [
    { name: 'app', image: 'web:1', workingDir: '/', tty: 'yes' },
    { name: 'log', image: 'log:1' },
  ];
  const sent = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'shop' },
    spec: { containers },
  };
  const defaulted = {
    ...sent,
    spec: {
      dnsPolicy: 'ClusterFirst',
      containers: containers.map((each) => ({ ...each, imagePullPolicy: 'IfNotPresent' })),
      restartPolicy: 'Always',
    },
  };
  const admitted = { ...sent, spec: { ...defaulted.spec, priority: 0 } };
  const mutations = [
    { plugin: 'defaults', before: sent, after: defaulted },
    { plugin: 'Priority', before: defaulted, after: admitted },
  ];
  const lines = manifestLines(sent, mutations, ['spec.containers[0].tty'], false);
  expect(print(lines.filter(({ isKey }) => isKey)).join('\n')).toBe(`kind: Pod
metadata:
  name: web
spec:
  containers:
  - name: app
    image: web:1
    tty: yes  # refused
    imagePullPolicy: IfNotPresent  # defaults
  restartPolicy: Always  # defaults
  priority: 0  # Priority`);
});

it.each([
  [14, 14, 14],
  [15, 15, 0],
  [500, 400, 0],
])('of %i plain fields, keeps %i and shows %i at first', (count, kept, shown) => {
  const body = Object.fromEntries(Array.from({ length: count }, (_, at) => [`field${at}`, at]));
  const lines = manifestLines(body, [], [], false);
  expect([lines.length, lines.filter(({ isKey }) => isKey).length]).toEqual([kept, shown]);
});

it('has no lines for a body that is not an object', () => expect(printPlain('text')).toEqual([]));

it('shows generateName instead of a name that the server has yet to generate', () => {
  const body = { metadata: { name: '', generateName: 'web-' }, args: Array(20).fill('x') };
  const shown = manifestLines(body, [], [], false).filter(({ isKey }) => isKey);
  expect(shown.map(({ text }) => text)).toEqual(['metadata:', 'generateName: web-']);
});
