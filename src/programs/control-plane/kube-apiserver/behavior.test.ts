// Tests updates, deletion and client identities against a full API server.
import { describe, expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import type { ResourceRef } from '#client/contract.ts';
import { createApiClient } from '#client/rest-client.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { runLeaderElection } from '#client/leader-election.ts';
import { verdict } from './testing/refusals.ts';
import { ca, clientIdentity, startTestApiserver } from './testing/test-apiserver.ts';
import { core, pods, pod, prepare, bind } from './testing/sample-objects.ts';
import type { Any } from './testing/any.ts';

const apps = (resource: string): ResourceRef => ({ group: 'apps', version: 'v1', resource });
const deployment = (name: string, replicas = 2): Any => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] },
    },
  },
});

describe('updates', () => {
  it('count generations, patch in four ways, and scale', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const ref = apps('deployments');
      const made = yield* client.create<Any>(ref, 'default', deployment('web'));
      const merged = yield* client.patch<Any>(
        ref,
        'default',
        'web',
        'application/merge-patch+json',
        { spec: { replicas: 3 } },
      );
      const strategic = yield* client.patch<Any>(
        ref,
        'default',
        'web',
        'application/strategic-merge-patch+json',
        {
          spec: { template: { spec: { containers: [{ name: 'c', image: 'nginx:1.28' }] } } },
        },
      );
      const json = yield* client.patch<Any>(ref, 'default', 'web', 'application/json-patch+json', [
        { op: 'replace', path: '/spec/replicas', value: 4 },
      ]);
      const labelled = yield* client.patch<Any>(
        ref,
        'default',
        'web',
        'application/merge-patch+json',
        {
          metadata: { labels: { x: 'y' } },
        },
      );
      const status = yield* client.patch<Any>(
        ref,
        'default',
        'web',
        'application/merge-patch+json',
        { status: { replicas: 1 } },
        { subresource: 'status' },
      );
      const scale = yield* client.subresource<Any>('GET', ref, 'default', 'web', 'scale');
      yield* client.subresource('PUT', ref, 'default', 'web', 'scale', {
        ...scale,
        spec: { replicas: 7 },
      });

      const scaled = yield* client.get<Any>(ref, 'default', 'web');
      const bad = yield* verdict(() =>
        client.patch(ref, 'default', 'web', 'application/merge-patch+json', {
          spec: { replicas: -1 },
        }),
      );

      return {
        generations: [made, merged, strategic, json, labelled, status, scaled].map(
          (each) => each.metadata.generation,
        ),
        image: strategic.spec['template'].spec.containers[0].image,
        selector: scale.status['selector'],
        replicas: scaled.spec['replicas'],
        status: scaled.status['replicas'],
        bad,
      };
    });
    expect(result).toEqual({
      generations: [1, 2, 3, 4, 4, 4, 5],
      image: 'nginx:1.28',
      selector: 'app=web',
      replicas: 7,
      status: 1,
      bad: 'Deployment.apps "web" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0',
    });
  });

  it('apply on the server, with conflicts and force', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const apply = (manager: string, replicas: number, force = false) =>
        client.patch<Any>(
          apps('deployments'),
          'default',
          'web',
          'application/apply-patch+yaml',
          deployment('web', replicas),
          {
            query: { fieldManager: manager, force: String(force) },
          },
        );
      const first = yield* apply('a', 2);
      const conflict = yield* verdict(() => apply('b', 3));
      const forced = yield* apply('b', 3, true);
      return [
        first.metadata.managedFields?.map((each) => `${each.manager} ${each.operation}`),
        conflict,
        forced.spec['replicas'],
      ];
    });
    expect(result).toEqual([
      ['a Apply'],
      'Apply failed with 1 conflict: conflict with "a": .spec.replicas',
      3,
    ]);
  });

  it('own the defaulted fields, and may give up only those', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const made = yield* client.create<Any>(core('services'), 'default', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'a' },
        spec: { ports: [{ port: 80 }] },
      } as Any);
      const [entry] = made.metadata.managedFields ?? [];
      const given = yield* client.patch<Any>(
        core('services'),
        'default',
        'a',
        'application/json-patch+json',
        [
          {
            op: 'replace',
            path: '/metadata/managedFields',
            value: [{ ...entry, manager: 'heir' }],
          },
        ],
      );

      return [
        Object.keys((entry?.fieldsV1 as Any)['f:spec']).sort(),
        given.metadata.managedFields?.map((each) => each.manager),
      ];
    });
    expect(result).toEqual([
      ['f:internalTrafficPolicy', 'f:ports', 'f:sessionAffinity', 'f:type'],
      ['heir'],
    ]);
  });

  it('refuse unknown fields when asked to, and warn otherwise', () => {
    const { run } = startTestApiserver();
    const odd = {
      ...deployment('web'),
      spec: { ...(deployment('web')['spec'] as object), replica: 3 },
    } as Any;
    const result = run(function* (client) {
      const strict = yield* verdict(() =>
        client.create(apps('deployments'), 'default', odd, {
          query: { fieldValidation: 'Strict' },
        }),
      );
      const warned = yield* client.raw('POST', '/apis/apps/v1/namespaces/default/deployments', {
        body: odd,
      });

      return [strict, warned.headers['warning']];
    });
    expect(result).toEqual([
      'Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.replica"',
      '299 - "unknown field \\"spec.replica\\""',
    ]);
  });

  it('leave nothing behind in a dry run', () => {
    const { run } = startTestApiserver();
    expect(
      run(function* (client) {
        const made = yield* client.create(apps('deployments'), 'default', deployment('web'), {
          query: { dryRun: 'All' },
        });

        return [
          made.metadata.uid !== undefined,
          yield* verdict(() => client.get(apps('deployments'), 'default', 'web')),
        ];
      }),
    ).toEqual([true, 'deployments.apps "web" not found']);
  });
});

