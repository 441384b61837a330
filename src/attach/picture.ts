// Turns the cache into scene records: the control plane and the workers. A program is drawn only if
// the API gives evidence of it.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { nodeRecord } from '#scene/record/reducers/objects.ts';
import type {
  MachineRecord,
  PodRecord,
  ProcessRecord,
  SceneRecord,
} from '#scene/record/records.ts';
import { machineElementId, componentElementId, type ElementId } from '#scene/tell/story/story.ts';
import type { ClusterCache } from './cache.ts';

/**
 * Represents a control plane whose machines aren't among the visible nodes. Node names are
 * lowercase, so none can collide with it.
 */
const hiddenControlPlane = 'Kubernetes';
const elected = ['kube-scheduler', 'kube-controller-manager'];
const programs = ['kube-apiserver', 'etcd', 'kube-proxy', 'calico-node', ...elected];
/** The most pods that fit in the lane for unscheduled pods. */
const maxUnscheduled = 300;

export const compareNames = new Intl.Collator('en', { numeric: true }).compare;
export const isControlPlaneKey = (key: string): boolean =>
  /^node-role\.kubernetes\.io\/(control-plane|master)$/.test(key);
export const isControlPlane = (node: Node): boolean =>
  Object.keys(node.metadata?.labels ?? {}).some(isControlPlaneKey);
const readiness = (node: Node | undefined) =>
  node?.status?.conditions?.find(({ type }) => type === 'Ready')?.status;

function controlPlaneNames(cache: ClusterCache): readonly string[] {
  const names = [...cache.nodes.items.values()]
    .filter(isControlPlane)
    .map((node) => node.metadata?.name ?? '');

  return names.length === 0 ? [hiddenControlPlane] : names.sort(compareNames);
}

/**
 * The names of all workers. Includes nodes that only a pod refers to, because the account may be
 * unable to list nodes.
 */
export function workerNames(cache: ClusterCache): readonly string[] {
  const names = new Set([...cache.nodes.items.values()].map((node) => node.metadata?.name ?? ''));
  for (const { record } of cache.pods.items.values()) names.add(record.node);
  for (const name of ['', ...controlPlaneNames(cache)]) names.delete(name);
  return [...names].sort(compareNames);
}

/**
 * The machine that holds a component's Lease, if the holder (`<host name>_<uuid>`) identifies one.
 */
function leaderOf(
  cache: ClusterCache,
  program: string,
  machines: readonly string[],
): string | undefined {
  const lease = cache.objects
    .group('Lease')
    .find(({ record }) => record.namespace === 'kube-system' && record.name === program);
  const { holderIdentity, leaseDurationSeconds = 0 } = lease?.object.spec ?? {};
  // Like client-go, measure expiry on the local clock: the holder's clock may differ.
  if (!lease || !holderIdentity || cache.nowMs() - lease.seenMs > leaseDurationSeconds * 1000)
    return undefined;

  const [host = ''] = holderIdentity.toLowerCase().split('_');
  return machines.find(
    (name) =>
      name === hiddenControlPlane ||
      name === host ||
      name.startsWith(`${host}.`) ||
      host.startsWith(`${name}.`),
  );
}

/**
 * The elements to highlight for a control plane component: its leader, or every instance if the
 * cluster doesn't show which one is active.
 */
export function partsOf(cache: ClusterCache, program: string): readonly ElementId[] {
  const machines = controlPlaneNames(cache);
  const leader = leaderOf(cache, program, machines);
  return (leader === undefined ? machines : [leader]).map((machine) =>
    componentElementId(machine, program),
  );
}

export const kubeletOf = (node: string): readonly ElementId[] => [
  machineElementId(node),
  componentElementId(node, 'kubelet'),
];

export function drawCluster(
  cache: ClusterCache,
  workers: readonly string[],
): readonly SceneRecord[] {
  const masters = controlPlaneNames(cache);
  const leaders = new Map(elected.map((program) => [program, leaderOf(cache, program, masters)]));
  return [
    ...masters.flatMap((name, slot) => drawMachine(cache, { name, slot, role: 'master' }, leaders)),
    ...workers.flatMap((name, slot) => drawMachine(cache, { name, slot, role: 'worker' }, leaders)),
    ...cache.pods
      .group('node:')
      .slice(-maxUnscheduled)
      .map(({ record }) => record),
  ];
}

function programOf({ namespace, labels }: PodRecord): string | undefined {
  return namespace === 'kube-system'
    ? programs.find((name) => name === labels['component'] || name === labels['k8s-app'])
    : undefined;
}

function drawMachine(
  cache: ClusterCache,
  place: Pick<MachineRecord, 'name' | 'role' | 'slot'>,
  leaders: ReadonlyMap<string, string | undefined>,
): SceneRecord[] {
  const { name: machine } = place;
  const [node] = cache.nodes.group(machine);
  const address = node?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
  const zone = node?.metadata?.labels?.['topology.kubernetes.io/zone'] ?? '';
  const records: SceneRecord[] = [
    { table: 'machine', id: `machine:${machine}`, ...place, address, zone, on: true, images: [] },
  ];

  const processes = new Map<string, ProcessRecord>();
  const addProcess = (program: string, pod?: PodRecord): void => {
    const name = pod?.name ?? program;
    const ready = pod === undefined || pod.mark === 'ready';
    const leader = ready ? leaders.get(program) : undefined;
    const election = {
      lease: leader === machine ? `kube-system/${program}` : '',
      standby: leader !== undefined && leader !== machine,
    };
    const life = {
      state: 'running',
      ready,
      incarnation: 1 + (pod?.restarts ?? 0),
      exitCode: null,
    } as const;
    processes.set(program, {
      table: 'process',
      id: `process:${machine}/${name}`,
      machine,
      name,
      program,
      ...life,
      ...election,
      raft: null,
      pod: pod?.id ?? null,
    });
  };

  for (const [program, leader] of leaders) if (leader === machine) addProcess(program);
  if (
    machine === hiddenControlPlane &&
    [...cache.connections.values()].some(({ state }) => state === 'live')
  )
    addProcess('kube-apiserver');
  if (readiness(node) === 'True' || readiness(node) === 'False') addProcess('kubelet');
  if (
    readiness(node) === 'True' &&
    node?.status?.nodeInfo?.containerRuntimeVersion?.startsWith('containerd:')
  )
    addProcess('containerd');

  const requested = { cpuMilli: 0, memoryBytes: 0, pods: 0 };
  for (const { record, requests } of cache.pods.group(`node:${machine}`)) {
    const program = programOf(record);
    // The canvas hides static pods, because it expects a tile for each. Others, such as kube-vip,
    // must stay visible.
    if (program === undefined)
      records.push(record.isStatic ? { ...record, isStatic: false } : record);
    else addProcess(program, record);
    if (isTerminalPhase(record.phase)) continue;
    requested.cpuMilli += requests.cpuMilli;
    requested.memoryBytes += requests.memoryBytes;
    requested.pods++;
  }

  if (node !== undefined) records.push(nodeRecord(machine, node as Node, requested));
  return [...records, ...processes.values()];
}
