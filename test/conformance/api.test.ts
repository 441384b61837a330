// Our versions of the conformance tests for lists, watches, namespaces and quotas
// (sig-api-machinery).
import { beforeAll, describe, expect, it } from 'vitest';
import type { Body } from '../testing/api-test-client.ts';
import { ConformanceBench, type Json, podOf } from '../testing/conformance-bench.ts';

let bench: ConformanceBench;
beforeAll(() => {
  bench = new ConformanceBench('conformance');
});

const patchAs = (type: string): { readonly 'content-type': string } => ({
  'content-type': `application/${type}`,
});
const merge = patchAs('merge-patch+json');
const strategic = patchAs('strategic-merge-patch+json');
const ok: ConformanceBench['ok'] = (...question) => bench.ok(...question);
const refused: ConformanceBench['refused'] = (...question) => bench.refused(...question);
const namespace = (name: string, labels: Json = {}): string => bench.namespace(name, labels);

const template = (app: string): Json => ({
  metadata: { labels: { app } },
  spec: { containers: [{ name: 'nginx', image: 'registry.k8s.io/pause:3.10.1' }] },
});

describe('lists and watches', () => {
  it('chunks: pages share one revision and count the remaining items; an expired token yields a fresh one', () => {
    const path = `${namespace('chunks')}/podtemplates`;
    const name = (n: number): string => `template-${String(n).padStart(4, '0')}`;
    const total = 40;
    for (let n = 0; n < total; n++)
      ok('POST', path, {
        metadata: { name: name(n) },
        template: { spec: { containers: [{ name: 'test', image: 'test2' }] } },
      });
    let found = 0;
    let token = '';
    let revision = '';
    do {
      const list = ok('GET', `${path}?limit=${3 + (found % 7)}&continue=${token}`);
      revision ||= list.metadata.resourceVersion;
      expect(list.metadata.resourceVersion).toBe(revision);
      for (const item of list.items) expect(item.metadata.name).toBe(name(found++));
      token = list.metadata.continue ?? '';
      if (token === '') expect(list.metadata.remainingItemCount).toBeUndefined();
      else expect(list.metadata.remainingItemCount + found).toBe(total);
    } while (token !== '');

    expect(found).toBe(total);
    expect(ok('GET', `${path}?limit=401`).items).toHaveLength(total);

    const first = ok('GET', `${path}?limit=4`);
    ok('POST', path, {
      metadata: { name: 'zz' },
      template: { spec: { containers: [{ name: 'test', image: 'test2' }] } },
    });

    const { resourceVersion: now } = ok('DELETE', `${path}/zz`).metadata;
    // The suite waits for the API server's own compaction, which runs every five minutes.
    bench.compact(Number(now));

    const answer = bench.ask('GET', `${path}?limit=4&continue=${first.metadata.continue}`);
    expect([answer.status, answer.body.reason]).toEqual([410, 'Expired']);

    const fresh = answer.body.metadata.continue;
    expect(fresh).toBeTruthy();

    let page = ok('GET', `${path}?limit=4&continue=${fresh}`);
    expect(page.items.map((each: Body) => each.metadata.name)).toEqual([4, 5, 6, 7].map(name));
    expect(page.metadata.resourceVersion).not.toBe(first.metadata.resourceVersion);
    expect(page.metadata.remainingItemCount).toBe(total - 8);

    const { resourceVersion } = page.metadata;
    found = 8;
    while (page.metadata.continue !== undefined) {
      page = ok('GET', `${path}?limit=10&continue=${page.metadata.continue}`);
      expect(page.metadata.resourceVersion).toBe(resourceVersion);
      for (const item of page.items) expect(item.metadata.name).toBe(name(found++));
    }

    expect(found).toBe(total);
  });

  it('watchers: by label, from a revision, again from the last one seen, when an object leaves the selection and comes back', () => {
    const path = `${namespace('watches')}/configmaps`;
    const watch = (selector: string, from = ''): ReturnType<ConformanceBench['watch']> =>
      bench.watch(
        `${path}?watch=true&labelSelector=${selector}${from === '' ? '' : `&resourceVersion=${from}`}`,
      );
    const [a, b, both] = [watch('w%3Da'), watch('w%3Db'), watch('w+in+%28a%2Cb%29')];
    const make = (name: string, label: string): Body =>
      ok('POST', path, { metadata: { name, labels: { w: label } } });
    const set = (name: string, change: Json): Body =>
      ok('PUT', `${path}/${name}`, { ...ok('GET', `${path}/${name}`), ...change });
    make('one', 'a');

    const firstUpdate = set('one', { data: { mutation: '1' } });
    const second = set('one', { data: { mutation: '2' } });
    ok('DELETE', `${path}/one`);
    make('two', 'b');
    ok('DELETE', `${path}/two`);
    bench.sleep(1000);
    expect(a.said()).toEqual(['ADDED one', 'MODIFIED one', 'MODIFIED one', 'DELETED one']);
    expect(b.said()).toEqual(['ADDED two', 'DELETED two']);
    expect(both.said()).toEqual([...a.said(), ...b.said()]);

    const again = watch('w%3Da', firstUpdate.metadata.resourceVersion);
    bench.sleep(1000);
    expect(again.events.map(({ type, object }) => [type, object.data?.mutation])).toEqual([
      ['MODIFIED', '2'],
      ['DELETED', '2'],
    ]);
    expect(again.events[0]?.object.metadata.resourceVersion).toBe(second.metadata.resourceVersion);

    const label = watch('w%3Dc');
    make('three', 'c');
    set('three', { data: { mutation: '1' } });
    ok('PATCH', `${path}/three`, { metadata: { labels: { w: 'wrong-value' } } }, merge);
    set('three', { data: { mutation: '2' } });
    ok('PATCH', `${path}/three`, { metadata: { labels: { w: 'c' } } }, merge);
    set('three', { data: { mutation: '3' } });
    ok('DELETE', `${path}/three`);
    bench.sleep(1000);
    expect(label.said()).toEqual([
      'ADDED three',
      'MODIFIED three',
      'DELETED three',
      'ADDED three',
      'MODIFIED three',
      'DELETED three',
    ]);
    for (const each of [a, b, both, again, label]) each.stop();
  });

  it('watches that begin at the same revision see the same things in the same order', () => {
    const path = `${namespace('order')}/configmaps`;
    const from = ok('GET', path).metadata.resourceVersion;
    const open = (revision: string): ReturnType<ConformanceBench['watch']> =>
      bench.watch(`${path}?watch=true&resourceVersion=${revision}`);
    const first = open(from);
    const others: ReturnType<ConformanceBench['watch']>[] = [];
    for (let n = 0; n < 8; n++) {
      const name = `order-${n % 3}`;
      const made = bench.ask('POST', path, { metadata: { name } });
      if (made.status === 409)
        ok(
          n % 2 === 0 ? 'DELETE' : 'PATCH',
          `${path}/${name}`,
          n % 2 === 0 ? undefined : { data: { n: String(n) } },
          n % 2 === 0 ? undefined : merge,
        );
      bench.sleep(200);
      others.push(open(first.events.at(-1)?.object.metadata.resourceVersion ?? from));
    }

    bench.sleep(1000);

    const revisions = first.events.map(({ object }) => object.metadata.resourceVersion);
    expect(revisions).toHaveLength(8);
    others.forEach((each, n) =>
      expect(each.events.map(({ object }) => object.metadata.resourceVersion)).toEqual(
        revisions.slice(n + 1),
      ),
    );
  });

  it('a kind without metadata cannot be served as a Table', () => {
    const review = {
      kind: 'SelfSubjectAccessReview',
      apiVersion: 'authorization.k8s.io/v1',
      spec: { nonResourceAttributes: { path: '/', verb: 'get' } },
    };
    expect(
      refused('POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', review, {
        accept: 'application/json;as=Table;v=v1;g=meta.k8s.io',
      }),
    ).toMatch(/^406/);
    expect(
      ok('POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', review).status.allowed,
    ).toBe(true);
  });
});

