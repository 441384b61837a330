// Tests pods that people copy from tutorials and charts, and the commands that they run in them.
import { beforeAll, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { sh, ask, pass, apply, until } = laptopOf(createCluster('default', { seed: 1 }).world);

let count = 0;

/** Starts a pod that is never restarted, and returns its name. */
function start(container: object, volumes: readonly object[] = []): string {
  const name = `pod-${++count}`;
  const spec = { restartPolicy: 'Never', containers: [{ name: 'c', ...container }], volumes };
  expect(
    apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec })),
  ).toContain('created');
  pass(30);
  return name;
}

const statusOf = (pod: string) =>
  sh(`kubectl get pod ${pod} --no-headers`).split(/\s+/).slice(1, 3).join(' ');
const inBox = (script: string) => ask(`kubectl exec -i box -- sh <<'EOF'\n${script}\nEOF\n`);

beforeAll(() => {
  pass(40);
  sh('kubectl run box --image=busybox -- sleep 9999 && kubectl wait --for=condition=Ready pod/box');
});

it.each([
  ['import time; print("a; b"); time.sleep(3600)', '1/1 Running', /^a; b\n$/],
  ['import sys\nsys.exit(3)', '0/1 Error', /^$/],
  ['print(6 * 7)', '0/1 Completed', /^42\n$/],
  ['from app import main; main()', '0/1 Completed', /^stand-in: /],
])('python -c %j is %s', (code, status, log) => {
  const pod = start({ image: 'python:3.12', args: ['python', '-c', code] });
  expect(statusOf(pod)).toBe(status);
  expect(sh(`kubectl logs ${pod}`)).toMatch(log);
});

const hardened = { runAsUser: 1000, readOnlyRootFilesystem: true };
it.each([
  [
    'nginx',
    { runAsUser: 1000 },
    [],
    'mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)',
  ],
  [
    'nginx',
    { readOnlyRootFilesystem: true },
    [],
    'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)',
  ],
  [
    'nginx',
    hardened,
    ['/var/cache/nginx'],
    'open() "/run/nginx.pid" failed (30: Read-only file system)',
  ],
  ['nginx', hardened, ['/var/cache/nginx', '/var/run'], 'ready for start up'],
  ['nginxinc/nginx-unprivileged', { runAsUser: 1000 }, [], 'ready for start up'],
  [
    'nginxinc/nginx-unprivileged',
    hardened,
    [],
    'mkdir() "/tmp/proxy_temp" failed (30: Read-only file system)',
  ],
  ['nginxinc/nginx-unprivileged', hardened, ['/tmp'], 'ready for start up'],
])('%s with %j and volumes at %j logs %s', (image, securityContext, paths, log) => {
  const volumeMounts = paths.map((mountPath, at) => ({ name: `v${at}`, mountPath }));
  const pod = start(
    { image, securityContext, volumeMounts },
    volumeMounts.map(({ name }) => ({ name, emptyDir: {} })),
  );
  expect(sh(`kubectl logs ${pod}`)).toContain(log);
  expect(statusOf(pod)).toBe(log.includes('failed') ? '0/1 Error' : '1/1 Running');
});

it("an ordinary user cannot write to the system's folders of an image that is made for root", () => {
  const script =
    'touch /a; for f in /etc/passwd /usr/a /tmp/a /etc/mine/a; do touch $f && echo $f; done';
  const volumeMounts = [{ name: 'v', mountPath: '/etc/mine' }];
  const container = {
    image: 'busybox',
    securityContext: { runAsUser: 1000 },
    command: ['sh', '-c', script],
    volumeMounts,
  };
  const log = sh(`kubectl logs ${start(container, [{ name: 'v', emptyDir: {} }])}`);
  const refusals = ['/a', '/etc/passwd', '/usr/a'].map(
    (path) => `touch: ${path}: Permission denied\n`,
  );
  expect(log).toBe(`${refusals.join('')}/tmp/a\n/etc/mine/a\n`);
});

it('etcd passes the gRPC probe of the documentation', () => {
  const command =
    'etcd --data-dir /var/lib/etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://127.0.0.1:2379';
  const pod = start({
    image: 'registry.k8s.io/etcd:3.5.1-0',
    command: command.split(' '),
    readinessProbe: { grpc: { port: 2379 } },
  });
  expect(statusOf(pod)).toBe('1/1 Running');
});

