// An input's result in about three words, for a list of inputs.
import { defineTexts, verbatim } from '#actions/text.ts';
import { isReady, isTerminating } from '#api/core/pod-state.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { findEmptyEtcd } from '../diagnosis/cluster-rules/etcd-started-empty.ts';
import { shortList, shortMachine } from '../history/names.ts';
import type { Snapshot } from '../view/snapshot.ts';
import type { Blocker } from './blocker.ts';
import { effectsOf, findCrash, isHelmRecord, versionsOf } from './effects/effect.ts';
import type { Effect, Fault } from './effects/effect.ts';
import { hasLateWrite } from './effects/unanswered.ts';
import { justBefore, type StoryContext } from './explainer.ts';
import { statusesOf, type Subjects } from './status.ts';
import type { Result, Story } from './story.ts';
import type { LoggedFault } from '../history/fault-log.ts';
import { pressureOf } from '../history/reducers/objects.ts';
import { factsOf } from '../facts/facts.ts';
import { refOf } from '../view/catalog.ts';

const texts = defineTexts('title.result', {
  rejected: 'Rejected',
  partlyRejected: 'Partly rejected',
  incomplete: 'Incomplete',
  failed: 'Failed',
  storedLate: 'Stored after all',
  interrupted: 'Interrupted',
  answered: 'Answered',
  unchanged: 'Unchanged',
  deleted: 'Deleted',
  stored: 'Stored',
  problem: 'Has a problem',
  replaced: 'Replaced',
  someReady: '{{ready}} of {{count}} Ready',
  tookOver: '{{machines, and}} took over',
  quorumLost: 'Quorum lost',
  down: 'Control plane down',
  restored: 'Control plane back',
  dataLost: 'All objects lost',
  poweredOn: 'Powered on',
  restarted: 'Restarted',
  ended: 'Fault ended',
  active: 'Still in effect',
  crashed: '{{program}} crashed',
  outOfDate: 'Certificates rejected',
  unnoticed: 'Not noticed yet',
  quorumKept: 'Quorum kept',
  quorumBack: 'Quorum restored',
});

const waits = defineTexts('title.result.waiting', {
  balancer: 'Waiting for the load balancer',
  'api-server': 'Waiting for the API server',
  etcd: 'Waiting for etcd',
  controller: 'Waiting for the controllers',
  scheduler: 'Waiting for the scheduler',
  kubelet: 'Waiting for {{machines, and}}',
  registry: 'Waiting for the registry',
  endpoints: 'Waiting for endpoints',
  'kube-proxy': 'Waiting for kube-proxy',
  node: 'Waiting for a node',
});

/** What a result about the quorum is `about`. */
export const etcdRef = refOf('Cluster', '', 'etcd');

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
  if (!isRejected) return { tone: 'bad', label: texts.failed() };

  const hasWritten = effectsOf(command, 'write').some(
    (write) => write.actor === 'user' && !isHelmRecord(write),
  );
  if (!hasWritten) return { tone: 'bad', label: texts.rejected() };

  // A 429, as for an eviction that a budget doesn't allow yet, only asks the client to wait.
  return {
    tone: 'bad',
    label: last.data.code === 429 ? texts.incomplete() : texts.partlyRejected(),
  };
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
  const withPods = all.filter(({ ref }) => !/^(Node|PersistentVolume(Claim)?)\//.test(ref));
  // A finished Job isn't Ready, and lacks no pod either.
  const unfinished = withPods.filter(({ text }) => !text.startsWith('Complete'));
  const workloads = unfinished.length > 0 ? unfinished : withPods;
  const statuses = workloads.length > 0 ? workloads : all;
  const [first] = statuses;
  const isDeleted = [...objects.values()].every(({ isGone }) => isGone);
  // "Stored" or "3/3 Ready" would leave it to the color to say that something is wrong.
  if (hasProblem && !isDeleted && statuses.every(({ isSettled }) => isSettled))
    return { tone: 'bad', label: texts.problem(), about: [...objects.keys()] };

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

  const about = workloads.map(({ ref }) => ref);
  if (workloads.length > 1)
    return { tone, about, label: texts.someReady({ ready, count: workloads.length }) };

  const isAlike = statuses.every(({ text }) => text === first.text);
  return { tone, about, label: isAlike ? verbatim(first.brief ?? first.text) : texts.stored() };
}

