// An input's result in about three words, for a list of inputs.
import { rebootSentence } from '#actions/kinds/reboot.ts';
import { defineTexts, verbatim } from '#actions/text.ts';
import { isReady, isTerminating } from '#api/core/pod-state.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { etcdGroupOf } from '../closeups/members.ts';
import { shortList, shortMachine } from '../history/names.ts';
import type { Snapshot } from '../view/snapshot.ts';
import type { Blocker } from './blocker.ts';
import { effectsOf, versionsOf, type Effect } from './effects/effect.ts';
import { hasLateWrite } from './effects/unanswered.ts';
import { justBefore, type StoryContext } from './explainer.ts';
import { statusesOf, type Subjects } from './status.ts';
import type { Result } from './story.ts';

const texts = defineTexts('title.result', {
  rejected: { en: 'Rejected', ko: '거부됨' },
  failed: { en: 'Failed', ko: '실패' },
  storedLate: { en: 'Stored after all', ko: '뒤늦게 저장됨' },
  interrupted: { en: 'Interrupted', ko: '중단됨' },
  answered: { en: 'Answered', ko: '응답 받음' },
  unchanged: { en: 'Unchanged', ko: '변경 없음' },
  deleted: { en: 'Deleted', ko: '삭제됨' },
  stored: { en: 'Stored', ko: '저장됨' },
  problem: { en: 'Has a problem', ko: '문제 있음' },
  replaced: { en: 'Replaced', ko: '대체됨' },
  someReady: { en: '{{ready}} of {{count}} Ready', ko: '{{count}}개 중 {{ready}}개 Ready' },
  tookOver: { en: '{{machines, and}} took over', ko: '{{machines, and, 이}} 이어받음' },
  quorumLost: { en: 'Quorum lost', ko: '쿼럼 상실' },
  down: { en: 'Control plane down', ko: '컨트롤 플레인 중단' },
  restored: { en: 'Control plane back', ko: '컨트롤 플레인 복구' },
  repaired: { en: 'Repaired', ko: '복구됨' },
  restarted: { en: 'Restarted', ko: '재시작됨' },
  ended: { en: 'Fault ended', ko: '장애 종료' },
  unnoticed: { en: 'Not noticed yet', ko: '아직 감지 안 됨' },
  quorumKept: { en: 'Quorum kept', ko: '쿼럼 유지' },
  quorumBack: { en: 'Quorum restored', ko: '쿼럼 회복' },
});

const waits = defineTexts('title.result.waiting', {
  balancer: { en: 'Waiting for the load balancer', ko: '로드 밸런서 대기 중' },
  'api-server': { en: 'Waiting for the API server', ko: 'API 서버 대기 중' },
  etcd: { en: 'Waiting for etcd', ko: 'etcd 대기 중' },
  controller: { en: 'Waiting for the controllers', ko: '컨트롤러 대기 중' },
  scheduler: { en: 'Waiting for the scheduler', ko: '스케줄러 대기 중' },
  kubelet: { en: 'Waiting for {{machines, and}}', ko: '{{machines, and}} 대기 중' },
  registry: { en: 'Waiting for the registry', ko: '레지스트리 대기 중' },
  endpoints: { en: 'Waiting for endpoints', ko: '엔드포인트 대기 중' },
  'kube-proxy': { en: 'Waiting for kube-proxy', ko: 'kube-proxy 대기 중' },
  node: { en: 'Waiting for a node', ko: '노드 대기 중' },
});

export function waitingResult(blocker: Blocker | undefined): Result | undefined {
  if (blocker === undefined) return undefined;

  const { stage, state, machines } = blocker;
  let label = waits[stage]({ machines: shortList(machines.map(shortMachine).sort()) });
  if (state === 'no-node') label = waits.node();
  if (state === 'no-quorum' || state === 'electing') label = waits.etcd();
  if (state === 'not-ready') label = waits['api-server']();
  return { tone: 'waiting', label };
}

export const replacedResult = (): Result => ({ tone: 'neutral', label: texts.replaced() });

/** For a read that had to wait. Any other read has no result. */
export const answeredResult = (): Result => ({ tone: 'neutral', label: texts.answered() });

/** For a command that Ctrl+C or `timeout` ended while it waited. */
export const interruptedResult = (): Result => ({ tone: 'neutral', label: texts.interrupted() });

/** The result of a command that ended in an error. A 5xx status is a failure, and no verdict on the request. */
export function errorResult(command: readonly Effect[]): Result {
  if (hasLateWrite(command)) return { tone: 'neutral', label: texts.storedLate() };

  const last = effectsOf(command, 'rejection').findLast(({ actor }) => actor === 'user');
  const isRejected = last !== undefined && last.data.code < 500 && last.data.code !== 404;
  return { tone: 'bad', label: isRejected ? texts.rejected() : texts.failed() };
}

