// A pod's total requests and limits. The scheduler, the kubelet, quotas, kubectl and the picture
// all use this calculation. Source: k8s.io/component-helpers/resource.
import type { Container, PodSpec } from '../generated/core-v1.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import {
  addResources,
  maxResources,
  milliValue,
  quantityOf,
  wholeValue,
  type ResourceList,
} from '../meta/quantity.ts';

export type ResourceKind = 'requests' | 'limits';

export type ResourceSpec = Partial<
  Pick<PodSpec, 'containers' | 'initContainers' | 'resources' | 'overhead'>
>;

/** Whether an init container keeps running alongside the pod's containers. */
export const isSidecar = ({ restartPolicy }: Pick<Container, 'restartPolicy'>): boolean =>
  restartPolicy === 'Always';

/**
 * The containers' peak usage: all containers and sidecars together, or one init container plus the
 * sidecars before it. `defaults` applies to a container that omits a resource.
 */
export function containersTotal(
  { containers = [], initContainers = [] }: ResourceSpec,
  kind: ResourceKind,
  defaults?: ResourceList,
): ResourceList {
  const own = ({ resources }: Container): ResourceList => ({ ...defaults, ...resources?.[kind] });
  let running: ResourceList = {};
  for (const container of containers) running = addResources(running, own(container));
  let sidecars: ResourceList = {};
  let duringInit: ResourceList = {};
  for (const container of initContainers) {
    const withSidecars = addResources(sidecars, own(container));
    duringInit = maxResources(duringInit, withSidecars);
    if (!isSidecar(container)) continue;
    sidecars = withSidecars;
    running = addResources(running, own(container));
  }

  return maxResources(running, duringInit);
}

/**
 * The pod's total, as quantities by resource name. Pod-level values override the containers' total.
 * Overhead is added on top, but doesn't create a limit.
 */
export function podTotal(
  spec: ResourceSpec,
  kind: ResourceKind,
  defaults?: ResourceList,
): ResourceList {
  const total = { ...containersTotal(spec, kind, defaults), ...spec.resources?.[kind] };
  if (spec.overhead === undefined) return total;

  const overhead = Object.entries(spec.overhead).filter(
    ([name]) => kind === 'requests' || quantityOf(total[name]).nanos !== 0n,
  );

  return addResources(total, Object.fromEntries(overhead));
}

/** Converts a quantity to a number: millicores for CPU, whole units for anything else. */
export const amountOf = (resource: string, quantity: string): number =>
  resource === 'cpu' ? milliValue(quantity) : wholeValue(quantity);

/** The pod's total requests by resource name, in the units of `amountOf`. */
export const requestedAmounts = memoizeByIdentity(
  (spec: ResourceSpec): Readonly<Record<string, number>> => {
    const requests = Object.entries(podTotal(spec, 'requests'));
    return Object.fromEntries(requests.map(([name, value]) => [name, amountOf(name, value)]));
  },
);
