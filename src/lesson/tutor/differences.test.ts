import { expect, it } from 'vitest';
import type { NetChange } from '#scene/judge/goals/changes.ts';
import { inEnglish } from '../testing/in-english.ts';
import { describeSurplus, describeWords, findDifference } from './differences.ts';

const changeOf =
  (what: NetChange['what']) =>
  (reference: string, fields: NetChange['fields'] = {}, namespace = 'default'): NetChange => {
    const [kind = '', name = ''] = reference.split('/');
    return { kind, namespace, name, what, isOwned: false, fields };
  };

const [created, changed, deleted] = [changeOf('created'), changeOf('changed'), changeOf('deleted')];

/** What the learner or the solution typed, and the changes that it made. */
type Attempt = readonly [line: string, ...changes: NetChange[]];

function compare([typed, ...mine]: Attempt, [solution, ...theirs]: Attempt, visible: string) {
  const latest = typed.split('; ').at(-1) ?? '';
  const comparison = { mine, theirs, typed, latest, printed: '', solution, visible };
  return findDifference(comparison);
}

const scale = (name: string, count: string, namespace?: string): Attempt => [
  `kubectl scale deployment ${name} --replicas=${count}`,
  changed(`Deployment/${name}`, { 'spec.replicas': count }, namespace),
];
const image = 'spec.template.spec.containers[0].image';
const create = (name: string, tag: string, namespace?: string): Attempt => [
  `kubectl create deployment ${name} --image=nginx:${tag}`,
  created(`Deployment/${name}`, { [image]: `nginx:${tag}` }, namespace),
];
const apply = (reference: string, fields: NetChange['fields']): Attempt => [
  `kubectl apply ${reference} ${JSON.stringify(fields)}`,
  created(reference, fields),
];
const label = (kind: string, names: string, value: string, target = names): Attempt => [
  `kubectl label ${kind} ${target} env=${value}`,
  ...names.split(' ').map((name) => changed(`${kind}/${name}`, { 'metadata.labels.env': value })),
];
const remove = (...names: string[]): Attempt => [
  `kubectl delete pod ${names.join(' ')}`,
  ...names.map((name) => deleted(`Pod/${name}`)),
];
const both = ([first, ...some]: Attempt, [second, ...others]: Attempt): Attempt => [
  `${first}; ${second}`,
  ...some,
  ...others,
];
const resources = 'spec.containers[0].resources';
const inShop =
  'You worked on the Deployment `web` in the `shop` namespace. `-n` sets the namespace. By default, kubectl uses `default`.';

