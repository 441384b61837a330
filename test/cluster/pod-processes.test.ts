// Tests what a pod's processes can see of each other and of their node.
import { beforeAll, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { sh, ask, pass, apply } = laptopOf(createCluster('default', { seed: 1 }).world);
const restarts = (pod: string) =>
  sh(`sleep 5; kubectl get pod ${pod} -o jsonpath='{.status.containerStatuses[*].restartCount}'`);

beforeAll(() => {
  pass(40);

  const containers = [
    {
      name: 'shell',
      image: 'busybox',
      command: ['sleep', '9999'],
      securityContext: { runAsUser: 1000 },
    },
    { name: 'web', image: 'nginx' },
  ];
  for (const [name, more] of Object.entries({
    apart: {},
    shared: { shareProcessNamespace: true },
    host: { hostPID: true },
  }))
    apply(
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
        spec: { containers, ...more },
      }),
    );
  sh('kubectl wait --for=condition=Ready pods --all');
});

it('ps shows the container, the pod or the node', () => {
  const ps = (pod: string) => sh(`kubectl exec ${pod} -c shell -- ps`);
  expect(ps('apart')).toMatch(/^ +1 +0 1000 .* sleep 9999$/m);
  expect(ps('apart')).not.toMatch(/nginx|pause/);
  expect(ps('shared')).toMatch(/^ +1 .*pause$[^]*nginx/m);
  expect(ps('shared')).not.toContain('kubelet');
  expect(ps('host')).toContain('kubelet');
});

it('PID 1 gets only the signals that it handles', () => {
  sh(
    'kubectl exec apart -c web -- kill -9 1; kubectl exec apart -c web -- kill -0 1; kubectl exec apart -c shell -- kill 1',
  );
  expect(restarts('apart')).toBe('0 0');
  ask('kubectl exec apart -c web -- kill 1');
  expect(restarts('apart')).toBe('0 1');
});

it('root may signal another container of a shared namespace, and another user may not', () => {
  expect(ask(`kubectl exec shared -c shell -- sh -c 'kill $(pidof nginx)'`)).toContain(
    'Operation not permitted',
  );
  sh('kubectl exec shared -c web -- pkill sleep');
  expect(restarts('shared')).toBe('1 0');
});

it('free and nproc report the node', () => {
  expect(sh(`kubectl exec apart -c shell -- sh -c 'nproc; free -m'`)).toMatch(
    /^4\n.*\nMem: +8192 /,
  );
});

const debugState = (pod: string) =>
  sh(
    `sleep 10; kubectl get pod ${pod} -o jsonpath='{.status.ephemeralContainerStatuses[0].state}'`,
  );

it('debug --target joins the processes of a container, and ends with it', () => {
  expect(ask('kubectl debug apart --image=busybox --target=none')).toContain(
    'targetContainerName: Not found: "none"',
  );
  sh('kubectl debug apart --image=busybox --target=web -c debug -- sleep 999; sleep 10');
  expect(sh('kubectl exec apart -c debug -- ps')).toMatch(/^ +1 .* nginx$/m);
  sh('kubectl exec apart -c web -- kill 1; sleep 2');
  expect(debugState('apart')).toContain('"exitCode":137');
});

it('a container that does not start has an empty log, cannot be a target, and is still restarted', () => {
  expect(
    sh('kubectl run broken --image=busybox -- missing >/dev/null; sleep 10; kubectl logs broken'),
  ).toBe('');
  sh('kubectl debug broken --image=busybox --target=broken');
  expect(debugState('broken')).toContain('invalid target container');

  const before = restarts('broken');
  pass(45);
  expect(restarts('broken')).not.toBe(before);
});

it('a pod that is stuck in an init container can be debugged', () => {
  const spec = { initContainers: [{ name: 'wait', image: 'busybox', args: ['sleep', '999'] }] };
  sh(`kubectl run stuck --image=nginx --overrides='${JSON.stringify({ spec })}'; sleep 10`);
  sh('kubectl debug stuck --image=busybox --target=wait -- sleep 99');
  expect(debugState('stuck')).toContain('running');
});

const inWeb = (pod: string, script: string) =>
  ask(`kubectl exec ${pod} -c web -- sh -c '${script}'`);

it("containers share their image's files, but not their changes", () => {
  expect(inWeb('host', 'rm /etc/os-release; ls /etc')).not.toContain('os-release');
  expect(inWeb('host', 'echo more >> /etc/passwd; cat /etc/passwd')).toMatch(/^root:[^]*more\n$/);
  expect(
    inWeb(
      'host',
      'sed -i s/index.html/50x.html/ /etc/nginx/conf.d/*; nginx -s reload; curl -s localhost',
    ),
  ).toContain('An error');
  expect(inWeb('shared', 'cat /etc/os-release')).toBe(sh('ssh w1-k8s cat /etc/os-release'));
  expect(sh('for n in 1 2 3; do ssh w$n-k8s find /run/containerd; done; true')).not.toContain(
    'nginx.conf',
  );
});

it('/proc and netstat show the processes of the same namespace', () => {
  expect(inWeb('shared', 'cat /proc/$(pidof sleep)/cmdline')).toBe('sleep\u00009999\0');
  expect(inWeb('shared', 'head -1 /proc/$(pidof sleep)/root/etc/passwd')).toContain('/bin/sh');
  expect(ask(`kubectl exec shared -c shell -- sh -c 'cat /proc/$(pidof nginx)/environ'`)).toContain(
    'Permission denied',
  );
  expect(inWeb('apart', 'netstat -tlnp')).toMatch(/ 1\/nginx\n/);
  expect(sh('kubectl exec apart -c shell -- netstat -tlnp')).toMatch(/LISTEN +-\n/);
});

it('uname agrees with the Node, and chroot enters the node', () => {
  expect(sh('kubectl get nodes -o wide')).toContain(inWeb('apart', 'uname -r').trim());

  const [pod] =
    /node-debugger\S+/.exec(
      sh('kubectl debug node/w1-k8s --image=busybox -- sleep 99; sleep 10'),
    ) ?? [];
  expect(sh(`echo crictl ps | kubectl exec -i ${pod} -- chroot /host`)).toContain('kube-proxy');
  expect(sh(`echo exit | kubectl exec -it ${pod} -- chroot /host bash`)).toContain(
    'root@w1-k8s:/#',
  );
  expect(inWeb('apart', 'chroot / crictl ps')).toContain('cannot change root');
});

it.each([
  [
    'ssh w1-k8s iptables -t nat -nL KUBE-SERVICES',
    /\(2 references\)[^]*tcp  --  0.0.0.0\/0 +10.96.0.1 +\/\* .* \*\/ tcp dpt:443\n/,
  ],
  ['ssh w1-k8s iptables -L NONE', /No chain/],
  ['ssh w1-k8s crictl stats', /kube-proxy +\d+\.\d\d +[\d.]+MB/],
  [
    `ssh w1-k8s 'crictl inspect $(crictl ps -q --name kube-proxy)'`,
    /"pid": \d{3}[^]*CONTAINER_RUNNING/,
  ],
  ['ssh w1-k8s containerd --version', /^containerd .* 2\./],
  ['ssh w1-k8s df', /sda1/],
  ['kubectl run redis --image=redis -- --version; sleep 15; kubectl logs redis', /Redis server v=/],
  [
    `kubectl exec apart -c web -- sh -c 'ulimit -n; ulimit -n 4096; sh -c "ulimit -n"; ulimit -n 5000'`,
    /^1024\n4096\n.*not permitted/,
  ],
])('%s', (line, expected) => {
  expect(ask(line)).toMatch(expected);
});
