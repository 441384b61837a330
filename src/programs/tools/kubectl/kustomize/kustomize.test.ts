import { describe, expect, test } from 'vitest';
import type { Deployment } from '#api/generated/apps-v1.ts';
import type { ConfigMap, Service } from '#api/generated/core-v1.ts';
import { buildKustomization } from './kustomize.ts';

const build = (files: Readonly<Record<string, string>>, folder: string) =>
  buildKustomization((path) => {
    if (!path.endsWith('/')) return files[path];
    return Object.keys(files).some((each) => each.startsWith(path)) ? '' : undefined;
  }, folder);

type Built = [ConfigMap, Service, Deployment];

const base = {
  '/base/kustomization.yaml':
    'resources: [web.yaml]\nconfigMapGenerator:\n- {name: conf, literals: [a=b, c=d], files: [f.txt]}\n' +
    'images: [{name: nginx, newTag: "1.28"}]\nlabels: [{pairs: {team: x}, includeSelectors: true}]\ncommonAnnotations: {note: hi}\n',
  '/base/f.txt': 'hello\n',
  '/base/web.yaml':
    'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "nginx:1.27", envFrom: [{configMapRef: {name: conf}}]}]}}}\n---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n',
};

describe('kustomize', () => {
  test('generates the same name hash as kustomize, and updates all references', () => {
    const [config, service, deployment] = build(base, '/base') as Built;
    expect(config.metadata).toEqual({
      name: 'conf-gh245c244c',
      labels: { team: 'x' },
      annotations: { note: 'hi' },
    });
    expect(service.spec.selector).toEqual({ app: 'web', team: 'x' });
    expect(deployment.spec.template.spec.containers).toEqual([
      {
        name: 'main',
        image: 'nginx:1.28',
        envFrom: [{ configMapRef: { name: 'conf-gh245c244c' } }],
      },
    ]);
    expect(deployment.spec.template.metadata).toEqual({
      labels: { app: 'web', team: 'x' },
      annotations: { note: 'hi' },
    });
  });

  test('an overlay changes a base: names, namespace, replicas, patches, data', () => {
    const over = {
      ...base,
      '/over/kustomization.yaml':
        'resources: [../base]\nnamePrefix: dev-\nnamespace: dev\nreplicas: [{name: web, count: 3}]\n' +
        'configMapGenerator: [{name: conf, behavior: merge, literals: [e=f]}]\npatches:\n- path: p.yaml\n' +
        '- {target: {kind: Service}, patch: "[{op: replace, path: /spec/ports/0/port, value: 81}]"}\n',
      '/over/p.yaml':
        'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n' +
        'spec: {template: {spec: {containers: [{name: side, image: busybox}]}}}\n',
    };
    const [config, service, deployment] = build(over, '/over') as Built;
    expect(config.data).toEqual({ a: 'b', c: 'd', 'f.txt': 'hello\n', e: 'f' });
    expect(config.metadata.name).toMatch(/^dev-conf-[a-z0-9]{10}$/);
    expect(service).toMatchObject({
      metadata: { name: 'dev-web', namespace: 'dev' },
      spec: { ports: [{ port: 81 }] },
    });
    expect(deployment.spec.replicas).toBe(3);
    expect(deployment.spec.template.spec.containers.map((each) => each.name).sort()).toEqual([
      'main',
      'side',
    ]);
    expect(
      deployment.spec.template.spec.containers.find((each) => each.name === 'main')?.envFrom?.[0]
        ?.configMapRef?.name,
    ).toBe(config.metadata.name);
  });

  test('components change what they are given, replacements copy fields, subjects move with their accounts', () => {
    const over = {
      ...base,
      '/c/kustomization.yaml':
        'kind: Component\npatches:\n- {target: {kind: Deployment}, patch: "[{op: replace, path: /spec/replicas, value: 5}]"}\n',
      '/over/kustomization.yaml':
        'resources: [../base, rb.yaml]\ncomponents: [../c]\nnamespace: prod\nnamePrefix: pre-\nreplacements:\n' +
        '- source: {kind: Service, name: web}\n  targets:\n  - {select: {kind: Deployment}, fieldPaths: ' +
        '["spec.template.spec.containers.[name=main].image"], options: {delimiter: ":", index: 1}}\n',
      '/over/rb.yaml':
        'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: sa}\n---\napiVersion: rbac.authorization.k8s.io/v1\n' +
        'kind: RoleBinding\nmetadata: {name: rb}\nsubjects: [{kind: ServiceAccount, name: sa, namespace: default}]\n',
    };
    const objects = build(over, '/over');
    const deployment = objects.find((each) => each.kind === 'Deployment') as Deployment;
    expect([deployment.spec.replicas, deployment.spec.template.spec.containers[0]?.image]).toEqual([
      5,
      'nginx:pre-web',
    ]);
    expect(objects.find((each) => each.kind === 'RoleBinding')).toHaveProperty('subjects', [
      { kind: 'ServiceAccount', name: 'pre-sa', namespace: 'prod' },
    ]);
  });

  // The expected values in this test and the next are those of kubectl 1.36.
  test('renames the Namespace, creates selectors, and leaves a custom kind’s template alone', () => {
    const files = {
      '/a/kustomization.yaml': 'namespace: dev\ncommonLabels: {a: b}\nresources: [all.yaml]',
      '/a/all.yaml': [
        '{apiVersion: v1, kind: Namespace, metadata: {name: team}}',
        '{apiVersion: v1, kind: Service, metadata: {name: web}}',
        '{apiVersion: x.io/v1, kind: Sealed, metadata: {name: key}, spec: {template: {}}}',
      ].join('\n---\n'),
    };

    const [namespace, service, custom] = build(files, '/a');
    expect(namespace?.metadata).toEqual({ name: 'dev', labels: { a: 'b' } });
    expect(service).toHaveProperty('spec.selector', { a: 'b' });
    expect(custom).toHaveProperty('spec.template', {});
  });

  test('a patch may use a name from before a prefix, and its items come first', () => {
    const patchOf = (env: string) =>
      `patches:\n- patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{name: main, env: ${env}}]}}}}'`;
    const files = {
      ...base,
      '/b/kustomization.yaml': `resources: [../base]\nnamePrefix: b-\n${patchOf('[{name: A}, {name: B}]')}`,
      '/c/kustomization.yaml': `resources: [../b]\n${patchOf('[{name: B, valueFrom: {configMapKeyRef: {name: conf}}}]')}`,
    };

    const [config, , deployment] = build(files, '/c') as Built;
    expect(deployment.spec.template.spec.containers[0]?.env).toEqual([
      { name: 'B', valueFrom: { configMapKeyRef: { name: config.metadata.name } } },
      { name: 'A' },
    ]);
  });

  test.each(['vars', 'transformers', 'helmCharts'])('refuses %s, and does not ignore it', (field) =>
    expect(() => build({ '/a/kustomization.yaml': `${field}: [{name: X}]` }, '/a')).toThrow(
      `Terrarium does not simulate the field ${field}`,
    ),
  );

  test.each([
    ['namePrefix: 1', 'number into Go struct field Kustomization.namePrefix of type string'],
    ['resources: web.yaml', 'string into Go struct field Kustomization.resources'],
    [
      'images: [{name: nginx, newTag: 1.30}]',
      'number into Go struct field Kustomization.images.newTag of type string',
    ],
  ])('refuses the wrong type in %s', (text, problem) =>
    expect(() => build({ '/a/kustomization.yaml': text }, '/a')).toThrow(problem),
  );

  test('an empty field is an absent one', () =>
    expect(build({ '/a/kustomization.yaml': 'resources:\nimages:\n' }, '/a')).toEqual([]));

  test('reports missing files as kustomize does', () => {
    expect(() => build({}, '/nowhere')).toThrow(
      "must build at directory: not a valid directory: evalsymlink failure on '/nowhere'",
    );
    expect(() => build({ '/a/kustomization.yaml': '{}' }, '/a')).toThrow(
      'kustomization.yaml is empty',
    );
    expect(() => build({ '/a/kustomization.yaml': 'foo: bar' }, '/a')).toThrow(
      'invalid Kustomization: json: unknown field "foo"',
    );
    expect(() => build({ '/a/kustomization.yaml': 'resources: [none.yaml]' }, '/a')).toThrow(
      "accumulating resources from 'none.yaml'",
    );
  });
});