/** The nodes whose readiness the story changed last. */
export function nodeResult(
  effects: readonly Effect[],
  only?: 'Ready' | 'NotReady',
): Result | undefined {
  const nodes = new Map<string, boolean>();
  for (const write of effectsOf(effects, 'write')) {
    const { before, after } = versionsOf(write, 'Node');
    if (
      after !== undefined &&
      isReady(before) !== isReady(after) &&
      only !== (isReady(after) ? 'NotReady' : 'Ready')
    )
      nodes.set(after.metadata.name, isReady(after));
  }

  const lost = [...nodes.keys()].filter((node) => nodes.get(node) === false);
  if (lost.length > 0) return readinessResult(lost, false);
  return nodes.size > 0 ? readinessResult([...nodes.keys()], true) : undefined;
}

const readinessResult = (nodes: readonly string[], areReady: boolean): Result => ({
  tone: areReady ? 'good' : 'bad',
  label: verbatim(
    `${shortList(nodes.map(shortMachine).sort())} ${areReady ? 'Ready' : 'NotReady'}`,
  ),
  about: nodes.map((node) => refOf('Node', '', node)),
});

const severities: readonly Result['tone'][] = ['bad', 'waiting', 'costly', 'good', 'neutral'];

/** The worst of these. Of equally bad ones, the first. */
function worstOf(...results: readonly (Result | undefined)[]): Result | undefined {
  return results
    .filter((result) => result !== undefined)
    .sort((a, b) => severities.indexOf(a.tone) - severities.indexOf(b.tone))[0];
}

/** What the story did to etcd's quorum and to the leaders. */
function controlPlaneResult(
  { root, effects, at }: StoryContext,
  fault: Effect<'fault'>,
): Result | undefined {
  const crash = findCrash(effects);
  const { together: before, needed } = factsOf(at(justBefore(root))).etcd;
  const { together: after } = factsOf(at({ atMs: (crash ?? fault).atMs })).etcd;
  const start = effectsOf(effects, 'process.started').findLast(({ data }) => data.name === 'etcd');
  if (start && findEmptyEtcd(at({ atMs: start.atMs }).application()))
    return { tone: 'bad', label: texts.dataLost() };

  // A later repair may complete the quorum, so this counts only up to the story's own member.
  const { together: latest } = factsOf(at({ atMs: Math.max(start?.atMs ?? 0, fault.atMs) })).etcd;
  const addsMember = (start !== undefined && crash === undefined) || after.length > before.length;
  const wasLost = (fault.data.isRepair ? before : after).length < needed;
  if (wasLost && addsMember && latest.length >= needed)
    return { tone: 'good', label: needed > 1 ? texts.quorumBack() : texts.restored() };
  if (fault.data.isRepair || before.length < needed) return undefined;
  if (after.length < needed)
    return { tone: 'bad', label: needed > 1 ? texts.quorumLost() : texts.down(), about: [etcdRef] };

  const elected = effectsOf(effects, 'etcd.role').filter(({ data }) => data.role === 'leader');
  const successors = [...elected, ...effectsOf(effects, 'lease.acquired')];
  const machines = shortList(
    successors.flatMap(({ place: { machine } }) =>
      machine === fault.place.machine ? [] : shortMachine(machine),
    ),
  );
  if (machines !== '') return { tone: 'good', label: texts.tookOver({ machines }) };
  return after.length < before.length ? { tone: 'good', label: texts.quorumKept() } : undefined;
}

/** The member that crashed on the disk that this story repaired, while it hasn't been restarted. */
export function findPendingRestart({ effects, at }: StoryContext): LoggedFault | undefined {
  const repair = effectsOf(effects, 'fault').find(({ data }) => data.isRepair);
  if (repair?.data.logged?.kind !== 'full-disk') return undefined;

  const { input } = repair.data.logged;
  const hasStarted = effectsOf(effects, 'process.started').length > 0;
  return hasStarted
    ? undefined
    : at(repair)
        .faults()
        .find((each) => each.input === input);
}

