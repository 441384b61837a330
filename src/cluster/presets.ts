// The clusters that can be chosen by name.
import type { ClusterShape, PresetName } from '#actions/run.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { registryMachines } from '#images/catalog.ts';
import { previousVersion } from '#images/releases.ts';
import type { WantedSpare } from '#kernel/world.ts';
import { type MachinePlan, type MachineRole, type Topology } from './topology.ts';
import { isProviderId, providers } from '#programs/cloud/provider/providers.ts';
import { cloudTopology } from './cloud/topology.ts';

const gibibyte = 1024 ** 3;
/** Up to this size every node has a route to every other. */
const maxMeshNodes = 100;
/** Fits 8,192 nodes. The usual /16 fits 256. */
const largePodCidr = '10.128.0.0/11';

export interface PresetOptions {
  /** The number of workers. The default depends on the preset. */
  readonly nodes?: number;
  /** See Topology. */
  readonly equipped?: boolean;
}

function machine(
  role: MachineRole,
  slot: number,
  name: string,
  address: string,
  cores = 2,
  memoryGiB = 4,
): MachinePlan {
  return { name, role, slot, address, cores, memoryBytes: memoryGiB * gibibyte };
}

const outside: readonly MachinePlan[] = [
  machine('client', 0, 'laptop', '192.168.1.5'),
  machine('traffic', 0, 'traffic', '192.168.1.6'),
  ...registryMachines.map((each, index) => machine('registry', index, each.machine, each.address)),
];

function workers(
  count: number,
  name: (n: number) => string,
  cores: number,
  memoryGiB: number,
): readonly MachinePlan[] {
  return Array.from({ length: count }, (_, index) => {
    const n = index + 101;
    return machine(
      'worker',
      index,
      name(index + 1),
      `192.168.${1 + Math.floor(n / 250) * 2}.${(n % 250) + (n >= 250 ? 1 : 0)}`,
      cores,
      memoryGiB,
    );
  });
}

const common = {
  podCidr: '10.244.0.0/16',
  serviceCidr: '10.96.0.0/12',
  dnsAddress: '10.96.0.10',
  controlPlaneHasNodes: true,
  addons: true,
  controlPlaneSchedulable: false,
  instantRuntime: false,
  tokens: [],
  maxPods: 110,
} as const;

/** Adds a load balancer if there is more than one control plane machine. */
function shapedTopology(preset: string, shape: ClusterShape): Topology {
  const { masters, etcdMachines = 0, zones = 1, zoneLatencyMs } = shape;
  const zoned = (plan: MachinePlan): MachinePlan =>
    zones > 1 ? { ...plan, zone: `zone-${'abcdefgh'[plan.slot % zones] as string}` } : plan;
  const control = Array.from({ length: masters }, (_, slot) =>
    machine(
      'master',
      slot,
      masters === 1 ? 'm-k8s' : `m${slot + 1}-k8s`,
      `192.168.1.${masters === 1 ? 10 : 11 + slot}`,
    ),
  );
  const members = Array.from({ length: etcdMachines }, (_, slot) =>
    machine('etcd', slot, `e${slot + 1}-k8s`, `192.168.1.${21 + slot}`),
  );
  const balancer =
    masters === 1 ? [] : [machine('load-balancer', 0, 'load-balancer', '192.168.1.9')];
  const nodes = workers(shape.workers, (n) => `w${n}-k8s`, 4, 8).map((plan) => ({
    ...plan,
    ...shape.workerPlans?.[plan.slot],
  }));
  const behind = [...control, ...members, ...nodes].map(zoned);
  const isLarge = shape.workers > maxMeshNodes;
  const front = balancer[0] ?? (control[0] as MachinePlan);
  const topology: Topology = {
    ...common,
    preset,
    machines: [...outside, ...(isLarge ? [router] : []), ...balancer, ...behind],
    ...(isLarge ? { podRouter: router.address, podCidr: largePodCidr } : {}),
    endpoint: `${front.address}:6443`,
    ...definedFields({ zoneLatencyMs }),
  };
  if (shape.hardWay !== true) return topology;
  return {
    ...topology,
    hardWay: true,
    addons: false,
    controlPlaneHasNodes: false,
    etcdArgs: shape.etcdArgs ?? [],
  };
}

