// Our versions of the conformance tests for Deployments and ReplicaSets (sig-apps).
import { beforeAll, describe, expect, it } from 'vitest';
import { definedFields } from '#lib/defined-fields.ts';
import {
  agnhost,
  ConformanceBench,
  type Json,
  type TestObject,
} from '../testing/conformance-bench.ts';
import { httpd, apps, core, template, set, conditionsOf } from './testing/workloads.ts';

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

  describe('Deployment', () => {
    const complete = (name: string): void =>
      bench.until(() => {
        const { metadata, spec, status } = get(`${apps}/deployments/${name}`);
        return [
          status['observedGeneration'] === metadata.generation,
          status['updatedReplicas'] === spec['replicas'],
          status['replicas'] === spec['replicas'],
          status['availableReplicas'] === spec['replicas'],
        ].join();
      }, 'true,true,true,true');
    const revision = (name: string): string =>
      get(`${apps}/deployments/${name}`).metadata.annotations?.[
        'deployment.kubernetes.io/revision'
      ] ?? '';

    it('RollingUpdateDeployment takes over a ReplicaSet and counts on from its revision, however large', () => {
      bench.done('POST', `${apps}/replicasets`, {
        ...set('ReplicaSet', 'rolling', { name: 'sample-pod', pod: 'httpd' }, { replicas: 1 }),
        metadata: {
          name: 'rolling',
          labels: { name: 'sample-pod', pod: 'httpd' },
          annotations: { 'deployment.kubernetes.io/revision': '3546343826724305832' },
        },
      });
      bench.until(() => String(running('name=sample-pod')), '1');
      bench.done(
        'POST',
        `${apps}/deployments`,
        set(
          'Deployment',
          'rolling',
          { name: 'sample-pod' },
          { replicas: 1, strategy: { type: 'RollingUpdate' } },
          agnhost,
        ),
      );
      bench.until(() => revision('rolling'), '3546343826724305833');
      complete('rolling');
      expect(
        items(`${apps}/replicasets?labelSelector=name=sample-pod`)
          .map(
            ({ metadata, spec }) =>
              `${metadata.ownerReferences?.[0]?.kind} ${spec['replicas'] as number}`,
          )
          .sort(),
      ).toEqual(['Deployment 0', 'Deployment 1']);
    });

    it('RecreateDeployment never runs old and new pods together', () => {
      bench.done(
        'POST',
        `${apps}/deployments`,
        set(
          'Deployment',
          'recreate',
          { name: 'sample-pod-3' },
          { replicas: 1, strategy: { type: 'Recreate' } },
          agnhost,
        ),
      );
      complete('recreate');

      const seen = bench.watch(
        `${apps}/deployments?watch=true&fieldSelector=metadata.name=recreate`,
      ).events;
      bench.done(
        'PATCH',
        `${apps}/deployments/recreate`,
        [
          {
            op: 'replace',
            path: '/spec/template/spec/containers',
            value: [{ name: 'httpd', image: httpd }],
          },
        ],
        'json',
      );
      complete('recreate');
      for (const { object } of seen) {
        const { updatedReplicas = 0, replicas = 0 } = (object as TestObject).status as {
          updatedReplicas?: number;
          replicas?: number;
        };
        expect(updatedReplicas === 0 || updatedReplicas === replicas).toBe(true);
      }
    });

    it('deletes old replica sets; supports rollover over an image that does not exist', () => {
      bench.done(
        'POST',
        `${apps}/replicasets`,
        set('ReplicaSet', 'cleanup', { name: 'cleanup-pod', pod: 'httpd' }, { replicas: 1 }),
      );
      bench.done(
        'POST',
        `${apps}/replicasets`,
        set('ReplicaSet', 'rollover', { name: 'rollover-pod', pod: 'httpd' }, { replicas: 1 }),
      );
      bench.until(
        () =>
          `${running('name=cleanup-pod')} ${get(`${apps}/replicasets/rollover`).status['readyReplicas'] as number}`,
        '1 1',
      );

      const { resourceVersion } = (bench.ask('GET', `${core}/pods`).body as TestObject).metadata;
      const created = bench.watch(
        `${core}/pods?watch=true&labelSelector=name=cleanup-pod&resourceVersion=${resourceVersion}`,
      ).events;
      bench.done(
        'POST',
        `${apps}/deployments`,
        set(
          'Deployment',
          'cleanup',
          { name: 'cleanup-pod' },
          { replicas: 1, revisionHistoryLimit: 0 },
          agnhost,
        ),
      );
      bench.done(
        'POST',
        `${apps}/deployments`,
        set(
          'Deployment',
          'rollover',
          { name: 'rollover-pod' },
          {
            replicas: 1,
            minReadySeconds: 10,
            strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } },
          },
          'gcr.io/google_samples/gb-redisslave:nonexistent',
        ),
      );
      bench.until(
        () => String(items(`${apps}/replicasets?labelSelector=name=cleanup-pod`).length),
        '1',
      );
      expect(
        created
          .filter(({ type }) => type === 'ADDED')
          .map(
            ({ object }) =>
              (
                (object as TestObject).spec['containers'] as readonly { readonly image: string }[]
              )[0]?.image,
          ),
      ).toEqual([agnhost]);
      bench.until(field(`${apps}/deployments/rollover`, 'updatedReplicas'), '1');
      expect(revision('rollover')).toBe('1');
      expect(
        items(`${apps}/replicasets?labelSelector=name=rollover-pod`).map(
          ({ spec, status }) => `${spec['replicas'] as number} ${status['replicas'] as number}`,
        ),
      ).toEqual(['1 1', '1 1']);
      bench.done(
        'PATCH',
        `${apps}/deployments/rollover`,
        [
          {
            op: 'replace',
            path: '/spec/template/spec/containers',
            value: [{ name: 'agnhost', image: agnhost, args: ['pause'] }],
          },
        ],
        'json',
      );
      bench.until(() => revision('rollover'), '2');
      complete('rollover');
      bench.until(
        () =>
          items(`${apps}/replicasets?labelSelector=name=rollover-pod`)
            .map(({ status }) => String(status['replicas'] as number))
            .sort()
            .join(),
        '0,0,1',
      );
    });

    it('has a working scale subresource; supports proportional scaling', () => {
      bench.done(
        'POST',
        `${apps}/deployments`,
        set(
          'Deployment',
          'web',
          { name: 'httpd' },
          {
            replicas: 10,
            strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 3, maxUnavailable: 2 } },
          },
        ),
      );
      complete('web');

      const first = get(
        `${apps}/replicasets/${items(`${apps}/replicasets?labelSelector=name=httpd`)[0]?.metadata.name ?? ''}`,
      ).metadata.name;
      bench.done('PATCH', `${apps}/deployments/web`, {
        spec: { template: { spec: { containers: [{ name: 'app', image: 'webserver:404' }] } } },
      });

      const sizes = (): string =>
        items(`${apps}/replicasets?labelSelector=name=httpd`)
          .map(
            ({ metadata, spec, status }) =>
              `${metadata.name === first ? 'old' : 'new'} ${spec['replicas'] as number} ${status['replicas'] as number} ${(status['availableReplicas'] as number | undefined) ?? 0}`,
          )
          .sort()
          .join();
      bench.until(sizes, 'new 5 5 0,old 8 8 8');

      const scale = get(`${apps}/deployments/web/scale`);
      expect(scale).toMatchObject({
        kind: 'Scale',
        apiVersion: 'autoscaling/v1',
        spec: { replicas: 10 },
        status: { selector: 'name=httpd' },
      });
      expect(
        bench.done('PUT', `${apps}/deployments/web/scale`, {
          ...scale,
          metadata: { ...scale.metadata, resourceVersion: '' },
          spec: { replicas: 30 },
        }).spec['replicas'],
      ).toBe(30);
      bench.until(
        () =>
          items(`${apps}/replicasets?labelSelector=name=httpd`)
            .map(
              ({ metadata, spec }) =>
                `${metadata.name === first ? 'old' : 'new'} ${spec['replicas'] as number}`,
            )
            .sort()
            .join(),
        'new 13,old 20',
      );
      bench.done('PATCH', `${apps}/deployments/web/scale`, { spec: { replicas: 0 } });
      bench.until(() => String(pods('name=httpd').length), '0');
    });

    it('runs the lifecycle of a Deployment, through its status', () => {
      const path = `${apps}/deployments/life`;
      const seen = bench.watch(`${apps}/deployments?watch=true&labelSelector=static%3Dtrue`).events;
      const made = set('Deployment', 'life', { static: 'true' }, { replicas: 2 }, agnhost);
      bench.done('POST', `${apps}/deployments`, made);
      complete('life');
      bench.done('PATCH', path, {
        metadata: { labels: { test: 'patched' } },
        spec: {
          replicas: 1,
          template: {
            spec: {
              terminationGracePeriodSeconds: 2,
              containers: [{ name: 'app', image: 'registry.k8s.io/pause:3.10.1' }],
            },
          },
        },
      });
      complete('life');
      bench.done('PUT', path, {
        ...made,
        metadata: { name: 'life', labels: { static: 'true', test: 'updated' } },
        spec: { ...(made['spec'] as Json), template: template({ static: 'true' }) },
      });
      complete('life');
      bench.done('PATCH', `${path}/status`, {
        metadata: { labels: { test: 'patched-status' } },
        status: { readyReplicas: 0, availableReplicas: 0 },
      });
      bench.until(field(path, 'readyReplicas'), '2');
      expect(get(`${path}/status`).metadata.labels?.['test']).toBe('updated');
      bench.done('DELETE', `${apps}/deployments?labelSelector=static%3Dtrue`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        gracePeriodSeconds: 1,
      });
      gone(path);
      expect([...new Set(seen.map(({ type }) => type))]).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
    });
  });

  it.each(['deployments', 'replicasets', 'statefulsets', 'daemonsets'])(
    '%s: a manual status update is observed and kept',
    (resource) => {
      const kind =
        {
          deployments: 'Deployment',
          replicasets: 'ReplicaSet',
          statefulsets: 'StatefulSet',
          daemonsets: 'DaemonSet',
        }[resource] ?? '';
      const path = `${apps}/${resource}/status-test`;
      const labels = { e2e: `testing-${resource}` };
      bench.done(
        'POST',
        `${apps}/${resource}`,
        set(
          kind,
          'status-test',
          labels,
          definedFields({
            serviceName: kind === 'StatefulSet' ? 'none' : undefined,
            replicas: kind === 'DaemonSet' ? undefined : 1,
          }),
        ),
      );
      bench.until(() => (running(`e2e=testing-${resource}`) > 0 ? 'yes' : 'no'), 'yes');

      const seen = bench.watch(
        `${apps}/${resource}?watch=true&labelSelector=e2e%3Dtesting-${resource}`,
      ).events;
      bench.sleep(3000);

      const before = get(`${path}/status`);
      bench.done('PUT', `${path}/status`, {
        ...before,
        status: {
          ...before.status,
          conditions: [
            ...conditionsOf(before),
            { type: 'StatusUpdate', status: 'True', reason: 'E2E', message: 'Set from e2e test' },
          ],
        },
      });
      bench.sleep(10_000);
      expect(conditionsOf(get(path)).find(({ type }) => type === 'StatusUpdate')).toMatchObject({
        status: 'True',
        reason: 'E2E',
      });
      bench.done(
        'PATCH',
        `${path}/status`,
        { status: { conditions: [{ type: 'StatusPatched', status: 'True' }] } },
        'merge',
      );
      bench.sleep(3000);

      const types = seen.flatMap(({ object }) =>
        conditionsOf(object as TestObject).map(({ type }) => type),
      );
      expect(types).toEqual(expect.arrayContaining(['StatusUpdate', 'StatusPatched']));
      bench.done('DELETE', `${apps}/${resource}?labelSelector=e2e%3Dtesting-${resource}`);
      gone(path);
    },
  );

  describe('ReplicaSet, ReplicationController', () => {
    it.each(['ReplicaSet', 'ReplicationController'])(
      '%s adopts matching pods and releases those that no longer match',
      (kind) => {
        const name = kind.toLowerCase();
        const path =
          kind === 'ReplicaSet' ? `${apps}/replicasets` : `${core}/replicationcontrollers`;
        bench.done('POST', `${core}/pods`, {
          apiVersion: 'v1',
          kind: 'Pod',
          metadata: { name: `${name}-orphan`, labels: { name } },
          spec: { containers: [{ name: 'c', image: httpd }] },
        });
        bench.phase(`${name}-orphan`, 'Running');
        bench.done(
          'POST',
          path,
          kind === 'ReplicaSet'
            ? set(kind, name, { name }, { replicas: 1 })
            : {
                apiVersion: 'v1',
                kind,
                metadata: { name },
                spec: { replicas: 1, selector: { name }, template: template({ name }) },
              },
        );

        const { uid } = get(`${path}/${name}`).metadata;
        bench.until(
          () =>
            JSON.stringify(
              get(`${core}/pods/${name}-orphan`).metadata.ownerReferences?.map((each) => [
                each.kind,
                each.uid,
                each.controller,
              ]),
            ),
          JSON.stringify([[kind, uid, true]]),
        );
        bench.done('PATCH', `${core}/pods/${name}-orphan`, {
          metadata: { labels: { name: 'not-matching' } },
        });
        bench.until(
          () => String(get(`${core}/pods/${name}-orphan`).metadata.ownerReferences?.length),
          'undefined',
        );
        bench.until(() => String(running(`name=${name}`)), '1');
      },
    );

    it.each(['ReplicaSet', 'ReplicationController', 'StatefulSet'])(
      '%s has a working scale subresource, is replaced and patched',
      (kind) => {
        const name = `scaled-${kind.toLowerCase()}`;
        const path = `${kind === 'ReplicationController' ? core : apps}/${kind.toLowerCase()}s`;
        bench.done(
          'POST',
          path,
          kind === 'ReplicationController'
            ? {
                apiVersion: 'v1',
                kind,
                metadata: { name },
                spec: { replicas: 1, selector: { name }, template: template({ name }) },
              }
            : set(
                kind,
                name,
                { name },
                { replicas: 1, ...(kind === 'StatefulSet' ? { serviceName: 'none' } : {}) },
              ),
        );
        bench.until(field(`${path}/${name}`, 'readyReplicas'), '1');

        const scale = get(`${path}/${name}/scale`);
        expect(scale).toMatchObject({ spec: { replicas: 1 }, status: { replicas: 1 } });
        expect(
          bench.done('PUT', `${path}/${name}/scale`, {
            ...scale,
            metadata: { ...scale.metadata, resourceVersion: '' },
            spec: { replicas: 2 },
          }).spec,
        ).toEqual({ replicas: 2 });
        bench.until(field(`${path}/${name}`, 'readyReplicas'), '2');
        bench.done('PATCH', `${path}/${name}/scale`, { spec: { replicas: 3 } });
        expect(get(`${path}/${name}`).spec['replicas']).toBe(3);
        bench.done('PATCH', `${path}/${name}`, {
          metadata: { labels: { test: 'patched' } },
          spec: {
            replicas: 2,
            template: {
              spec: {
                terminationGracePeriodSeconds: 0,
                containers: [{ name: 'app', image: 'registry.k8s.io/pause:3.10.1' }],
              },
            },
          },
        });
        bench.until(field(`${path}/${name}`, 'readyReplicas'), '2');
        expect(
          items(`${path.replace('/namespaces/default', '')}?labelSelector=test%3Dpatched`).map(
            ({ metadata }) => metadata.name,
          ),
        ).toEqual([name]);
        bench.done('DELETE', `${path}?labelSelector=test%3Dpatched`);
        gone(`${path}/${name}`);
      },
    );

    it('ReplicationController surfaces a failure condition on exceeded quota, and forgets it; its life is watched', () => {
      bench.done('POST', '/api/v1/namespaces', {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'quota' },
      });

      const path = '/api/v1/namespaces/quota/replicationcontrollers/condition-test';
      const seen = bench.watch('/api/v1/namespaces/quota/replicationcontrollers?watch=true').events;
      bench.done('POST', '/api/v1/namespaces/quota/resourcequotas', {
        apiVersion: 'v1',
        kind: 'ResourceQuota',
        metadata: { name: 'condition-test' },
        spec: { hard: { pods: '2' } },
      });
      bench.until(
        () =>
          JSON.stringify(
            get('/api/v1/namespaces/quota/resourcequotas/condition-test').status['hard'],
          ),
        '{"pods":"2"}',
      );
      bench.done('POST', '/api/v1/namespaces/quota/replicationcontrollers', {
        apiVersion: 'v1',
        kind: 'ReplicationController',
        metadata: { name: 'condition-test', labels: { rc: 'static' } },
        spec: {
          replicas: 3,
          selector: { name: 'condition-test' },
          template: template({ name: 'condition-test' }),
        },
      });

      const failure = (): string =>
        JSON.stringify(
          conditionsOf(get(path)).map(({ type, status, reason }) => [type, status, reason]),
        );
      bench.until(failure, '[["ReplicaFailure","True","FailedCreate"]]', 60_000);
      bench.done('PATCH', `${path}/scale`, { spec: { replicas: 2 } });
      bench.until(failure, '[]', 60_000);
      bench.until(field(path, 'readyReplicas'), '2');
      expect(
        bench.done('PATCH', `${path}/status`, {
          status: { readyReplicas: 0, availableReplicas: 0 },
        }).status['readyReplicas'] ?? 0,
      ).toBe(0);
      bench.until(field(path, 'readyReplicas'), '2');

      const rc = get(path);
      bench.done('PUT', `${path}/status`, {
        ...rc,
        status: { ...rc.status, availableReplicas: 1, readyReplicas: 1 },
      });
      bench.done(
        'DELETE',
        '/api/v1/namespaces/quota/replicationcontrollers?labelSelector=rc%3Dstatic',
      );
      gone(path);
      expect([...new Set(seen.map(({ type }) => type))]).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
    });
  });
});
