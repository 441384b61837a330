// Explains a fault that missed its mark: the wrong component, machine or kind of fault, or one too
// many. Machines are compared by role, since any worker is usually as good as the solution's.
import type { Command } from '#actions/command.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { mentions } from './words.ts';

const texts = defineTexts('tutor', {
  otherTarget: 'This step is about `{{target}}`.',
  isWorker: '`{{machine}}` is a worker, so it runs no control plane components.',
  isControlPlane: '`{{machine}}` is a control plane node, not a worker.',
  wasFollower: 'Its etcd member was a follower. Only losing the leader triggers an election.',
  wasStandby: 'Its `{{process}}` was a standby. Only losing the Lease holder triggers a failover.',
  hadNoPod: 'No `web` pod was running there.',
  tooMany: 'That makes {{count}} failures. This step can be solved with {{needed}}.',
  noFault: 'This step can be solved without that failure.',
});

/** What each component is responsible for, by process name. */
const duties: Readonly<Record<string, () => Sentence>> = defineTexts('tutor.duty', {
  'kube-apiserver': 'The API server handles requests from kubectl and from the other components.',
  etcd: 'etcd stores the cluster’s objects.',
  'kube-scheduler': 'The scheduler assigns pods to nodes. It doesn’t create or start them.',
  'kube-controller-manager':
    'The controllers create and delete pods. They don’t schedule or start them.',
  kubelet: 'The kubelet starts and monitors the pods on its own node.',
  containerd: 'containerd runs containers when the kubelet asks it to.',
  'kube-proxy': 'kube-proxy only writes a node’s Service rules. It doesn’t start pods.',
});

/** How each kind of fault differs from the others. */
const effects = defineTexts('tutor.effect', {
  power: 'Powering off stops every process on the machine.',
  fault: 'A disconnected machine keeps running, but nothing can reach it.',
  freeze: 'Freezing pauses one process. The rest of the machine keeps running.',
  kill: 'A component that is killed gets restarted, unlike one that is frozen.',
});

export interface Fault {
  readonly kind: keyof typeof effects;
  readonly machine: string;
  readonly process: string | undefined;
}

/** Undefined for a command that breaks nothing, such as powering a machine on. */
export function faultOf(command: Command | undefined): Fault | undefined {
  if (command?.do === 'freeze' || command?.do === 'kill')
    return { kind: command.do, machine: command.machine, process: command.process };
  if (command?.do === 'power' && !command.on)
    return { kind: 'power', machine: command.machine, process: undefined };
  if (command?.do !== 'fault' || command.rule.kind !== 'cut' || !command.rule.to.includes('*'))
    return undefined;
  return { kind: 'fault', machine: command.rule.from[0] ?? '', process: undefined };
}

export interface FaultContext {
  /** The solution's faults. */
  readonly wanted: readonly Fault[];
  /** How the solution chooses its machine, such as `@etcd-leader`. */
  readonly selector: string | undefined;
  /** The cluster at the start of the step. */
  readonly before: readonly SceneRecord[];
  /** The step's text. */
  readonly visible: string;
}

export const roleOf = (name: string, records: readonly SceneRecord[]) =>
  records.flatMap((each) => (each.table === 'machine' && each.name === name ? each.role : []))[0];

/** Whether two faults differ at most in which machine of a role they hit. */
export const isSimilarFault = (a: Fault, b: Fault, records: readonly SceneRecord[]): boolean =>
  a.kind === b.kind &&
  a.process === b.process &&
  roleOf(a.machine, records) === roleOf(b.machine, records);

const shortNames: Readonly<Record<string, string>> = {
  'kube-apiserver': 'API server',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controller(s| manager)',
};

/** What is wrong with the last of the learner's faults. Empty if it may be part of a solution. */
export function explainFault(made: readonly Fault[], context: FaultContext): readonly Sentence[] {
  const { wanted, before, visible } = context;
  const fault = made.at(-1);
  const model = wanted[made.length - 1] ?? wanted.at(-1);
  if (fault === undefined) return [];

  const duty = duties[fault.process ?? '']?.() ?? [];
  if (model === undefined) return [duty, texts.noFault()].flat();

  const { machine, process } = model;
  if (fault.process !== undefined && process !== undefined && fault.process !== process) {
    const isNamed = new RegExp(shortNames[process] ?? process, 'i').test(visible);
    return [duty, isNamed ? texts.otherTarget({ target: process }) : []].flat();
  }

  const named =
    wanted.every((each) => each.machine !== fault.machine) && mentions(visible, machine);
  const target = named ? [texts.otherTarget({ target: machine })] : [];
  const [role, wantedRole] = [roleOf(fault.machine, before), roleOf(machine, before)];
  if (role === 'worker' && wantedRole === 'master')
    return [texts.isWorker({ machine: fault.machine }), ...target];
  if (role === 'master' && wantedRole === 'worker')
    return [texts.isControlPlane({ machine: fault.machine }), ...target];

  // An earlier fault may have changed who leads.
  const standing = made.length === 1 ? describeStanding(fault, context) : undefined;
  if (standing !== undefined) return [standing];
  if (named) return target;
  if (fault.kind !== model.kind) return [effects[fault.kind]()];
  if (made.length > wanted.length)
    return [texts.tooMany({ count: made.length, needed: wanted.length })];
  return [];
}

/** Why the fault's machine isn't the one that the solution's selector means. */
function describeStanding({ machine }: Fault, { selector, before }: FaultContext) {
  const processes = before.flatMap((each) =>
    each.table === 'process' && each.machine === machine ? each : [],
  );
  if (selector === '@etcd-leader' && processes.some(({ raft }) => raft?.role === 'follower'))
    return texts.wasFollower();

  const process = leaseHolders[selector ?? ''];
  if (processes.some(({ name, standby }) => name === process && standby))
    return texts.wasStandby({ process: process ?? '' });

  const hasPod = before.some(
    (each) => each.table === 'pod' && each.node === machine && each.labels['app'] === 'web',
  );

  return selector === '@web-node' && !hasPod ? texts.hadNoPod() : undefined;
}

const leaseHolders: Readonly<Record<string, string>> = {
  '@scheduler-leader': 'kube-scheduler',
  '@controllers-leader': 'kube-controller-manager',
};