describe('deletion', () => {
  it('waits for finalizers', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const maps = core('configmaps');
      yield* client.create(maps, 'default', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a', finalizers: ['x.io/y'] },
      } as ApiObject);
      yield* client.delete(maps, 'default', 'a');

      const marked = yield* client.get(maps, 'default', 'a');
      const again = yield* verdict(() =>
        client.create(maps, 'default', {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'a' },
        } as ApiObject),
      );
      yield* client.patch(maps, 'default', 'a', 'application/merge-patch+json', {
        metadata: { finalizers: null },
      });

      return [
        marked.metadata.deletionTimestamp !== undefined,
        again,
        yield* verdict(() => client.get(maps, 'default', 'a')),
      ];
    });
    expect(result).toEqual([
      true,
      'object is being deleted: configmaps "a" already exists',
      'configmaps "a" not found',
    ]);
  });

  it('of a namespace: terminating, nothing new, finalized, gone', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const namespaces = core('namespaces');
      const made = yield* client.create<Any>(namespaces, '', {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'x' },
      } as Any);
      const deleted = (yield* client.delete(namespaces, '', 'x')) as Any;
      const refused = yield* verdict(() =>
        client.create(core('configmaps'), 'x', {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'a' },
        } as ApiObject),
      );
      yield* client.raw('PUT', '/api/v1/namespaces/x/finalize', {
        body: { ...deleted, spec: { finalizers: [] } },
      });

      return [
        made.spec['finalizers'],
        made.metadata.labels,
        deleted.status['phase'],
        refused,
        yield* verdict(() => client.get(namespaces, '', 'x')),
      ];
    });
    expect(result).toEqual([
      ['kubernetes'],
      { 'kubernetes.io/metadata.name': 'x' },
      'Terminating',
      'configmaps "a" is forbidden: unable to create new content in namespace x because it is being terminated',
      'namespaces "x" not found',
    ]);
  });
});