it('exec finds the programs that the probes and hooks of an unknown image name, and no others', () => {
  const pod = start({
    image: 'cassandra:4.1',
    readinessProbe: { exec: { command: ['/opt/bin/ready'] } },
    lifecycle: { preStop: { exec: { command: ['/bin/sh', '-c', 'nodetool drain'] } } },
  });
  for (const command of ['nodetool status', 'sh -c "nodetool status"', '/opt/bin/ready'])
    expect(ask(`kubectl exec ${pod} -- ${command} 2>&1; echo $?`)).toMatch(/^stand-in: .*\n0\n$/);
  for (const command of ['drain', 'sh -c drain'])
    expect(ask(`kubectl exec ${pod} -- ${command}`)).toContain('not found');
});

it.each([
  ['registry.k8s.io/coredns/coredns:v1.11.1', 'Successfully pulled'],
  ['registry.k8s.io/kube-proxy:v1.28.4', 'Successfully pulled'],
  ['nginx:lates', 'not found'],
])('the pull of %s says %s', (image, text) =>
  expect(sh(`kubectl events --for pod/${start({ image, command: ['true'] })}`)).toContain(text),
);

it('the pause image has no shell', () =>
  expect(ask(`kubectl exec ${start({ image: 'registry.k8s.io/pause:3.10' })} -- sh`)).toContain(
    '"sh": executable file not found in $PATH',
  ));

it.each([
  ['curl --proxy 60 kubernetes', '--proxy'],
  ['ls --sort size', '--sort'],
  ['xargs -P 4 echo', '-P'],
  ['find / -maxdepth 1', '-maxdepth'],
  ['read -n 1 key', '-n'],
])('%s is refused', (line, option) =>
  expect(inBox(`${line}; echo $?`)).toMatch(
    new RegExp(`^.*: Terrarium does not simulate the option ${option}\\..*\n2\n$`),
  ),
);

it('curl retries, for at most --retry-max-time', () =>
  expect(
    inBox(
      'curl --retry 9 --retry-connrefused --retry-delay 2 --retry-max-time 5 localhost:81 2>&1 | grep -c "(7)"',
    ),
  ).toBe('4\n'));

it('/proc/meminfo agrees with free', () =>
  expect(
    inBox("awk '/^MemTotal:/ { print $2 }' /proc/meminfo; free | awk '/^Mem:/ { print $2 }'"),
  ).toMatch(/^(\d{6,})\n\1\n$/));

it('truncate cuts a file, extends it, and frees its space', () => {
  expect(
    inBox(
      'echo hello > /tmp/t; truncate -s 2 /tmp/t; cat /tmp/t; truncate -s 1K /tmp/t; wc -c < /tmp/t',
    ),
  ).toBe('he1024\n');
  expect(
    inBox(
      'fallocate -l 1G /tmp/u; truncate -s 8M /tmp/u; du /tmp/u; truncate -s 0 /tmp/u; du /tmp/u',
    ),
  ).toBe('8192\t/tmp/u\n0\t/tmp/u\n');
});

it("another vendor's build of a known server listens on its usual port", () => {
  const name = start({ image: 'cimg/postgres:16.4', restartPolicy: 'Always' });
  expect(sh(`kubectl exec ${name} -- sh -c 'nc -z localhost 5432 && echo open'`)).toMatch(
    /open\n$/,
  );
});

it.each([
  { image: 'busybox', args: ['sh', '-c', 'tail /dev/zero'] },
  { image: 'vish/stress', args: ['-mem-total', '150Mi'] },
])('$args is killed at its memory limit', (container) => {
  const pod = start({ ...container, resources: { limits: { memory: '100Mi' } } });
  expect(statusOf(pod)).toBe('0/1 OOMKilled');
  expect(sh(`ssh $(kubectl get pod ${pod} -o jsonpath={.spec.nodeName}) dmesg`)).toMatch(
    /\] Memory cgroup out of memory: Killed process/,
  );
});

