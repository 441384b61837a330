// Our versions of the conformance tests for pods that are updated, patched and deleted (sig-node).
import { beforeAll, describe, expect, it } from 'vitest';
import {
  agnhost,
  busybox,
  ConformanceBench,
  type Json,
  podOf,
  type TestObject,
} from '../testing/conformance-bench.ts';

const core = '/api/v1/namespaces/default';
const pause = 'registry.k8s.io/pause:3.10.1';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
}

describe('pod lifecycle', () => {
  let bench: ConformanceBench;
  const get = (path: string): TestObject => bench.done('GET', path);
  const items = (path: string): readonly TestObject[] =>
    (get(path) as unknown as { readonly items: readonly TestObject[] }).items;

  const status = (pod: string): string => {
    const { status: code, body } = bench.ask('GET', `${core}/pods/${pod}`);
    if (code === 404) return 'gone';
    if ((body as TestObject).metadata.deletionTimestamp !== undefined) return 'leaving';
    return String((body as TestObject).status['phase']);
  };

  const condition = (pod: string, type: string): string => {
    const found = (
      (get(`${core}/pods/${pod}`).status['conditions'] ?? []) as readonly Condition[]
    ).find((each) => each.type === type);

    return found === undefined ? '' : `${found.status} ${found.reason ?? ''}`;
  };

  const pausePod = (
    name: string,
    more: Json = {},
    resources: Json = {},
    labels: Json = { name },
  ): Json => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels },
    spec: { containers: [{ name, image: pause, resources }], ...more },
  });
  const both = (amounts: Json): Json => ({ requests: amounts, limits: amounts });
  const post = (pod: Json): void => {
    bench.done('POST', `${core}/pods`, pod);
  };

  const remove = (...names: readonly string[]): void => {
    for (const name of names)
      bench.ask('DELETE', `${core}/pods/${name}`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        gracePeriodSeconds: 0,
      });
    for (const name of names) bench.until(() => status(name), 'gone');
  };

  beforeAll(() => {
    bench = new ConformanceBench();
  });

  it('Pod Generation starts at 1, rises with each spec change, cannot be set by clients, and is observed', () => {
    const make = (name: string): Json => ({
      ...podOf(
        name,
        { 'agnhost-container': { image: agnhost, args: ['pause'] } },
        { restartPolicy: 'Always', initContainers: [{ name: 'init-container', image: busybox }] },
      ),
      metadata: { name, generation: 100, labels: { name } },
    });
    expect(bench.done('POST', `${core}/pods`, make('generation')).metadata.generation).toBe(1);
    bench.phase('generation', 'Running');

    const path = `${core}/pods/generation`;
    const update = (change: (pod: TestObject) => object): number | undefined => {
      for (;;) {
        const { status: code, body } = bench.ask('PUT', path, change(get(path)));
        if (code === 409) continue;
        expect(code, JSON.stringify(body)).toBe(200);
        return get(path).metadata.generation;
      }
    };

    const spec = (more: (spec: Json) => Json) => (pod: TestObject) => ({
      ...pod,
      spec: { ...pod.spec, ...more(pod.spec) },
    });
    const image = (list: string, to: string) =>
      spec((now) => ({ [list]: [{ ...((now[list] as readonly Json[])[0] as Json), image: to }] }));
    const seen = [
      update((pod) => pod),
      update(
        spec((now) => ({
          tolerations: [
            ...((now['tolerations'] ?? []) as readonly Json[]),
            { key: 'foo', operator: 'Equal', value: 'bar', effect: 'NoSchedule' },
          ],
        })),
      ),
      update(spec(() => ({ activeDeadlineSeconds: 5000 }))),
      update(image('containers', 'registry.k8s.io/e2e-test-images/nginx:1.14-4')),
      update(image('initContainers', pause)),
      update((pod) => ({ ...pod, metadata: { ...pod.metadata, annotations: { key: 'value' } } })),
      update((pod) => ({ ...pod, metadata: { ...pod.metadata, generation: 1 } })),
    ];
    expect(seen).toEqual([1, 2, 3, 4, 5, 5, 5]);
    for (let n = 0; n < 20; n++)
      bench.done('PATCH', path, { spec: { activeDeadlineSeconds: 4000 - n } });
    bench.until(
      () =>
        `${get(path).metadata.generation ?? 0} ${get(path).status['observedGeneration'] as number}`,
      '25 25',
    );
    expect(bench.done('DELETE', `${path}?gracePeriodSeconds=60`).metadata.generation).toBe(26);
    expect(get(path).metadata.generation).toBe(26);
    remove('generation');
  });

  it('Pods: QOS class, host address, submitted and removed, updated, given a deadline, status patched, deleted as a collection', () => {
    const path = `${core}/pods`;
    expect(
      bench.done('POST', path, pausePod('qos', {}, both({ cpu: '100m', memory: '100Mi' }))).status[
        'qosClass'
      ],
    ).toBe('Guaranteed');
    bench.phase('qos', 'Running');
    expect(get(`${path}/qos`).status['hostIP']).toMatch(/^192\.168\./);

    const seen = bench.watch(`${path}?watch=true&labelSelector=time%3Dnow`).events;
    post({ ...pausePod('submit', {}, {}, { name: 'foo', time: 'now' }) });
    bench.phase('submit', 'Running');
    expect(
      bench.done('PATCH', `${path}/submit`, {
        metadata: { labels: { time: 'now', updated: 'yes' } },
      }).metadata.labels?.['updated'],
    ).toBe('yes');
    bench.done('PATCH', `${path}/submit`, { spec: { activeDeadlineSeconds: 5 } });
    bench.until(
      () => String(get(`${path}/submit`).status['reason'] ?? ''),
      'DeadlineExceeded',
      30_000,
    );

    const patched = bench.done(
      'PATCH',
      `${path}/submit/status`,
      {
        metadata: { annotations: { patchedstatus: 'yes' } },
        status: { message: 'Patched by e2e test', reason: 'E2E' },
      },
      'strategic-merge',
    );
    expect(patched.status).toMatchObject({ message: 'Patched by e2e test', reason: 'E2E' });
    bench.done('DELETE', `${path}/submit?gracePeriodSeconds=30`);
    bench.until(() => status('submit'), 'gone');
    expect([...new Set(seen.map(({ type }) => type))]).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
    for (const n of [1, 2, 3])
      post({
        ...pausePod(`test-pod-${n}`, { terminationGracePeriodSeconds: 1 }, {}, { type: 'Testing' }),
      });
    expect(items(`${path}?labelSelector=type%3DTesting`)).toHaveLength(3);
    bench.done('DELETE', `${path}?labelSelector=type%3DTesting`);
    bench.until(() => String(items(`${path}?labelSelector=type%3DTesting`).length), '0');
    remove('qos');
  });

  it('the lifecycle of Pods and PodStatus: patched, status replaced, and what the kubelet makes of it; ephemeral containers', () => {
    const path = `${core}/pods/life`;
    post({
      ...podOf(
        'life',
        { 'pod-test': { image: agnhost, args: ['pause'] } },
        { terminationGracePeriodSeconds: 1 },
      ),
      metadata: { name: 'life', labels: { 'test-pod-static': 'true' } },
    });
    bench.phase('life', 'Running');

    const patched = bench.done('PATCH', path, {
      metadata: { labels: { 'test-pod': 'patched' } },
      spec: {
        terminationGracePeriodSeconds: 1,
        containers: [{ name: 'pod-test', image: 'registry.k8s.io/e2e-test-images/agnhost:2.59' }],
      },
    });
    expect(patched.metadata.labels?.['test-pod']).toBe('patched');
    bench.until(() => condition('life', 'Ready'), /^True/);

    const now = get(`${path}/status`);
    const ready = (now.status['conditions'] as readonly Condition[]).map((each) =>
      each.type === 'Ready' ? { ...each, status: 'False' } : each,
    );
    expect(
      (
        bench.done('PUT', `${path}/status`, {
          ...now,
          status: { ...now.status, conditions: ready },
        }).status['conditions'] as readonly Condition[]
      ).find(({ type }) => type === 'Ready')?.status,
    ).toBe('False');
    bench.until(() => condition('life', 'Ready'), /^True/);

    const ephemeral = bench.done('PATCH', `${path}/ephemeralcontainers`, {
      spec: {
        ephemeralContainers: [
          { name: 'debugger', image: busybox, command: ['/bin/sh'], stdin: true, tty: true },
        ],
      },
    });
    expect(
      (ephemeral.spec['ephemeralContainers'] as readonly { readonly name: string }[]).map(
        ({ name }) => name,
      ),
    ).toEqual(['debugger']);
    bench.sleep(2000);

    const again = get(`${path}/ephemeralcontainers`);
    const second = bench.done('PUT', `${path}/ephemeralcontainers`, {
      ...again,
      spec: {
        ...again.spec,
        ephemeralContainers: [
          ...(again.spec['ephemeralContainers'] as readonly Json[]),
          { name: 'debugger2', image: busybox, command: ['/bin/sh'], stdin: true, tty: true },
        ],
      },
    });
    expect(second.spec['ephemeralContainers']).toHaveLength(2);
    bench.until(
      () =>
        String(
          ((get(path).status['ephemeralContainerStatuses'] ?? []) as readonly unknown[]).length,
        ),
      '2',
    );
    bench.done('DELETE', `${core}/pods?labelSelector=test-pod-static%3Dtrue`);
    bench.until(() => status('life'), 'gone');
    post(
      podOf(
        'always-fails',
        { bin: { image: busybox, command: ['/bin/false'] } },
        { restartPolicy: 'Always' },
      ),
    );
    bench.until(() => status('always-fails'), 'Running');
    bench.done('DELETE', `${core}/pods/always-fails`);
    bench.until(() => status('always-fails'), 'gone');
  });
});
