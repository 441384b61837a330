// Tests the pure parts of the close-ups that show a rule or a change, using literal inputs.
import { expect, it } from 'vitest';
import type { Pod, Toleration } from '#api/generated/core-v1.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import { say } from '../../tell/story/testing/words.ts';
import { permissionRows } from './control-plane/access.ts';
import { diffFields } from './change.ts';
import { usesOf } from './configuration/config.ts';
import { evaluateTaints } from './match/nodes.ts';
import { allowedBy } from './network/path.ts';

const podWith = (spec: object) => ({ spec }) as Pod;
const taint = { key: 'repair', value: 'yes', effect: 'NoExecute' } as const;

it.each<[Toleration[], string, string | undefined]>([
  [[], 'Evicted at once', 'None for this taint'],
  [[{ ...taint, effect: 'NoSchedule' }], 'Evicted at once', 'The effect differs'],
  [[{ ...taint, value: 'no' }], 'Evicted at once', 'The value differs'],
  [[{ ...taint, tolerationSeconds: 60 }], 'Evicted after 60 s', 'tolerationSeconds: 60'],
  [[{ operator: 'Exists' }], 'Not evicted for this', undefined],
])('match: the tolerations %j mean "%s"', (tolerations, ...expected) => {
  const { result, note } = evaluateTaints([taint], podWith({ tolerations }));
  expect([say('en', result), note && say('en', note)]).toEqual(expected);
});

it('change: shows what differs below its parents, without bookkeeping', () => {
  const version = (resourceVersion: string, image: string) => ({
    metadata: { resourceVersion },
    spec: { replicas: 2, containers: [{ image, name: 'a' }] },
  });
  const lines = diffFields(version('1', 'old'), version('2', 'new'));
  expect(lines.map(({ sign, text }) => `${sign}|${text}`)).toEqual([
    '|spec:',
    '|  containers:',
    '|    - name: a',
    '-|      image: old',
    '+|      image: new',
  ]);
});

it("change: shows a Secret's values nowhere", () => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': 'aHVudGVy' };
  const lines = diffFields(
    undefined,
    { metadata: { annotations }, data: { word: 'aHVudGVy' } },
    true,
  );
  expect(lines.map(({ text }) => text)).toEqual(['data:', '  word: ••••••']);
});

it('config: finds each way in which a container reads a key', () => {
  const container = {
    name: 'main',
    env: [{ name: 'OTHER', valueFrom: { secretKeyRef: { name: 'look', key: 'color' } } }],
    envFrom: [{ prefix: 'UI_', configMapRef: { name: 'look' } }],
    volumeMounts: [
      { name: 'v', mountPath: '/etc/look/' },
      { name: 'v', mountPath: '/color.txt', subPath: 'color' },
    ],
  };
  const pod = podWith({
    containers: [container],
    volumes: [{ name: 'v', configMap: { name: 'look' } }],
  });
  const uses = [...usesOf(pod, 'ConfigMap', 'look', ['color'])];
  expect(uses.map(({ how, target }) => `${how} ${target}`)).toEqual([
    'file /etc/look/color',
    'subPath /color.txt',
    'env UI_color',
  ]);
});

it('access: tells a permission for named objects from one for all', () => {
  const rules = [
    { apiGroups: [''], resources: ['pods/log'], verbs: ['get'] },
    { apiGroups: [''], resources: ['secrets'], verbs: ['delete'], resourceNames: ['one'] },
  ];
  const cells = permissionRows(rules, rules, {
    user: 'jane',
    groups: [],
    namespace: 'shop',
  }).shown.flatMap((row) => row.cells);
  expect(cells.filter((cell) => cell.isAllowed).map((cell) => cell.command)).toEqual([
    'kubectl auth can-i get pods --subresource=log -n shop --as=jane',
  ]);
  expect(cells.filter((cell) => cell.isLimited).map((cell) => cell.command)).toEqual([
    'kubectl auth can-i delete secrets -n shop --as=jane',
  ]);
});

it("path: lists a policy's peers in one direction", () => {
  const from = [
    { podSelector: { matchLabels: { app: 'web' } } },
    { ipBlock: { cidr: '10.0.0.0/8' } },
  ];
  const policy: NetworkPolicy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'a' },
    spec: { ingress: [{ from, ports: [{ port: 80 }] }], egress: [{}] },
  };
  expect(allowedBy(policy, 'ingress')).toEqual(['pods{app=web} :80', '10.0.0.0/8 :80']);
  expect(allowedBy(policy, 'egress')).toEqual(['*']);
});