it.each([
  ['httpd', 'httpd', /^Server version: Apache\/2\.4/],
  ['wordpress', 'php', /^PHP 8\./],
])('%s has %s -v', (image, program, text) =>
  expect(sh(`kubectl logs ${start({ image, command: [program, '-v'] })}`)).toMatch(text),
);

it("nginx's entry point runs the pod's arguments", () =>
  expect(
    sh(
      `kubectl logs ${start({ image: 'nginx', args: ['/bin/sh', '-c', 'echo mine; sleep 999'] })}`,
    ),
  ).toBe('mine\n'));

it('a container starts in its workingDir, and a volume in memory gets full', () => {
  const container = {
    image: 'busybox',
    args: ['sleep', '999'],
    workingDir: '/m',
    volumeMounts: [{ name: 'm', mountPath: '/m' }],
  };
  const pod = start(container, [{ name: 'm', emptyDir: { medium: 'Memory', sizeLimit: '10Mi' } }]);
  const write = (file: string) =>
    ask(`kubectl exec ${pod} -- dd if=/dev/zero of=${file} bs=1M count=6`);
  expect(write('a')).toContain('6+0 records out');
  expect(write('b')).toContain('No space left on device');
  expect(sh(`kubectl exec ${pod} -- du -sh /m`)).toBe('10.0M\t/m\n');
});

it('Redis reports its configuration in bytes', () => {
  const pod = start({ image: 'redis', args: ['--maxmemory', '2mb'] });
  expect(sh(`kubectl exec ${pod} -- redis-cli config get maxmemory`)).toBe('maxmemory\n2097152\n');
});

it('exec into a crashing container says that it is not there', () => {
  sh('kubectl run crash --image=busybox -- false');
  until('kubectl get pod crash', /CrashLoopBackOff/);
  expect(ask('kubectl exec crash -- ls')).toBe(
    'error: Internal error occurred: unable to upgrade connection: container not found ("crash")\n',
  );
});

it.each([
  ['echo $HOME; pwd', '/root\n/\n'],
  ['timeout -s 15 1 sleep 5; echo $?; timeout -k 1 5 echo done', '124\ndone\n'],
  ["echo a.b:c | tr '.:' '--'", 'a-b-c\n'],
  ['echo -n abc | md5sum', '900150983cd24fb0d6963f7d28e17f72  -\n'],
  [
    'cd /tmp; echo a > a; echo b > b; diff a a && diff a b; echo $?',
    '--- a\n+++ b\n@@ -1 +1 @@\n-a\n+b\n1\n',
  ],
  [
    'mkdir /www; echo hi > /www/index.html; httpd -p 8080 -h /www; sleep 1; wget -qO- localhost:8080',
    'hi\n',
  ],
  [
    'nslookup kubernetes.default',
    'Name:\tkubernetes.default.svc.cluster.local\nAddress: 10.96.0.1\n',
  ],
  [
    'host kubernetes; host no-such',
    'kubernetes.default.svc.cluster.local has address 10.96.0.1\nHost no-such not found: 3(NXDOMAIN)\n',
  ],
  [
    'curl -sS https://localhost:8080',
    'curl: (35) TLS connect error: error:0A00010B:SSL routines::wrong version number',
  ],
  [
    'dig +search kubernetes',
    'status: NOERROR\n\n;; QUESTION SECTION:\n;kubernetes.default.svc.cluster.local.\tIN\tA\n',
  ],
])('%s', (script, output) => expect(inBox(script)).toContain(output));

it('timeout ends the program that it started', () => {
  const running = () => ask('ps | grep -c kubect[l]');
  const before = running();
  expect(ask('timeout 1 kubectl get pod box -w; echo status=$?')).toContain('status=124');
  pass(1);
  expect(running()).toBe(before);
});

it('python says under exec that it cannot run the code', () => {
  const pod = start({ image: 'python:3.12', args: ['sleep', '999'] });
  expect(ask(`kubectl exec ${pod} -- python -c 'import os; os.abort()'`)).toMatch(
    /^python: Terrarium does not simulate .*\n.*exit code 1\n$/,
  );
});

