// Our versions of the conformance tests for field validation and CustomResourceDefinitions
// (sig-api-machinery).
import { isDeepStrictEqual } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Body } from '../testing/api-test-client.ts';
import { ConformanceBench, type Json } from '../testing/conformance-bench.ts';
import { anything, define, definitions } from './testing/definitions.ts';

let bench: ConformanceBench;
beforeAll(() => {
  bench = new ConformanceBench('conformance');
});

const patchAs = (type: string): { readonly 'content-type': string } => ({
  'content-type': `application/${type}`,
});
const yaml = patchAs('apply-patch+yaml');
const json = patchAs('json-patch+json');
const ok: ConformanceBench['ok'] = (...question) => bench.ok(...question);
const refused: ConformanceBench['refused'] = (...question) => bench.refused(...question);

describe('FieldValidation', () => {
  const text = (meta: string, spec: string): string =>
    `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"my-dep",${meta}"labels":{"app":"nginx"}},"spec":{${spec}"selector":{"matchLabels":{"app":"nginx"}},"template":{"metadata":{"labels":{"app":"nginx"}},"spec":{"containers":[{"name":"nginx","image":"nginx:latest"}]}}}}`;
  it('finds unknown and duplicate fields of a typed object, and unknown metadata', () => {
    const path =
      '/apis/apps/v1/namespaces/default/deployments?fieldManager=m&fieldValidation=Strict';
    expect(
      refused('POST', path, text('', '"unknownField":"foo","replicas":2,"replicas":3,')),
    ).toContain(
      'strict decoding error: unknown field "spec.unknownField", duplicate field "spec.replicas"',
    );
    expect(refused('POST', path, text('"unknownMeta":"foo",', ''))).toContain(
      'strict decoding error: unknown field "metadata.unknownMeta"',
    );
    expect(
      refused('POST', path, text('', '"replicas":2,"replicas":2,"other":1,"replicas":4,')),
    ).toContain(
      'strict decoding error: duplicate field "spec.replicas", unknown field "spec.other"',
    );

    const warned = bench.ask(
      'POST',
      '/apis/apps/v1/namespaces/default/deployments?dryRun=All',
      text('', '"replicas":2,"replicas":3,'),
    );
    expect([warned.status, warned.body.spec.replicas, warned.headers['warning']]).toEqual([
      201,
      3,
      '299 - "duplicate field \\"spec.replicas\\""',
    ]);
    expect(
      bench.ask(
        'POST',
        '/apis/apps/v1/namespaces/default/deployments?dryRun=All&fieldValidation=Ignore',
        text('', '"replicas":2,"replicas":3,'),
      ).headers['warning'],
    ).toBeUndefined();
  });

  const spec = {
    type: 'object',
    properties: {
      foo: { type: 'string' },
      cronSpec: { type: 'string', pattern: '^(\\d+|\\*)(/\\d+)?(\\s+(\\d+|\\*)(/\\d+)?){4}$' },
      ports: {
        type: 'array',
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['containerPort', 'protocol'],
        items: {
          type: 'object',
          required: ['containerPort', 'protocol'],
          properties: {
            containerPort: { type: 'integer', format: 'int32' },
            protocol: { type: 'string' },
            name: { type: 'string' },
          },
        },
      },
    },
  };
  const cr = (kind: string, lines: string, meta = '', root = ''): string =>
    `\napiVersion: validation.example.com/v1\nkind: ${kind}\nmetadata:\n  name: mytest\n${meta}  finalizers:\n  - test-finalizer\n` +
    `${root}spec:\n${lines}  cronSpec: "* * * * */5"\n  ports:\n  - name: x\n    containerPort: 80\n    protocol: TCP`;
  it('of custom resources: applied as YAML, with and without schemas', () => {
    const apply = (path: string): string => `${path}/mytest?fieldManager=m&fieldValidation=Strict`;
    const strict = define(bench, 'validation.example.com', 'stricts', {
      type: 'object',
      properties: { spec },
    });
    ok('PATCH', apply(strict.path), cr('Strict', '  foo: foo1\n'), yaml, 201);
    expect(
      refused(
        'PATCH',
        apply(strict.path),
        cr('Strict', '  foo: foo1\n', '', 'unknownField: unknown\n'),
        yaml,
      ),
    ).toContain('.unknownField: field not declared in schema');

    const loose = define(bench, 'validation.example.com', 'looses', anything);
    ok('PATCH', apply(loose.path), cr('Loose', '  unknown: uk1\n'), yaml, 201);

    const keeping = define(bench, 'validation.example.com', 'keepings', {
      type: 'object',
      properties: {
        spec: {
          ...spec,
          'x-kubernetes-preserve-unknown-fields': true,
          properties: {
            ...spec.properties,
            template: {
              type: 'object',
              'x-kubernetes-embedded-resource': true,
              properties: {
                metadata: { type: 'object', properties: { name: { type: 'string' } } },
                spec: { type: 'object' },
              },
            },
          },
        },
      },
    });
    expect(
      refused(
        'PATCH',
        apply(keeping.path),
        cr(
          'Keeping',
          '  foo: foo1\n  template:\n    apiversion: foo/v1\n    kind: Sub\n    metadata:\n' +
            '        unknownSubMeta: unknown\n        name: subobject\n        namespace: default\n',
          '  unknownMeta: unknown\n',
        ),
        yaml,
      ),
    ).toMatch(
      /\.spec\.template\.metadata\.unknownSubMeta: field not declared in schema|\.metadata\.unknownMeta: field not declared in schema/,
    );
    expect(
      refused(
        'PATCH',
        apply(keeping.path),
        cr('Keeping', '  unknown: uk1\n  foo: foo1\n  foo: foo2\n'),
        yaml,
      ),
    ).toContain('line 11: key "foo" already set in map');
    for (const each of [strict, loose, keeping]) ok('DELETE', `${definitions}/${each.name}`);
  });
});

