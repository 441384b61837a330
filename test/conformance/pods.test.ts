// Our versions of the conformance tests for pods: environment, start, probes, hooks, termination
// and status (sig-node).
import { beforeAll, describe, expect, it } from 'vitest';
import {
  agnhost,
  busybox,
  checkEnd,
  ConformanceBench,
  createAll,
  type Json,
  podOf,
  shell,
} from '../testing/conformance-bench.ts';
import { field, objects, environmentRows, once, messages } from './testing/pod-cases.ts';

for (const preset of ['default', 'conformance'] as const) {
  describe(`pods, ${preset}`, () => {
    const rows = [...environmentRows(), ...once];
    let bench: ConformanceBench;
    beforeAll(() => {
      bench = new ConformanceBench(preset);
      bench.create(...objects);
      createAll(bench, rows);
      bench.create(...messages.map(([, name, container]) => podOf(name, { test: container })));
    });
    it.each(rows)('$test', (row) => checkEnd(bench, row));

    it.each(messages)(
      'Container Runtime should report termination message %s',
      (_, name, __, message) => {
        bench.phase(name, /Succeeded|Failed/);
        expect(
          bench.value(`pod ${name}`, '.status.containerStatuses[0].state.terminated.message'),
        ).toBe(message);
      },
    );

    it('Container Runtime: containers that exit have the expected status, by restart policy', () => {
      const script =
        "f=/restart-count/restartCount; count=$(echo 'hello' >> $f ; wc -l $f | awk {'print $1'}); if [ $count -eq 1 ]; then exit 1; fi; if [ $count -eq 2 ]; then CMD; fi; while true; do sleep 1; done";
      const volumes = [{ name: 'restart-count', emptyDir: { medium: 'Memory' } }];
      const container = (cmd: string): Json => ({
        ...shell(script.replace('CMD', cmd)),
        volumeMounts: [{ name: 'restart-count', mountPath: '/restart-count' }],
      });
      bench.create(
        podOf('rpa', { test: container('exit 0') }, { restartPolicy: 'Always', volumes }),
        podOf('rpof', { test: container('exit 0') }, { restartPolicy: 'OnFailure', volumes }),
        podOf('rpn', { test: container('exit 1') }, { restartPolicy: 'Never', volumes }),
      );
      bench.until(
        () =>
          bench.value(
            'pod rpa',
            '.status.phase} {.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready',
          ),
        'Running 2 true',
      );
      bench.until(
        () =>
          bench.value(
            'pod rpof',
            '.status.phase} {.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready',
          ),
        'Succeeded 1 false',
      );
      bench.until(
        () =>
          bench.value(
            'pod rpn',
            '.status.phase} {.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready',
          ),
        'Failed 0 false',
      );
    });

    it('InitContainer: run in order on a RestartAlways pod; one that fails keeps the others waiting', () => {
      const run = { name: 'run1', image: agnhost, args: ['pause'] };
      bench.create(
        podOf(
          'init-always',
          { run1: run },
          {
            restartPolicy: 'Always',
            initContainers: [
              { name: 'init1', image: busybox, command: ['/bin/true'] },
              { name: 'init2', image: busybox, command: ['/bin/true'] },
            ],
          },
        ),
      );
      bench.create(
        podOf(
          'init-loops',
          { run1: run },
          {
            restartPolicy: 'Always',
            initContainers: [
              { name: 'init1', image: busybox, command: ['/bin/false'] },
              { name: 'init2', image: busybox, command: ['/bin/true'] },
            ],
          },
        ),
      );
      bench.ready('init-always');
      expect(
        bench.value(
          'pod init-always',
          '.status.initContainerStatuses[*].state.terminated.exitCode',
        ),
      ).toBe('0 0');
      bench.until(
        () => bench.value('pod init-loops', '.status.initContainerStatuses[0].restartCount'),
        /^[3-9]/,
        400_000,
      );
      expect(
        bench.value(
          'pod init-loops',
          '.status.phase} {.status.initContainerStatuses[1].state.waiting.reason} {.status.containerStatuses[0].state.waiting.reason} {.status.conditions[?(@.type=="Initialized")].status',
        ),
      ).toBe('Pending PodInitializing PodInitializing False');
      bench.kubectl('delete pod init-always init-loops --wait=false');
    });

    it('a command that always fails: terminated with a reason; hosts files are managed but where one is mounted', () => {
      bench.create(
        podOf(
          'fails',
          { test: { image: busybox, command: ['/bin/false'] } },
          { restartPolicy: 'Always' },
        ),
      );
      bench.until(
        () =>
          bench.value(
            'pod fails',
            '.status.containerStatuses[0].state.terminated.reason}{.status.containerStatuses[0].lastState.terminated.reason',
          ),
        /Error/,
      );

      const mounted = {
        image: agnhost,
        args: ['pause'],
        volumeMounts: [{ name: 'hosts', mountPath: '/etc/hosts', subPath: 'hosts' }],
      };
      bench.create(
        {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'hosts' },
          data: { hosts: '1.2.3.4 own\n' },
        },
        podOf(
          'hosts',
          { managed: { args: ['pause'] }, own: mounted },
          { volumes: [{ name: 'hosts', configMap: { name: 'hosts' } }] },
        ),
        podOf(
          'hosts-network',
          { test: { args: ['netexec', '--http-port=8089', '--udp-port=-1'] } },
          { hostNetwork: true },
        ),
      );
      bench.ready('hosts');
      bench.ready('hosts-network');
      expect(bench.exec('hosts', 'cat', '/etc/hosts').text).toContain(
        '# Kubernetes-managed hosts file.',
      );
      expect(bench.kubectl('exec hosts -c own -- cat /etc/hosts').text).toBe('1.2.3.4 own\n');
      bench.kubectl('delete pod fails hosts hosts-network --wait=false');
    });

    if (preset === 'conformance')
      it('an unknown image starts at once, and its probes are skipped', () => {
        const probe = {
          httpGet: { path: '/healthz', port: 8080 },
          periodSeconds: 1,
          failureThreshold: 1,
        };
        const hooks = { postStart: { exec: { command: ['warm-up'] } } };
        bench.create(
          podOf('stand-in', {
            test: {
              image: 'example.com/app:1',
              startupProbe: probe,
              livenessProbe: probe,
              readinessProbe: { ...probe, initialDelaySeconds: 600 },
              lifecycle: hooks,
            },
          }),
        );
        bench.ready('stand-in');
        bench.sleep(10_000);
        expect(
          bench.value(
            'pod stand-in',
            '.status.containerStatuses[0].ready} {.status.containerStatuses[0].restartCount',
          ),
        ).toBe('true 0');
        bench.kubectl('delete pod stand-in --wait=false');
      });

    it('Sysctls: invalid names are refused; an ephemeral container starts in a running pod and is seen in its logs', () => {
      const names = ['foo-', 'kernel.shmmax', 'safe-and-unsafe', 'bar..'];
      const refused = bench.kubectl(
        'create -f ' +
          bench.file(
            podOf(
              'sysctls',
              { test: shell('true') },
              { securityContext: { sysctls: names.map((name) => ({ name, value: '100000000' })) } },
            ),
          ),
      ).text;
      expect(refused).toContain('Invalid value: "foo-"');
      expect(refused).toContain('Invalid value: "bar.."');
      expect(refused).not.toContain('safe-and-unsafe');
      expect(refused).not.toContain('kernel.shmmax');
      bench.create(podOf('ephemeral', { test: { args: ['pause'] } }));
      bench.ready('ephemeral');
      bench.kubectl(
        'patch',
        'pod',
        'ephemeral',
        '--subresource=ephemeralcontainers',
        '-p',
        JSON.stringify({
          spec: {
            ephemeralContainers: [
              {
                name: 'debugger',
                image: busybox,
                command: ['/bin/sh', '-c', 'while true; do echo polo; sleep 2; done'],
              },
            ],
          },
        }),
      );
      bench.until(
        () => bench.value('pod ephemeral', '.status.ephemeralContainerStatuses[0].state.running'),
        /startedAt/,
      );
      bench.until(() => bench.logs('ephemeral', '-c', 'debugger'), /polo/);
      bench.kubectl('delete pod ephemeral --wait=false');
    });

    it('Variable Expansion: subpaths that are absolute or go up fail; one that becomes valid starts; writing through one', () => {
      const mounts = (expr: string): Json => ({
        volumeMounts: [
          { name: 'w', mountPath: '/subpath_mount', subPathExpr: expr },
          { name: 'w', mountPath: '/volume_mount' },
        ],
      });
      const volumes = [{ name: 'w', emptyDir: {} }];
      const env = [
        { name: 'POD_NAME', value: 'foo' },
        field('ANNOTATION', "metadata.annotations['mysubpath']"),
      ];
      bench.create(
        podOf(
          'sub-up',
          {
            test: {
              ...shell('true'),
              env: [{ name: 'POD_NAME', value: '..' }],
              ...mounts('$(POD_NAME)'),
            },
          },
          { volumes },
        ),
        podOf(
          'sub-absolute',
          {
            test: {
              ...shell('true'),
              env: [{ name: 'POD_NAME', value: '/tmp' }],
              ...mounts('$(POD_NAME)'),
            },
          },
          { volumes },
        ),
        podOf(
          'sub-later',
          { test: { ...shell('tail -f /dev/null'), env, ...mounts('$(ANNOTATION)/$(POD_NAME)') } },
          { volumes },
        ),
        podOf(
          'sub-writes',
          { test: { ...shell('tail -f /dev/null'), env, ...mounts('$(ANNOTATION)/$(POD_NAME)') } },
          { volumes },
          { annotations: { mysubpath: 'mypath' } },
        ),
      );
      for (const name of ['sub-up', 'sub-absolute', 'sub-later'])
        bench.until(
          () => bench.value(`pod ${name}`, '.status.containerStatuses[0].state.waiting.reason'),
          'CreateContainerConfigError',
        );
      bench.kubectl('annotate pod sub-later mysubpath=mypath');
      bench.phase('sub-later', 'Running');
      bench.phase('sub-writes', 'Running');
      expect(
        bench.exec('sub-writes', '/bin/sh', '-c', 'touch /volume_mount/mypath/foo/test.log').code,
      ).toBe(0);
      expect(
        bench.exec('sub-writes', '/bin/sh', '-c', 'test -f /subpath_mount/test.log').code,
      ).toBe(0);
      bench.kubectl(
        'delete pod sub-up sub-absolute sub-later sub-writes --wait=false --grace-period=0 --force',
      );
    });

    it('lifecycle hooks: postStart and preStop, by exec and by HTTP, reach the server that they name', () => {
      bench.create(podOf('handler', { test: { args: ['netexec'] } }));
      bench.ready('handler');

      const ip = bench.value('pod handler', '.status.podIP');
      const sidecar = {
        name: 'container-redirect',
        image: agnhost,
        args: ['netexec', '--udp-port', '-1'],
        restartPolicy: 'Always',
        startupProbe: { httpGet: { path: '/echo?msg=startup', port: 8080 } },
      };
      const hooks: Readonly<Record<string, Json>> = {
        exec: {
          postStart: {
            exec: { command: ['sh', '-c', `curl http://${ip}:8080/echo?msg=poststart-exec`] },
          },
          preStop: {
            exec: { command: ['sh', '-c', `curl http://${ip}:8080/echo?msg=prestop-exec`] },
          },
        },
        http: {
          postStart: {
            httpGet: {
              path: `/dial?host=${ip}&port=8080&request=echo%3Fmsg%3Dpoststart-http`,
              port: 8080,
            },
          },
          preStop: {
            httpGet: {
              path: `/dial?host=${ip}&port=8080&request=echo%3Fmsg%3Dprestop-http`,
              port: 8080,
            },
          },
        },
      };
      bench.create(
        ...Object.entries(hooks).map(([name, lifecycle]) =>
          podOf(
            `hook-${name}`,
            { test: { args: ['pause'], lifecycle } },
            { initContainers: [sidecar] },
          ),
        ),
      );
      for (const name of Object.keys(hooks)) bench.ready(`hook-${name}`);
      for (const name of Object.keys(hooks))
        bench.until(() => bench.logs('handler'), new RegExp(`GET /echo\\?msg=poststart-${name}`));
      bench.kubectl('delete pod hook-exec hook-http --grace-period=15');
      for (const name of Object.keys(hooks))
        bench.until(
          () => bench.logs('handler'),
          new RegExp(`GET /echo\\?msg=prestop-${name}`),
          30_000,
        );
    });

    it('PreStop should call prestop when killing a pod', () => {
      bench.create(
        podOf('server', { test: { args: ['nettest'], ports: [{ containerPort: 8080 }] } }),
      );
      bench.ready('server');

      const ip = bench.value('pod server', '.status.podIP');
      bench.create(
        podOf('tester', {
          test: {
            image: busybox,
            command: ['sleep', '600'],
            lifecycle: {
              preStop: {
                exec: {
                  command: [
                    'wget',
                    '-O-',
                    '--post-data={"Source":"prestop"}',
                    `http://${ip}:8080/write`,
                  ],
                },
              },
            },
          },
        }),
      );
      bench.ready('tester');
      bench.kubectl('delete pod tester --wait=false');
      bench.until(
        () =>
          bench.kubectl('get --raw /api/v1/namespaces/default/pods/server:8080/proxy/read').text,
        /"Received":\{"prestop":1\}/,
      );
    });

    it('probes: liveness by exec, HTTP, gRPC and TCP restarts only on failure; readiness comes late or never', () => {
      const probe = (handler: Json, more: Json = {}): Json => ({
        livenessProbe: { ...handler, initialDelaySeconds: 15, failureThreshold: 1, ...more },
      });
      const http = (path: string, port: number): Json => ({ httpGet: { path, port } });
      const script = (then: string): Json => shell(`echo ok >/tmp/health; ${then}`);
      const exec = { exec: { command: ['cat', '/tmp/health'] } };
      const pods: Readonly<Record<string, Json>> = {
        'dies-exec': { ...script('sleep 10; rm -rf /tmp/health; sleep 600'), ...probe(exec) },
        'dies-http': { args: ['liveness'], ...probe(http('/healthz', 8080)) },
        'dies-grpc': {
          args: ['grpc-health-checking', '--delay-unhealthy-sec', '10'],
          ...probe({ grpc: { port: 5000 } }),
        },
        'lives-exec': { ...script('sleep 600'), ...probe(exec) },
        'lives-tcp': { args: ['liveness'], ...probe({ tcpSocket: { port: 8080 } }) },
        'lives-http': {
          args: ['test-webserver'],
          ...probe(http('/', 80), { failureThreshold: 5 }),
        },
        'lives-grpc': { args: ['grpc-health-checking'], ...probe({ grpc: { port: 5000 } }) },
        'ready-late': {
          args: ['test-webserver'],
          readinessProbe: { ...http('/', 80), initialDelaySeconds: 15 },
        },
        'ready-never': {
          args: ['test-webserver'],
          readinessProbe: { exec: { command: ['/bin/false'] }, initialDelaySeconds: 15 },
        },
      };
      bench.create(
        ...Object.entries(pods).map(([name, container]) =>
          podOf(name, { test: container }, { restartPolicy: 'Always' }),
        ),
      );

      const restarts = (name: string): string =>
        bench.value(`pod ${name}`, '.status.containerStatuses[0].restartCount');
      const ready = (name: string): string =>
        bench.value(`pod ${name}`, '.status.conditions[?(@.type=="Ready")].status');
      bench.ready('ready-late');

      const started = bench.value(
        'pod ready-late',
        '.status.containerStatuses[0].state.running.startedAt',
      );
      expect(
        Date.parse(
          bench.value(
            'pod ready-late',
            '.status.conditions[?(@.type=="Ready")].lastTransitionTime',
          ),
        ) - Date.parse(started),
      ).toBeGreaterThanOrEqual(15_000);
      for (const name of ['dies-exec', 'dies-http', 'dies-grpc'])
        bench.until(() => restarts(name), /^[1-9]/, 240_000);
      let last = 0;
      bench.until(
        () => {
          const now = Number(restarts('dies-http'));
          expect(now).toBeGreaterThanOrEqual(last);
          last = now;
          return String(now);
        },
        /^[5-9]/,
        900_000,
      );
      for (const name of [
        'lives-exec',
        'lives-tcp',
        'lives-http',
        'lives-grpc',
        'ready-late',
        'ready-never',
      ])
        expect(`${name} ${restarts(name)}`).toBe(`${name} 0`);
      expect(ready('ready-never')).toBe('False');
      bench.kubectl(
        `delete pod ${Object.keys(pods).join(' ')} --wait=false --grace-period=0 --force`,
      );
    });
  });
}
