import { expect, test } from 'vitest';
import { findConflict } from './conflicts.ts';
import { alternativesIn, targetsOf } from './upload-contents.ts';

const manifest = (kind: string, name: string, rest = '') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}`;
const pod = manifest('Pod', 'web');

const plain = {
  'r/.github/workflows/ci.yaml': 'jobs:\n  - run: |\n      apiVersion: v1\n      kind: Pod\n',
  'r/compose.yaml': 'services: {}',
  'r/k8s/web.yaml': pod,
  'r/k8s/db/db.yaml': manifest('Pod', 'db'),
};
const chart = {
  'r/chart/Chart.yaml': 'name: shop',
  'r/chart/values.yaml': '',
  'r/chart/templates/pod.yaml': pod,
  'r/chart/charts/cache/Chart.yaml': 'name: cache',
  'r/common/Chart.yaml': 'type: library',
};
const overlays = {
  'r/base/kustomization.yaml': 'resources: [web]',
  'r/base/web/kustomization.yaml': 'resources: [web.yaml]',
  'r/base/web/web.yaml': pod,
  'r/parts/tls/kustomization.yaml': 'kind: Component',
  'r/envs/prod/kustomization.yaml': 'resources: [../../base]',
};

test('an upload with several ways to install offers each once', () => {
  const targets = alternativesIn({ ...plain, ...chart, ...overlays });
  expect(targets.map(({ kind, file }) => `${kind} ${file}`)).toEqual([
    'kustomization r/base/kustomization.yaml',
    'chart r/chart/values.yaml',
    'kustomization r/envs/prod/kustomization.yaml',
    'manifest r/k8s/web.yaml',
  ]);
  expect(Object.keys(targets[3]?.manifests ?? {})).toEqual(['r/k8s/web.yaml', 'r/k8s/db/db.yaml']);
});

test.each([
  [plain, 'r/k8s/web.yaml'],
  [chart, 'r/chart/values.yaml'],
  [overlays, 'r/base/kustomization.yaml'],
])('an upload with one way opens its file, and has no question of its own', (files, first) => {
  expect(targetsOf(files)[0]?.file).toBe(first);
  expect(alternativesIn(files)).toEqual([]);
});

const version = (image: string) => manifest('Pod', 'api', `spec: {image: ${image}}`);
const sidesOf = (files: Record<string, string>) =>
  findConflict(files)?.sides.map(({ path, files: left }) => [path, ...Object.keys(left)]);

test('folders that define one object differently are alternatives', () => {
  const files = {
    'r/db.yaml': pod,
    'r/dev/api.yaml': version('dev'),
    'r/dev/debug.yaml': manifest('Pod', 'debug'),
    'r/prod/apps/api.yaml': version('prod'),
  };
  expect(sidesOf(files)).toEqual([
    ['r/dev', 'r/db.yaml', 'r/dev/api.yaml', 'r/dev/debug.yaml'],
    ['r/prod', 'r/db.yaml', 'r/prod/apps/api.yaml'],
  ]);
});

test('so are files in one folder', () => {
  const files = { 'v1.yaml': version('a'), 'v2.yaml': version('b'), 'v3.yaml': version('c') };
  expect(sidesOf(files)).toEqual(Object.keys(files).map((name) => [name, name]));
});

test('a repeated object, or a namesake in another namespace, is no conflict', () => {
  const elsewhere = manifest('Pod', 'web, namespace: shop');
  expect(
    sidesOf({ 'a.yaml': pod, 'b.yaml': `# again\n${pod}`, 'c.yaml': elsewhere }),
  ).toBeUndefined();
});