describe('CustomResourceDefinition', () => {
  it('objects are watched, listed by label and deleted together; definitions too, with their status', () => {
    const group = 'mygroup.example.com';
    const watched = define(bench, group, 'noxus', anything, { labels: { e2e: 'list' } });
    const others = ['curlets', 'doodles'].map((plural) =>
      define(bench, group, plural, anything, {
        labels: plural === 'curlets' ? { e2e: 'list' } : {},
      }),
    );
    const watch = bench.watch(
      `${watched.path}?watch=true&resourceVersion=${ok('GET', watched.path).metadata.resourceVersion}`,
    );
    const object = (name: string): Json => ({
      apiVersion: `${group}/v1`,
      kind: 'Noxu',
      metadata: { name },
      content: { key: 'value' },
      num: { num1: 9223372036854775000 },
    });
    for (const name of ['name1', 'name2']) ok('POST', watched.path, object(name));
    ok('PATCH', `${watched.path}/name1`, [{ op: 'add', path: '/dummy', value: 'test' }], json);
    for (const name of ['name1', 'name2']) ok('DELETE', `${watched.path}/${name}`);
    bench.sleep(500);
    expect(watch.said()).toEqual([
      'ADDED name1',
      'ADDED name2',
      'MODIFIED name1',
      'DELETED name1',
      'DELETED name2',
    ]);

    const status = ok('GET', `${definitions}/${watched.name}/status`);
    expect(status.spec).toEqual(watched.crd.spec);

    const updated = ok('PUT', `${definitions}/${watched.name}/status`, {
      ...status,
      status: {
        ...status.status,
        conditions: [
          ...status.status.conditions,
          { type: '', status: '', message: 'updated', lastTransitionTime: null },
        ],
      },
    });
    expect(updated.status.conditions.map((each: Body) => each.message)).toContain('updated');

    const patched = ok(
      'PATCH',
      `${definitions}/${watched.name}/status`,
      [{ op: 'add', path: '/status/conditions', value: [{ message: 'patched' }] }],
      json,
    );
    expect(patched.status.conditions.map((each: Body) => each.message)).toContain('patched');

    const selector = '?labelSelector=e2e%3Dlist';
    const list = ok('GET', `${definitions}${selector}`).items;
    expect(list.map((each: Body) => each.metadata.name).sort()).toEqual([
      'curlets.mygroup.example.com',
      'noxus.mygroup.example.com',
    ]);
    ok('DELETE', `${definitions}${selector}`);
    bench.until(() => String(ok('GET', `${definitions}${selector}`).items.length), '0', 30_000);
    for (const path of [watched.path, others[0]?.path ?? ''])
      expect(bench.ask('GET', path).status).toBe(404);
    ok('GET', `${definitions}/doodles.${group}`);
  });

  it('defaults are applied on read, and persist once the object is written', () => {
    const { name, path } = define(bench, 'defaults.example.com', 'things', {
      type: 'object',
      properties: { a: { type: 'string' }, b: { type: 'string' } },
    });
    const thing = (of: string): Json => ({
      apiVersion: 'defaults.example.com/v1',
      kind: 'Thing',
      metadata: { name: of },
    });
    const schema = '/spec/versions/0/schema/openAPIV3Schema/properties';
    ok('POST', path, thing('one'));
    ok(
      'PATCH',
      `${definitions}/${name}`,
      [{ op: 'add', path: `${schema}/a/default`, value: 'A' }],
      json,
    );
    bench.until(() => String(ok('GET', `${path}/one`).a), 'A', 30_000);
    expect(ok('POST', path, thing('two')).a).toBe('A');
    ok(
      'PATCH',
      `${definitions}/${name}`,
      [
        { op: 'remove', path: `${schema}/a/default` },
        { op: 'add', path: `${schema}/b/default`, value: 'B' },
      ],
      json,
    );
    bench.until(
      () => JSON.stringify([ok('GET', `${path}/two`).a, ok('GET', `${path}/two`).b]),
      '["A","B"]',
      30_000,
    );
    ok('DELETE', `${definitions}/${name}`);
  });
});

