// Our versions of the conformance tests for service accounts, certificates, Events and kubectl.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Body } from '../testing/api-test-client.ts';
import {
  agnhost,
  busybox,
  ConformanceBench,
  type Json,
  podOf,
} from '../testing/conformance-bench.ts';

let bench: ConformanceBench;
beforeAll(() => {
  bench = new ConformanceBench('conformance');
});

const ok: ConformanceBench['ok'] = (...question) => bench.ok(...question);
const strategic = { 'content-type': 'application/strategic-merge-patch+json' };

describe('sig-auth', () => {
  it('ServiceAccounts: lifecycle, automounting and opting out, token reviews, the root certificate', () => {
    const path = bench.namespace('accounts');
    const accounts = `${path}/serviceaccounts`;
    const made = ok('POST', accounts, {
      metadata: { name: 'testserviceaccount', labels: { life: 'true' } },
    });
    expect(ok('GET', `${accounts}/testserviceaccount`).metadata.uid).toBe(made.metadata.uid);

    const watch = bench.watch(
      `${accounts}?watch=true&labelSelector=life%3Dtrue&timeoutSeconds=180`,
    );
    ok(
      'PATCH',
      `${accounts}/testserviceaccount`,
      { metadata: {}, automountServiceAccountToken: false },
      strategic,
    );
    expect(
      ok('GET', '/api/v1/serviceaccounts?labelSelector=life%3Dtrue').items.map(
        (each: Body) => each.automountServiceAccountToken,
      ),
    ).toEqual([false]);

    const found = ok('GET', `${accounts}/testserviceaccount`);
    expect(
      ok('PUT', `${accounts}/testserviceaccount`, { ...found, automountServiceAccountToken: true })
        .automountServiceAccountToken,
    ).toBe(true);

    ok('POST', accounts, { metadata: { name: 'mount' } });
    ok('POST', accounts, { metadata: { name: 'nomount' }, automountServiceAccountToken: false });

    const mounts = (
      name: string,
      serviceAccountName: string,
      automountServiceAccountToken?: boolean,
    ): number => {
      const pod = ok(
        'POST',
        `${path}/pods?dryRun=All`,
        podOf(
          name,
          { 'token-test': { args: ['pause'] } },
          {
            serviceAccountName,
            ...(automountServiceAccountToken === undefined ? {} : { automountServiceAccountToken }),
          },
        ),
      );

      return (pod.spec.containers[0].volumeMounts ?? []).filter(
        (each: Body) => each.mountPath === '/var/run/secrets/kubernetes.io/serviceaccount',
      ).length;
    };

    expect([
      mounts('a', 'mount'),
      mounts('b', 'mount', true),
      mounts('c', 'mount', false),
      mounts('d', 'nomount'),
      mounts('e', 'nomount', true),
      mounts('f', 'nomount', false),
    ]).toEqual([1, 1, 0, 0, 1, 0]);

    const { token } = ok('POST', `${accounts}/mount/token`, {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      metadata: { name: 'mount', namespace: 'accounts' },
      spec: {
        audiences: ['https://kubernetes.default.svc.cluster.local'],
        expirationSeconds: 7200,
      },
    }).status;
    expect(
      ok('POST', '/apis/authentication.k8s.io/v1/tokenreviews', {
        apiVersion: 'authentication.k8s.io/v1',
        kind: 'TokenReview',
        spec: { token },
      }).status,
    ).toMatchObject({
      authenticated: true,
      user: { username: 'system:serviceaccount:accounts:mount' },
    });
    expect(
      bench.ask('GET', '/api/v1/namespaces', undefined, { authorization: `Bearer ${token}` })
        .status,
    ).not.toBe(401);

    ok('DELETE', accounts);
    bench.sleep(500);
    expect(watch.said().slice(0, 2)).toEqual([
      'ADDED testserviceaccount',
      'MODIFIED testserviceaccount',
    ]);
    expect(watch.said().at(-1)).toBe('DELETED testserviceaccount');

    const root = `${path}/configmaps/kube-root-ca.crt`;
    bench.until(() => String(bench.ask('GET', root).status), '200', 30_000);
    ok('DELETE', root, { gracePeriodSeconds: 0 });
    bench.until(() => String(bench.ask('GET', root).status), '200', 30_000);
    ok('PUT', root, { metadata: { name: 'kube-root-ca.crt' }, data: { 'ca.crt': '' } });
    bench.until(() => String(ok('GET', root).data?.['ca.crt'] ?? ''), /BEGIN CERTIFICATE/, 30_000);
  });

  it('ServiceAccountIssuerDiscovery: a pod checks its own token with what the issuer publishes', () => {
    const path = bench.namespace('oidc');
    const role = 'system:service-account-issuer-discovery';
    const pod = (name: string, audience: string): Json =>
      podOf(
        name,
        {
          validator: {
            args: [
              'test-service-account-issuer-discovery',
              '--token-path',
              '/var/run/secrets/tokens/sa-token',
              '--audience',
              audience,
            ],
            volumeMounts: [
              { mountPath: '/var/run/secrets/tokens', name: 'sa-token', readOnly: true },
            ],
          },
        },
        {
          serviceAccountName: 'default',
          volumes: [
            {
              name: 'sa-token',
              projected: {
                sources: [
                  {
                    serviceAccountToken: {
                      path: 'sa-token',
                      expirationSeconds: 600,
                      audience: 'oidc-discovery-test',
                    },
                  },
                ],
              },
            },
          ],
        },
      );
    ok('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
      metadata: { name: `oidc-${role}` },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
      subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'oidc' }],
    });

    for (const [name, audience, phase] of [
      ['validator', 'oidc-discovery-test', 'Succeeded'],
      ['others', 'another-audience', 'Failed'],
    ] as const) {
      ok('POST', `${path}/pods`, pod(name, audience));
      bench.until(() => ok('GET', `${path}/pods/${name}`).status.phase, /Succeeded|Failed/, 60_000);
      expect(
        ok('GET', `${path}/pods/${name}`).status.phase,
        bench.kubectl('logs', name, '-n', 'oidc').text,
      ).toBe(phase);
    }
  });

  it('SubjectReview agrees with the access of an impersonated client', () => {
    const path = bench.namespace('reviews');
    const account = ok('POST', `${path}/serviceaccounts`, { metadata: { name: 'e2e' } });
    const user = 'system:serviceaccount:reviews:e2e';
    const groups = [
      'system:authenticated',
      'system:serviceaccounts',
      'system:serviceaccounts:reviews',
    ];
    const spec = {
      resourceAttributes: {
        verb: 'list',
        resource: 'configmaps',
        namespace: 'reviews',
        version: 'v1',
      },
      user,
      groups,
      uid: account.metadata.uid,
    };
    const listed = (): number =>
      bench.ask('GET', `${path}/configmaps`, undefined, {
        'impersonate-user': user,
        'impersonate-uid': account.metadata.uid,
        'impersonate-group': groups.join(','),
      }).status;
    const reviewed = (): readonly boolean[] => [
      ok('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', { metadata: {}, spec })
        .status.allowed,
      ok('POST', '/apis/authorization.k8s.io/v1/namespaces/reviews/localsubjectaccessreviews', {
        metadata: { namespace: 'reviews' },
        spec,
      }).status.allowed,
    ];
    expect([listed(), ...reviewed()]).toEqual([403, false, false]);
    ok('POST', '/apis/rbac.authorization.k8s.io/v1/namespaces/reviews/rolebindings', {
      metadata: { name: 'view' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
      subjects: [{ kind: 'ServiceAccount', name: 'e2e', namespace: 'reviews' }],
    });
    bench.sleep(500);
    expect([listed(), ...reviewed()]).toEqual([200, true, true]);
  });
});

