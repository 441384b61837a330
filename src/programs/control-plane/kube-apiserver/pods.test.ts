// Tests pods and Jobs against a full API server: admission, binding, resizing and eviction.
import { describe, expect, it } from 'vitest';
import type { ApiClient, ResourceRef } from '#client/contract.ts';
import type { Task } from '#kernel/task.ts';
import { verdict } from './testing/refusals.ts';
import { startTestApiserver } from './testing/test-apiserver.ts';
import { pods, pod, prepare, bind } from './testing/sample-objects.ts';
import type { Any } from './testing/any.ts';

describe('pods', () => {
  it('get defaults from admission', () => {
    const { run, events } = startTestApiserver();
    const made = run(function* (client) {
      yield* prepare(client);
      return yield* client.create(pods, 'default', pod('web'));
    }) as Any;
    expect(made.spec).toMatchObject({
      serviceAccountName: 'default',
      restartPolicy: 'Always',
      dnsPolicy: 'ClusterFirst',
      schedulerName: 'default-scheduler',
      priority: 0,
      preemptionPolicy: 'PreemptLowerPriority',
      enableServiceLinks: true,
      terminationGracePeriodSeconds: 30,
    });
    expect(made.spec.tolerations.map((each: { key: string }) => each.key)).toEqual([
      'node.kubernetes.io/not-ready',
      'node.kubernetes.io/unreachable',
    ]);
    expect(made.spec.volumes[0].name).toMatch(/^kube-api-access-[a-z0-9]{5}$/);
    expect(made.spec.containers[0].volumeMounts[0].mountPath).toBe(
      '/var/run/secrets/kubernetes.io/serviceaccount',
    );
    expect(made.status).toMatchObject({ phase: 'Pending', qosClass: 'BestEffort' });

    const stages = events
      .filter((event) => event.machine === 'm1' && event.data.type.startsWith('apiserver.'))
      .map((event) => event.data as unknown as { type: string; plugin?: string; name?: string });
    const from = stages.findLastIndex((stage) => stage.type === 'apiserver.received');
    expect(
      stages.slice(from).map((stage) => stage.plugin ?? stage.type.slice('apiserver.'.length)),
    ).toEqual([
      'received',
      'authenticated',
      'authorized',
      'defaults',
      'ServiceAccount',
      'Priority',
      'DefaultTolerationSeconds',
      'validated',
      'stored',
      ...stages
        .slice(from)
        .filter((stage) => stage.type === 'apiserver.watch-sent')
        .map(() => 'watch-sent'),
      'responded',
    ]);
  });

  it('are bound once, get the topology labels of their node, and are deleted gracefully', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      yield* prepare(client);
      yield* client.create(pods, 'default', pod('web'));
      yield* bind(client, 'web');

      const bound = yield* client.get<Any>(pods, 'default', 'web');
      const again = yield* verdict(() => bind(client, 'web', 'n2'));
      const leaving = (yield* client.delete(pods, 'default', 'web')) as Any;
      const still = yield* client.get<Any>(pods, 'default', 'web');
      yield* client.delete(pods, 'default', 'web', {
        gracePeriodSeconds: 0,
        preconditions: { uid: bound.metadata.uid },
      });

      const gone = yield* verdict(() => client.get(pods, 'default', 'web'));
      return [
        bound.spec['nodeName'],
        bound.metadata.labels?.['topology.kubernetes.io/zone'],
        bound.status['conditions'][0].type,
        again,
        leaving.metadata.deletionGracePeriodSeconds,
        still.metadata.deletionTimestamp !== undefined,
        gone,
      ];
    });
    expect(result).toEqual([
      'n1',
      'z1',
      'PodScheduled',
      'Operation cannot be fulfilled on pods/binding "web": pod web is already assigned to node "n1"',
      30,
      true,
      'pods "web" not found',
    ]);
  });

  it('get priorities, and the system priority classes are protected', () => {
    const { run } = startTestApiserver();
    const classes: ResourceRef = {
      group: 'scheduling.k8s.io',
      version: 'v1',
      resource: 'priorityclasses',
    };
    expect(run((client) => verdict(() => client.delete(classes, '', 'system-node-critical')))).toBe(
      'priorityclasses.scheduling.k8s.io "system-node-critical" is forbidden: this is a system priority class and cannot be deleted',
    );
  });

  it('wait behind gates, which can only be removed; binding clears their waiting status', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      yield* prepare(client);

      const made = (yield* client.create(
        pods,
        'default',
        pod('web', { schedulingGates: [{ name: 'a.io/x' }] }),
      )) as Any;
      const accessControl = (list: readonly string[]) =>
        client.patch(pods, 'default', 'web', 'application/merge-patch+json', {
          spec: { schedulingGates: list.map((name) => ({ name })) },
        });
      const refused = yield* verdict(() => accessControl(['a.io/x', 'a.io/y']));
      yield* accessControl([]);
      yield* client.subresource('PUT', pods, 'default', 'web', 'status', {
        ...(yield* client.get<Any>(pods, 'default', 'web')),
        status: { ...made['status'], nominatedNodeName: 'n1' },
      });
      yield* bind(client, 'web');
      return [
        made['status'].conditions,
        refused,
        (yield* client.get<Any>(pods, 'default', 'web'))['status'],
      ];
    });
    expect(result).toEqual([
      [
        {
          type: 'PodScheduled',
          status: 'False',
          lastProbeTime: null,
          lastTransitionTime: null,
          reason: 'SchedulingGated',
          message: 'Scheduling is blocked due to non-empty scheduling gates',
        },
      ],
      `Pod "web" is invalid: spec.schedulingGates[1].name: Forbidden: only deletion is allowed, but found new scheduling gate 'a.io/y'`,
      {
        phase: 'Pending',
        qosClass: 'BestEffort',
        conditions: [
          {
            type: 'PodScheduled',
            status: 'True',
            lastProbeTime: null,
            lastTransitionTime: expect.any(String),
            observedGeneration: 2,
          },
        ],
      },
    ]);
  });

  it('get ephemeral containers, which cannot change afterwards', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      yield* prepare(client);
      yield* client.create(pods, 'default', pod('a'));

      const add = (container: object) =>
        client.patch<Any>(
          pods,
          'default',
          'a',
          'application/strategic-merge-patch+json',
          { spec: { ephemeralContainers: [container] } },
          { subresource: 'ephemeralcontainers' },
        );
      const added = yield* add({ name: 'tools', image: 'busybox' });
      const changed = yield* verdict(() => add({ name: 'tools', image: 'alpine' }));
      const nameless = yield* verdict(() => add({ name: 'more' }));
      return { policy: added.spec['ephemeralContainers'][0].imagePullPolicy, changed, nameless };
    });
    expect(result).toEqual({
      policy: 'Always',
      changed:
        'Pod "a" is invalid: spec.ephemeralContainers: Forbidden: existing ephemeral containers "tools" may not be changed\n',
      nameless: 'Pod "a" is invalid: spec.ephemeralContainers[0].image: Required value',
    });
  });
  it('are unchanged by an empty update of ephemeral containers', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      yield* prepare(client);

      const made = yield* client.create(pods, 'default', pod('a'));
      const patched = yield* client.patch<Any>(
        pods,
        'default',
        'a',
        'application/merge-patch+json',
        { data: {} },
        { subresource: 'ephemeralcontainers' },
      );

      return {
        isSame: JSON.stringify(patched.spec) === JSON.stringify((made as Any).spec),
        put: yield* verdict(() => client.update(pods, 'default', patched)),
      };
    });
    expect(result).toEqual({ isSame: true, put: 'fine' });
  });
  it('are resized only within their QoS class, without removing resources or reordering containers', () => {
    const { run } = startTestApiserver();
    const container = (name: string, resources: object): object => ({
      name,
      image: 'nginx:1.27',
      resources,
    });
    const result = run(function* (client) {
      yield* prepare(client);

      const resized = function* (from: readonly object[], to: readonly object[]): Task<string> {
        yield* client.create(pods, 'default', pod('a', { containers: from }));

        const { metadata } = yield* client.get<Any>(pods, 'default', 'a');
        const output = yield* verdict(() =>
          client.subresource(
            'PUT',
            pods,
            'default',
            'a',
            'resize',
            pod('a', { containers: to }, metadata),
          ),
        );
        yield* client.delete(pods, 'default', 'a', { gracePeriodSeconds: 0 });
        return output.replace('Pod "a" is invalid: ', '').split('\n')[0] ?? '';
      };

      const some = { requests: { cpu: '20m' } };
      const equal = {
        requests: { cpu: '20m', memory: '35Mi' },
        limits: { cpu: '20m', memory: '35Mi' },
      };

      return [
        yield* resized(
          [container('a', some)],
          [container('a', { requests: { cpu: '30m', memory: '1Mi' }, limits: { memory: '2Mi' } })],
        ),
        yield* resized([container('a', {})], [container('a', some)]),
        yield* resized(
          [container('a', { ...some, limits: { memory: '1Mi' } })],
          [container('a', { requests: { cpu: '20m', memory: '1Mi' } })],
        ),
        yield* resized(
          [container('a', some), container('b', some)],
          [container('b', some), container('a', some)],
        ),
        yield* resized([container('a', some), container('b', some)], [container('a', some)]),
        yield* resized(
          [container('a', some)],
          [container('a', { requests: { cpu: '20m', 'ephemeral-storage': '1Gi' } })],
        ),
        yield* resized(
          [container('a', equal)],
          [
            container('a', {
              requests: { cpu: '30m', memory: '35Mi' },
              limits: { cpu: '20m', memory: '35Mi' },
            }),
          ],
        ),
      ];
    });
    expect(result).toEqual([
      'fine',
      'spec: Invalid value: "BestEffort": Pod QOS Class may not change as a result of resizing',
      'spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed',
      '[spec.containers[0].name: Forbidden: containers may not be renamed or reordered on resize, spec.containers[1].name: Forbidden: containers may not be renamed or reordered on resize]',
      'spec.containers: Forbidden: containers may not be added or removed on resize',
      'spec: Forbidden: only cpu and memory resources are mutable',
      '[spec.containers[0].resources.requests: Invalid value: "30m": must be less than or equal to cpu limit of 20m, spec: Invalid value: "Guaranteed": Pod QOS Class may not change as a result of resizing]',
    ]);
  });
  it('get one second if the grace period is negative', () => {
    const { run } = startTestApiserver();
    const grace = run(function* (client) {
      yield* prepare(client);

      const made = (yield* client.create(
        pods,
        'default',
        pod('a', { terminationGracePeriodSeconds: -5 }),
      )) as Any;
      const put = (yield* client.update(pods, 'default', {
        ...made,
        spec: { ...made.spec, terminationGracePeriodSeconds: -1 },
      } as Any)) as Any;

      return [made.spec.terminationGracePeriodSeconds, put.spec.terminationGracePeriodSeconds];
    });
    expect(grace).toEqual([1, 1]);
  });
  it('are evicted as far as a budget allows', () => {
    const { run } = startTestApiserver();
    const evict = (client: ApiClient, name: string) =>
      client.subresource('POST', pods, 'default', name, 'eviction', {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name },
      });
    const result = run(function* (client) {
      yield* prepare(client);
      for (const name of ['a', 'b']) {
        yield* client.create(pods, 'default', pod(name, {}, { labels: { app: 'x' } }));
        yield* bind(client, name);
        yield* client.patch(
          pods,
          'default',
          name,
          'application/merge-patch+json',
          { status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] } },
          { subresource: 'status' },
        );
      }

      const budgets: ResourceRef = {
        group: 'policy',
        version: 'v1',
        resource: 'poddisruptionbudgets',
      };
      const made = yield* client.create<Any>(budgets, 'default', {
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata: { name: 'x' },
        spec: { minAvailable: 1, selector: { matchLabels: { app: 'x' } } },
      } as Any);
      yield* client.updateStatus(budgets, 'default', {
        ...made,
        status: {
          disruptionsAllowed: 1,
          currentHealthy: 2,
          desiredHealthy: 1,
          expectedPods: 2,
          observedGeneration: 1,
        },
      } as Any);
      yield* evict(client, 'a');
      return yield* verdict(() => evict(client, 'b'));
    });
    expect(result).toBe("Cannot evict pod as it would violate the pod's disruption budget.");
  });
});

describe('jobs', () => {
  it('without labels get those of their pod template, on create and on update', () => {
    const { run } = startTestApiserver();
    const jobs: ResourceRef = { group: 'batch', version: 'v1', resource: 'jobs' };
    const result = run(function* (client) {
      yield* prepare(client);

      const made = yield* client.create<Any>(jobs, 'default', {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata: { name: 'pi', labels: {} },
        spec: {
          template: {
            spec: { restartPolicy: 'Never', containers: [{ name: 'pi', image: 'perl' }] },
          },
        },
      } as never);
      const put = yield* client.update<Any>(jobs, 'default', made);
      const { uid } = made.metadata;
      expect(made.metadata.labels).toEqual({
        'controller-uid': uid,
        'job-name': 'pi',
        'batch.kubernetes.io/controller-uid': uid,
        'batch.kubernetes.io/job-name': 'pi',
      });
      expect(made.spec['template'].metadata.labels).toEqual(made.metadata.labels);
      return {
        isSame: JSON.stringify(put.metadata.labels) === JSON.stringify(made.metadata.labels),
        generation: put.metadata.generation,
      };
    });
    expect(result).toEqual({ isSame: true, generation: 1 });
  });
});
