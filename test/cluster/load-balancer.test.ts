// Tests MetalLB on a cluster where only some nodes run its speaker.
import { expect, it } from 'vitest';
import { loadBalancer, loadBalancerKinds } from '#api/add-ons/load-balancer.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

it('only a node with a speaker answers for an address, and a flag without effect is logged', () => {
  const { sh, apply, pass, until } = laptopOf(
    createCluster('default', { seed: 1, nodes: 2 }).world,
  );
  pass(30);
  for (const manifest of [loadBalancerKinds, loadBalancer]) {
    apply(manifest);
    pass(2);
  }

  sh(
    'kubectl run web --image=nginx; for n in 1 2 3 4 5 6; do kubectl expose pod web --name=s$n --port=80 --type=LoadBalancer; done',
  );

  const served =
    'for ip in $(kubectl get services -o jsonpath={..ingress[0].ip}); do curl -s -m 1 $ip; done | grep -c "<title>"';
  until(served, /^6\n/, 60);

  const spec = {
    nodeSelector: { 'kubernetes.io/hostname': 'w1-k8s' },
    containers: [{ name: 'speaker', args: ['--lb-class=a'] }],
  };
  sh(
    `kubectl patch daemonset speaker -n metallb-system -p '${JSON.stringify({ spec: { template: { spec } } })}'; sleep 20`,
  );
  expect(sh(served)).toBe('6\n');
  expect(sh('kubectl logs -n metallb-system daemonset/speaker')).toContain(
    'does not simulate these settings of MetalLB: --lb-class.',
  );
});
