// Explains a fault that missed its mark: the wrong component, machine or kind of fault, or one too
// many. Machines are compared by role, since any worker is usually as good as the solution's.
import type { Command } from '#actions/command.ts';
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { SceneRecord } from '#scene/history/records.ts';
import { mentions } from './words.ts';

const texts = defineTexts('tutor', {
  otherTarget: { en: 'This step is about `{{target}}`.', ko: '이 단계의 대상: `{{target}}`' },
  isWorker: {
    en: '`{{machine}}` is a worker, so it runs no control plane components.',
    ko: '`{{machine}}` 노드는 워커라서 컨트롤 플레인 컴포넌트가 없어요.',
  },
  isControlPlane: {
    en: '`{{machine}}` is a control plane node, not a worker.',
    ko: '`{{machine}}` 노드는 워커가 아니라 컨트롤 플레인 노드예요.',
  },
  wasFollower: {
    en: 'Its etcd member was a follower. Only losing the leader triggers an election.',
    ko: '그 etcd 멤버는 팔로워였어요. 선거는 리더를 잃었을 때만 열려요.',
  },
  wasStandby: {
    en: 'Its `{{process}}` was a standby. Only losing the Lease holder triggers a failover.',
    ko: '그 노드의 `{{process}}` 프로세스는 대기 중이었어요. 페일오버는 리스를 가진 쪽이 멈춰야 일어나요.',
  },
  hadNoPod: {
    en: 'No `web` pod was running there.',
    ko: '그 노드에는 `web` 파드가 없었어요.',
  },
  tooMany: {
    en: 'That makes {{count}} failures. This step can be solved with {{needed}}.',
    ko: '장애를 {{count}}개 일으켰어요. 이 단계는 {{needed}}개로 풀 수 있어요.',
  },
  noFault: {
    en: 'This step can be solved without that failure.',
    ko: '이 단계는 그런 장애를 일으키지 않고 풀 수 있어요.',
  },
});

/** What each component is responsible for, by process name. */
const duties: Readonly<Record<string, () => Sentence>> = defineTexts('tutor.duty', {
  'kube-apiserver': {
    en: 'The API server handles requests from kubectl and from the other components.',
    ko: 'API 서버는 kubectl과 다른 컴포넌트의 요청을 처리해요.',
  },
  etcd: { en: 'etcd stores the cluster’s objects.', ko: 'etcd는 클러스터의 오브젝트를 저장해요.' },
  'kube-scheduler': {
    en: 'The scheduler only assigns pods to nodes. It doesn’t create or start them.',
    ko: '스케줄러는 파드를 노드에 배정할 뿐, 만들거나 시작하지 않아요.',
  },
  'kube-controller-manager': {
    en: 'The controllers create and delete pods. They don’t schedule or start them.',
    ko: '컨트롤러는 파드를 만들고 삭제할 뿐, 노드에 배정하거나 시작하지 않아요.',
  },
  kubelet: {
    en: 'The kubelet starts and monitors the pods on its own node.',
    ko: 'kubelet은 자기 노드의 파드를 시작하고 상태를 살펴요.',
  },
  containerd: {
    en: 'containerd runs containers when the kubelet asks it to.',
    ko: 'containerd는 kubelet의 요청을 받아 컨테이너를 실행해요.',
  },
  'kube-proxy': {
    en: 'kube-proxy only writes a node’s Service rules. It doesn’t start pods.',
    ko: 'kube-proxy는 노드의 서비스 규칙을 작성할 뿐, 파드를 시작하지 않아요.',
  },
});

/** How each kind of fault differs from the others. */
const effects = defineTexts('tutor.effect', {
  power: {
    en: 'Powering off stops every process on the machine.',
    ko: '전원을 끄면 그 머신의 모든 프로세스가 멈춰요.',
  },
  fault: {
    en: 'A disconnected machine keeps running, but nothing can reach it.',
    ko: '연결이 끊긴 머신은 계속 실행되지만 어디에서도 접속할 수 없어요.',
  },
  freeze: {
    en: 'Freezing pauses one process. The rest of the machine keeps running.',
    ko: '일시 정지는 프로세스 하나만 멈춰요. 머신의 나머지는 계속 실행돼요.',
  },
  kill: {
    en: 'A component that is killed gets restarted, unlike one that is frozen.',
    ko: '강제 종료한 컴포넌트는 곧 다시 시작돼요. 일시 정지와는 달라요.',
  },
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
