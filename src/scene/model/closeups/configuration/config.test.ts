// The configuration close-up: variables and subPath mounts keep their values until a restart, and
// mounted files follow their source.
import { expect, it } from 'vitest';
import type { Pod } from '#api/generated/core-v1.ts';
import { configModel, maskedValue, usesOf } from './config.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const source = { name: 'settings' };
const volumes = [{ name: 'files', configMap: source }];
const variable = {
  env: [{ name: 'COLOR', valueFrom: { configMapKeyRef: { ...source, key: 'color' } } }],
};
const mount = (mountPath: string, subPath?: string) => ({
  volumeMounts: [{ name: 'files', mountPath, subPath }],
});
const specOf = (container: object, own: object[] = volumes) =>
  ({ containers: [{ name: 'app', ...container }], volumes: own }) as Pod['spec'];

it.each([
  ['ConfigMap', specOf(variable), ['env color COLOR']],
  ['Secret', specOf(variable), []],
  [
    'ConfigMap',
    specOf({ envFrom: [{ prefix: 'A_', configMapRef: source }] }),
    ['env color A_color', 'env size A_size'],
  ],
  [
    'ConfigMap',
    specOf({ envFrom: [{ configMapRef: { name: 'other' } }, { secretRef: source }] }),
    [],
  ],
  ['Secret', specOf({ envFrom: [{ secretRef: source }] }), ['env color color', 'env size size']],
  [
    'Secret',
    specOf({
      env: [
        { name: 'A', value: 'b' },
        { name: 'S', valueFrom: { secretKeyRef: { ...source, key: 'size' } } },
      ],
    }),
    ['env size S'],
  ],
  [
    'ConfigMap',
    specOf(mount('/etc/app/')),
    ['file color /etc/app/color', 'file size /etc/app/size'],
  ],
  ['Secret', specOf(mount('/etc/app')), []],
  ['ConfigMap', specOf(mount('/etc/app'), [{ name: 'unmounted', configMap: source }]), []],
  ['ConfigMap', specOf(mount('/etc/size.conf', 'size')), ['subPath size /etc/size.conf']],
  [
    'ConfigMap',
    specOf(mount('/etc/app', 'conf'), [
      { name: 'files', configMap: { ...source, items: [{ key: 'size', path: 'conf/s' }] } },
    ]),
    ['subPath size /etc/app/s'],
  ],
  [
    'Secret',
    specOf(mount('/keys'), [
      { name: 'files', secret: { secretName: 'settings', items: [{ key: 'size', path: 's' }] } },
    ]),
    ['file size /keys/s'],
  ],
  [
    'ConfigMap',
    { containers: [], initContainers: [{ name: 'setup', ...variable }] },
    ['env color COLOR'],
  ],
])('finds the uses of a %s (%#)', (kind, spec, expected) => {
  const uses = [...usesOf({ spec } as Pod, kind, 'settings', ['color', 'size'])];
  expect(uses.map(({ how, key, target }) => `${how} ${key} ${target}`)).toEqual(expected);
});

const pod = 'shop/web';
const modelOf = (history: LiteralHistory, ref = 'ConfigMap/shop/settings', chosen = '') =>
  configModel(history.snapshot(), { name: 'config', ref, pod: chosen });
/** The pod starts with the second of three colors. */
const edited = () =>
  new LiteralHistory()
    .put('ConfigMap', 'settings', { data: { size: 'L', color: 'red' } })
    .at(10)
    .put('ConfigMap', 'settings', { data: { size: 'L', color: 'blue' } })
    .pod('web', { spec: specOf({ ...variable, ...mount('/etc') }) })
    .trace('kubelet.volumes-mounted', { pod })
    .trace('kubelet.container-started', { pod, container: 'app' })
    .at(20)
    .put('ConfigMap', 'settings', { data: { size: 'L', color: 'green' } })
    .at(30);

it.each([
  ['the edit', edited(), 'blue', 'blue'],
  [
    'a sync',
    edited().trace('kubelet.volume-updated', { pod, sources: ['ConfigMap/shop/settings'] }),
    'green',
    'blue',
  ],
  [
    "another volume's sync",
    edited().trace('kubelet.volume-updated', { pod, sources: ['Secret/shop/tls'] }),
    'blue',
    'blue',
  ],
  [
    'a restart',
    edited().trace('kubelet.container-started', { pod, container: 'app' }),
    'blue',
    'green',
  ],
  [
    "another container's restart",
    edited().trace('kubelet.container-started', { pod, container: 'log' }),
    'blue',
    'blue',
  ],
])('after %s', (_, history, inFile, inVariable) =>
  expect(modelOf(history)).toMatchObject({
    name: 'config',
    kind: 'ConfigMap',
    source: 'settings',
    entries: {
      shown: [
        { key: 'size', value: 'L', isChanged: false },
        { key: 'color', value: 'green', previous: 'blue', isChanged: true },
      ],
    },
    uses: {
      more: 1,
      shown: [
        { how: 'file', container: 'app', key: 'color', value: inFile, isStale: inFile !== 'green' },
        {
          how: 'env',
          container: 'app',
          key: 'color',
          value: inVariable,
          isStale: inVariable !== 'green',
        },
      ],
    },
  }),
);

