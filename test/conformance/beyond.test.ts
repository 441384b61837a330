// Our versions of official e2e tests that are not conformance tests, but cover behavior that
// clients rely on.
import { beforeAll, describe, expect, it } from 'vitest';
import { ConformanceBench, type Json, podOf } from '../testing/conformance-bench.ts';

let bench: ConformanceBench;
beforeAll(() => {
  bench = new ConformanceBench('default');
});

describe('kubectl', () => {
  /** Runs a command on the laptop. */
  const run = (line: string): string => {
    let text = '';
    const { world } = bench;
    const process = world.spawn('laptop', {
      program: 'bash',
      privileged: true,
      args: ['-c', line],
      onOutput: (_, part) => (text += part),
    });
    world.run(world.nowMs + 120_000, () => process.exit !== undefined);
    return `${process.exit?.code} ${text}`;
  };

  it('run --attach --stdin --leave-stdin-open: leaves once its own input ends, and the container goes on', () => {
    const script = `sh -c 'cat && echo stdin closed'`;
    const command = (name: string, flags: string): string =>
      run(
        `echo abcd1234 | kubectl run ${name} --image=busybox:1.36 --restart=Never --attach --stdin ${flags} -- ${script}`,
      );
    expect(command('open', '--leave-stdin-open')).toMatch(/^0 /);
    bench.sleep(5000);
    expect(bench.value('pod open', '.status.phase')).toBe('Running');
    expect(bench.logs('open')).toBe('abcd1234\n');
    expect(command('closed', '')).toMatch(/^0 [^]*abcd1234\nstdin closed\n$/);
  });

  it('port-forward: to a server that listens on localhost alone, and speaks no HTTP', () => {
    const env = {
      BIND_PORT: '80',
      EXPECTED_CLIENT_DATA: 'abc',
      CHUNKS: '3',
      CHUNK_SIZE: '10',
      CHUNK_INTERVAL: '100',
    };
    const listens = ['sh', '-c', 'netstat -na | grep LISTEN | grep -v 8080 | grep 80'];
    bench.create(
      podOf('forwarded', {
        readiness: {
          args: ['netexec'],
          readinessProbe: { exec: { command: listens }, periodSeconds: 1 },
        },
        tester: {
          args: ['port-forward-tester'],
          env: Object.entries(env).map(([name, value]) => ({ name, value })),
        },
      }),
    );
    bench.ready('forwarded');
    expect(
      run(
        'kubectl port-forward forwarded 5555:80 >/dev/null & sleep 2; printf abc | nc -w 3 localhost 5555; kill %1',
      ),
    ).toBe(`0 ${'x'.repeat(30)}`);
    bench.sleep(2000);
    expect(bench.logs('forwarded', '-c', 'tester')).toBe(
      'Accepted client connection\nReceived expected client data\nShutting down connection\nDone\n',
    );
  });

  it('port-forward: the server learns that a client left without a word', () => {
    const env = Object.entries({ BIND_PORT: '80', EXPECTED_CLIENT_DATA: 'abc' }).map(
      ([name, value]) => ({ name, value }),
    );
    bench.create(podOf('silent', { tester: { args: ['port-forward-tester'], env } }));
    bench.ready('silent');

    const line =
      'kubectl port-forward silent 5556:80 >/dev/null & sleep 2; nc -z localhost 5556; sleep 2; kubectl logs silent; kill %1';
    expect(run(line)).toContain('Expected to read 3 bytes from client, but got 0 instead');
  });
});

describe('Services', () => {
  const service = (name: string, spec: Json): Json => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { selector: { app: 'slow' }, ...spec },
  });

  it('fall back to endpoints that are ending and still serve; the health check of the node port does not count them', () => {
    const server = {
      args: ['netexec', '--http-port=80', '--delay-shutdown=100'],
      readinessProbe: { httpGet: { path: '/healthz', port: 80 } },
    };
    const ports = [{ port: 80 }];
    bench.create(
      podOf('client', { client: { args: ['pause'] } }),
      podOf(
        'slow',
        { slow: server },
        { terminationGracePeriodSeconds: 100 },
        { labels: { app: 'slow' } },
      ),
      service('slow', { ports }),
      service('slow-local', { ports, type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
    );
    bench.ready('slow');
    bench.ready('client');
    bench.sleep(2000);

    const healthPort = bench.value('service slow-local', '.spec.healthCheckNodePort');
    const ask = (url: string): string =>
      bench.exec('client', 'curl', '-s', '-m', '5', '-w', ' %{http_code}', url).text;
    const health = (node: string): string =>
      ask(`http://${bench.value(`node ${node}`, '.status.addresses[0].address')}:${healthPort}/`);
    const node = bench.value('pod slow', '.spec.nodeName');
    const other = node === 'w1-k8s' ? 'w2-k8s' : 'w1-k8s';
    expect(JSON.parse(health(node).replace(/ 200$/, ''))).toEqual({
      service: { namespace: 'default', name: 'slow-local' },
      localEndpoints: 1,
      serviceProxyHealthy: true,
    });
    expect(health(other)).toMatch(/"localEndpoints":0.* 503$/);
    expect(bench.kubectl('delete pod slow --wait=false').code).toBe(0);
    bench.sleep(10_000);
    expect(ask('http://slow/hostname')).toBe('slow 200');
    expect(ask('http://slow/readyz')).toBe('shutting down 503');
    expect(health(node)).toMatch(/ 503$/);
  });
});