function pressureResult(effects: readonly Effect[]): Result | undefined {
  const [node] = effectsOf(effects, 'write').flatMap((write) => {
    const { before, after } = versionsOf(write, 'Node');
    return before && after && pressureOf(after) && !pressureOf(before) ? after : [];
  });

  return node && { tone: 'bad', label: verbatim(pressureOf(node) ?? '') };
}

/** For a repair, a reboot or a component's restart, with nothing more specific to report. */
function plainResult(
  effects: readonly Effect[],
  { isRepair, logged, what }: Fault,
): Result | undefined {
  if (what.type === 'machine.added') return undefined;

  const isReboot = logged?.kind === 'power' && logged.repair === logged.input;
  // Another fault may keep things down, so this says only what was done.
  const done = logged?.kind === 'power' ? texts.poweredOn() : texts.ended();
  if (isRepair && !isReboot) return { tone: 'neutral', label: logged ? done : texts.unchanged() };

  const isRestarted = effectsOf(effects, 'process.started').some(({ isRestart }) => isRestart);
  return isReboot || isRestarted ? { tone: 'neutral', label: texts.restarted() } : undefined;
}

/** The worst state that a fault or a repair has led to so far. `waiting` is what its work waits for. */
export function faultResult(story: StoryContext, waiting?: Result): Result | undefined {
  const { effects, at } = story;
  const fault = effectsOf(effects, 'fault').at(-1);
  if (fault === undefined) return waiting;

  // That a lost master's own Node turns NotReady says nothing about how the others coped.
  const ofControlPlane = controlPlaneResult(story, fault);
  const masters = at(fault)
    .records('machine')
    .filter(({ role }) => role === 'master');
  const isExpected = ({ object }: Effect) =>
    ofControlPlane !== undefined && masters.some(({ name }) => object === `Node//${name}`);
  const crash = findCrash(effects);
  // A node may come and go during a fault. Only one that ends by itself can have a good result.
  const hasEnded = fault.data.undo === undefined || effects.some(({ isRestart }) => isRestart);
  const ofFault = hasEnded ? undefined : 'NotReady';
  const only = fault.data.isRepair ? 'Ready' : ofFault;

  const worst = worstOf(
    ofControlPlane,
    nodeResult(
      effects.filter((each) => !isExpected(each)),
      only,
    ),
    crash && { tone: 'bad', label: texts.crashed({ program: crash.data.name }) },
    pressureResult(effects),
    effectsOf(effects, 'tls.out-of-date')[0] && { tone: 'bad', label: texts.outOfDate() },
    findPendingRestart(story) && { tone: 'waiting', label: waits.etcd() },
  );

  return worst ?? waiting ?? plainResult(effects, fault.data);
}

/** What is known about an entry. `fault` is what its input broke, if anything. */
export interface EntryFacts {
  readonly story: Pick<Story, 'result' | 'isOver'>;
  readonly fault: Pick<LoggedFault, 'toMs'> | undefined;
  readonly hasLostRequests: boolean;
}

/** An entry's result, with the worst state first. One that lost requests is at least costly. */
export function entryResult({ story, fault, hasLostRequests }: EntryFacts): Result | undefined {
  const hasEnded = fault !== undefined && fault.toMs < Infinity;
  const result = story.result ?? (hasEnded ? faultEndedResult() : undefined);
  if (result !== undefined)
    return hasLostRequests ? worstOf(result, { ...result, tone: 'costly' }) : result;

  if (fault === undefined || !story.isOver) return undefined;
  return { tone: hasLostRequests ? 'bad' : 'neutral', label: texts.active() };
}

/** For a fault that was repaired before it had any other result. */
const faultEndedResult = (): Result => ({ tone: 'neutral', label: texts.ended() });

/** For workers that were lost while no controller could notice. */
export function lostWorkersResult(nodes: readonly Node[]): Result {
  if (nodes.length === 0) return faultEndedResult();
  if (nodes.some(isReady)) return { tone: 'waiting', label: texts.unnoticed() };

  return readinessResult(
    nodes.map(({ metadata }) => metadata.name),
    false,
  );
}