describe('Namespaces', () => {
  it('are patched, updated, finalized; their status too', () => {
    const path = namespace('changed', { mine: 'yes' });
    expect(
      ok('PATCH', path, { metadata: { labels: { testLabel: 'testValue' } } }, strategic).metadata
        .labels,
    ).toMatchObject({
      testLabel: 'testValue',
      'kubernetes.io/metadata.name': 'changed',
    });
    expect(ok('GET', `${path}/status`).status.phase).toBe('Active');

    const condition = (type: string): Json => ({
      type,
      status: 'True',
      lastTransitionTime: null,
      reason: 'E2E',
      message: `${type} by a test`,
    });
    const patched = ok(
      'PATCH',
      `${path}/status`,
      {
        metadata: { annotations: { 'e2e-patched-ns-status': 'changed' } },
        status: { conditions: [condition('StatusPatch')] },
      },
      merge,
    );
    expect([
      patched.metadata.annotations['e2e-patched-ns-status'],
      patched.status.conditions.at(-1).reason,
    ]).toEqual(['changed', 'E2E']);

    const status = ok('GET', `${path}/status`);
    expect(
      ok('PUT', `${path}/status`, {
        ...status,
        status: {
          ...status.status,
          conditions: [...status.status.conditions, condition('StatusUpdate')],
        },
      }).status.conditions.map((each: Body) => each.type),
    ).toEqual(['StatusPatch', 'StatusUpdate']);

    const found = ok('GET', path);
    expect(
      ok('PUT', path, {
        ...found,
        metadata: { ...found.metadata, labels: { ...found.metadata.labels, changed: 'updated' } },
      }).metadata.labels['changed'],
    ).toBe('updated');

    const fake = 'e2e.example.com/fakeFinalizer';
    expect(
      ok('PUT', `${path}/finalize`, {
        ...ok('GET', path),
        spec: { finalizers: ['kubernetes', fake] },
      }).spec.finalizers,
    ).toEqual(['kubernetes', fake]);
    expect(
      ok('PUT', `${path}/finalize`, { ...ok('GET', path), spec: { finalizers: ['kubernetes'] } })
        .spec.finalizers,
    ).toEqual(['kubernetes']);
  });

  it('are emptied when they are deleted, pods first', () => {
    const path = namespace('nsdeletetest');
    ok('POST', `${path}/services`, {
      metadata: { name: 'test-service' },
      spec: { selector: { foo: 'bar' }, ports: [{ port: 80, targetPort: 80 }] },
    });
    ok(
      'POST',
      `${path}/pods`,
      podOf(
        'test-pod',
        { nginx: { image: 'registry.k8s.io/pause:3.10.1' } },
        {},
        { finalizers: ['e2e.example.com/finalizer'] },
      ),
    );
    ok('POST', `${path}/configmaps`, {
      metadata: { name: 'test-configmap' },
      data: { key: 'value' },
    });
    bench.until(() => ok('GET', `${path}/pods/test-pod`).status.phase, 'Running', 60_000);
    ok('DELETE', path);
    bench.until(
      () =>
        `${ok('GET', path).status.phase} ${(ok('GET', path).status.conditions ?? [])
          .map((each: Body) => each.type)
          .sort()
          .join()}`,
      'Terminating NamespaceContentRemaining,NamespaceDeletionContentFailure,NamespaceDeletionDiscoveryFailure,NamespaceDeletionGroupVersionParsingFailure,NamespaceFinalizersRemaining',
      60_000,
    );
    bench.sleep(45_000);
    ok('GET', `${path}/configmaps/test-configmap`);

    const pod = ok('GET', `${path}/pods/test-pod`);
    expect(pod.metadata.deletionTimestamp).toBeDefined();

    const { finalizers: _, ...metadata } = pod.metadata;
    ok('PUT', `${path}/pods/test-pod`, { ...pod, metadata });
    bench.until(() => String(bench.ask('GET', `${path}/pods/test-pod`).status), '404', 30_000);
    bench.until(() => String(bench.ask('GET', path).status), '404', 60_000);
    namespace('nsdeletetest');
    for (const each of ['pods/test-pod', 'services/test-service', 'configmaps/test-configmap'])
      expect(bench.ask('GET', `${path}/${each}`).status).toBe(404);
  });
});