describe('CustomResourcePublishOpenAPI', () => {
  const foo = {
    description: 'Foo CRD for Testing',
    type: 'object',
    properties: {
      spec: {
        type: 'object',
        description: 'Specification of Foo',
        properties: {
          bars: {
            description: 'List of Bars and their specs.',
            type: 'array',
            items: {
              type: 'object',
              required: ['name'],
              properties: {
                name: { description: 'Name of Bar.', type: 'string' },
                age: { description: 'Age of Bar.', type: 'string' },
                feeling: {
                  description: 'Whether Bar is feeling great.',
                  type: 'string',
                  enum: ['Great', 'Down'],
                },
                bazs: { description: 'List of Bazs.', items: { type: 'string' }, type: 'array' },
              },
            },
          },
        },
      },
      status: {
        description: 'Status of Foo',
        type: 'object',
        properties: {
          bars: {
            description: 'List of Bars and their statuses.',
            type: 'array',
            items: {
              type: 'object',
              properties: {
                name: { description: 'Name of Bar.', type: 'string' },
                available: { description: 'Whether the Bar is installed.', type: 'boolean' },
                quxType: {
                  description: 'Indicates to external qux type.',
                  pattern: 'in-tree|out-of-tree',
                  type: 'string',
                },
              },
            },
          },
        },
      },
    },
  };
  const nested = {
    description: 'preserve-unknown-properties in nested field for Testing',
    type: 'object',
    properties: {
      spec: {
        description: 'Specification of Waldo',
        type: 'object',
        'x-kubernetes-preserve-unknown-fields': true,
        properties: { dummy: { description: 'Dummy property.', type: 'string' } },
      },
    },
  };

  /** A version's published schema, without the server's additions. */
  const published = (definition: string): Body => {
    const found = ok('GET', '/openapi/v2').definitions[definition];
    if (found === undefined) return undefined;

    const { 'x-kubernetes-group-version-kind': _, properties, ...rest } = found;
    if (properties === undefined) return rest;

    const { metadata: _m, apiVersion: _a, kind: _k, ...own } = properties;
    return { ...rest, properties: own };
  };

  const named = (group: string, version: string, kind: string): string =>
    `${group.split('.').reverse().join('.')}.${version}.${kind}`;

  const until = (definition: string, is: unknown): void => {
    bench.until(() => String(isDeepStrictEqual(published(definition), is)), 'true', 30_000);
    expect(published(definition)).toEqual(is);
  };

  it('schemas of every version, group and kind; renamed, no longer served, gone', () => {
    const group = 'crd-publish-openapi-test-foo.example.com';
    const both = define(bench, group, 'multis', foo, {
      versions: ['v2', 'v3'],
      scope: 'Namespaced',
    });
    define(bench, 'crd-publish-openapi-test-waldo.example.com', 'waldos', nested, {
      versions: ['v1beta1'],
      scope: 'Namespaced',
    });
    define(bench, group, 'emptys', anything, { versions: ['v2'], scope: 'Namespaced' });
    for (const version of ['v2', 'v3']) until(named(group, version, 'Multi'), foo);
    until(named(group, 'v2', 'Empty'), { type: 'object' });
    bench.until(
      () =>
        typeof published(named('crd-publish-openapi-test-waldo.example.com', 'v1beta1', 'Waldo')),
      'object',
      30_000,
    );
    ok(
      'PATCH',
      `${definitions}/${both.name}`,
      [
        { op: 'test', path: '/spec/versions/1/name', value: 'v3' },
        { op: 'replace', path: '/spec/versions/1/name', value: 'v4' },
      ],
      json,
    );
    until(named(group, 'v4', 'Multi'), foo);
    until(named(group, 'v3', 'Multi'), undefined);
    until(named(group, 'v2', 'Multi'), foo);

    const served = ok('GET', `${definitions}/${both.name}`);
    ok('PUT', `${definitions}/${both.name}`, {
      ...served,
      spec: {
        ...served.spec,
        versions: [served.spec.versions[0], { ...served.spec.versions[1], served: false }],
      },
    });
    until(named(group, 'v4', 'Multi'), undefined);
    until(named(group, 'v2', 'Multi'), foo);
    ok('DELETE', `${definitions}/${both.name}`);
    until(named(group, 'v2', 'Multi'), undefined);
  });

  it('kubectl creates, applies and explains by it', () => {
    const group = 'crd-publish-openapi-test-explain.example.com';
    define(bench, group, 'foos', foo, { scope: 'Namespaced', versions: ['v1'] });
    define(bench, group, 'nesteds', nested, { scope: 'Namespaced', versions: ['v1'] });
    define(
      bench,
      group,
      'roots',
      {
        description: 'preserve-unknown-properties at root for Testing',
        ...anything,
        properties: {
          spec: {
            type: 'object',
            description: 'Specification of Waldo',
            properties: { dummy: { type: 'string', description: 'Dummy property.' } },
          },
        },
      },
      { scope: 'Namespaced', versions: ['v1'] },
    );
    define(bench, group, 'blanks', anything, { scope: 'Namespaced', versions: ['v1'] });

    const contents: Readonly<Record<string, Json>> = {
      Foo: { spec: { bars: [{ name: 'test-bar' }] } },
      Nested: { spec: { a: null, b: [{ c: 'd' }] } },
      Root: { a: { b: [{ c: 'd' }] } },
      Blank: { a: { b: [{ c: 'd' }] } },
    };

    for (const [kind, content] of Object.entries(contents)) {
      const file = bench.file({
        kind,
        apiVersion: `${group}/v1`,
        metadata: { name: 'test-cr' },
        ...content,
      });

      for (const verb of ['create', 'apply']) {
        expect(bench.kubectl(`${verb} -f ${file}`).text, `${verb} ${kind}`).toContain('created');
        expect(bench.kubectl(`delete ${kind.toLowerCase()}s test-cr`).code).toBe(0);
      }
    }

    const explain = (what: string): string => bench.kubectl('explain', what).text;
    expect(explain('foos')).toMatch(
      /DESCRIPTION:.*Foo CRD for Testing.*FIELDS:.*apiVersion.*<string>.*APIVersion defines.*spec.*<Object>.*Specification of Foo/s,
    );
    expect(explain('foos.metadata')).toMatch(
      /DESCRIPTION:.*Standard object's metadata.*FIELDS:.*creationTimestamp.*<string>.*CreationTimestamp is a timestamp/s,
    );
    expect(explain('foos.spec')).toMatch(
      /DESCRIPTION:.*Specification of Foo.*FIELDS:.*bars.*<\[\]Object>.*List of Bars and their specs/s,
    );
    expect(explain('foos.spec.bars')).toMatch(
      /FIELD:.*bars.*<\[\]Object>.*DESCRIPTION:.*List of Bars and their specs.*FIELDS:.*bazs.*<\[\]string>.*List of Bazs.*name.*<string>.*Name of Bar/s,
    );
    expect(bench.kubectl('explain', 'foos.spec.bars2')).toMatchObject({
      code: 1,
      text: expect.stringContaining('field "bars2" does not exist'),
    });
    expect(explain('blanks')).toMatch(/DESCRIPTION:.*<empty>/s);
    expect(explain('roots')).toMatch(/KIND:.*Root/s);
    expect(explain('nesteds')).toMatch(
      /DESCRIPTION:.*preserve-unknown-properties in nested field for Testing/s,
    );
  });
});