describe('identities', () => {
  it('service account tokens name their account, and end with it', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client, host) {
      yield* prepare(client);

      const answer = yield* client.subresource<Any>(
        'POST',
        core('serviceaccounts'),
        'default',
        'default',
        'token',
        {
          apiVersion: 'authentication.k8s.io/v1',
          kind: 'TokenRequest',
          metadata: {},
          spec: {},
        },
      );
      const token = answer.status['token'] as string;
      const mine = createApiClient(host, {
        server: 'https://10.0.0.1:6443',
        tls: { trust: [ca.certificate] },
        token,
      });
      const who = (yield* mine.raw('POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {
        body: { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' },
      })).body as Any;
      const refused = yield* verdict(() => mine.list(core('secrets'), 'default'));
      yield* client.delete(core('serviceaccounts'), 'default', 'default');
      yield* host.clock.sleep(100);

      const ended = yield* verdict(() => mine.list(core('secrets'), 'default'));
      return [token.split('.').length, who.status['userInfo'].username, refused, ended];
    });
    expect(result).toEqual([
      3,
      'system:serviceaccount:default:default',
      'secrets is forbidden: User "system:serviceaccount:default:default" cannot list resource "secrets" in API group "" in the namespace "default"',
      'Unauthorized',
    ]);
  });

  it('kubelets reach only what concerns their node', () => {
    const { run } = startTestApiserver();
    const node = clientIdentity('system:node:n1', 'system:nodes');
    run(function* (client) {
      yield* prepare(client);
      for (const name of ['mine', 'other'])
        yield* client.create(core('secrets'), 'default', {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name },
        } as ApiObject);
      yield* client.create(
        pods,
        'default',
        pod('web', { volumes: [{ name: 's', secret: { secretName: 'mine' } }] }),
      );
      yield* bind(client, 'web');
    });

    const result = run(
      function* (client) {
        yield* client.get(core('secrets'), 'default', 'mine');
        return [
          yield* verdict(() => client.get(core('secrets'), 'default', 'other')),
          yield* verdict(() => client.list(pods, '')),
          (yield* client.list(pods, '', { query: { fieldSelector: 'spec.nodeName=n1' } })).items
            .length,
          yield* verdict(() =>
            client.create(core('nodes'), '', {
              apiVersion: 'v1',
              kind: 'Node',
              metadata: { name: 'n2' },
            } as ApiObject),
          ),
          yield* verdict(() => client.create(pods, 'default', pod('x'))),
        ];
      },
      { tls: node },
    );
    expect(result).toEqual([
      'secrets "other" is forbidden: User "system:node:n1" cannot get resource "secrets" in API group "" in the namespace "default": no relationship found between node \'n1\' and this object',
      'pods is forbidden: User "system:node:n1" cannot list resource "pods" in API group "" at the cluster scope: can only list/watch pods with spec.nodeName field selector',
      1,
      'nodes "n2" is forbidden: node "n1" is not allowed to modify node "n2"',
      'pods "x" is forbidden: pod does not have "kubernetes.io/config.mirror" annotation, node "n1" can only create mirror pods',
    ]);
  });
});

describe('clients', () => {
  it('elect one leader, and another when it dies', () => {
    const { run } = startTestApiserver();
    const result = run(
      function* (client, host) {
        const leading: string[] = [];
        const candidate = (identity: string) =>
          host.tasks.spawn(
            identity,
            runLeaderElection(host, client, {
              lease: 'x',
              namespace: 'default',
              identity,
              *run() {
                leading.push(`${identity}@${Math.round(host.clock.nowMs() / 1000)}`);
                yield* host.clock.sleep(1e9);
              },
            }),
          );
        const startMs = host.clock.nowMs();
        const a = candidate('a');
        yield* host.clock.sleep(1000);
        candidate('b');
        yield* host.clock.sleep(30_000);

        const one = leading.length;
        a.cancel();
        yield* host.clock.sleep(30_000);

        const lease = yield* client.get<Any>(
          { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' },
          'default',
          'x',
        );
        void startMs;
        return [
          one,
          leading.map((each) => each.split('@')[0]),
          lease.spec['holderIdentity'],
          lease.spec['leaseTransitions'],
        ];
      },
      { maxMs: 100_000 },
    );
    expect(result).toEqual([1, ['a', 'b'], 'b', 1]);
  });

  it('count repeated events', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client, host) {
      const recorder = createEventRecorder(host, client, { component: 'kubelet', instance: 'n1' });
      const about = yield* client.create(core('configmaps'), 'default', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
      } as ApiObject);

      for (let i = 0; i < 3; i++) {
        recorder.event(about, 'Warning', 'BackOff', 'Back-off');
        yield* host.clock.sleep(1000);
      }

      const list = yield* client.list<Any>(core('events'), 'default', {
        query: { fieldSelector: 'involvedObject.name=a,reason=BackOff' },
      });

      return list.items.map((each) => [
        each['count'],
        each['message'],
        each['source'].component,
        each['involvedObject'].kind,
      ]);
    });
    expect(result).toEqual([[3, 'Back-off', 'kubelet', 'ConfigMap']]);
  });
});
