// Machines and objects that the page refers to by name.
import type { MachineRecord, ProcessRecord, WireRecord } from './records.ts';

/** The provider's machine that serves Services of type LoadBalancer. */
export const cloudBalancer = 'cloud-lb';

/**
 * A machine's purpose. Same as its role, except for the cloud load balancer and the router, whose
 * roles only determine their position in the picture.
 */
export function jobOf({
  name,
  role,
}: MachineRecord): MachineRecord['role'] | 'cloud-balancer' | 'router' {
  if (name === cloudBalancer) return 'cloud-balancer';
  return name === 'router' ? name : role;
}

/** The record of Calico's DaemonSet. No other network plugin here enforces NetworkPolicies. */
export const policyAgent = 'object:apps/daemonsets/kube-system/calico-node';

/** Whether a scheduler or controller manager holds its Lease, or needs none. */
export const isInCharge = ({ lease, skipsElection }: ProcessRecord): boolean =>
  lease !== '' || skipsElection === true;

/** A pod's process is named `container/pod`. Any other process's name is returned unchanged. */
export function containerOfProcess(name: string): string {
  const slash = name.indexOf('/');
  return slash < 0 ? name : name.slice(0, slash);
}

/** The two ends in a connection's id, whether or not it's open. Undefined for any other id. */
export function endsOfWire(id: string): Pick<WireRecord, 'from' | 'to'> | undefined {
  const match = /^wire:([^/]+)\/(.*)>([^/]+)\/(.*)$/.exec(id);
  if (match === null) return undefined;

  const placeAt = (at: number) => ({ machine: match[at] ?? '', process: match[at + 1] ?? '' });
  return { from: placeAt(1), to: placeAt(3) };
}