/** The result of a command that succeeded. Undefined if it only read. */
export function writeResult(
  { effects }: StoryContext,
  objects: Subjects['objects'],
  end: Snapshot,
  hasProblem: boolean,
): Result | undefined {
  if (objects.size === 0)
    return effectsOf(effects, 'kubectl.reported').length > 0
      ? { tone: 'neutral', label: texts.unchanged() }
      : undefined;

  const all = statusesOf(objects, end);
  const workloads = all.filter(({ ref }) => !/^(Node|PersistentVolume(Claim)?)\//.test(ref));
  const statuses = workloads.length > 0 ? workloads : all;
  const [first] = statuses;
  const isDeleted = [...objects.values()].every(({ isGone }) => isGone);
  // "Stored" or "3/3 Ready" would leave it to the color to say that something is wrong.
  if (hasProblem && !isDeleted && statuses.every(({ isSettled }) => isSettled))
    return { tone: 'bad', label: texts.problem() };

  const plainTone = hasProblem ? 'bad' : 'neutral';
  if (first === undefined)
    return { tone: plainTone, label: isDeleted ? texts.deleted() : texts.stored() };

  const ready = statuses.filter(({ isSettled }) => isSettled).length;
  const tone = ready === statuses.length && !hasProblem ? 'good' : plainTone;
  // An object that is being deleted isn't meant to become Ready.
  const isDeleting = [...objects.values()].some(
    ({ object, isGone }) => !isGone && isTerminating(object),
  );
  if (workloads.length > 1 && isDeleting) return { tone, label: verbatim('Terminating') };
  if (workloads.length > 1)
    return { tone, label: texts.someReady({ ready, count: workloads.length }) };

  const isAlike = statuses.every(({ text }) => text === first.text);
  return { tone, label: isAlike ? verbatim(first.brief ?? first.text) : texts.stored() };
}

/** The nodes whose readiness the story changed last. */
export function nodeResult(effects: readonly Effect[], isRepair = false): Result | undefined {
  const nodes = new Map<string, boolean>();
  for (const write of effectsOf(effects, 'write')) {
    const { before, after } = versionsOf(write, 'Node');
    if (after !== undefined && isReady(before) !== isReady(after) && (!isRepair || isReady(after)))
      nodes.set(shortMachine(after.metadata.name), isReady(after));
  }

  const lost = [...nodes.keys()].filter((node) => nodes.get(node) === false);
  if (lost.length > 0)
    return { tone: 'bad', label: verbatim(`${shortList(lost.sort())} NotReady`) };
  if (nodes.size === 0) return undefined;
  return { tone: 'good', label: verbatim(`${shortList([...nodes.keys()].sort())} Ready`) };
}

/** The most important thing that a fault or a repair has changed so far. */
export function faultResult({ root, effects, at }: StoryContext): Result | undefined {
  const fault = effectsOf(effects, 'fault').at(-1);
  if (fault === undefined) return undefined;

  const { together: before, needed } = etcdGroupOf(at(justBefore(root)));
  const { together: after } = etcdGroupOf(at({ atMs: fault.atMs }));
  const elected = effectsOf(effects, 'etcd.role').filter(({ data }) => data.role === 'leader');
  // A later repair may complete the quorum, so this counts only up to the story's own member.
  const start = effectsOf(effects, 'process.started').findLast(({ data }) => data.name === 'etcd');
  const { together: latest } = etcdGroupOf(at({ atMs: Math.max(start?.atMs ?? 0, fault.atMs) }));
  const addsMember = start !== undefined || after.length > before.length;
  const wasLost = (fault.data.isRepair ? before : after).length < needed;
  if (wasLost && addsMember && latest.length >= needed)
    return { tone: 'good', label: needed > 1 ? texts.quorumBack() : texts.restored() };
  if (fault.data.isRepair || before.length < needed)
    return nodeResult(effects, fault.data.isRepair);
  if (after.length < needed)
    return { tone: 'bad', label: needed > 1 ? texts.quorumLost() : texts.down() };

  const successors = [...elected, ...effectsOf(effects, 'lease.acquired')];
  const machines = shortList(successors.map(({ place }) => shortMachine(place.machine)));
  if (machines !== '') return { tone: 'good', label: texts.tookOver({ machines }) };
  if (after.length < before.length) return { tone: 'good', label: texts.quorumKept() };

  return nodeResult(effects);
}

/** For a repair, a reboot or a component's restart, with nothing more specific to report. */
export function repairResult({ effects }: StoryContext): Result | undefined {
  const fault = effectsOf(effects, 'fault').at(-1)?.data;
  if (fault === undefined) return undefined;
  if (fault.isRepair) return { tone: 'neutral', label: texts.repaired() };

  const isReboot = fault.sentence.key === rebootSentence({ machine: '' }).key;
  const isRestarted =
    isReboot || effectsOf(effects, 'process.started').some(({ isRestart }) => isRestart);

  return isRestarted ? { tone: 'neutral', label: texts.restarted() } : undefined;
}

/** For a fault that was repaired before it had any other result. */
export const faultEndedResult = (): Result => ({ tone: 'neutral', label: texts.ended() });

/** For workers that were lost while no controller could notice. */
export function lostWorkersResult(nodes: readonly Node[]): Result {
  if (nodes.length === 0) return faultEndedResult();
  if (nodes.some(isReady)) return { tone: 'waiting', label: texts.unnoticed() };

  const names = shortList(nodes.map(({ metadata }) => shortMachine(metadata.name)));
  return { tone: 'bad', label: verbatim(`${names} NotReady`) };
}
