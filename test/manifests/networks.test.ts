// Tests network add-ons: MetalLB, ingress-nginx and flannel.
import { expect, it } from 'vitest';
import { addOns } from '#api/add-ons/add-ons.ts';
import type { World } from '#kernel/world.ts';
import { sh } from '../testing/commands.ts';
import {
  applyManifest,
  applyPublished,
  describePublished,
  expectAllReady,
  startCluster,
} from '../testing/manifests.ts';

const pool = `apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: first-pool, namespace: metallb-system}
spec: {addresses: [192.168.1.240-192.168.1.250]}
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: {name: example, namespace: metallb-system}
`;

/** Exercises the ingress controller at 192.168.1.240: hosts, TLS, annotations and source ranges. */
function expectIngressToWork(world: World): void {
  const line =
    'kubectl create deployment web --image=gcr.io/google-samples/hello-app:1.0 && kubectl expose deployment web --port=8080';
  sh(
    world,
    'laptop',
    `${line} && kubectl create ingress web --class=nginx --rule="hello.example/*=web:8080" && sleep 20`,
  );
  expect(
    sh(world, 'laptop', 'kubectl get ingress web -o jsonpath={.status.loadBalancer.ingress[0].ip}'),
  ).toBe('192.168.1.240');
  expect(sh(world, 'laptop', 'curl -s -H "Host: hello.example" http://192.168.1.240/')).toMatch(
    /^Hello, world!\nVersion: 1.0.0\nHostname: web-/,
  );
  expect(sh(world, 'laptop', 'curl -si http://192.168.1.240/ | head -n 1')).toContain(
    '404 Not Found',
  );

  // A Secret that is created after the controller starts is used for its host, and no other.
  const secure = 'curl -sS --resolve safe.example:443:192.168.1.240 https://safe.example/';
  sh(
    world,
    'laptop',
    'openssl req -x509 -keyout k -out c -subj /CN=safe.example && kubectl create secret tls safe --key=k --cert=c',
  );
  sh(
    world,
    'laptop',
    'kubectl create ingress safe --class=nginx --rule="safe.example/*=web:8080,tls=safe" && sleep 1',
  );
  expect(sh(world, 'laptop', `${secure} --cacert c`)).toContain('Hello, world!');
  expect(sh(world, 'laptop', 'curl -vk https://192.168.1.240/')).toContain(
    'CN=Kubernetes Ingress Controller Fake Certificate',
  );
  expect(sh(world, 'laptop', 'curl -si -H "Host: safe.example" 192.168.1.240/a?b=c')).toMatch(
    / 308 [^]*https:\/\/safe.example\/a\?b=c\n/,
  );

  const visit = (flags = '') =>
    sh(
      world,
      'laptop',
      `sleep 2; curl -s -m 3 ${flags} -H "Host: hello.example" 192.168.1.240 || echo exit $?`,
    );
  const annotate = (name: string, text: string) =>
    sh(
      world,
      'laptop',
      `kubectl annotate --overwrite ingress ${name} nginx.ingress.kubernetes.io/${text}`,
    );
  const canary = '--annotation=nginx.ingress.kubernetes.io/canary=true';
  sh(world, 'laptop', `${line.replaceAll('web', 'next').replace('1.0', '2.0')} && sleep 20`);
  sh(
    world,
    'laptop',
    `kubectl create ingress next --class=nginx --rule="hello.example/*=next:8080" ${canary}`,
  );
  annotate('next', 'canary-by-header=Try');
  expect(visit()).toContain('Version: 1.0.0');
  expect(visit('-H "Try: always"')).toContain('Version: 2.0.0');
  expect(
    sh(world, 'laptop', 'kubectl logs -n ingress-nginx deploy/ingress-nginx-controller --tail=1'),
  ).toContain('[default-web-8080] [default-next-8080]');

  const podsSeen = (flags: string) => new Set([1, 2, 3, 4].map(() => visit(flags))).size;
  sh(world, 'laptop', 'kubectl scale deploy web --replicas=2; sleep 15');
  annotate('web', 'affinity=cookie');
  expect([podsSeen(''), podsSeen('-b jar -c jar')]).toEqual([2, 1]);
  annotate('web', 'auth-type=basic nginx.ingress.kubernetes.io/auth-secret=users');
  expect(visit()).toContain('503 Service');
  sh(
    world,
    'laptop',
    'htpasswd -bc auth foo bar && kubectl create secret generic users --from-file=auth',
  );
  expect(visit('-u foo:wrong')).toContain('401 Authorization Required');
  expect(visit('-u foo:bar')).toContain('Version: 1.0.0');
  annotate('web', 'whitelist-source-range=10.9.9.0/24');
  expect(visit()).toContain('403 Forbidden');
  annotate('web', 'limit-rps=5');
  expect(sh(world, 'laptop', 'sleep 2; kubectl describe ingress web')).toMatch(
    /NotSimulated.*does not simulate nginx\S+limit-rps/,
  );

  const allow = (range: string) =>
    sh(
      world,
      'laptop',
      `kubectl patch -n ingress-nginx svc ingress-nginx-controller -p '{"spec":{"loadBalancerSourceRanges":["${range}"]}}'`,
    );
  allow('9.9.9.9/32');
  expect(visit()).toBe('exit 28\n');
  allow('192.168.1.0/24');
  expect(visit()).toContain('403 Forbidden');
}

it('a request finds its way through the load balancer and the ingress that the page offers', () => {
  const world = startCluster();
  const { kinds = '', manifest } = addOns['load-balancer'];
  applyManifest(world, kinds);
  world.run(world.nowMs + 2000);
  applyManifest(world, manifest);
  applyManifest(
    world,
    addOns.ingress.manifest
      .replace('rules:\n', '$&  - {apiGroups: [""], resources: [events], verbs: [create, patch]}\n')
      .replace('type: NodePort', 'type: LoadBalancer')
      .replace('--watch-ingress', '--publish-service=ingress-nginx/ingress-nginx-controller, $&'),
  );
  expectAllReady(world, 'ingress-nginx', 1);
  expectIngressToWork(world);
});

describePublished('published networks', () => {
  it('a request finds its way through an address of MetalLB and an ingress', () => {
    const world = startCluster();
    // The runtime uses the first configuration in name order, so Calico's must be removed.
    sh(
      world,
      'laptop',
      'kubectl delete ds -n kube-system calico-node; for n in 1 2 3; do ssh w$n-k8s "rm /etc/cni/net.d/*"; done',
    );
    applyPublished(world, 'flannel');
    applyPublished(world, 'metallb');
    expectAllReady(world, 'metallb-system', 5);
    expectAllReady(world, 'kube-flannel', 4);
    sh(world, 'laptop', `kubectl apply -f - <<'EOF'\n${pool}EOF\n`);
    applyPublished(world, 'ingress-nginx');
    expectAllReady(world, 'ingress-nginx', 1);
    expectIngressToWork(world);

    const node = sh(
      world,
      'laptop',
      'ssh $(kubectl get pods -l app=web -o jsonpath={.items[0].spec.nodeName}) "ip route; ip addr"',
    );
    expect(node).toMatch(
      /via 10\.244\.0\.0 dev flannel\.1 onlink[^]* dev cni0 [^]*: flannel\.1: [^]*master cni0/,
    );
    // The webhook rejects a host and path that another Ingress already has.
    expect(
      sh(
        world,
        'laptop',
        'kubectl create ingress twin --class=nginx --rule="hello.example/*=web:8080" 2>&1 || true',
      ),
    ).toContain(
      'admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: host "hello.example" and path "/" is already defined in ingress default/web',
    );
  });
});