const shapes: Readonly<Partial<Record<PresetName, ClusterShape>>> = {
  default: { masters: 1, workers: 3 },
  ha: { masters: 3, workers: 3 },
  'ha-4': { masters: 4, workers: 3 },
  'ha-5': { masters: 5, workers: 3 },
  'ha-7': { masters: 7, workers: 3 },
  'external-etcd': { masters: 3, etcdMachines: 3, workers: 3 },
  stretched: { masters: 3, workers: 3, zones: 3, zoneLatencyMs: 8 },
  upgrade: { masters: 1, workers: 2 },
  bare: { masters: 3, workers: 3 },
};

export function createTopology(
  what: PresetName | ClusterShape,
  options: PresetOptions = {},
): Topology {
  const topology =
    typeof what === 'string' ? plainTopology(what, options) : shapedTopology('shape', what);

  return options.equipped === true && topology.addons ? { ...topology, equipped: true } : topology;
}

/**
 * The next worker that a user can add, in the first free slot. A cloud adds its own workers, and
 * past the mesh limit the nodes would need a router.
 */
export function spareWorker(topology: Topology, wanted: WantedSpare = {}): MachinePlan | undefined {
  if (topology.cloud !== undefined || topology.hardWay === true || topology.podRouter !== undefined)
    return undefined;

  const isFree = (plan: MachinePlan): boolean =>
    !topology.machines.some(({ name, address }) => name === plan.name || address === plan.address);
  const plan = workers(maxMeshNodes, (n) => `w${n}-k8s`, 4, 8).find(isFree);
  if (plan === undefined) return undefined;

  const zones = [...new Set(topology.machines.flatMap(({ zone }) => zone ?? []))];
  const { name, cores, memoryBytes } = wanted;
  return {
    ...plan,
    ...definedFields({ zone: zones[plan.slot % zones.length], name, cores, memoryBytes }),
  };
}

export const withMachine = (topology: Topology, plan: MachinePlan | undefined): Topology =>
  plan === undefined ? topology : { ...topology, machines: [...topology.machines, plan] };

export const withMachinesWhere = (
  topology: Topology,
  isKept: (name: string) => boolean,
): Topology => ({
  ...topology,
  machines: topology.machines.filter(({ name }) => isKept(name)),
});

const router = machine('traffic', 1, 'router', '192.168.1.1');

function plainTopology(preset: PresetName, options: PresetOptions): Topology {
  if (isProviderId(preset))
    return cloudTopology(providers[preset], options.nodes ?? 3, {
      ...common,
      preset,
      machines: outside,
    });
  if (preset === 'single') {
    const master = machine('master', 0, 'minikube', '192.168.49.2', 4, 8);
    return {
      ...common,
      preset,
      machines: [...outside, master],
      endpoint: `${master.address}:6443`,
      controlPlaneSchedulable: true,
    };
  }

  if (preset === 'conformance') {
    const master = machine('master', 0, 'control-plane', '192.168.1.10', 4, 8);
    const nodes = workers(options.nodes ?? 3, (n) => `node-${n}`, 1, 3.75);
    const isLarge = nodes.length > maxMeshNodes;
    return {
      ...common,
      preset,
      machines: [...outside, ...(isLarge ? [router] : []), master, ...nodes],
      endpoint: `${master.address}:6443`,
      controlPlaneHasNodes: false,
      addons: false,
      instantRuntime: true,
      dnsAddress: master.address,
      ...(isLarge ? { podRouter: router.address, podCidr: largePodCidr } : {}),
    };
  }

  const shape = shapes[preset] as ClusterShape;
  const topology = shapedTopology(preset, { ...shape, workers: options.nodes ?? shape.workers });
  if (preset === 'upgrade') return { ...topology, version: previousVersion };
  return preset === 'bare' ? { ...topology, bare: true } : topology;
}
