// The short answer to "why is it like this?": one sentence from the present records. why.ts has the
// chain of events behind it.
import type { MachineRecord, NodeRecord, PodRecord, ProcessRecord } from './records.ts';
import type { Sentence } from './sentences.ts';

/** Machines and nodes by name; pods and processes by record id. */
export interface Tables {
  readonly machines: ReadonlyMap<string, MachineRecord>;
  readonly nodes: ReadonlyMap<string, NodeRecord>;
  readonly pods: ReadonlyMap<string, PodRecord>;
  readonly processes: ReadonlyMap<string, ProcessRecord>;
}

const reason = (key: string, params: Sentence['params'] = {}): Sentence => ({
  key: `reason.${key}`,
  params,
});

/** Why the record `id` is in its present state. The key is one of `story.json`. */
export function reasonFor({ machines, nodes, pods, processes }: Tables, id: string): Sentence {
  const pod = pods.get(id);
  if (pod !== undefined) return reasonForPod(pod, nodes.get(pod.node));
  const process = processes.get(id);
  const machine = machines.get(process?.machine ?? id.replace(/^machine:/, ''));
  if (machine === undefined) return reason('object');
  if (!machine.on) return reason('no-power', { node: machine.name });
  if (process !== undefined) return reasonForProcess(process, machine, processes);
  if (machine.provider !== undefined && machine.role === 'master') return reason('managed');
  if (machine.role === 'traffic') return reason('visitors');
  if (machine.role !== 'master' && machine.role !== 'worker') return reason('outside');
  const node = nodes.get(machine.name);
  if (node?.ready === 'True' && node.pressure !== undefined) return reason(`node-${node.pressure}`);
  return reason(node === undefined ? 'no-node' : `node-${node.ready}`);
}

function reasonForPod(pod: PodRecord, node: NodeRecord | undefined): Sentence {
  if (node?.ready === 'Unknown')
    return reason(pod.mark === 'terminating' ? 'pod-unconfirmed' : 'pod-silent', {
      node: pod.node,
    });
  if (pod.node === '') return reason('pod-unscheduled');
  if (pod.status === 'Evicted') return reason('pod-evicted', { node: pod.node });
  const unpulled = pod.containers.find((container) => container.reason.includes('Image'));
  if (pod.mark === 'failing' && unpulled !== undefined)
    return reason('pod-image', { image: unpulled.image });
  if (pod.mark === 'ready' && pod.isStatic) return reason('pod-static', { node: pod.node });
  if (pod.mark === 'ready' && pod.owner !== null)
    return reason('pod-owned', { kind: pod.owner.kind, name: pod.owner.name, node: pod.node });
  return reason(`pod-${pod.mark === 'pending' ? 'creating' : pod.mark}`, {
    node: pod.node,
    status: pod.status,
  });
}

const dayMs = 86_400_000;

function reasonForProcess(
  process: ProcessRecord,
  { skewMs = 0 }: MachineRecord,
  all: Tables['processes'],
): Sentence {
  const { program, state, ready, raft, lease, standby, pod } = process;
  if (state !== 'running') return reason(state === 'frozen' ? 'frozen' : 'exited');
  if (program === 'kube-apiserver' && !ready) return reason('no-store');
  if (program === 'kube-apiserver' && skewMs > dayMs)
    return reason('clock-ahead', { days: Math.round(skewMs / dayMs) });
  if (
    raft !== null &&
    [...all.values()].some((other) => other.name === 'etcd' && other !== process)
  ) {
    if (raft.role === 'leader') return reason('elected');
    return raft.leader === '' ? reason('leaderless') : reason('follows', { node: raft.leader });
  }
  if (lease !== '') return reason('lease');
  if (standby) return reason('standby');
  return reason(pod === null ? 'service' : 'in-pod');
}
