import { expect, test } from 'vitest';
import { commandForAll, fileSetOf } from './file-set.ts';

const manifest = (kind: string, name = 'a') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\n`;
const pod = manifest('Pod');
const files = {
  'one.yaml': pod,
  'two.yaml': pod,
  'old.yaml': pod,
  'shop/web.yaml': pod,
  'shop/db/broken.yml': `${pod}spec: [`,
  'shop/compose.yaml': 'services: {}',
  'shop/kind.yaml': 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4',
  'shop/README.md': pod,
  'shop/prod/kustomization.yaml': manifest('Kustomization'),
  'shop/prod/patch.yaml': pod,
  'shop2/web.yaml': pod,
};

test.each([
  ['shop/web.yaml', ['shop/web.yaml', 'shop/db/broken.yml']],
  ['shop/db/broken.yml', ['shop/web.yaml', 'shop/db/broken.yml']],
  ['two.yaml', ['one.yaml', 'two.yaml']],
  ['old.yaml', []],
])('%s belongs with %j', (name, expected) => {
  expect(Object.keys(fileSetOf(name, files, ['one.yaml', 'two.yaml']))).toEqual(expected);
});

test('namespaces are applied first', () => {
  const set = { 'b c.yaml': pod, 'a.yaml': pod, 'z.yaml': `${manifest('Namespace')}---\n${pod}` };
  expect(commandForAll(set, false)).toBe("kubectl apply -f ~/z.yaml -f ~/a.yaml -f ~/'b c.yaml'");
});

test('custom resources wait for their definitions', () => {
  const set = {
    'a.yaml': manifest('Cat'),
    'crd.yaml': manifest('CustomResourceDefinition', 'cats.example.com'),
    'ns.yaml': manifest('Namespace'),
  };
  expect(commandForAll(set, true).split('; ')).toEqual([
    'kubectl apply -f ns.yaml -f crd.yaml',
    'kubectl wait --for=condition=Established crd/cats.example.com',
    'kubectl apply -f a.yaml',
  ]);
});