describe('nodes', () => {
  it.each([
    [
      'windows',
      { os: { name: 'windows' } },
      'PodOSNotSupported',
      "Failed to admit pod as the OS field doesn't match node OS",
    ],
    [
      'unsafe',
      { securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '10000' }] } },
      'SysctlForbidden',
      'forbidden sysctl: "kernel.msgmax" not allowlisted',
    ],
  ])('refuse a pod that they cannot run: %s', (name, spec, reason, message) => {
    bench.create(podOf(name, { pause: { args: ['pause'] } }, spec));
    bench.phase(name, 'Failed');
    expect(bench.get(`pod ${name}`)['status']).toMatchObject({
      reason,
      message: expect.stringContaining(message) as string,
    });
  });

  it('list the pods that run, as the runtime sees them', () => {
    bench.create(podOf('listed', { main: { args: ['pause'] } }, { nodeName: 'w1-k8s' }));
    bench.ready('listed');

    const listed = (): string =>
      JSON.stringify(bench.ok('GET', '/api/v1/nodes/w1-k8s:10250/proxy/runningpods/'));
    expect(listed()).toMatch(
      /"name":"listed","namespace":"default",[^}]*},"spec":{"containers":\[{"name":"main"/,
    );
    bench.kubectl('delete pod listed');
    expect(listed()).not.toContain('"listed"');
  });

  it('follow redirects of a probe that stay on its host, and warn of others', () => {
    const probe = (to: string): Json => ({
      args: ['liveness'],
      livenessProbe: {
        httpGet: { path: `/redirect?loc=${encodeURIComponent(to)}`, port: 8080 },
        periodSeconds: 2,
        failureThreshold: 1,
      },
    });
    bench.create(
      podOf('near', { liveness: probe('/healthz') }, { restartPolicy: 'Always' }),
      podOf('away', { liveness: probe('http://0.0.0.0/') }, { restartPolicy: 'Always' }),
    );
    bench.until(
      () => bench.value('pod near', '.status.containerStatuses[0].restartCount'),
      /^[1-9]/,
      60_000,
    );
    expect(bench.value('pod away', '.status.containerStatuses[0].restartCount')).toBe('0');
    expect(bench.kubectl('get events --field-selector involvedObject.name=away').text).toMatch(
      /ProbeWarning .*Liveness probe warning: Probe terminated redirects, Response body: <a href="http:..0.0.0.0.">Found<.a>\./,
    );
  });
});

describe('volumes', () => {
  const run = (name: string, args: readonly string[], spec: Json): string => {
    bench.create(
      podOf(
        name,
        {
          test: {
            args: ['mounttest', ...args],
            volumeMounts: [{ name: 'v', mountPath: '/test-volume' }],
          },
        },
        spec,
      ),
    );
    bench.phase(name, 'Succeeded');
    return bench.logs(name);
  };

  const file = '/test-volume/test-file';

  it.each([0, 1001])('new files have the group of fsGroup, made by user %i', (runAsUser) => {
    const volumes = [{ name: 'v', emptyDir: { medium: 'Memory' } }];
    const flags = [`--new_file_0660=${file}`, `--file_perm=${file}`, `--file_owner=${file}`];
    const text = run(`group-${runAsUser}`, flags, {
      volumes,
      securityContext: { fsGroup: 123, runAsUser },
    });
    expect(text).toContain(`perms of file "${file}": -rw-rw----\n`);
    expect(text).toContain(`owner UID of "${file}": ${runAsUser}\nowner GID of "${file}": 123\n`);
  });

  it.each([
    ['its own limit', { sizeLimit: '10Mi' }, {}, '10240'],
    ["its pod's limit", {}, { limits: { memory: '64Mi' } }, '65536'],
  ])('one in memory is as large as %s', (_, emptyDir, resources, size) => {
    const name = `memory-${size}`;
    const container = {
      args: ['pause'],
      resources,
      volumeMounts: [{ name: 'v', mountPath: '/cache' }],
    };
    bench.create(
      podOf(
        name,
        { pause: container },
        { volumes: [{ name: 'v', emptyDir: { medium: 'Memory', ...emptyDir } }] },
      ),
    );
    bench.ready(name);
    expect(bench.exec(name, 'sh', '-c', "df | grep /cache | awk '{print $2}'").text.trim()).toBe(
      size,
    );
  });

  it('a hostPath has the mode of its folder', () => {
    const volumes = [{ name: 'v', hostPath: { path: '/tmp' } }];
    expect(run('host-mode', ['--file_mode=/test-volume'], { volumes })).toContain(
      'mode of file "/test-volume": dtrwxrwxrwx\n',
    );
  });
});

