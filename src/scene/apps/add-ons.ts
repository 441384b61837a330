// Tells from the stored objects which add-ons a cluster has.
import type { Application } from './application.ts';

const runs = ({ workloads }: Application, image: RegExp): boolean =>
  workloads.some(({ spec }) =>
    spec.containers.some((container) => image.test(container.image ?? '')),
  );

const isOn = ({ catalog }: Application, provider: RegExp): boolean =>
  catalog.list('Node').some(({ object }) => provider.test(object.spec?.providerID ?? ''));

/** Of a real cluster we may not see the network plugin, and assume that it does. */
export const enforcesPolicies = (app: Application): boolean =>
  !app.catalog.knows('APIService') || runs(app, /calico|cilium/);

export const givesAddresses = (app: Application): boolean =>
  !app.catalog.knows('APIService') || isOn(app, /./) || runs(app, /metallb/);

/** Google's controller runs outside the cluster. */
export const servesIngresses = (app: Application): boolean => isOn(app, /^gce:/);
