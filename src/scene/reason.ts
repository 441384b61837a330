// What an element's recorded state means, in one sentence. It names no cause for a failing pod:
// the inspector shows the diagnosis for that, and `record/why.ts` has the chain of events.
import { defineTexts } from '#text/text.ts';
import { podVerdict } from './model/facts/verdicts.ts';
import type { MachineRecord, NodeRecord, PodRecord, ProcessRecord } from './record/records.ts';
import type { Sentence } from './record/sentences.ts';

const reasonTexts = defineTexts('reason', {
  object: 'The API server stores objects like this one in etcd.',
  'no-power': '{{node, machine}} is powered off, so nothing runs on it.',
  'node-True': 'The node is Ready, according to its last status report.',
  'node-False': 'The node is NotReady. Look for the reason in its Ready condition.',
  'node-Unknown': 'The node is NotReady because its heartbeats stopped arriving.',
  'pod-down':
    "The pod is down on {{node, machine}}: it's frozen, or it lost power. The API lists it as {{status}}.",
  'pod-down-silent': 'The pod is down, and {{node, machine}} has stopped reporting.',
  'pod-down-unconfirmed':
    "The pod is down. It stays listed, because {{node, machine}} hasn't confirmed its deletion.",
  'pod-unconfirmed':
    "The pod is being deleted, but {{node, machine}} hasn't confirmed that. It may still be running there.",
  'pod-silent':
    "{{node, machine}} has stopped reporting, so Kubernetes can't tell whether the pod is running.",
  'pod-unscheduled': "The pod isn't assigned to a node yet. Its status is {{status}}.",
  'pod-owned': 'The pod is owned by {{kind}} {{name}}, and assigned to {{node, machine}}.',
  'pod-ready': 'The pod has no owner, so no controller would replace it.',
  'pod-creating': 'The pod waits for the kubelet on {{node, machine}} to start it and report back.',
  'pod-running': "The pod has started, but it isn't Ready.",
  'pod-exited': "One of the pod's containers has exited, but the API still lists it as {{status}}.",
  'pod-failing': 'The pod reports {{status}}. Look for the cause in its events or logs.',
  'pod-terminating':
    'The pod was deleted. It stays listed until it has shut down and has no finalizers.',
  'pod-done': "The pod's main containers exited successfully.",
  frozen: "The process is frozen, so it isn't doing any work.",
  exited: "The process isn't running.",
  elected: 'This member acts as the leader because a majority voted for it.',
  leaderless: "This member knows of no leader, so it can't accept writes.",
  follows: 'This member follows {{node, machine}}, the last leader that it heard from.',
  lease: 'This instance is the leader. Only one is active at a time.',
  standby: 'This instance is on standby until it gets the Lease.',
  service: 'This process runs directly on the machine, outside any pod.',
  'in-pod': "This process runs in one of a pod's containers.",
  outside: "This machine isn't a node, so the scheduler doesn't place pods on it.",
  visitors:
    'You can start and stop the visitors in the Browser tab. Route shows how far their requests get.',
  managed: "The cloud provider runs this machine, so it isn't listed among your nodes.",
  'no-store': "The API server isn't ready. To be ready, it must finish starting and reach etcd.",
  'clock-ahead':
    "The API server's clock is {{days, day|days}} ahead. It rejects certificates that appear to have expired.",
  'pod-evicted':
    "The kubelet on {{node, machine}} evicted this pod. It stays listed until it's deleted.",
  'node-DiskPressure':
    'The node reports DiskPressure, which by default outlasts a shortage by five minutes. It rejects ordinary new pods.',
  'node-MemoryPressure':
    'The node reports MemoryPressure, which by default outlasts a shortage by five minutes. A kubelet evicts pods while memory is short.',
  'pod-static':
    'The kubelet on {{node, machine}} runs this static pod from a file. The API server only shows a mirror pod.',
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

  const node = nodes.get(machine.name);
  if (node === undefined) return reasonTexts.outside();
  if (node.ready === 'True' && node.pressure !== undefined)
    return reasonTexts[`node-${node.pressure}`]();
  return reasonTexts[`node-${node.ready}`]();
}

function reasonForPod(pod: PodRecord, node: NodeRecord | undefined): Sentence {
  const { mark, status, owner } = pod;
  const params = { node: pod.node, status };
  const verdict = podVerdict(pod);

  const hasEnded = verdict === 'done' || (verdict === 'failing' && pod.phase === 'Failed');
  if (node?.ready === 'Unknown' && !hasEnded) {
    const state = mark === 'terminating' ? 'unconfirmed' : 'silent';
    const isDown = verdict === 'down' || verdict === 'exited';
    return reasonTexts[isDown ? (`pod-down-${state}` as const) : (`pod-${state}` as const)](params);
  }

  if (verdict === 'down') return reasonTexts['pod-down'](params);
  if (pod.node === '') return reasonTexts['pod-unscheduled'](params);
  if (status === 'Evicted') return reasonTexts['pod-evicted'](params);
  if (verdict === 'ready' && pod.isStatic) return reasonTexts['pod-static'](params);
  if (verdict === 'ready' && owner !== null)
    return reasonTexts['pod-owned']({ kind: owner.kind, name: owner.name, node: pod.node });
  return reasonTexts[`pod-${verdict === 'pending' ? 'creating' : verdict}`](params);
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
