// Our versions of the conformance tests that only create, read, watch, change and delete objects of
// one kind: apps, network, node, scheduling, storage.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Seen } from '../testing/api-test-client.ts';
import { ConformanceBench, type Json, type TestObject } from '../testing/conformance-bench.ts';
import { quantity, rows } from './testing/object-cases.ts';

describe('objects', () => {
  let bench: ConformanceBench;
  const get = (path: string): TestObject => bench.done('GET', path);
  const items = (path: string): readonly TestObject[] =>
    (get(path) as unknown as { readonly items: readonly TestObject[] }).items;
  const gone = (path: string): void =>
    bench.until(() => String(bench.ask('GET', path).status), '404', 30_000);
  beforeAll(() => {
    bench = new ConformanceBench('conformance');
  });

  it.each(rows)('$test: the API operations of $resource', (row) => {
    const { kind, api, resource, body } = row;
    const apiVersion = api.replace(/^apis?\//, '');
    const path = `/${api}/${row.namespaced === false ? '' : 'namespaces/default/'}${resource}`;
    const [one, two, three] = row.names ?? [
      `e2e-${resource}-1`,
      `e2e-${resource}-2`,
      `e2e-${resource}-3`,
    ];
    const selector = `labelSelector=${encodeURIComponent(`e2e=${resource}`)}`;
    const make = (name: string): Json => ({
      apiVersion,
      kind,
      metadata: { name, labels: { e2e: resource } },
      ...body,
    });
    const names = (query: string): readonly string[] =>
      items(query)
        .map(({ metadata }) => metadata.name)
        .sort();

    const found = (
      get(`/${api}`) as unknown as {
        readonly resources: readonly { readonly name: string; readonly verbs: readonly string[] }[];
      }
    ).resources;
    expect(found.find(({ name }) => name === resource)?.verbs).toEqual(
      expect.arrayContaining([
        'create',
        'delete',
        'deletecollection',
        'get',
        'list',
        'patch',
        'update',
        'watch',
      ]),
    );

    const created = bench.done('POST', `${path}?fieldValidation=Strict`, make(one));
    expect(bench.ask('POST', path, make(one)).status).toBe(409);
    bench.done('POST', path, make(two));

    const list = bench.ask('GET', `${path}?${selector}`).body as {
      readonly metadata: { readonly resourceVersion: string };
    };
    const seen: readonly Seen[] = bench.watch(
      `${path}?watch=true&${selector}&resourceVersion=${list.metadata.resourceVersion}`,
    ).events;
    bench.done('POST', path, make(three));
    expect(get(`${path}/${one}`).metadata.uid).toBe(created.metadata.uid);
    expect(names(`${path}?${selector}`)).toEqual([one, two, three].sort());
    if (row.namespaced !== false)
      expect(names(`/${api}/${resource}?${selector}`)).toEqual([one, two, three].sort());

    const annotated = (output: TestObject): unknown => output.metadata.annotations?.['how'];
    for (const patch of ['merge', 'strategic-merge'] as const)
      expect(
        annotated(
          bench.done(
            'PATCH',
            `${path}/${one}?fieldValidation=Strict`,
            { metadata: { annotations: { how: patch } } },
            patch,
          ),
        ),
      ).toBe(patch);
    expect(
      annotated(
        bench.done(
          'PATCH',
          `${path}/${one}`,
          [{ op: 'add', path: '/metadata/annotations/how', value: 'json' }],
          'json',
        ),
      ),
    ).toBe('json');
    expect(
      annotated(
        bench.done(
          'PATCH',
          `${path}/${one}?fieldManager=test-apply&force=true&fieldValidation=Strict`,
          { apiVersion, kind, metadata: { name: one, annotations: { how: 'apply' } } },
          'apply',
        ),
      ),
    ).toBe('apply');

    const update = (sub: string, change: (now: TestObject) => object): TestObject => {
      for (;;) {
        const { status: code, body: output } = bench.ask(
          'PUT',
          `${path}/${one}${sub}`,
          change(get(`${path}/${one}${sub}`)),
        );
        if (code === 409) continue;
        expect(code, JSON.stringify(output)).toBe(200);
        return output as TestObject;
      }
    };

    expect(
      annotated(
        update('', (now) => ({
          ...now,
          metadata: {
            ...now.metadata,
            annotations: { ...now.metadata.annotations, how: 'updated' },
          },
        })),
      ),
    ).toBe('updated');
    expect(
      bench.ask('PUT', `${path}/${one}`, {
        ...created,
        metadata: { ...created.metadata, annotations: { how: 'late' } },
      }).status,
    ).toBe(409);

    const { status } = row;
    if (status !== undefined) {
      expect(
        bench.done(
          'PATCH',
          `${path}/${one}/status`,
          { metadata: { annotations: { how: 'status' } }, status },
          'merge',
        ).status,
      ).toMatchObject(status);
      expect(get(`${path}/${one}/status`)).toMatchObject({
        kind,
        metadata: { uid: created.metadata.uid },
      });
      expect(
        update('/status', (now) => ({ ...now, status: { ...now.status, ...status } })).status,
      ).toMatchObject(status);
      expect(
        bench.done(
          'PATCH',
          `${path}/${one}/status?fieldManager=test-apply&force=true&fieldValidation=Strict`,
          { apiVersion, kind, metadata: { name: one }, status },
          'apply',
        ).status,
      ).toMatchObject(status);
    }

    bench.done('DELETE', `${path}/${one}`);
    gone(`${path}/${one}`);
    expect(names(`${path}?${selector}`)).toEqual([two, three].sort());
    bench.done('DELETE', `${path}?${selector}`);
    bench.until(() => names(`${path}?${selector}`).join(), '', 30_000);
    bench.sleep(100);

    const events = seen.map(({ type, object }) => `${type} ${object.metadata.name}`);
    expect(events).toEqual(
      expect.arrayContaining([
        `ADDED ${three}`,
        `MODIFIED ${one}`,
        `DELETED ${one}`,
        `DELETED ${two}`,
        `DELETED ${three}`,
      ]),
    );
    expect(events.filter((event) => event === `ADDED ${one}`)).toEqual([]);
  });

  it.each(['configmaps', 'secrets'])('%s: immutability and invalid keys', (resource) => {
    const kind = resource === 'secrets' ? 'Secret' : 'ConfigMap';
    const path = `/api/v1/namespaces/default/${resource}`;
    const value = (text: string): string =>
      resource === 'secrets' ? Buffer.from(text).toString('base64') : text;
    expect(
      bench.refused('POST', path, {
        apiVersion: 'v1',
        kind,
        metadata: { name: 'empty-key' },
        data: { '': value('x') },
      }),
    ).toMatch(/^422/);
    bench.done('POST', path, {
      apiVersion: 'v1',
      kind,
      metadata: { name: 'immutable' },
      data: { 'data-1': value('1') },
    });

    const change = (more: Json): ReturnType<ConformanceBench['ask']> =>
      bench.ask('PUT', `${path}/immutable`, { ...get(`${path}/immutable`), ...more });
    expect(change({ data: { 'data-1': value('2') } }).status).toBe(200);
    expect(change({ immutable: true }).status).toBe(200);
    expect(change({ data: { 'data-1': value('3') } })).toMatchObject({
      status: 422,
      body: {
        message: expect.stringMatching(
          /data: Forbidden: field is immutable when `immutable` is set/,
        ) as string,
      },
    });
    expect(change({ immutable: false }).status).toBe(422);

    const now = get(`${path}/immutable`);
    expect(change({ metadata: { ...now.metadata, labels: { label1: 'value1' } } }).status).toBe(
      200,
    );
    bench.done('DELETE', `${path}/immutable`);
  });

  it('ServiceCIDR and the API server itself: the default one, with its status; Endpoints and EndpointSlices that point to it', () => {
    const path = '/apis/networking.k8s.io/v1/servicecidrs';
    const cidr = get(`${path}/kubernetes`);
    expect(get(`${path}/kubernetes/status`)).toMatchObject({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'ServiceCIDR',
      metadata: { uid: cidr.metadata.uid },
    });
    expect(items(path).length).toBeGreaterThan(0);

    const endpoints = get('/api/v1/namespaces/default/endpoints/kubernetes')[
      'subsets'
    ] as readonly {
      readonly addresses: readonly { readonly ip: string }[];
      readonly ports: readonly { readonly port: number }[];
    }[];
    const slices = items(
      '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices?labelSelector=kubernetes.io%2Fservice-name%3Dkubernetes',
    ) as unknown as readonly {
      readonly endpoints: readonly { readonly addresses: readonly string[] }[];
      readonly ports: readonly { readonly port: number }[];
    }[];
    expect(
      slices.flatMap((slice) => slice.endpoints.flatMap(({ addresses }) => addresses)).sort(),
    ).toEqual(endpoints.flatMap(({ addresses }) => addresses.map(({ ip }) => ip)).sort());
    expect(slices[0]?.ports[0]?.port).toBe(endpoints[0]?.ports[0]?.port);
    expect(get('/api/v1/namespaces/default/services/kubernetes').spec['ports']).toMatchObject([
      { port: 443 },
    ]);
  });

  it('a PersistentVolume and its claim: bound, and gone when deleted', () => {
    const labels = { e2e: 'pair' };
    const make = (): void => {
      bench.done('POST', '/api/v1/persistentvolumes', {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: 'pv-pair', labels },
        spec: {
          capacity: { storage: '1Mi' },
          accessModes: ['ReadWriteOnce'],
          persistentVolumeReclaimPolicy: 'Retain',
          storageClassName: 'pair',
          hostPath: { path: '/tmp/pair' },
        },
      });
      bench.done('POST', '/api/v1/namespaces/default/persistentvolumeclaims', {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'pvc-pair', labels },
        spec: { accessModes: ['ReadWriteOnce'], resources: quantity, storageClassName: 'pair' },
      });
    };

    make();
    bench.until(
      () =>
        ['persistentvolumes/pv-pair', 'namespaces/default/persistentvolumeclaims/pvc-pair']
          .map((path) => String(get(`/api/v1/${path}`).status['phase']))
          .join(' '),
      'Bound Bound',
      30_000,
    );
    bench.done('DELETE', '/api/v1/namespaces/default/persistentvolumeclaims/pvc-pair');
    gone('/api/v1/namespaces/default/persistentvolumeclaims/pvc-pair');
    bench.done('DELETE', '/api/v1/persistentvolumes/pv-pair');
    gone('/api/v1/persistentvolumes/pv-pair');
    make();
    bench.done(
      'DELETE',
      '/api/v1/namespaces/default/persistentvolumeclaims?labelSelector=e2e%3Dpair',
    );
    bench.done('DELETE', '/api/v1/persistentvolumes?labelSelector=e2e%3Dpair');
    gone('/api/v1/namespaces/default/persistentvolumeclaims/pvc-pair');
    gone('/api/v1/persistentvolumes/pv-pair');
  });
});