it.each<[name: string, learner: Attempt, solution: Attempt, visible: string, remark: string]>([
  ['the same change', scale('web', '3'), scale('web', '3'), 'three', ''],
  [
    'another count',
    scale('web', '5'),
    scale('web', '3'),
    'Run three pods.',
    'You asked for 5 replicas. The step asks for `3`.',
  ],
  ['a count that the step leaves open', scale('web', '5'), scale('web', '3'), 'Scale it.', ''],
  [
    'another object',
    scale('api', '3'),
    scale('web', '3'),
    'Scale `web`.',
    'You changed the Deployment `api`. The step asks for `web`.',
  ],
  [
    'a name that is only a word in the text',
    scale('api', '3'),
    scale('web', '3'),
    'Scale the web tier.',
    '',
  ],
  ['another namespace', scale('web', '3', 'shop'), scale('web', '3'), '', inShop],
  [
    'a new object in another namespace',
    create('web', '1.27', 'shop'),
    create('site', '1.27'),
    '',
    inShop,
  ],
  [
    'another name',
    create('site', '1.27'),
    create('web', '1.27'),
    'Name it `web`.',
    'You created the Deployment `site`. The step asks for `web`.',
  ],
  [
    'a name of the learner’s choice',
    create('site', '1.27'),
    create('web', '1.27'),
    'Use nginx:1.27.',
    '',
  ],
  [
    'another image',
    create('site', '1.26'),
    create('web', '1.27'),
    'Use nginx:1.27.',
    'The `site` Deployment now has `image` set to `nginx:1.26`. The step asks for `nginx:1.27`.',
  ],
  [
    'a change instead of a new object',
    scale('api', '3'),
    create('web', '1.27'),
    'Create `web`.',
    'You changed the Deployment `api`. The step needs a new Deployment named `web`.',
  ],
  [
    'another kind',
    apply('Pod/web', {}),
    create('web', '1.27'),
    'Create a Deployment.',
    'You created the Pod `web`. The step needs a Deployment.',
  ],
  [
    'a kind that the step leaves open',
    apply('Pod/web', {}),
    create('web', '1.27'),
    'Run nginx.',
    '',
  ],
  ['an unrelated object', apply('Secret/token', {}), create('web', '1.27'), 'Create `web`.', ''],
  [
    'an unrelated object instead of a change',
    apply('Secret/token', {}),
    scale('web', '3'),
    'Scale `web`.',
    '',
  ],
  [
    'a side effect',
    ['kubectl drain w1', changed('Deployment/api')],
    scale('web', '3'),
    'Scale `web`.',
    '',
  ],
  [
    'a missing field',
    apply('Service/web', {}),
    apply('Service/web', { 'spec.type': 'NodePort' }),
    'Use `NodePort`.',
    '',
  ],
  [
    'a missing field that the step doesn’t ask for',
    apply('Service/web', {}),
    apply('Service/web', { 'spec.type': 'NodePort' }),
    '',
    '',
  ],
  [
    'a field left alone',
    ['kubectl edit', changed('Deployment/web')],
    scale('web', '3'),
    'three',
    '',
  ],
  [
    'a default value',
    ['kubectl expose', created('Service/web', { 'spec.type': 'ClusterIP' })],
    apply('Service/web', { 'spec.type': 'NodePort' }),
    'Use `NodePort`.',
    'The `web` Service now has `type` set to `ClusterIP`. The step asks for `NodePort`.',
  ],
  [
    'another field',
    ['kubectl patch 30', changed('Deployment/web', { 'spec.minReadySeconds': '30' })],
    scale('web', '3'),
    '',
    '',
  ],
  [
    'a limit instead of a request',
    apply('Pod/web', { [`${resources}.limits.cpu`]: '250m' }),
    apply('Pod/web', { [`${resources}.requests.cpu`]: '250m' }),
    '',
    'You put `250m` in `limits.cpu`. In this step, it belongs in `requests.cpu`.',
  ],
  [
    'another request',
    apply('Pod/web', { [`${resources}.requests.cpu`]: '500m' }),
    apply('Pod/web', { [`${resources}.requests.cpu`]: '250m' }),
    '250m',
    'The `web` Pod now has `requests.cpu` set to `500m`. The step asks for `250m`.',
  ],
  [
    'a short value in another field',
    apply('Service/web', { 'spec.ports[0].targetPort': '80' }),
    apply('Service/web', { 'spec.ports[0].port': '80' }),
    '',
    'You put `80` in `targetPort`. In this step, it belongs in `port`.',
  ],
  [
    'the same field of another list item',
    apply('Service/web', { 'spec.ports[10].port': '443' }),
    apply('Service/web', { 'spec.ports[0].port': '443' }),
    '443',
    '',
  ],
  [
    'another container name',
    apply('Pod/web', { 'spec.containers[0].name': 'main' }),
    apply('Pod/web', { 'spec.containers[0].name': 'app' }),
    '`app`',
    '',
  ],
  [
    'another selector in a Service',
    apply('Service/web', { 'spec.selector.app': 'api' }),
    apply('Service/web', { 'spec.selector.app': 'shop' }),
    '`shop`',
    'The `web` Service now has `app` set to `api`. The step asks for `shop`.',
  ],
  [
    'another selector in a Deployment',
    apply('Deployment/web', { 'spec.selector.matchLabels.app': 'api' }),
    apply('Deployment/web', { 'spec.selector.matchLabels.app': 'shop' }),
    '`shop`',
    '',
  ],
  [
    'another kind of role',
    ['kubectl create', created('RoleBinding/read', { 'roleRef.kind': 'Role' })],
    ['kubectl create', created('RoleBinding/read', { 'roleRef.kind': 'ClusterRole' })],
    '`--clusterrole=view`',
    'The `read` RoleBinding now has `roleRef.kind` set to `Role`. The step needs a ClusterRole.',
  ],
  ['the same label', label('Pod', 'a', 'prod'), label('Pod', 'a', 'prod'), '`env=prod`', ''],
  [
    'another label',
    label('Pod', 'a', 'dev'),
    label('Pod', 'a', 'prod'),
    '`env=prod`',
    'The Pod `a` now has the label `env=dev`. The step asks for `env=prod`.',
  ],
  [
    'a label on another kind',
    label('Pod', 'a', 'prod'),
    label('Node', 'w1', 'prod'),
    'Label a node.',
    'You changed the Pod `a`. In this step, that change belongs on a Node.',
  ],
  [
    'a label on more pods',
    label('Pod', 'a b c', 'prod'),
    label('Pod', 'a', 'prod'),
    '',
    'You also labeled b and c. To remove the label, run `kubectl label pod/b pod/c env-`.',
  ],
  [
    'a label on all pods',
    label('Pod', 'a b c', 'prod', '--all'),
    label('Pod', 'a', 'prod'),
    '',
    '`--all` labeled all three of them. To remove the label, run `kubectl label pod/b pod/c env-`.',
  ],
  [
    'deleting another pod',
    remove('b'),
    remove('a'),
    'Delete `a`.',
    'You deleted the Pod `b`. The step asks for `a`.',
  ],
  ['deleting one more', remove('a', 'b'), remove('a'), '', 'You deleted the Pod `b`.'],
  ['deleting several more', remove('a', 'b', 'c'), remove('a'), '', 'b and c were deleted.'],
  [
    'a pod that its owner deleted',
    ['kubectl delete rs web', { ...deleted('Pod/b'), isOwned: true }],
    ['ls'],
    '',
    '',
  ],
  ['an eviction', ['kubectl drain w1', deleted('Pod/b')], ['ls'], '', ''],
  [
    'the later of two mistakes',
    both(scale('api', '7'), scale('web', '5')),
    both(scale('api', '2'), scale('web', '3')),
    '2 and 3',
    'You asked for 5 replicas. The step asks for `3`.',
  ],
  [
    'a certain mistake before a doubtful one',
    both(scale('api', '7'), scale('web', '5')),
    both(scale('api', '2'), scale('web', '3')),
    '2',
    'You asked for 7 replicas. The step asks for `2`.',
  ],
])('compares with the solution: %s', (_, learner, solution, visible, remark) => {
  expect(inEnglish(compare(learner, solution, visible))).toBe(remark);
});

