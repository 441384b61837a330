// Derives display properties from records: a component's process, its appearance, and a pod's
// owner.
import type {
  FaultRecord,
  MachineRecord,
  NodeRecord,
  PodRecord,
  ProcessRecord,
} from '#scene/record/records.ts';
import { isolates, sidesOf } from '#scene/record/network-rules.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import type { Space } from '#scene/model/apps/graph.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import type { Page } from '../../../store/page.ts';

export const isNodeRole = (role: MachineRecord['role']): boolean =>
  role === 'master' || role === 'worker' || role === 'etcd';

export const controlLoops = ['kube-scheduler', 'kube-controller-manager'] as const;
const controlPlaneParts = ['kube-apiserver', ...controlLoops, 'etcd'] as const;
const drawnPrograms = [
  ...controlPlaneParts,
  'kubelet',
  'containerd',
  'kube-proxy',
  'calico-node',
  'kubectl',
  'shell',
  'load-balancer',
  'registry',
  'traffic',
];

export const isControlPlanePart = (
  program: string,
): program is (typeof controlPlaneParts)[number] =>
  controlPlaneParts.some((part) => part === program);

/** The component that a process is, if the map knows it. */
export function chipProgram({ program, name }: Pick<ProcessRecord, 'program' | 'name'>) {
  const [first] = name.split('/');
  return (
    drawnPrograms.find((each) => each === program) ?? drawnPrograms.find((each) => each === first)
  );
}

/** Every tile and edge asks on every frame, and a worker has a process for each container. */
const byChipProgram = memoizeByIdentity((processes: readonly ProcessRecord[]) =>
  Map.groupBy<string | undefined, ProcessRecord>(processes, chipProgram),
);

/** The process that a tile shows: the running one, or else the latest. */
export function chipProcess(
  processes: readonly ProcessRecord[] | undefined,
  program: string,
): ProcessRecord | undefined {
  let best: ProcessRecord | undefined;
  for (const process of (processes && byChipProgram(processes).get(program)) ?? []) {
    if (best === undefined || ranks.indexOf(process.state) >= ranks.indexOf(best.state))
      best = process;
  }

  return best;
}

const ranks: readonly ProcessRecord['state'][] = ['absent', 'exited', 'frozen', 'running'];

export type ProcessLook =
  | 'leads'
  | 'ready'
  | 'standby'
  | 'starting'
  | 'refusing'
  | 'frozen'
  | 'exited'
  | 'absent'
  | 'noPower';
export function processLook(process: ProcessRecord | undefined, on: boolean): ProcessLook {
  if (!on) return 'noPower';
  if (process === undefined || process.state === 'absent') return 'absent';
  // It didn't crash. It just hasn't been started since the boot.
  if (process.hasLostPower) return 'absent';
  if (process.state === 'frozen') return 'frozen';
  // Hide a command that exited successfully.
  if (process.state === 'exited')
    return process.exitCode === 0 || process.program === 'kubectl' ? 'absent' : 'exited';
  if (process.refusesCertificates === true) return 'refusing';
  if (process.lease !== '' || process.raft?.role === 'leader') return 'leads';
  if (process.standby) return 'standby';
  // Ignore readiness for these two, because they pass their probes even when they can't reach their
  // lease.
  if (process.name === 'kube-scheduler' || process.name === 'kube-controller-manager')
    return 'starting';
  return process.ready ? 'ready' : 'starting';
}

export type NodeState = 'off' | 'ready' | 'notReady' | 'noNode';
export function nodeState(
  machine: MachineRecord | undefined,
  node: Pick<NodeRecord, 'ready'> | undefined,
): NodeState {
  if (machine?.on === false) return 'off';
  if (node === undefined) return 'noNode';
  // kubectl also prints NotReady for a node whose state is unknown.
  return node.ready === 'True' ? 'ready' : 'notReady';
}

/** The machines on the smaller side of a cut, in the order listed in its rule. */
export function cutSide({ rule }: FaultRecord): readonly string[] {
  return rule.kind === 'cut' ? sidesOf(rule)[0] : [];
}

export const isPartition = ({ rule }: FaultRecord): boolean => isolates(rule);

function ownerOf({ owner, name }: PodRecord): string {
  if (owner === null) return name;
  return owner.kind === 'ReplicaSet' ? owner.name.replace(/-[a-z0-9]+$/, '') : owner.name;
}

/** The name of the color that a pod has on the map. */
export function ownerColor(page: Page, pod: PodRecord): string {
  if (isSystem(pod)) return 'owner-system';
  return page.scene.workloadColor(
    pod.namespace,
    pod.owner?.kind === 'Job' ? pod.owner.name.replace(/-\d{8}$/, '') : ownerOf(pod),
  );
}

export const isOld = (
  { owner, namespace }: Pick<PodRecord, 'owner' | 'namespace'>,
  spaces: readonly Space[],
): boolean => oldSetsOf(spaces).has(`ReplicaSet/${namespace}/${owner?.name}`);

const oldSetsOf = memoizeByIdentity((spaces: readonly Space[]) => {
  const sets = spaces.flatMap(({ nodes }) =>
    nodes.flatMap((node) => (node.shape === 'card' ? node.sets : [])),
  );

  return new Set(sets.flatMap(({ age, ref }) => (age === 'old' ? [ref] : [])));
});