it("curl's image runs a command, and fetches any other argument", () => {
  expect(statusOf(start({ image: 'curlimages/curl', args: ['sleep', '999'] }))).toBe('1/1 Running');
  expect(sh(`kubectl logs ${start({ image: 'curlimages/curl', args: ['nginx'] })}`)).toContain(
    'Could not resolve host: nginx',
  );
});

it('a memory limit counts the children of the main process, and what exec starts', () => {
  const limited = (script: string) =>
    start({
      image: 'polinux/stress',
      command: ['sh', '-c', script],
      resources: { limits: { memory: '100Mi' } },
    });
  expect(statusOf(limited('stress -m 2 --vm-bytes 60M; echo done'))).toBe('0/1 OOMKilled');

  const pod = limited('sleep 999');
  sh(`kubectl exec ${pod} -- stress -m 1 --vm-bytes 60M -t 3`);
  expect(ask(`kubectl exec ${pod} -- stress -m 1 --vm-bytes 200M`)).toContain('exit code 137');
  until(`kubectl get pod ${pod}`, /OOMKilled/);
});

it('a busy loop uses the processor up to its limit', () => {
  const pod = start({
    image: 'busybox',
    args: ['sh', '-c', 'while true; do :; done'],
    resources: { limits: { cpu: '250m' } },
  });
  const metrics = `kubectl get --raw /api/v1/nodes/$(kubectl get pod ${pod} -o jsonpath={.spec.nodeName})/proxy/metrics/resource`;
  const seconds = () => Number(sh(`${metrics} | awk '/^container_cpu.*"${pod}"/ { print $2 }'`));
  const before = seconds();
  pass(8);
  expect(seconds() - before).toBeCloseTo(2, 0);
  sh(`kubectl delete pod ${pod} --force`);
});

it('attach to a terminal delivers errors on its one stream', () => {
  const pod = start({
    image: 'busybox',
    stdin: true,
    tty: true,
    args: ['sh', '-c', 'sleep 33; echo wrong >&2'],
  });
  expect(ask(`sleep 9 | kubectl attach -i ${pod} 2>/dev/null`)).toContain('wrong');
});

it.each([
  [{}, 'a80425fb', 'a80425fb'],
  [{ capabilities: { add: ['NET_ADMIN', 'SYS_TIME'] } }, 'aa0435fb', 'aa0435fb'],
  [{ capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } }, '400', '400'],
  [{ capabilities: { drop: ['ALL'] } }, '0', '0'],
  [{ runAsUser: 1000 }, '0', 'a80425fb'],
  [{ privileged: true }, '1ffffffffff', '1ffffffffff'],
])('/proc/1/status shows the capabilities of %j', (securityContext, effective, bounding) => {
  const args = ['grep', '-E', 'Cap(Eff|Bnd)', '/proc/1/status'];
  expect(sh(`kubectl logs ${start({ image: 'busybox', args, securityContext })}`)).toBe(
    `CapEff:\t${effective.padStart(16, '0')}\nCapBnd:\t${bounding.padStart(16, '0')}\n`,
  );
});

it('ls shows the setuid, setgid and sticky bits', () => {
  const script = 'touch /tmp/m; for m in 4755 2664 1777; do chmod $m /tmp/m; ls -l /tmp/m; done';
  expect(inBox(script).match(/^\S+/gm)).toEqual(['-rwsr-xr-x', '-rw-rwSr--', '-rwxrwxrwt']);
});

it('kubectl edit runs a scripted editor', () => {
  sh('kubectl create configmap edited --from-literal=a=old');
  expect(ask('KUBE_EDITOR="sed -i s/old/new/" kubectl edit cm edited')).toContain('edited edited');
  expect(sh('kubectl get cm edited -o jsonpath={.data.a}')).toBe('new');
  expect(ask('KUBE_EDITOR=false kubectl edit cm edited')).toContain('problem with the editor');
});

it("an unknown image as a volume doesn't fail the pod", () => {
  const volumeMounts = [{ name: 'v', mountPath: '/v' }];
  const volumes = [{ name: 'v', image: { reference: 'example.com/data:1' } }];
  expect(statusOf(start({ image: 'nginx', volumeMounts }, volumes))).toBe('1/1 Running');
});