it.each([
  [['a'], 'a has it too'],
  [['a', 'b', 'c', 'd'], 'a, b and 2 more have it too'],
])('lists %j as having a label too', (names, expected) => {
  expect(inEnglish({ sentence: describeSurplus(names) })).toBe(expected);
});

it.each([
  ['ngnix', 'nginx', '', 'You wrote `ngnix`. The step asks for `nginx`.'],
  ['get', 'describe', 'Now describe it.', 'You wrote `get`. The step asks for `describe`.'],
  ['api', 'web', 'Look at `web`.', 'You wrote `api`. The step asks for `web`.'],
  ['api', 'web', 'Look at the web tier.', ''],
  ['', '-o wide', 'Add `-o wide`.', 'Your command is missing `-o wide`.'],
  ['', '-o wide', 'Find the node.', ''],
  ['--watch', '', '', ''],
  ['--dry-run client', '', '', ''],
  ['-A', '-l', '', ''],
])('describes %j in place of %j, given the text %j', (extra, missing, visible, remark) => {
  const words = { extra: extra.split(' '), missing: missing.split(' '), nearest: missing };
  expect(inEnglish(describeWords(words, visible))).toBe(remark);
});

it.each([
  ['docker push ann/site:2', 'The image name is missing its tag, `:2`.'],
  ['kubectl scale deploy web --replicas=2', 'Your command is missing `--replicas=2`.'],
])('says where a missing number belongs in %j', (nearest, remark) => {
  expect(inEnglish(describeWords({ extra: [], missing: ['2'], nearest }, 'Use 2.'))).toBe(remark);
});
