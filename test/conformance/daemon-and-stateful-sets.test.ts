// Our versions of the conformance tests for DaemonSets and StatefulSets (sig-apps).
import { beforeAll, describe, expect, it } from 'vitest';
import {
  agnhost,
  busybox,
  ConformanceBench,
  type Json,
  type TestObject,
} from '../testing/conformance-bench.ts';
import { httpd, apps, core, template, set, conditionsOf } from './testing/workloads.ts';

const sorted = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(sorted);
  if (value !== null && typeof value === 'object')
    return Object.fromEntries(
      Object.entries(value)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, each]) => [key, sorted(each)]),
    );
  return value;
};

describe('workloads', () => {
  let bench: ConformanceBench;
  const get = (path: string): TestObject => bench.done('GET', path);
  const items = (path: string): readonly TestObject[] =>
    (bench.done('GET', path) as unknown as { readonly items: readonly TestObject[] }).items;
  const pods = (selector: string): readonly TestObject[] =>
    items(`${core}/pods?labelSelector=${selector}`);
  const running = (selector: string): number =>
    pods(selector).filter(
      ({ metadata, status }) =>
        metadata.deletionTimestamp === undefined && status['phase'] === 'Running',
    ).length;
  const field =
    (path: string, name: string): (() => string) =>
    () =>
      String(get(path).status[name] ?? 0);
  const gone = (path: string): void =>
    bench.until(() => String(bench.ask('GET', path).status), '404');
  beforeAll(() => {
    bench = new ConformanceBench();
  });

  describe('DaemonSet, ControllerRevision', () => {
    const nodes = (): readonly string[] =>
      items('/api/v1/nodes')
        .filter(({ spec }) => ((spec['taints'] ?? []) as readonly Json[]).length === 0)
        .map(({ metadata }) => metadata.name);
    const daemons = (name: string): readonly TestObject[] =>
      pods(`daemonset-name=${name}`).filter(
        ({ metadata }) => metadata.deletionTimestamp === undefined,
      );
    const onNodes = (name: string): string =>
      daemons(name)
        .filter((pod) =>
          conditionsOf(pod).some(({ type, status }) => type === 'Ready' && status === 'True'),
        )
        .map(({ spec }) => String(spec['nodeName']))
        .sort()
        .join();
    const everywhere = (name: string): void =>
      bench.until(() => onNodes(name), [...nodes()].sort().join());
    const revisions = (name: string): readonly TestObject[] =>
      items(`${apps}/controllerrevisions?labelSelector=daemonset-name%3D${name}`);

    /**
     * Find the revision whose data exactly matches Go's serialization of the DaemonSet's template.
     */
    const current = (name: string): TestObject => {
      const { spec } = get(`${apps}/daemonsets/${name}`);
      const wanted = JSON.stringify(
        sorted({ spec: { template: { ...(spec['template'] as Json), $patch: 'replace' } } }),
      );
      const found = revisions(name).filter(({ data }) => JSON.stringify(data) === wanted);
      expect(found).toHaveLength(1);
      return found[0] as TestObject;
    };

    const make = (name: string, more: Json = {}): void => {
      bench.done(
        'POST',
        `${apps}/daemonsets`,
        set('DaemonSet', name, { 'daemonset-name': name }, more),
      );
    };

    const labelNode = (node: string, color: string | null): void => {
      bench.done('PATCH', `/api/v1/nodes/${node}`, {
        metadata: { labels: { 'daemonset-color': color } },
      });
    };

    it('runs and stops a simple daemon, retries failed pods, updates pods when the template changes', () => {
      make('simple', { updateStrategy: { type: 'RollingUpdate' } });
      everywhere('simple');
      bench.done('DELETE', `${core}/pods/${daemons('simple')[0]?.metadata.name ?? ''}`);
      everywhere('simple');

      const failed = daemons('simple')[0] as TestObject;
      bench.done('PUT', `${core}/pods/${failed.metadata.name}/status`, {
        ...failed,
        metadata: { ...failed.metadata, resourceVersion: '' },
        status: { ...failed.status, phase: 'Failed' },
      });
      gone(`${core}/pods/${failed.metadata.name}`);
      everywhere('simple');

      const first = current('simple');
      expect(first['revision']).toBe(1);

      const hashes = (): string =>
        [
          ...new Set(
            daemons('simple').map(({ metadata }) => metadata.labels?.['controller-revision-hash']),
          ),
        ].join();
      expect(hashes()).toBe(first.metadata.labels?.['controller-revision-hash']);
      bench.done('PATCH', `${apps}/daemonsets/simple`, {
        spec: {
          template: {
            spec: { containers: [{ name: 'app', image: agnhost, args: ['serve-hostname'] }] },
          },
        },
      });
      bench.until(
        () => {
          const all = pods('daemonset-name=simple');
          const away = all.filter(
            (pod) =>
              !conditionsOf(pod).some(({ type, status }) => type === 'Ready' && status === 'True'),
          ).length;
          expect(away).toBeLessThan(2);
          return all
            .map(
              ({ spec }) => (spec['containers'] as readonly { readonly image: string }[])[0]?.image,
            )
            .join();
        },
        nodes()
          .map(() => agnhost)
          .join(),
      );
      everywhere('simple');
      expect(current('simple')['revision']).toBe(2);
      expect(hashes()).toBe(current('simple').metadata.labels?.['controller-revision-hash']);

      const ds = get(`${apps}/daemonsets/simple`);
      expect(ds.status['desiredNumberScheduled']).toBe(ds.status['currentNumberScheduled']);
    });

    it('runs and stops a complex daemon, where node labels say; is rolled back without restarts', () => {
      const node = nodes()[0] as string;
      make('complex', {
        template: template({ 'daemonset-name': 'complex' }, httpd, {
          nodeSelector: { 'daemonset-color': 'blue' },
        }),
      });
      bench.sleep(5000);
      expect(onNodes('complex')).toBe('');
      labelNode(node, 'blue');
      bench.until(() => onNodes('complex'), node);
      labelNode(node, 'green');
      bench.until(() => String(daemons('complex').length), '0');
      bench.done('PATCH', `${apps}/daemonsets/complex`, {
        spec: {
          template: { spec: { nodeSelector: { 'daemonset-color': 'green' } } },
          updateStrategy: { type: 'RollingUpdate' },
        },
      });
      bench.until(() => onNodes('complex'), node);
      labelNode(node, null);

      make('back', { updateStrategy: { type: 'RollingUpdate' } });
      everywhere('back');
      bench.done('PATCH', `${apps}/daemonsets/back`, {
        spec: { template: { spec: { containers: [{ name: 'app', image: 'foo:non-existent' }] } } },
      });

      const imagesOf = (): readonly string[] =>
        daemons('back').map(
          ({ metadata, spec }) =>
            `${metadata.name} ${(spec['containers'] as readonly { readonly image: string }[])[0]?.image ?? ''}`,
        );
      bench.until(
        () => String(imagesOf().filter((each) => each.endsWith('foo:non-existent')).length),
        '1',
      );

      const kept = imagesOf().filter((each) => each.endsWith(httpd));
      expect(kept).toHaveLength(nodes().length - 1);
      bench.done('PATCH', `${apps}/daemonsets/back`, {
        spec: { template: { spec: { containers: [{ name: 'app', image: httpd }] } } },
      });
      everywhere('back');
      expect(imagesOf()).toEqual(expect.arrayContaining([...kept]));
    });

    it('the lifecycle of a ControllerRevision', () => {
      make('history');
      everywhere('history');

      const initial = revisions('history')[0] as TestObject;
      expect(initial.metadata.ownerReferences?.[0]?.kind).toBe('DaemonSet');
      expect(
        bench.done('PATCH', `${apps}/controllerrevisions/${initial.metadata.name}`, {
          metadata: { labels: { [initial.metadata.name]: 'patched' } },
        }).metadata.labels,
      ).toMatchObject({ [initial.metadata.name]: 'patched' });

      const { metadata } = initial;
      bench.done('POST', `${apps}/controllerrevisions`, {
        ...initial,
        metadata: {
          name: 'history-second',
          labels: { ...metadata.labels, 'controller-revision-hash': 'second' },
          annotations: metadata.annotations,
          ownerReferences: metadata.ownerReferences,
        },
        revision: 2,
      });
      expect(revisions('history')).toHaveLength(2);
      bench.done('DELETE', `${apps}/controllerrevisions/${metadata.name}`);
      bench.sleep(5000);

      const left = revisions('history');
      expect(left.map((each) => each.metadata.name)).toEqual(['history-second']);

      const second = left[0] as TestObject;
      bench.done('PUT', `${apps}/controllerrevisions/history-second`, {
        ...second,
        metadata: { ...second.metadata, labels: { ...second.metadata.labels, updated: 'updated' } },
      });
      bench.done('PATCH', `${apps}/daemonsets/history`, {
        spec: { template: { spec: { terminationGracePeriodSeconds: 1 } } },
        updateStrategy: { type: 'RollingUpdate' },
      });
      bench.until(() => String(revisions('history').length), '2');
      bench.done('DELETE', `${apps}/controllerrevisions?labelSelector=updated%3Dupdated`);
      bench.sleep(3000);
      expect(revisions('history').map((each) => each['revision'])).toEqual([3]);
      for (const name of ['history', 'simple', 'complex', 'back'])
        bench.done('DELETE', `${apps}/daemonsets/${name}`);
      bench.until(
        () => String(['history', 'simple', 'complex', 'back'].flatMap(daemons).length),
        '0',
      );
    });
  });

  it('StatefulSet: recreates a pod that its node refused', () => {
    const node =
      items('/api/v1/nodes').find(({ spec }) => spec['taints'] === undefined)?.metadata.name ?? '';
    const conflicting = {
      nodeName: node,
      containers: [
        {
          name: 'webserver',
          image: httpd,
          ports: [{ containerPort: 21017, hostPort: 21017, name: 'conflict' }],
        },
      ],
    };
    bench.done('POST', `${core}/pods`, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'test-pod' },
      spec: conflicting,
    });
    bench.phase('test-pod', 'Running');

    const seen = bench.watch(`${core}/pods?watch=true&labelSelector=app%3Devicted`).events;
    bench.done(
      'POST',
      `${apps}/statefulsets`,
      set(
        'StatefulSet',
        'evicted',
        { app: 'evicted' },
        {
          replicas: 1,
          serviceName: 'none',
          template: { metadata: { labels: { app: 'evicted' } }, spec: conflicting },
        },
      ),
    );
    bench.until(() => (seen.some(({ type }) => type === 'DELETED') ? 'deleted' : ''), 'deleted');
    bench.done('DELETE', `${core}/pods/test-pod`);
    bench.until(() => String(running('app=evicted')), '1');
    bench.done('DELETE', `${apps}/statefulsets?labelSelector=app%3Devicted`);
    gone(`${core}/pods/evicted-0`);
  });

  it('StatefulSet: a deleted pod comes back at the revision that its ordinal is at; the order of creation and of deletion', () => {
    const path = `${apps}/statefulsets/phases`;
    const seen = bench.watch(`${core}/pods?watch=true&labelSelector=app%3Dphases`).events;
    bench.done(
      'POST',
      `${apps}/statefulsets`,
      set(
        'StatefulSet',
        'phases',
        { app: 'phases' },
        {
          replicas: 3,
          serviceName: 'none',
          updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 3 } },
        },
      ),
    );
    bench.until(field(path, 'readyReplicas'), '3');

    const first = get(path).status;
    expect([first['currentRevision'], first['currentReplicas']]).toEqual([
      first['updateRevision'],
      3,
    ]);

    const hashes = (): string =>
      [0, 1, 2]
        .map((n) =>
          get(`${core}/pods/phases-${n}`).metadata.labels?.['controller-revision-hash'] ===
          first['currentRevision']
            ? 'old'
            : 'new',
        )
        .join();
    bench.done('PATCH', path, {
      spec: {
        template: {
          spec: {
            containers: [{ name: 'app', image: 'registry.k8s.io/e2e-test-images/httpd:2.4.39-4' }],
          },
        },
      },
    });
    bench.until(
      () => (get(path).status['updateRevision'] === first['currentRevision'] ? 'same' : 'other'),
      'other',
    );
    bench.sleep(10_000);
    expect([hashes(), get(path).status['currentRevision']]).toEqual([
      'old,old,old',
      first['currentRevision'],
    ]);
    bench.done('PATCH', path, { spec: { updateStrategy: { rollingUpdate: { partition: 2 } } } });
    bench.until(() => `${hashes()} ${field(path, 'readyReplicas')()}`, 'old,old,new 3');
    for (const n of [0, 2]) bench.done('DELETE', `${core}/pods/phases-${n}`);
    bench.sleep(3000);
    bench.until(() => `${field(path, 'readyReplicas')()} ${field(path, 'replicas')()}`, '3 3');
    expect(hashes()).toBe('old,old,new');

    const now = get(path).status;
    expect([now['currentReplicas'], now['updatedReplicas'], now['currentRevision']]).toEqual([
      2,
      1,
      first['currentRevision'],
    ]);
    bench.done('PATCH', path, { spec: { updateStrategy: { rollingUpdate: { partition: 0 } } } });
    bench.until(() => `${hashes()} ${field(path, 'readyReplicas')()}`, 'new,new,new 3');
    bench.until(
      () =>
        get(path).status['currentRevision'] === get(path).status['updateRevision']
          ? 'same'
          : 'other',
      'same',
    );
    bench.done('PATCH', path, {
      spec: {
        updateStrategy: { $retainKeys: ['type'], type: 'OnDelete' },
        template: {
          spec: {
            containers: [{ name: 'app', image: 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4' }],
          },
        },
      },
    });
    bench.sleep(5000);

    const images = (): string =>
      [0, 1, 2]
        .map(
          (n) =>
            /:(.*)$/.exec(
              (get(`${core}/pods/phases-${n}`).spec['containers'] as { image: string }[])[0]
                ?.image ?? '',
            )?.[1],
        )
        .join();
    expect(images()).toBe('2.4.39-4,2.4.39-4,2.4.39-4');
    bench.done('DELETE', `${core}/pods/phases-1`);
    bench.sleep(3000);
    bench.until(
      () => `${images()} ${field(path, 'readyReplicas')()}`,
      '2.4.39-4,2.4.38-4,2.4.39-4 3',
    );
    bench.done('PATCH', `${path}/scale`, { spec: { replicas: 0 } });
    bench.until(field(path, 'replicas'), '0');

    const added = seen
      .filter(({ type }) => type === 'ADDED')
      .map(({ object }) => String(object.metadata.name))
      .slice(0, 3);
    const deleted = seen
      .filter(({ type }) => type === 'DELETED')
      .map(({ object }) => String(object.metadata.name))
      .slice(-3);
    expect([added, deleted]).toEqual([
      ['phases-0', 'phases-1', 'phases-2'],
      ['phases-2', 'phases-1', 'phases-0'],
    ]);
    bench.done('DELETE', path);
  });

  it('StatefulSet: a pod finds what an earlier one wrote to its claim', () => {
    bench.done('POST', '/api/v1/persistentvolumes', {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'kept' },
      spec: {
        capacity: { storage: '1Gi' },
        accessModes: ['ReadWriteOnce'],
        persistentVolumeReclaimPolicy: 'Delete',
        storageClassName: 'manual',
        hostPath: { path: '/tmp/kept' },
      },
    });

    const node =
      items('/api/v1/nodes').find(({ spec }) => spec['taints'] === undefined)?.metadata.name ?? '';
    const spec = {
      nodeName: node,
      containers: [
        {
          name: 'c',
          image: busybox,
          command: ['sh', '-c', 'echo again >> /data/log; sleep 10000'],
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        },
      ],
      terminationGracePeriodSeconds: 0,
    };
    bench.done(
      'POST',
      `${apps}/statefulsets`,
      set(
        'StatefulSet',
        'keeper',
        { app: 'keeper' },
        {
          replicas: 1,
          serviceName: 'none',
          template: { metadata: { labels: { app: 'keeper' } }, spec },
          volumeClaimTemplates: [
            {
              metadata: { name: 'data' },
              spec: {
                accessModes: ['ReadWriteOnce'],
                storageClassName: 'manual',
                resources: { requests: { storage: '1Mi' } },
              },
            },
          ],
        },
      ),
    );

    const output = (): string =>
      running('app=keeper') === 1 ? bench.exec('keeper-0', 'cat', '/data/log').text : '';
    bench.until(output, 'again\n');
    bench.done('DELETE', `${core}/persistentvolumeclaims/data-keeper-0`);
    bench.sleep(2000);
    expect(get(`${core}/persistentvolumeclaims/data-keeper-0`).status['phase']).toBe('Bound');
    bench.done('PATCH', `${apps}/statefulsets/keeper/scale`, { spec: { replicas: 0 } });
    gone(`${core}/persistentvolumeclaims/data-keeper-0`);
    gone('/api/v1/persistentvolumes/kept');
    bench.done('DELETE', `${apps}/statefulsets/keeper`);
  });
});