describe('Events', () => {
  it('of both groups are made, found, patched, updated, deleted one by one and together', () => {
    const core = `${bench.namespace('events')}/events`;
    const events = '/apis/events.k8s.io/v1/namespaces/events/events';
    const event = (name: string, label: string): Json => ({
      metadata: { name, labels: { [label]: 'true' } },
      regarding: { namespace: 'events' },
      eventTime: '2017-09-19T13:49:16.000000Z',
      note: `This is ${name}`,
      action: 'Do',
      reason: 'Test',
      type: 'Normal',
      reportingController: 'test-controller',
      reportingInstance: 'test-node',
    });
    const old = (name: string, label: string): Json => ({
      metadata: { name, labels: { [label]: 'true' } },
      message: `This is ${name}`,
      reason: 'Test',
      type: 'Normal',
      count: 1,
      involvedObject: { namespace: 'events' },
    });
    const constant = 'labelSelector=constant%3Dtrue';
    ok('POST', events, event('event-test', 'constant'));
    for (const path of [events, '/apis/events.k8s.io/v1/events'])
      expect(ok('GET', `${path}?${constant}`).items).toHaveLength(1);
    expect(
      ok('GET', `${core}?fieldSelector=source%3Dtest-controller`).items.map(
        (each: Body) => each.metadata.name,
      ),
    ).toEqual(['event-test']);
    expect(
      ok('GET', `${events}?fieldSelector=reportingController%3Dtest-controller`).items.map(
        (each: Body) => each.metadata.name,
      ),
    ).toEqual(['event-test']);

    const own = ({
      metadata: { resourceVersion: _r, managedFields: _m, ...metadata },
      ...rest
    }: Body): Body => ({ metadata, ...rest });
    const before = ok('GET', `${events}/event-test`);
    const repeated = { series: { count: 2, lastObservedTime: '2017-09-19T13:49:11.000000Z' } };
    ok('PATCH', `${events}/event-test`, repeated, strategic);
    expect(own(ok('GET', `${events}/event-test`))).toEqual({ ...own(before), ...repeated });

    const series = {
      ...own(before),
      series: { count: 100, lastObservedTime: '2017-09-19T13:49:16.000000Z' },
    };
    ok('PUT', `${events}/event-test`, series);
    expect(own(ok('GET', `${events}/event-test`))).toEqual(series);
    ok('DELETE', `${events}/event-test`);
    ok('POST', core, old('old-test', 'constant'));
    expect(ok('GET', `/api/v1/events?${constant}`).items).toHaveLength(1);
    ok('PATCH', `${core}/old-test`, { message: 'This is a test event - patched' }, strategic);

    const patched = ok('GET', `${core}/old-test`);
    expect(patched.message).toBe('This is a test event - patched');
    // The lifecycle test sets a series on the old kind.
    ok('PUT', `${core}/old-test`, {
      ...patched,
      series: { count: 100, lastObservedTime: '2017-09-19T13:49:16.000000Z' },
    });
    expect(ok('GET', `${core}/old-test`).series.count).toBe(100);
    ok('DELETE', `${core}/old-test`);
    expect(ok('GET', `/api/v1/events?${constant}`).items).toHaveLength(0);
    for (const name of ['1', '2', '3'])
      ok(
        'POST',
        name === '3' ? core : events,
        name === '3' ? old(`test-event-${name}`, 'set') : event(`test-event-${name}`, 'set'),
      );
    expect(ok('GET', `${events}?labelSelector=set%3Dtrue`).items).toHaveLength(3);
    ok('DELETE', `${events}?labelSelector=set%3Dtrue`);
    expect(ok('GET', `${core}?labelSelector=set%3Dtrue`).items).toHaveLength(0);
  });
});

