// The add-ons that courses enable, as manifests for kubectl.
import { ingressOnFreePorts } from '#api/add-ons/ingress.ts';
import { loadBalancer, loadBalancerKinds } from '#api/add-ons/load-balancer.ts';
import { metrics } from '#api/add-ons/metrics.ts';
import { storage } from '#api/add-ons/storage.ts';

const hostPorts = '[{containerPort: 80, hostPort: 80}, {containerPort: 443, hostPort: 443}]';

/**
 * The controller binds ports 80 and 443 on `node`, so that it is reachable at `minikube ip`. It
 * leaves the usual node ports free for the user.
 */
const ingressOn = (node: string, ip: string): string =>
  ingressOnFreePorts
    .replace(/^( +)serviceAccountName: .*/m, `$&\n$1nodeName: ${node}`)
    .replace(
      /^( +)args: (.*), --publish-service=.*\]/m,
      `$1ports: ${hostPorts}\n$1args: $2, --publish-status-address=${ip}]`,
    );

export interface Addon {
  readonly manifest: (node: string, ip: string) => string;
  /** The CustomResourceDefinitions that `manifest` needs. */
  readonly kinds?: string;
  /** The `kubectl get` arguments that detect the add-on. */
  readonly sign: string;
}

export const addons: ReadonlyMap<string, Addon> = new Map([
  ['ingress', { manifest: ingressOn, sign: 'ingressclass nginx' }],
  [
    'metallb',
    { manifest: () => loadBalancer, kinds: loadBalancerKinds, sign: 'namespace metallb-system' },
  ],
  ['metrics-server', { manifest: () => metrics, sign: 'apiservice v1beta1.metrics.k8s.io' }],
  ['storage-provisioner', { manifest: () => storage, sign: 'storageclass local-path' }],
]);