describe('API', () => {
  it.each([
    ['xyz', 400],
    ['3m', 200],
    ['0s', 200],
  ])('Server request timeout: %s', (timeout, status) => {
    const { status: code, body } = bench.ask('GET', `/version?timeout=${timeout}`);
    expect(code).toBe(status);
    if (status === 400)
      expect(body.message).toBe(
        'invalid timeout specified in the request URL - time: invalid duration "xyz"',
      );
  });

  it('Servers with support for Table transformation: v1beta1 too', () => {
    const ask = (as: string) =>
      bench.ok('GET', '/api/v1/namespaces/default', undefined, {
        accept: `application/json;as=${as};v=v1beta1;g=meta.k8s.io`,
      });
    const apiVersion = 'meta.k8s.io/v1beta1';
    expect(ask('Table')).toMatchObject({
      kind: 'Table',
      apiVersion,
      rows: [{ object: { kind: 'PartialObjectMetadata', apiVersion } }],
    });
    expect(ask('PartialObjectMetadata')).toMatchObject({
      kind: 'PartialObjectMetadata',
      apiVersion,
      metadata: { name: 'default' },
    });
    expect(
      bench.ask('GET', '/api/v1/namespaces', undefined, {
        accept: 'application/json;as=Table;v=v2;g=meta.k8s.io',
      }).status,
    ).toBe(406);
  });

  it('the API server says how its health checks come out', () => {
    bench.ok('GET', '/livez');

    const { body } = bench.ask('GET', '/metrics/slis');
    expect(body).toContain('kubernetes_healthcheck{name="ping",type="livez"} 1\n');
    expect(body).toMatch(
      /kubernetes_healthchecks_total\{name="etcd",status="success",type="(livez|readyz)"\} [1-9]/,
    );
  });

  it('Proxy: the log files of a node', () => {
    const logs = (path: string) => bench.ask('GET', `/api/v1/nodes/w1-k8s/proxy/logs/${path}`);
    expect(logs('')).toMatchObject({
      status: 200,
      body: expect.stringContaining('<a href="pods/">pods/</a>') as string,
    });

    const folder =
      /href="(kube-system_calico-node[^"]+)"/.exec(String(logs('pods/').body))?.[1] ?? '';
    expect(logs(`pods/${folder}calico-node/0.log`).body).toMatch(
      /^\S+Z stdout F \[INFO\]\[startup\] Starting node w1-k8s/,
    );
    expect(logs('nothing').status).toBe(404);
  });

  it('ResourceQuota with terminating scopes through scope selectors: a pod that gets a deadline moves', () => {
    const path = bench.namespace('scopes');
    for (const scopeName of ['Terminating', 'NotTerminating'])
      bench.ok('POST', `${path}/resourcequotas`, {
        metadata: { name: scopeName.toLowerCase() },
        spec: {
          hard: { pods: '1', 'requests.cpu': '1' },
          scopeSelector: { matchExpressions: [{ scopeName, operator: 'Exists' }] },
        },
      });
    const used = (): string =>
      ['terminating', 'notterminating']
        .map(
          (name) =>
            bench.done('GET', `${path}/resourcequotas/${name}`).status['used'] as Json | undefined,
        )
        .map((each) => `${String(each?.['pods'])} ${String(each?.['requests.cpu'])}`)
        .join(', ');
    const pod = (name: string, more: Json = {}): Json =>
      podOf(
        name,
        { pause: { args: ['pause'], resources: { requests: { cpu: '500m' } } } },
        { nodeSelector: { no: 'where' }, ...more },
        {},
      );
    bench.until(used, '0 0, 0 0');
    bench.ok('POST', `${path}/pods`, pod('first'));
    bench.until(used, '0 0, 1 500m');
    bench.ok('PATCH', `${path}/pods/first`, { spec: { activeDeadlineSeconds: 3600 } });
    expect(
      bench.refused('POST', `${path}/pods`, pod('second', { activeDeadlineSeconds: 3600 })),
    ).toMatch(
      /^403: .*exceeded quota: terminating, requested: pods=1, used: pods=1, limited: pods=1/,
    );
    bench.until(used, '1 500m, 0 0');
    bench.ok('DELETE', `${path}/pods/first`);
    bench.until(used, '0 0, 0 0');
  });
});
