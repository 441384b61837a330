// Decides the appearance and labels of a machine and its components. Each state has one appearance.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { MachineRecord, NodeRecord, ProcessRecord } from '#scene/records.ts';
import { quorumOf, reachedFrom } from '#scene/etcd-group.ts';
import type { SceneState } from '../../store/scene-store.ts';
import type { Part } from './layout.ts';
import { chipProcess, nodeState, processLook, type NodeState } from './looks.ts';

const texts = defineTexts('map', {
  noPower: { en: 'powered off', ko: '전원 꺼짐' },
  stillReady: { en: 'still marked Ready', ko: '아직 Ready로 보임' },
  notReady: { en: 'NotReady', ko: 'NotReady' },
  noNode: { en: 'not joined', ko: '합류 전' },
  cutOff: { en: 'cut off', ko: '연결 끊김' },
  clockAhead: { en: 'clock: +{{days}} days', ko: '시계 +{{days}}일' },
  DiskPressure: { en: 'low disk', ko: '디스크 부족' },
  MemoryPressure: { en: 'low memory', ko: '메모리 부족' },
  cordoned: { en: 'cordoned', ko: '스케줄 불가' },
  tainted: { en: 'tainted', ko: '테인트' },
  standby: { en: 'standby', ko: '대기' },
  starting: { en: 'not ready', ko: '준비 안 됨' },
  absent: { en: 'not started', ko: '시작 전' },
  frozen: { en: 'frozen', ko: '멈춤' },
  exited: { en: 'exited ({{code}})', ko: '종료 ({{code}})' },
  refusing: { en: 'rejecting clients', ko: '모두 거부 중' },
  noMajority: { en: 'no quorum', ko: '쿼럼 상실' },
  noLeader: { en: 'no leader', ko: '리더 없음' },
  deposed: { en: 'old leader', ko: '예전 리더' },
  noEtcd: { en: "can't reach etcd", ko: 'etcd 응답 없음' },
  cannotWrite: { en: 'cannot write', ko: '쓰기 불가' },
});

const jobs = defineTexts('map.job', {
  'kube-apiserver': { en: 'serves the API', ko: '요청을 처리해요' },
  'kube-scheduler': { en: 'places pods', ko: '파드를 배치해요' },
  'kube-controller-manager': { en: 'reconcile state', ko: '상태를 조정해요' },
  etcd: { en: 'stores state', ko: '상태를 저장해요' },
});

export const noPowerText = texts.noPower();

export interface MachineLook {
  readonly state: NodeState;
  /** Describes any abnormal state. A healthy machine has no label. */
  readonly tag: { readonly text: Sentence; readonly tone: 'bad' | 'warn' | 'quiet' } | undefined;
}

export type NodeFacts = Pick<NodeRecord, 'ready' | 'unschedulable' | 'pressure'> & {
  readonly hasTaint: boolean;
};

export function machineLook(
  machine: MachineRecord,
  node: NodeFacts | undefined,
  isCutOff: boolean,
): MachineLook {
  // External etcd machines and a managed control plane are not nodes.
  const isNoNode =
    machine.provider !== undefined || (machine.role === 'etcd' && node === undefined);
  const state = isNoNode && machine.on ? 'ready' : nodeState(machine, node);
  const tagged = (text: Sentence, tone: 'bad' | 'warn' | 'quiet') => ({
    state,
    tag: { text, tone },
  });
  const days = Math.round((machine.skewMs ?? 0) / 86_400_000);
  if (!machine.on && node === undefined) return { state, tag: undefined };
  if (!machine.on)
    return tagged(node?.ready === 'True' ? texts.stillReady() : texts.notReady(), 'quiet');
  if (isCutOff) return tagged(texts.cutOff(), 'bad');
  if (days > 0) return tagged(texts.clockAhead({ days }), 'bad');
  if (state === 'notReady') return tagged(texts.notReady(), 'bad');
  if (state === 'noNode') return tagged(texts.noNode(), 'quiet');
  if (node?.pressure !== undefined) return tagged(texts[node.pressure](), 'warn');
  if (node?.unschedulable === true) return tagged(texts.cordoned(), 'warn');
  if (node?.hasTaint === true && machine.role === 'worker') return tagged(texts.tainted(), 'warn');
  return { state, tag: undefined };
}

/** What the state of etcd means for the programs on one machine. */
export interface EtcdFacts {
  /** Whether this machine is unable to reach a quorum of etcd members. */
  readonly lacksMajority: boolean;
  /** The latest term in which a member is the leader; 0 if there is no leader. */
  readonly leadingTerm: number;
}

export function etcdFactsAt(
  { machines, processesByMachine, faults }: SceneState,
  machine: string,
): EtcdFacts {
  const members = [...machines.values()].flatMap(({ name, role, on }) => {
    const process =
      role === 'worker' ? undefined : chipProcess(processesByMachine.get(name), 'etcd');
    // A stopped member has no Raft state, but still counts.
    const isVoter =
      process?.name === 'etcd' && process.isRemoved !== true && process.raft?.role !== 'learner';

    return isVoter ? [{ name, raft: process.raft, runs: on && process.state === 'running' }] : [];
  });
  const names = reachedFrom(
    machine,
    members.filter(({ runs }) => runs).map(({ name }) => name),
    [...faults.values()].map(({ rule }) => rule),
  );
  const reached = members.filter(({ name }) => names.includes(name));
  // A leader keeps its role briefly after losing quorum.
  const hasLeader = reached.some(({ raft }) => raft?.role === 'leader');
  const terms = members.map(({ raft, runs }) => (runs && raft?.role === 'leader' ? raft.term : 0));
  return {
    lacksMajority: members.length > 0 && !hasLeader && reached.length < quorumOf(members.length),
    leadingTerm: Math.max(0, ...terms),
  };
}

export interface PartLook {
  /** Working is plain, standby gray, starting dashed, and failing red. */
  readonly tone: 'working' | 'standby' | 'starting' | 'failing';
  readonly text: Sentence;
  readonly leads: boolean;
}

/** The appearance of a control plane component on a machine that is powered on. */
export function partLook(
  part: Part,
  process: ProcessRecord | undefined,
  etcd: EtcdFacts,
): PartLook {
  const look = processLook(process, true);
  const as = (tone: PartLook['tone'], text: Sentence) => ({ tone, text, leads: false });
  if (look === 'absent') return as('starting', texts.absent());
  if (look === 'exited') return as('failing', texts.exited({ code: process?.exitCode ?? 0 }));
  if (look === 'frozen' || look === 'refusing') return as('failing', texts[look]());
  if (look === 'standby') return as('standby', texts.standby());
  if (etcd.lacksMajority) {
    if (part === 'etcd') return as('failing', texts.noMajority());
    return part === 'kube-apiserver'
      ? as('failing', texts.noEtcd())
      : as('standby', texts.cannotWrite());
  }

  const raft = process?.raft;
  if (raft?.role === 'leader' && raft.term < etcd.leadingTerm)
    return as('failing', texts.deposed());
  if (look === 'starting')
    return as('starting', raft?.leader === '' ? texts.noLeader() : texts.starting());
  return { tone: 'working', text: jobs[part](), leads: look === 'leads' };
}