it('kubectl runs an executable script in the PATH as a plugin', () => {
  const kubectl = 'PATH=/usr/local/bin kubectl';
  const file = '/usr/local/bin/kubectl-say-it_back';
  sh(`printf '#!/bin/sh\\necho "$2"; exit 3\\n' > ${file}`);
  expect(ask(`${kubectl} plugin list`)).toContain('but it is not executable');
  expect(ask(`${kubectl} say it-back`)).toContain('unknown command "say"');
  sh(`chmod +x ${file}`);
  expect(sh(`${kubectl} plugin list`)).toContain(file);
  expect(sh(`${kubectl} say it-back a "b c"; echo $?`)).toBe('b c\n3\n');
});

it('every visible process has a status file', () =>
  expect(inBox('grep CapEff /proc/$$/status')).toBe('CapEff:\t00000000a80425fb\n'));

it.each([
  ['debian', 'sh', 'a\tb\n-e c\n'],
  ['debian', 'bash', 'a\\tb\nc\n'],
  ['busybox', 'sh', 'a\\tb\nc\n'],
])("echo in %s's %s prints %j", (image, shell, output) => {
  const pod = start({ image, command: [shell, '-c', 'echo "a\\tb"; echo -e c'] });
  expect(sh(`kubectl logs ${pod}`)).toBe(output);
});

it('wget --spider says that the page exists', () => {
  const ip = sh(`kubectl get pod ${start({ image: 'nginx' })} -o jsonpath={.status.podIP}`);
  expect(inBox(`wget --spider ${ip}`)).toContain('remote file exists');
});

it("a kubeconfig that is named by a relative path stores its files' paths relative to itself", () => {
  sh('kubectl config --kubeconfig=demo set-cluster a --certificate-authority=ca.crt');
  expect(sh('cat demo')).toContain('certificate-authority: ca.crt');
});

it("cp and mv give a new file its source's mode", () =>
  expect(inBox('cd /tmp; touch x; chmod 750 x; cp x y; mv x z; stat -c %a y z')).toBe(
    '750\n750\n',
  ));

it("only a pod with hostIPC shares the node's /dev/shm", () => {
  sh("ssh w1-k8s 'mkdir -p /dev/shm; echo shared > /dev/shm/note'");

  const read = (hostIPC: boolean) => {
    const overrides = JSON.stringify({ spec: { hostIPC, nodeName: 'w1-k8s' } });
    const pod = `ipc-${hostIPC}`;
    sh(`kubectl run ${pod} --image=nginx --overrides='${overrides}'`);
    sh(`kubectl wait --for=condition=Ready pod/${pod}`);
    return ask(`kubectl exec ${pod} -- cat /dev/shm/note`);
  };

  expect(read(true)).toBe('shared\n');
  expect(read(false)).toContain('No such file');
});

it("resizing a pod's own limit reaches the containers that inherit it", () => {
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: whole}, spec: {
    resources: {requests: {cpu: 200m, memory: 200Mi}, limits: {cpu: 200m, memory: 200Mi}},
    containers: [{name: a, image: redis, resources: {limits: {cpu: 100m}}},
      {name: b, image: nginx, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]}}`);
  sh('kubectl wait --for=condition=Ready pod/whole');

  const resize = (amounts: object) =>
    ask(
      `kubectl patch pod whole --subresource resize -p '${JSON.stringify({ spec: { resources: { requests: amounts, limits: amounts } } })}'`,
    );
  const cgroup = (container: string, file: string) =>
    sh(`kubectl exec whole -c ${container} -- cat /sys/fs/cgroup/${file}`);
  expect(resize({ cpu: '300m', memory: '256Mi' })).toBe('pod/whole patched\n');
  pass(30);
  expect([cgroup('a', 'cpu.max'), cgroup('b', 'cpu.max'), cgroup('a', 'memory.max')]).toEqual([
    '10000 100000\n',
    '30000 100000\n',
    `${256 * 2 ** 20}\n`,
  ]);
  expect(sh('kubectl get pod whole -o jsonpath={.status.containerStatuses[*].restartCount}')).toBe(
    '0 1',
  );
  expect(resize({ memory: '100Mi' })).toContain('does not simulate');
});