it('counts the active pods that use it, and shows the chosen one', () => {
  const history = edited()
    .pod('starting', { spec: specOf(variable), waiting: 'ContainerCreating' })
    .pod('untraced', { spec: specOf(variable) })
    .pod('leaving', {
      spec: specOf(variable),
      metadata: { deletionTimestamp: '1970-01-01T00:01:00Z' },
    })
    .pod('unrelated');
  const show = (name: string) => modelOf(history, undefined, `shop/${name}`);
  expect(show('unrelated')).toMatchObject({ podCount: 3, pod: { name: 'web' } });
  expect(show('starting')?.uses.shown).toMatchObject([{ value: undefined, isStale: false }]);
  expect(show('untraced')?.uses.shown).toMatchObject([{ value: 'red', isStale: true }]);
});

it('keeps changed keys when it has to leave some out, and never shows a Secret', () => {
  const data = { a: 'MQ==', b: 'Mg==', c: 'Mw==', d: 'NA==' };
  const history = new LiteralHistory().put('Secret', 'settings', { data: { ...data, e: 'NQ==' } });
  expect(
    modelOf(history, 'Secret/shop/settings')?.entries.shown.some(({ isChanged }) => isChanged),
  ).toBe(false);

  const model = modelOf(history.put('Secret', 'settings', { data }), 'Secret/shop/settings');
  expect(model).toMatchObject({
    pod: undefined,
    podCount: 0,
    uses: { shown: [] },
    entries: { more: 1 },
  });
  expect(model?.entries.shown.at(-1)).toEqual({
    key: 'e',
    value: undefined,
    previous: maskedValue,
    isChanged: true,
  });
  expect(JSON.stringify(model)).not.toContain('==');
});

it.each(['ConfigMap/shop/settings', 'Service/shop/settings', 'Pod/shop/web', 'Pod/shop/gone'])(
  'has nothing to show for %s',
  (ref) =>
    expect(
      modelOf(edited().delete('ConfigMap', 'settings').put('Service', 'settings'), ref),
    ).toBeUndefined(),
);

const field = (fieldPath: string) => ({ fieldRef: { fieldPath } });
const tier = field("metadata.labels['tier']");

it('shows that a label reaches a downward API file, but not a variable', () => {
  const items = [{ path: 'tier', ...tier }];
  const spec = specOf(
    {
      env: [{ name: 'TIER', valueFrom: tier }, ...variable.env],
      volumeMounts: [
        { name: 'info', mountPath: '/info' },
        { name: 'info', mountPath: '/tier', subPath: 'tier' },
        { name: 'kube-api-access-x', mountPath: '/token' },
      ],
    },
    ['kube-api-access-x', 'info'].map((name) => ({
      name,
      projected: { sources: [{ downwardAPI: { items } }] },
    })),
  );
  const history = new LiteralHistory()
    .pod('web', { spec, metadata: { labels: { tier: 'test' } } })
    .trace('kubelet.container-started', { pod, container: 'app' })
    .at(10)
    .pod('web', { spec, metadata: { labels: { tier: 'live' } } })
    .trace('kubelet.container-started', { pod, container: 'other' });
  const entry = { key: tier.fieldRef.fieldPath, value: 'live', isChanged: false };
  expect(modelOf(history, 'Pod/shop/web')).toMatchObject({
    name: 'config',
    kind: 'Pod',
    source: 'web',
    podCount: 1,
    entries: { shown: [entry, entry] },
    uses: {
      more: 0,
      shown: [
        { how: 'env', target: 'TIER', value: 'test', isStale: true },
        { how: 'file', target: '/info/tier', value: 'live', isStale: false },
      ],
    },
  });
});

it.each([
  [field('spec.nodeName'), 'spec.nodeName', 'w1'],
  [field('status.hostIP'), 'status.hostIP', '192.168.1.101'],
  [field('status.podIP'), 'status.podIP', '10.0.0.7'],
  [{ resourceFieldRef: { resource: 'limits.cpu' } }, 'limits.cpu', '4'],
])('reads %j from the node and the sandbox', (valueFrom, key, value) => {
  const history = new LiteralHistory()
    .put('Node', 'w1', {
      status: { allocatable: { cpu: '4' }, addresses: [{ address: '192.168.1.101' }] },
    })
    .pod('web', { spec: specOf({ env: [{ name: 'A', valueFrom }] }) })
    .trace('kubelet.sandbox-created', { pod, ip: '10.0.0.7' });
  expect(modelOf(history, 'Pod/shop/web')?.entries.shown).toMatchObject([{ key, value }]);
});