describe('sig-cli', () => {
  const httpd = 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4';
  const k = (...words: string[]): string => {
    const output = bench.kubectl(
      '-n',
      'cli',
      ...(words.length === 1 ? (words[0] as string).split(' ') : words),
    );
    expect(output.code, output.text).toBe(0);
    return output.text;
  };

  /** Each group of expected words must appear on one line of the text, in order. */
  const shows = (text: string, ...wanted: readonly (readonly string[])[]): void => {
    for (const words of wanted)
      expect(
        text
          .split('\n')
          .some(
            (line) => words.reduce((at, word) => (at < 0 ? at : line.indexOf(word, at)), 0) >= 0,
          ),
        `${words.join(' ')} in\n${text}`,
      ).toBe(true);
  };

  it('kubectl describe, expose, patch, label, replace, run, diff and cluster-info', () => {
    bench.namespace('cli');

    const labels = { app: 'agnhost', role: 'primary' };
    k(
      'create -f ' +
        bench.file({
          kind: 'ReplicationController',
          apiVersion: 'v1',
          metadata: { name: 'agnhost-primary', labels },
          spec: {
            replicas: 1,
            selector: labels,
            template: {
              metadata: { labels },
              spec: {
                containers: [
                  {
                    name: 'agnhost-primary',
                    image: agnhost,
                    ports: [{ name: 'agnhost-server', containerPort: 6379 }],
                  },
                ],
              },
            },
          },
        }),
    );
    k(
      'create -f ' +
        bench.file({
          kind: 'Service',
          apiVersion: 'v1',
          metadata: { name: 'agnhost-primary', labels },
          spec: { ports: [{ port: 6379, targetPort: 'agnhost-server' }], selector: labels },
        }),
    );
    k('wait pod -l app=agnhost --for=condition=Ready --timeout=60s');

    const pod = k('get pods -l app=agnhost -o name').trim();
    shows(
      k(`describe ${pod}`),
      ['Name:', 'agnhost-primary-'],
      ['Namespace:', 'cli'],
      ['Node:'],
      ['Labels:', 'app=agnhost'],
      ['role=primary'],
      ['Annotations:'],
      ['Status:', 'Running'],
      ['IP:'],
      ['Controlled By:', 'ReplicationController/agnhost-primary'],
      ['Image:', agnhost],
      ['State:', 'Running'],
      ['QoS Class:', 'BestEffort'],
    );
    shows(
      k('describe rc agnhost-primary'),
      ['Name:', 'agnhost-primary'],
      ['Selector:', 'app=agnhost,role=primary'],
      ['Labels:', 'app=agnhost'],
      ['Replicas:', '1 current', '1 desired'],
      ['Pods Status:', '1 Running', '0 Waiting', '0 Succeeded', '0 Failed'],
      ['Pod Template:'],
      ['Image:', agnhost],
      ['Events:'],
    );
    shows(
      k('describe service agnhost-primary'),
      ['Selector:', 'app=agnhost', 'role=primary'],
      ['Type:', 'ClusterIP'],
      ['IP:'],
      ['Port:', '<unset>', '6379/TCP'],
      ['Endpoints:'],
      ['Session Affinity:', 'None'],
    );
    shows(
      k('describe node node-1'),
      ['Labels:'],
      ['Annotations:'],
      ['CreationTimestamp:'],
      ['Type', 'Status', 'LastHeartbeatTime', 'LastTransitionTime', 'Reason', 'Message'],
      ['Addresses:'],
      ['Capacity:'],
      ['Version:'],
      ['Kernel Version:'],
      ['OS Image:'],
      ['Container Runtime Version:'],
      ['Kubelet Version:'],
      ['Pods:'],
    );
    shows(
      k('describe namespace cli'),
      ['Name:', 'cli'],
      ['Labels:'],
      ['Annotations:'],
      ['Status:', 'Active'],
    );
    bench.until(() => k(`logs ${pod}`), /Paused/, 20_000);
    k('expose rc agnhost-primary --name=rm2 --port=1234 --target-port=6379');
    k('expose service rm2 --name=rm3 --port=2345 --target-port=6379');
    for (const [name, port] of [
      ['rm2', 1234],
      ['rm3', 2345],
    ] as const) {
      bench.until(
        () =>
          JSON.stringify(
            bench.ask('GET', `/api/v1/namespaces/cli/endpoints/${name}`).body.subsets?.[0].ports[0]
              .port,
          ),
        '6379',
        30_000,
      );
      expect(ok('GET', `/api/v1/namespaces/cli/services/${name}`).spec.ports).toMatchObject([
        { port, targetPort: 6379 },
      ]);
    }

    k('patch', pod, '-p', '{"metadata":{"annotations":{"x":"y"}}}');
    expect(k('get', pod, '-o', 'jsonpath={.metadata.annotations.x}')).toBe('y');
    k(`label ${pod} testing-label=testing-label-value`);
    expect(k(`get ${pod} -L testing-label`)).toContain('testing-label-value');
    k(`label ${pod} testing-label-`);
    expect(k(`get ${pod} -L testing-label`)).not.toContain('testing-label-value');

    k(`run e2e-test-httpd-pod --image=${httpd} --labels=run=e2e-test-httpd-pod`);
    k('wait pod e2e-test-httpd-pod --for=condition=Ready --timeout=60s');

    const replaced = bench.file(k('get pod e2e-test-httpd-pod -o json').replace(httpd, busybox));
    const image = (): string =>
      k('get', 'pod', 'e2e-test-httpd-pod', '-o', 'jsonpath={.spec.containers[0].image}');
    k(`replace -f ${replaced} --dry-run=server`);
    expect(image()).toBe(httpd);
    k(`replace -f ${bench.file(k('get pod e2e-test-httpd-pod -o json').replace(httpd, busybox))}`);
    expect(image()).toBe(busybox);
    k(`run once --restart=Never --image=${httpd}`);
    expect(
      k('get', 'pod', 'once', '-o', 'jsonpath={.spec.containers[0].image} {.spec.restartPolicy}'),
    ).toBe(`${httpd} Never`);
    k('delete pods e2e-test-httpd-pod once --grace-period=0 --force');

    const deployment = (of: string): string =>
      bench.file({
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'httpd-deployment' },
        spec: {
          replicas: 3,
          selector: { matchLabels: { app: 'httpd' } },
          template: {
            metadata: { labels: { app: 'httpd' } },
            spec: { containers: [{ name: 'httpd', image: of }] },
          },
        },
      });
    k(`create -f ${deployment(httpd)}`);

    const diff = bench.kubectl(`-n cli diff -f ${deployment(busybox)}`);
    expect([diff.code, diff.text]).toEqual([1, expect.stringContaining(httpd)]);
    expect(diff.text).toContain(busybox);
    expect(k('api-versions').split('\n')).toContain('v1');
    expect(k('cluster-info')).toMatch(/Kubernetes control plane.*is running at/);
    expect(JSON.parse(k('version -o json')).serverVersion).toMatchObject({
      major: expect.stringMatching(/^\d+$/),
      minor: expect.stringMatching(/^\d+\+?$/),
      gitVersion: expect.stringMatching(/^v\d+\.\d+\./),
      gitCommit: expect.stringMatching(/^[0-9a-f]{40}$/),
    });
    expect(k('version')).toMatch(/Client Version: .*Server Version: /s);
  });
});
