// The add-ons that the page offers, minikube enables and an equipped cluster starts with. Each
// manifest is defined once, in this folder.
import { ingress } from './ingress.ts';
import { loadBalancer, loadBalancerKinds } from './load-balancer.ts';
import { metrics } from './metrics.ts';
import { standardStorage, storage } from './storage.ts';

export type AddOn = 'ingress' | 'metrics' | 'storage' | 'standard-storage' | 'load-balancer';

/**
 * `kinds` must be applied first, because kubectl has to discover a kind before it can read an
 * object of that kind.
 */
export const addOns: Readonly<
  Record<AddOn, { readonly manifest: string; readonly kinds?: string }>
> = {
  ingress: { manifest: ingress },
  metrics: { manifest: metrics },
  storage: { manifest: storage },
  'standard-storage': { manifest: standardStorage },
  'load-balancer': { manifest: loadBalancer, kinds: loadBalancerKinds },
};
