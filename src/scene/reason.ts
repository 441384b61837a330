// What an element's recorded state means, in one sentence. It names no cause for a failing pod:
// the inspector shows the diagnosis for that, and `history/why.ts` has the chain of events.
import { defineTexts } from '#actions/text.ts';
import type { MachineRecord, NodeRecord, PodRecord, ProcessRecord } from './history/records.ts';
import type { Sentence } from './history/sentences.ts';

const reasonTexts = defineTexts('reason', {
  object: 'A user or controller created it through the API server.',
  'no-power': '{{node}} is powered off, so nothing runs on it.',
  'no-node': 'No kubelet has registered this machine, so it gets no pods.',
  'node-True': "It's Ready because its kubelet last reported a healthy status.",
  'node-False': 'It is NotReady because its kubelet reports a problem.',
  'node-Unknown': "It's NotReady because its kubelet has stopped reporting.",
  'pod-down': "Its containers on {{node}} aren't running. The API lists it as {{status}}.",
  'pod-down-silent': "Its containers aren't running, and {{node}} has stopped reporting.",
  'pod-down-unconfirmed':
    "Its containers aren't running. It stays listed, because {{node}} hasn't confirmed its deletion.",
  'pod-unconfirmed':
    "It's being deleted, but {{node}} hasn't confirmed that. It may still be running there.",
  'pod-silent':
    "It's marked not ready because {{node}} has stopped reporting. It may still be running there.",
  'pod-unscheduled': "It isn't assigned to a node yet. Its status is {{status}}.",
  'pod-owned': "It's managed by {{kind}} {{name}}. The scheduler assigned it to {{node}}.",
  'pod-ready': 'It was created directly, so no controller would replace it.',
  'pod-creating': "It's assigned to {{node}}, but the kubelet hasn't reported it as started yet.",
  'pod-running': 'It has started, but one of its containers is not ready.',
  'pod-failing':
    'The kubelet on {{node}} reports {{status}}. Its events and logs have the details.',
  'pod-terminating': 'It was deleted. The kubelet is giving it time to shut down.',
  'pod-done': 'All of its containers exited successfully.',
  frozen: "It's frozen, so it isn't processing anything.",
  exited: "It exited and hasn't been restarted yet.",
  elected: "It's the leader because a majority of members voted for it.",
  leaderless: "It can't reach a leader, so it can't accept writes.",
  follows: 'It follows {{node}}, which won the last election.',
  lease: "It's the leader. Only one instance is active at a time.",
  standby: "It's on standby because another instance is the leader.",
  service: 'It starts automatically when the machine boots.',
  'in-pod': 'The kubelet on its machine started it and keeps it running.',
  outside: "This machine is running. It is not a node, so the scheduler doesn't place pods on it.",
  visitors: 'You start and stop their requests in the Browser. Route shows how far a request gets.',
  managed: 'The provider runs it, so it is not listed among your nodes.',
  'no-store': "It isn't ready because etcd isn't responding.",
  'clock-ahead':
    'Its clock is {{days}} days ahead. It rejects certificates that appear to have expired.',
  'pod-evicted':
    "The kubelet on {{node}} evicted it for lack of disk or memory. It stays listed until it's deleted.",
  'node-DiskPressure':
    'It ran low on disk space in the last five minutes. Under disk pressure, it evicts pods and rejects new ones.',
  'node-MemoryPressure':
    'It ran low on memory and evicted pods. As a precaution, it reports pressure for five more minutes.',
  'pod-static':
    'The kubelet on {{node}} runs this static pod from a file. The API server only shows a mirror pod.',
});

/** Machines and nodes by name; pods and processes by record id. */
export interface Tables {
  readonly machines: ReadonlyMap<string, MachineRecord>;
  readonly nodes: ReadonlyMap<string, NodeRecord>;
  readonly pods: ReadonlyMap<string, PodRecord>;
  readonly processes: ReadonlyMap<string, ProcessRecord>;
}

/** Why the record `id` is in its current state. */
export function reasonFor({ machines, nodes, pods, processes }: Tables, id: string): Sentence {
  const pod = pods.get(id);
  if (pod !== undefined) return reasonForPod(pod, nodes.get(pod.node));

  const process = processes.get(id);
  const machine = machines.get(process?.machine ?? id.replace(/^machine:/, ''));
  if (machine === undefined) return reasonTexts.object();
  if (!machine.on) return reasonTexts['no-power']({ node: machine.name });
  if (process !== undefined) return reasonForProcess(process, machine, processes);
  if (machine.provider !== undefined && machine.role === 'master') return reasonTexts.managed();
  if (machine.role === 'traffic') return reasonTexts.visitors();
  if (machine.role !== 'master' && machine.role !== 'worker') return reasonTexts.outside();

  const node = nodes.get(machine.name);
  if (node?.ready === 'True' && node.pressure !== undefined)
    return reasonTexts[`node-${node.pressure}`]();
  return (node === undefined ? reasonTexts['no-node'] : reasonTexts[`node-${node.ready}`])();
}

function reasonForPod(pod: PodRecord, node: NodeRecord | undefined): Sentence {
  if (pod.actual === 'down' && node?.ready === 'Unknown')
    return reasonTexts[pod.mark === 'terminating' ? 'pod-down-unconfirmed' : 'pod-down-silent']({
      node: pod.node,
    });
  if (pod.actual === 'down') return reasonTexts['pod-down']({ node: pod.node, status: pod.status });
  if (node?.ready === 'Unknown')
    return (
      pod.mark === 'terminating' ? reasonTexts['pod-unconfirmed'] : reasonTexts['pod-silent']
    )({
      node: pod.node,
    });
  if (pod.node === '') return reasonTexts['pod-unscheduled']({ status: pod.status });
  if (pod.status === 'Evicted') return reasonTexts['pod-evicted']({ node: pod.node });

  if (pod.mark === 'ready' && pod.isStatic) return reasonTexts['pod-static']({ node: pod.node });
  if (pod.mark === 'ready' && pod.owner !== null)
    return reasonTexts['pod-owned']({ kind: pod.owner.kind, name: pod.owner.name, node: pod.node });
  return reasonTexts[`pod-${pod.mark === 'pending' ? 'creating' : pod.mark}`]({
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
  if (state !== 'running') return (state === 'frozen' ? reasonTexts.frozen : reasonTexts.exited)();
  if (program === 'kube-apiserver' && !ready) return reasonTexts['no-store']();
  if (program === 'kube-apiserver' && skewMs > dayMs)
    return reasonTexts['clock-ahead']({ days: Math.round(skewMs / dayMs) });
  if (
    raft !== null &&
    [...all.values()].some((other) => other.name === 'etcd' && other !== process)
  ) {
    if (raft.role === 'leader') return reasonTexts.elected();
    return raft.leader === ''
      ? reasonTexts.leaderless()
      : reasonTexts.follows({ node: raft.leader });
  }

  if (lease !== '') return reasonTexts.lease();
  if (standby) return reasonTexts.standby();
  return (pod === null ? reasonTexts.service : reasonTexts['in-pod'])();
}