// Each result is that of kustomize 5.8.
describe('values and namespaces', () => {
  const object = (apiVersion: string, kind: string, metadata: string, rest = '') =>
    `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {${metadata}}\n${rest}\n---\n`;
  const built = (objects: string, fields = '') =>
    build(
      { '/k/kustomization.yaml': `resources: [a.yaml]\n${fields}`, '/k/a.yaml': objects },
      '/k',
    );
  const custom = (spec: string) => object('x.io/v1', 'T', 'name: a', `spec: ${spec}`);

  test.each([
    ['[on, no, Y, true, 010]', ['on', 'no', 'Y', true, 8]],
    ['{on: 1}', { on: 1 }],
    ['{k: own, <<: {k: base, l: base}}', { k: 'own', l: 'base' }],
    ['[2026-1-1, "2026-01-01", 2026-13-01]', ['2026-01-01T00:00:00Z', '2026-01-01', '2026-13-01']],
  ])('reads %s', (text, spec) => expect(built(custom(text))).toMatchObject([{ spec }]));

  test.each([
    ['{a: 1, a: 2}', 'mapping key "a" already defined'],
    ['{<<: {a: 1}, <<: {b: 1}}', 'duplicate merge key'],
    ['a: b', 'MalformedYAMLError'],
  ])('refuses %s', (text, message) => expect(() => built(custom(text))).toThrow(message));

  test('keeps an annotation as it was written', () => {
    const [first] = built(object('x.io/v1', 'T', 'name: a, annotations: {b: 1.0, c: 010}'));
    expect(first?.metadata.annotations).toEqual({ b: '1.0', c: '010' });
  });

  test('reads `no` as a string in a merge patch, and as a boolean in a JSON patch', () => {
    const patches = [custom('{a: no}'), '- {op: add, path: /spec/b, value: no}'];
    const fields = `patches: ${JSON.stringify(patches.map((patch) => ({ patch, target: { kind: 'T' } })))}`;
    expect(built(custom('{}'), fields)).toMatchObject([{ spec: { a: 'no', b: false } }]);
  });

  test('moves a reference only along with its object', () => {
    const references = ['s, namespace: x', 's, namespace: z', 's', 'other, namespace: x'];
    const services = references.map((each) => `{clientConfig: {service: {name: ${each}}}}`);
    const moved = { name: 'p-s', namespace: 'new' };
    const expected = [
      moved,
      { name: 's', namespace: 'z' },
      moved,
      { name: 'other', namespace: 'x' },
    ];

    const objects = [
      object('v1', 'ServiceAccount', 'name: s, namespace: x'),
      object(
        'rbac.authorization.k8s.io/v1',
        'ClusterRoleBinding',
        'name: b',
        `subjects: [${references.map((each) => `{kind: ServiceAccount, name: ${each}}`)}]`,
      ),
      object('v1', 'Service', 'name: s, namespace: x'),
      object(
        'admissionregistration.k8s.io/v1',
        'ValidatingWebhookConfiguration',
        'name: h',
        `webhooks: [${services}]`,
      ),
    ];
    expect(built(objects.join(''), 'namespace: new\nnamePrefix: p-')).toMatchObject([
      {},
      { subjects: expected },
      {},
      { webhooks: expected.map((service) => ({ clientConfig: { service } })) },
    ]);
  });

  test.each([
    ['x.io/v1', 'Namespace', 'new'],
    ['admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', 'new'],
    ['storage.k8s.io/v1', 'StorageClass', undefined],
  ])('gives a %s %s the namespace %s', (apiVersion, kind, namespace) => {
    const [first] = built(object(apiVersion, kind, 'name: a'), 'namespace: new');
    expect(first?.metadata.namespace).toBe(namespace);
  });
});
