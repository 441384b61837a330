// The machines of a managed cluster: the provider's control plane in three zones, the user's
// instances, and the cloud's own services.
import { firstInstances, type Provider } from '#programs/cloud/provider/providers.ts';
import { cloudApiAddress, maxInstances, type Instance } from '#wire/cloud.ts';
import type { MachinePlan, Topology } from '../topology.ts';

const gibibyte = 1024 ** 3;
const endpointAddress = '172.16.0.9';

export function instancePlan(
  provider: Provider,
  { name, address, zone }: Instance,
  slot: number,
): MachinePlan {
  return {
    name,
    address,
    zone,
    slot,
    role: 'worker',
    cores: 2,
    memoryBytes: provider.memoryGiB * gibibyte,
  };
}

/**
 * Adds a managed cluster to `base`, which holds the machines outside it. Throws if `nodes` is
 * outside the cloud's quota.
 */
export function cloudTopology(
  provider: Provider,
  nodes: number,
  base: Omit<Topology, 'endpoint'>,
): Topology {
  if (nodes < 1 || nodes > maxInstances)
    throw new Error(`the ${provider.id} preset has 1 to ${maxInstances} nodes, not ${nodes}`);

  const owned = { cores: 2, memoryBytes: 4 * gibibyte, provider: provider.name };
  const machines: readonly MachinePlan[] = [
    ...base.machines,
    { ...owned, role: 'cloud', slot: 0, name: 'cloud-api', address: cloudApiAddress },
    { ...owned, role: 'cloud', slot: 1, name: 'cloud-lb', address: '172.16.0.3' },
    { ...owned, role: 'load-balancer', slot: 0, name: 'load-balancer', address: endpointAddress },
    ...provider.zones.map((zone, slot): MachinePlan => ({
      ...owned,
      role: 'master',
      slot,
      zone,
      name: `master-${slot + 1}`,
      address: `172.16.0.${11 + slot}`,
    })),
    ...firstInstances(provider, nodes).map((instance, slot) =>
      instancePlan(provider, instance, slot),
    ),
  ];
  const { podCidr, serviceCidr, dnsAddress, maxPods } = provider;
  const endpoint = `${endpointAddress}:6443`;
  return {
    ...base,
    cloud: provider,
    machines,
    endpoint,
    podCidr,
    serviceCidr,
    dnsAddress,
    maxPods,
    controlPlaneHasNodes: false,
    equipped: true,
  };
}