describe('ResourceQuota', () => {
  const hard = {
    services: '10',
    'services.nodeports': '1',
    'services.loadbalancers': '1',
    pods: '5',
    cpu: '1',
    memory: '500Mi',
    'ephemeral-storage': '50Gi',
    persistentvolumeclaims: '10',
    'requests.storage': '10Gi',
    configmaps: '10',
    secrets: '10',
    replicationcontrollers: '10',
    resourcequotas: '1',
    'count/replicasets.apps': '5',
    'requests.example.com/dongle': '3',
  };
  const used = (
    quota: string,
    of: readonly string[],
    is: readonly string[],
    timeoutMs = 60_000,
  ): void =>
    bench.until(
      () => {
        const { status } = ok('GET', quota);
        return of.map((each) => String(status?.used?.[each])).join();
      },
      is.join(),
      timeoutMs,
    );
  const pod = (name: string, resources: Json, spec: Json = {}): Json =>
    podOf(
      name,
      { pause: { image: 'registry.k8s.io/pause:3.10.1', resources } },
      { terminationGracePeriodSeconds: 0, ...spec },
    );

  it('captures the life of services, secrets, ConfigMaps, controllers and pods', () => {
    const path = namespace('quota');
    const quota = `${path}/resourcequotas/test-quota`;
    ok('POST', `${path}/resourcequotas`, { metadata: { name: 'test-quota' }, spec: { hard } });
    used(quota, ['resourcequotas'], ['1']);

    const configMaps = ok('GET', `${path}/configmaps`).items.length;
    used(
      quota,
      ['configmaps', 'secrets', 'replicationcontrollers', 'count/replicasets.apps'],
      [String(configMaps), '0', '0', '0'],
    );

    const service = (name: string, type: string): Json => ({
      metadata: { name },
      spec: { type, ports: [{ port: 80, targetPort: 80 }] },
    });
    ok('POST', `${path}/services`, service('test-service', 'ClusterIP'));
    ok('POST', `${path}/services`, service('test-service-np', 'NodePort'));
    expect(refused('POST', `${path}/services`, service('test-service-lb', 'LoadBalancer'))).toMatch(
      /^403: .*exceeded quota: test-quota, requested: services.nodeports=1, used: services.nodeports=1, limited: services.nodeports=1/,
    );
    used(quota, ['services', 'services.nodeports'], ['2', '1']);
    for (const name of ['test-service', 'test-service-np'])
      ok('DELETE', `${path}/services/${name}`);
    used(quota, ['services', 'services.nodeports'], ['0', '0']);

    const apps = path.replace('/api/v1', '/apis/apps/v1');
    ok('POST', `${path}/secrets`, { metadata: { name: 's' }, stringData: { 'data-1': 'value-1' } });
    ok('POST', `${path}/configmaps`, { metadata: { name: 'c' }, data: { 'data-1': 'value-1' } });
    ok('POST', `${path}/replicationcontrollers`, {
      metadata: { name: 'test-rc' },
      spec: {
        replicas: 0,
        selector: { name: 'x' },
        template: { ...template('x'), metadata: { labels: { name: 'x' } } },
      },
    });
    ok('POST', `${apps}/replicasets`, {
      metadata: { name: 'test-rs' },
      spec: { replicas: 0, selector: { matchLabels: { app: 'y' } }, template: template('y') },
    });
    used(
      quota,
      ['secrets', 'configmaps', 'replicationcontrollers', 'count/replicasets.apps'],
      ['1', String(configMaps + 1), '1', '1'],
    );
    ok('DELETE', `${path}/secrets/s`);
    ok('DELETE', `${path}/configmaps/c`);
    ok('DELETE', `${path}/replicationcontrollers/test-rc`, { propagationPolicy: 'Background' });
    ok('DELETE', `${apps}/replicasets/test-rs`);
    used(
      quota,
      ['secrets', 'configmaps', 'replicationcontrollers', 'count/replicasets.apps'],
      ['0', String(configMaps), '0', '0'],
    );

    const dongles = { 'example.com/dongle': '2' };
    const fits = ok(
      'POST',
      `${path}/pods`,
      pod('test-pod', {
        requests: { cpu: '500m', memory: '252Mi', 'ephemeral-storage': '30Gi', ...dongles },
        limits: dongles,
      }),
    );
    const counted = ['pods', 'cpu', 'memory', 'ephemeral-storage', 'requests.example.com/dongle'];
    used(quota, counted, ['1', '500m', '252Mi', '30Gi', '2']);
    expect(
      refused(
        'POST',
        `${path}/pods`,
        pod('fail-pod', { requests: { cpu: '600m', memory: '100Mi' } }),
      ),
    ).toMatch(/^403/);
    expect(
      refused(
        'POST',
        `${path}/pods`,
        pod('fail-pod-2', {
          requests: { cpu: '500m', memory: '100Mi', 'ephemeral-storage': '30Gi', ...dongles },
          limits: dongles,
        }),
      ),
    ).toMatch(/^403/);
    expect(
      refused('PUT', `${path}/pods/test-pod`, {
        ...fits,
        spec: {
          ...fits.spec,
          containers: [
            {
              ...fits.spec.containers[0],
              resources: {
                ...fits.spec.containers[0].resources,
                requests: { cpu: '100m', memory: '100Mi', 'ephemeral-storage': '10Gi' },
              },
            },
          ],
        },
      }),
    ).toMatch(/^(409|422)/);
    used(quota, counted, ['1', '500m', '252Mi', '30Gi', '2']);
    ok('DELETE', `${path}/pods/test-pod`, { gracePeriodSeconds: 0 });
    used(quota, counted, ['0', '0', '0', '0', '0']);
  });

  it('by scope; changed, patched and deleted together; its status is put right again', () => {
    const path = namespace('quota-scopes');
    const scoped = (name: string, scope: string, limits: Json): void =>
      void ok('POST', `${path}/resourcequotas`, {
        metadata: { name },
        spec: { hard: limits, scopes: [scope] },
      });
    const all = {
      pods: '5',
      'requests.cpu': '1',
      'requests.memory': '500Mi',
      'limits.cpu': '2',
      'limits.memory': '1Gi',
    };
    scoped('terminating', 'Terminating', all);
    scoped('not-terminating', 'NotTerminating', all);
    scoped('besteffort', 'BestEffort', { pods: '5' });
    scoped('not-besteffort', 'NotBestEffort', { pods: '5' });

    const of = (name: string): string => `${path}/resourcequotas/${name}`;
    for (const name of ['terminating', 'not-terminating', 'besteffort', 'not-besteffort'])
      used(of(name), ['pods'], ['0']);
    const sized = {
      requests: { cpu: '500m', memory: '200Mi' },
      limits: { cpu: '1', memory: '400Mi' },
    };
    ok('POST', `${path}/pods`, pod('long', sized));
    used(of('not-terminating'), Object.keys(all), ['1', '500m', '200Mi', '1', '400Mi']);
    for (const name of ['terminating', 'besteffort']) used(of(name), ['pods'], ['0']);
    used(of('not-besteffort'), ['pods'], ['1']);
    ok('DELETE', `${path}/pods/long`, { gracePeriodSeconds: 0 });
    used(of('not-terminating'), Object.keys(all), ['0', '0', '0', '0', '0']);
    ok('POST', `${path}/pods`, pod('terminating-pod', sized, { activeDeadlineSeconds: 3600 }));
    used(of('terminating'), Object.keys(all), ['1', '500m', '200Mi', '1', '400Mi']);
    used(of('not-terminating'), ['pods'], ['0']);
    ok('DELETE', `${path}/pods/terminating-pod`, { gracePeriodSeconds: 0 });
    for (const name of ['terminating', 'not-terminating']) ok('DELETE', of(name));
    ok('POST', `${path}/pods`, pod('pfpod', {}));
    used(of('besteffort'), ['pods'], ['1']);
    used(of('not-besteffort'), ['pods'], ['0']);
    ok('DELETE', `${path}/pods/pfpod`, { gracePeriodSeconds: 0 });
    used(of('besteffort'), ['pods'], ['0']);

    const made = {
      metadata: { name: 'life', labels: { e2e: 'rq' } },
      spec: { hard: { cpu: '500m', memory: '500Mi' } },
    };
    ok('POST', `${path}/resourcequotas`, made);
    // Without a resource version, as the suite does.
    expect(
      ok('PUT', of('life'), { ...made, spec: { hard: { cpu: '2', memory: '1Gi' } } }).spec.hard,
    ).toEqual({ cpu: '2', memory: '1Gi' });

    const watch = bench.watch(`${path}/resourcequotas?watch=true&labelSelector=e2e%3Drq`);
    expect(
      ok(
        'PATCH',
        of('life'),
        {
          metadata: { labels: { life: 'patched' } },
          spec: { hard: { cpu: '1', memory: '750Mi' } },
        },
        strategic,
      ),
    ).toMatchObject({
      metadata: { labels: { life: 'patched' } },
      spec: { hard: { memory: '750Mi' } },
    });

    const status = ok('GET', `${of('life')}/status`);
    expect(
      ok('PUT', `${of('life')}/status`, { ...status, status: { hard: status.spec.hard } }).status
        .hard,
    ).toEqual(status.spec.hard);

    const repatched = ok(
      'PATCH',
      `${of('life')}/status`,
      { status: { hard: { cpu: '2', memory: '2Gi' } } },
      strategic,
    );
    expect([repatched.status.hard, repatched.spec.hard]).toEqual([
      { cpu: '2', memory: '2Gi' },
      { cpu: '1', memory: '750Mi' },
    ]);
    bench.sleep(500);
    expect(watch.events.map(({ object }) => object.status?.hard?.memory)).toContain('2Gi');
    bench.until(
      () => JSON.stringify(ok('GET', of('life')).status.hard),
      '{"cpu":"1","memory":"750Mi"}',
      360_000,
    );
    expect(ok('GET', '/api/v1/resourcequotas?labelSelector=e2e%3Drq').items).toHaveLength(1);
    ok('DELETE', `${path}/resourcequotas?labelSelector=e2e%3Drq`);
    expect(bench.ask('GET', of('life')).status).toBe(404);
  });
});
