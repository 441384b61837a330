// Facts about EKS, AKS and GKE at Kubernetes v1.36, from the providers' documentation and public
// listings (December 2026).
import { sha256Hex } from '#lib/sha256.ts';
import type { Instance } from '#wire/cloud.ts';

export type ProviderId = 'eks' | 'aks' | 'gke';

export interface Provider {
  readonly id: ProviderId;
  /** The company that runs the control plane. */
  readonly name: string;
  readonly version: string;
  readonly region: string;
  readonly zones: readonly [string, string, string];
  readonly podCidr: string;
  readonly serviceCidr: string;
  readonly dnsAddress: string;
  /** The first three octets of the nodes' addresses. */
  readonly subnet: string;
  readonly group: string;
  readonly instanceType: string;
  readonly memoryGiB: number;
  readonly reserved: { readonly cpu: string; readonly memory: string };
  readonly maxPods: number;
  readonly osImage: string;
  readonly kernel: string;
  readonly containerd: string;
  readonly cniPlugin: string;
  readonly diskDriver: string;
  readonly maxDiskGiB: number;
  describeTooLarge(sizeGiB: number): string;
  /** Labels that the kubelet registers with. */
  readonly nodeLabels: Readonly<Record<string, string>>;
  /** The time from requesting an instance until it's powered on. */
  readonly launchMs: number;
  /** `serial` is the instance's zero-based number in the group. */
  identify(
    serial: number,
    address: string,
    zone: string,
  ): Pick<Instance, 'id' | 'name' | 'providerId'>;
}

const hex = (serial: number, digits: number): string =>
  sha256Hex(`instance ${serial}`).slice(0, digits);
const scaleSet = 'aks-nodepool1-12071592-vmss';

