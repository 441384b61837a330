// Tests common edits to CoreDNS's ConfigMap, and their effects.
import { beforeAll, expect, it } from 'vitest';
import { type Laptop, laptopOf } from '../testing/laptop.ts';
import { startCluster } from '../testing/manifests.ts';

let laptop: Laptop;
let original: string;
const logs = 'kubectl logs -n kube-system -l k8s-app=kube-dns --tail=5';
const inBox = (line: string): string => laptop.ask(`kubectl exec box -- ${line}`);

/** Gives the kubelet and the reload plugin time to pick up the change. */
function configure(Corefile: string): void {
  laptop.apply(
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'coredns', namespace: 'kube-system' },
      data: { Corefile },
    }),
  );
  laptop.pass(125);
}

beforeAll(() => {
  laptop = laptopOf(startCluster({ nodes: 1 }));
  laptop.sh(
    'kubectl run box --image=busybox -- sleep 9999 && kubectl wait --for=condition=Ready pod/box',
  );
  original = laptop.sh('kubectl get configmap -n kube-system coredns -o jsonpath={.data.Corefile}');
});

it('reloads, rewrites, and serves a second block', () => {
  expect(inBox('nslookup api.example')).toContain('NXDOMAIN');

  const second = 'corp:53 {\n hosts {\n 10.9.8.7 db.corp\n }\n template ANY ANY\n}\n';
  configure(
    original.replace(
      'ready\n',
      'ready\n rewrite name api.example kubernetes.default.svc.cluster.local\n',
    ) + second,
  );
  expect(laptop.sh(logs)).toMatch(
    /\[WARNING\] Terrarium does not simulate the plugin template\..*\n\[INFO\] Reloading complete/,
  );
  expect(inBox('nslookup api.example')).toContain('Address: 10.96.0.1\n');
  expect(inBox('nslookup db.corp')).toContain('Address: 10.9.8.7\n');
  expect(inBox('nslookup other.corp')).toContain("can't find other.corp: SERVFAIL");
});

it('nslookup, dig and host ask the server that they are given', () => {
  expect(laptop.sh('ssh w1-k8s nslookup db.corp 10.96.0.10')).toMatch(
    /^Server:\t\t10\.96\.0\.10\n[^]*Address: 10\.9\.8\.7\n/,
  );
  expect(inBox('dig +short db.corp @kube-dns.kube-system')).toBe('10.9.8.7\n');
  for (const line of [
    'nslookup db.corp 127.0.0.1',
    'dig db.corp @127.0.0.1',
    'host db.corp 127.0.0.1',
  ])
    expect(inBox(line)).toContain('no servers could be reached');
});

it('keeps its configuration when the new one is wrong', () => {
  configure(original.replace('ready', 'reddy'));
  expect(laptop.sh(logs)).toMatch(
    /Corefile changed but reload failed: starting with listener file descriptors: \/etc\/coredns\/Corefile:6 - .*Unknown directive 'reddy'/,
  );
  expect(inBox('nslookup db.corp')).toContain('Address: 10.9.8.7\n');
});

it('survives a loop without the loop plugin, and crashes with it', () => {
  const looping = original.replace('/etc/resolv.conf', '127.0.0.1');
  configure(looping.replace('loop\n', '\n'));
  expect(inBox('nslookup example.org.')).toContain('REFUSED');
  configure(looping);
  expect(laptop.sh(logs)).toMatch(
    /\[FATAL\] plugin\/loop: Loop \(127\.0\.0\.1:\d+ -> :53\) detected for zone "\."/,
  );
  laptop.until('kubectl get pods -n kube-system -l k8s-app=kube-dns', /CrashLoopBackOff/);
});
