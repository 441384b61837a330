// Finds the pods that run on a machine although the API doesn't have them, as after etcd has lost
// its data. A machine shows what runs on it.
import type { PodRecord, ProcessRecord } from '#scene/record/records.ts';
import type { SceneState } from '../../../store/mirror/scene-store.ts';
import { createRow, type Row } from './rows.ts';

/** With more machines than this, most have no column, and looking at each would take too long. */
const maxMachines = 80;

const podNameOf = ({ name }: ProcessRecord): string => name.slice(name.lastIndexOf('/') + 1);

/** Static pods and kube-proxy are drawn as components. */
const isComponent = (sandbox: ProcessRecord): boolean =>
  podNameOf(sandbox).endsWith(`-${sandbox.machine}`) ||
  podNameOf(sandbox).startsWith('kube-proxy-');

/** The running sandboxes whose pods have no record. */
export function strayProcessesOf({
  machines,
  processes,
  pods,
}: SceneState): readonly ProcessRecord[] {
  if (machines.size > maxMachines) return [];

  return [...processes.values()].filter(
    (each) =>
      each.program === 'pause' &&
      each.state === 'running' &&
      each.pod !== null &&
      !pods.has(each.pod) &&
      !isComponent(each),
  );
}

/** Only the name and the node are known. A click on it selects the sandbox's process. */
const podOf = (sandbox: ProcessRecord): PodRecord => ({
  table: 'pod',
  id: sandbox.id,
  uid: '',
  namespace: '',
  name: podNameOf(sandbox),
  node: sandbox.machine,
  ip: '',
  phase: 'Unknown',
  status: 'Unknown',
  mark: 'running',
  readyContainers: 0,
  totalContainers: 0,
  restarts: 0,
  containers: [],
  owner: null,
  labels: {},
  isStatic: false,
  createdMs: 0,
});

/** No row if there are none. */
export const strayRowOf = (sandboxes: readonly ProcessRecord[]): readonly Row[] =>
  sandboxes.length === 0 ? [] : [createRow('unknown', 'unknown', { pods: sandboxes.map(podOf) })];