export const providers: Readonly<Record<ProviderId, Provider>> = {
  eks: {
    id: 'eks',
    name: 'AWS',
    version: 'v1.36.3-eks-cb19647',
    region: 'us-east-1',
    zones: ['us-east-1a', 'us-east-1b', 'us-east-1c'],
    podCidr: '192.168.128.0/17',
    serviceCidr: '10.100.0.0/16',
    dnsAddress: '10.100.0.10',
    subnet: '192.168.26',
    group: 'ng-1',
    instanceType: 'm5.large',
    memoryGiB: 8,
    reserved: { cpu: '70m', memory: '574Mi' },
    maxPods: 29,
    osImage: 'Amazon Linux 2023.11.20260413',
    kernel: '6.12.79-101.147.amzn2023.x86_64',
    containerd: '2.2.1+unknown',
    cniPlugin: 'aws-cni',
    diskDriver: 'ebs.csi.aws.com',
    maxDiskGiB: 65_536,
    describeTooLarge: (size) =>
      `InvalidParameterValue: Volume of ${size}GiB is too large for volume type gp3; maximum is 65536GiB`,
    nodeLabels: {
      'eks.amazonaws.com/nodegroup': 'ng-1',
      'eks.amazonaws.com/capacityType': 'ON_DEMAND',
    },
    launchMs: 160_000,
    identify(serial, address, zone) {
      const id = `i-0${hex(serial, 16)}`;
      return {
        id,
        name: `ip-${address.replaceAll('.', '-')}.ec2.internal`,
        providerId: `aws:///${zone}/${id}`,
      };
    },
  },
  aks: {
    id: 'aks',
    name: 'Microsoft',
    version: 'v1.36.3',
    region: 'eastus',
    zones: ['eastus-1', 'eastus-2', 'eastus-3'],
    podCidr: '10.244.0.0/16',
    serviceCidr: '10.0.0.0/16',
    dnsAddress: '10.0.0.10',
    subnet: '10.224.0',
    group: 'nodepool1',
    instanceType: 'Standard_D2s_v3',
    memoryGiB: 8,
    reserved: { cpu: '100m', memory: '2048Mi' },
    maxPods: 250,
    osImage: 'Ubuntu 24.04.4 LTS',
    kernel: '6.8.0-1063-azure',
    containerd: '2.3.3-2',
    cniPlugin: 'azure-vnet',
    diskDriver: 'disk.csi.azure.com',
    maxDiskGiB: 32_767,
    describeTooLarge: (size) =>
      `InvalidParameter: The value '${size}' of parameter 'disk.diskSizeGB' is out of range. The value must be between '1' and '32767', inclusive.`,
    nodeLabels: {
      'kubernetes.azure.com/agentpool': 'nodepool1',
      'kubernetes.azure.com/mode': 'system',
      'kubernetes.azure.com/role': 'agent',
    },
    launchMs: 90_000,
    identify: (serial) => ({
      id: `${serial}`,
      name: scaleSet + serial.toString(36).padStart(6, '0'),
      providerId: `azure:///subscriptions/demo/resourceGroups/demo/providers/Microsoft.Compute/virtualMachineScaleSets/${scaleSet}/virtualMachines/${serial}`,
    }),
  },
  gke: {
    id: 'gke',
    name: 'Google',
    version: 'v1.36.4-gke.2046003',
    region: 'us-central1',
    zones: ['us-central1-a', 'us-central1-b', 'us-central1-c'],
    podCidr: '10.8.0.0/14',
    serviceCidr: '34.118.224.0/20',
    dnsAddress: '34.118.224.10',
    subnet: '10.128.0',
    group: 'default-pool',
    instanceType: 'e2-medium',
    memoryGiB: 4,
    reserved: { cpu: '1060m', memory: '1024Mi' },
    maxPods: 110,
    osImage: 'Container-Optimized OS from Google',
    kernel: '6.12.68+',
    containerd: '2.2.7',
    cniPlugin: 'ptp',
    diskDriver: 'pd.csi.storage.gke.io',
    maxDiskGiB: 65_536,
    describeTooLarge: (size) =>
      `googleapi: Error 400: Invalid value for field 'resource.sizeGb': '${size}'. Disk size cannot be larger than 65536 GB., invalid`,
    nodeLabels: { 'cloud.google.com/gke-nodepool': 'default-pool' },
    launchMs: 40_000,
    identify(serial, _address, zone) {
      // 7919 shares no factor with 36, so no two serials get the same four letters.
      const letters = ((1_476_454 + serial * 7919 * 61) % 1_679_616).toString(36).padStart(4, '0');
      const name = `gke-demo-default-pool-b51c77c0-${letters}`;
      return { id: name, name, providerId: `gce://demo/${zone}/${name}` };
    },
  },
};

export const isProviderId = (text: string): text is ProviderId => Object.hasOwn(providers, text);

/**
 * The group's next instance. The group spans two zones and fills the emptier one, so with three
 * nodes a disk can move to one other node but not to the third.
 */
export function planInstance(
  provider: Provider,
  serial: number,
  others: readonly Instance[],
  wantedZone?: string,
): Instance {
  const [first, second] = provider.zones;
  const emptier =
    2 * others.filter((each) => each.zone === first).length <= others.length ? first : second;
  const zone = provider.zones.find((each) => each === wantedZone) ?? emptier;
  const addressAt = (index: number): string => `${provider.subnet}.${4 + (index % 190)}`;
  let index = serial;
  while (others.some(({ address }) => address === addressAt(index))) index++;
  const labels = {
    'node.kubernetes.io/instance-type': provider.instanceType,
    'topology.kubernetes.io/region': provider.region,
    'topology.kubernetes.io/zone': zone,
    ...(provider.id === 'eks'
      ? { 'topology.k8s.aws/zone-id': `use1-az${provider.zones.indexOf(zone) + 1}` }
      : {}),
  };

  return {
    ...provider.identify(serial, addressAt(index), zone),
    address: addressAt(index),
    zone,
    labels,
    state: 'running',
  };
}

/** The instances of a new cluster. */
export function firstInstances(provider: Provider, count: number): readonly Instance[] {
  const instances: Instance[] = [];
  for (let serial = 0; serial < count; serial++)
    instances.push(planInstance(provider, serial, instances));
  return instances;
}
