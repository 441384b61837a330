// Detects a cluster's add-ons from its stored objects.
import type { Application } from './application.ts';

const runs = ({ workloads }: Application, image: RegExp): boolean =>
  workloads.some(({ spec }) =>
    spec.containers.some((container) => image.test(container.image ?? '')),
  );

const isOn = ({ catalog }: Application, provider: RegExp): boolean =>
  catalog.list('Node').some(({ object }) => provider.test(object.spec?.providerID ?? ''));

/**
 * Whether the network plugin enforces NetworkPolicies. In a real cluster we may not see the plugin,
 * and then assume that it does.
 */
export const enforcesPolicies = (app: Application): boolean =>
  !app.catalog.knows('APIService') || runs(app, /calico|cilium/);

/** Whether a cloud or MetalLB assigns external addresses to Services of type LoadBalancer. */
export const givesAddresses = (app: Application): boolean =>
  !app.catalog.knows('APIService') || isOn(app, /./) || runs(app, /metallb/);

/** Whether an ingress controller runs outside the cluster, as Google's does. */
export const servesIngresses = (app: Application): boolean => isOn(app, /^gce:/);
