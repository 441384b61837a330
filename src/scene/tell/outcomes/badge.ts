// An entry's badge: its outcome in about three words. Like the outcome, it's computed from the shown
// moment's facts, so a later fault or repair needs no code that corrects it.
import { defineTexts, verbatim } from '#text/text.ts';
import { findEmptyEtcd } from '../../judge/diagnosis/cluster-rules/etcd-started-empty.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { totalsOf } from '../../model/facts/workload.ts';
import { workloadState } from '../../model/facts/workload-state.ts';
import { isActiveAt, type LoggedFault } from '../../record/fault-log.ts';
import { shortList, shortMachine } from '../../record/names.ts';
import type { Chapter } from '../story/chapters.ts';
import { standingOf, type Standing } from '../../judge/standing.ts';
import type { Recording } from '../../judge/effects/effect.ts';
import { waitingResult } from '../story/result.ts';
import { statusesOf } from '../story/status.ts';
import type { Result, Story } from '../story/story.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Mechanism } from './mechanism.ts';
import { sameJson } from '#lib/equality.ts';
import type { Outage } from '../../model/infrastructure.ts';

const texts = defineTexts('badge', {
  deleted: 'Deleted',
  stored: 'Stored',
  problem: 'Has a problem',
  serving: '{{serving}}/{{wanted}} serving',
  budget: 'Waiting for a budget',
  tookOver: '{{machine}} took over',
  leads: '{{machine}} leads etcd',
  quorumLost: 'Quorum lost',
  quorumKept: 'etcd has a quorum',
  quorumBack: 'Quorum restored',
  down: 'Control plane down',
  restored: 'Control plane back',
  dataLost: 'All objects lost',
  outOfDate: 'Rejected a certificate',
  unnoticed: 'Not noticed yet',
  active: 'Still in effect',
  poweredOn: 'Powered on',
  restarted: 'Restarted',
  ended: 'Fault ended',
});

/** What an input's story has told. An entry keeps this, so that it needn't be narrated again. */
export interface Told {
  /** A command that only reads has none. */
  readonly chapters?: readonly Chapter[];
  /** Whether its request or its work has ever had to wait. */
  readonly wasBlocked?: boolean;
  /** Set once the story is over. */
  readonly end?: Story['end'];
}

/** Where the objects that a command changed stand. Undefined if it has changed none. */
function objectsBadge(standing: Standing, now: Snapshot): Result | undefined {
  const { objects, workloads } = standing;
  if (objects.size === 0) return undefined;

  const hasProblem = standing.problem !== undefined;
  const all = statusesOf(objects, now);
  const withPods = all.filter(({ ref }) => !/^(Node|PersistentVolume(Claim)?)\//.test(ref));
  const statuses = withPods.length > 0 ? withPods : all;
  const [worst] = statuses;
  if (worst === undefined && [...objects.values()].every(({ isGone }) => isGone))
    return { tone: hasProblem ? 'bad' : 'neutral', label: texts.deleted() };

  // "Stored" or "3/3 Ready" would leave it to the color to say that something is wrong.
  if (hasProblem && worst?.isSettled !== false) return { tone: 'bad', label: texts.problem() };
  if (worst === undefined) return { tone: 'neutral', label: texts.stored() };

  const { wanted, ready, serving } = totalsOf(
    workloads.map((each) => workloadState(now.application(), each)),
  );
  const isSettled = worst.isSettled && serving === wanted;
  const plainTone = isSettled ? 'good' : 'neutral';
  const tone = hasProblem ? 'bad' : plainTone;
  if (serving !== ready) return { tone, label: texts.serving({ serving, wanted }) };

  // kubectl's word says more than a count, such as for a rollout, a Job or a pod without an owner.
  const counted = workloads.filter(({ kind }) => kind !== 'Pod').map(({ ref }) => ref);
  const isCounted = worst.isSettled ? counted.length > 0 : counted.includes(worst.ref);
  return {
    tone,
    label: verbatim(worst.brief ?? (isCounted ? `${ready}/${wanted} Ready` : worst.text)),
  };
}

/** Undefined unless the command's request or its work is waiting. */
function waitingBadge(standing: Standing, told: Told): Result | undefined {
  const blocker = told.wasBlocked ? standing.wait.blocker : undefined;
  // A failover ends by itself, and then a problem of the command's own is still there.
  const isMoot = blocker?.state === 'failover' && standing.problem;
  if (blocker !== undefined && !isMoot) return waitingResult(blocker);

  return standing.budgetWait && { tone: 'waiting', label: texts.budget() };
}

/**
 * Undefined for a read that was answered at once. Once a command `isHistory`, the present belongs to a
 * later input, so that a mistake never gets the result of its fix. It keeps only its own error or wait.
 */
export function commandBadge(
  recording: Recording,
  told: Told,
  now: Snapshot,
  isHistory: boolean,
): Result | undefined {
  const end = now.atMs >= (told.end?.atMs ?? 0) ? told.end : undefined;
  if (end?.failure !== undefined) return end.result;

  const standing = standingOf(recording, now);
  const isOverridden = now.atMs >= (recording.overriddenMs ?? Infinity);
  const waiting = isOverridden ? undefined : waitingBadge(standing, told);
  if (isHistory || now.atMs >= (recording.replacedMs ?? Infinity)) return waiting;

  return waiting ?? objectsBadge(standing, now) ?? end?.result;
}

const nodesBadge = (nodes: readonly string[], status: 'Ready' | 'NotReady'): Result => ({
  tone: status === 'Ready' ? 'good' : 'bad',
  label: verbatim(`${shortList(nodes.map(shortMachine).sort())} ${status}`),
});

const hasChapter = ({ chapters = [] }: Told, kind: string): boolean =>
  chapters.some((each) => each.kind === kind);

/** The faults' own machines, and the nodes whose way to the API they block, as a dead load balancer does. */
function findAffected(faults: readonly LoggedFault[], now: Snapshot): readonly string[] {
  const own = faults.map(({ machine }) => machine);
  const isOwn = ({ rule, machines }: Outage) =>
    rule
      ? faults.some((fault) => sameJson(fault.rule, rule))
      : machines.some((each) => own.includes(each));
  const blocked = now
    .records('node')
    .filter(({ name }) => factsOf(now).obstaclesToApi(name).some(isOwn));

  return [...own, ...blocked.map(({ name }) => name)];
}

/** The worst thing that is true of what these faults broke. */
export function faultBadge(
  faults: readonly LoggedFault[],
  { hitsEtcd, lease, workers }: Mechanism,
  told: Told,
  now: Snapshot,
): Result {
  const facts = factsOf(now);
  const { etcd } = facts;
  const active = faults.filter((fault) => isActiveAt(fault, now.atMs));
  if (hitsEtcd && findEmptyEtcd(now.application())) return { tone: 'bad', label: texts.dataLost() };

  if (active.length === 0) {
    const isRestart = faults.every(
      ({ kind, input, repair }) => kind === 'stopped' || repair === input,
    );

    return { tone: 'neutral', label: isRestart ? texts.restarted() : texts.ended() };
  }

  if (hitsEtcd && etcd.state === 'no-majority')
    return { tone: 'bad', label: etcd.needed > 1 ? texts.quorumLost() : texts.down() };

  // That a lost master's own Node turns NotReady says nothing about how the others cope.
  const suspects = workers.length > 0 || hitsEtcd ? workers : findAffected(active, now);
  const nodes = now.records('node').filter(({ name }) => suspects.includes(name));
  const lost = nodes.filter(({ ready }) => ready !== 'True').map(({ name }) => name);
  const pressure = nodes.find((node) => node.pressure)?.pressure;
  if (lost.length > 0) return nodesBadge(lost, 'NotReady');
  if (workers.length > 0 && nodes.length > 0) return { tone: 'waiting', label: texts.unnoticed() };
  if (pressure) return { tone: 'bad', label: verbatim(pressure) };
  if (active.some(({ struckMs = Infinity }) => struckMs <= now.atMs))
    return { tone: 'bad', label: texts.outOfDate() };

  const successor = lease && hasChapter(told, 'takeover') && facts.activeInstance(lease);
  if (successor)
    return { tone: 'good', label: texts.tookOver({ machine: shortMachine(successor) }) };
  if (hasChapter(told, 'vote') && etcd.state === 'led')
    return { tone: 'good', label: texts.leads({ machine: shortMachine(etcd.leader) }) };

  return hitsEtcd
    ? { tone: 'good', label: texts.quorumKept() }
    : { tone: 'neutral', label: texts.active() };
}

/** Another fault may keep things down. Then this says only what was done. */
export function repairBadge(
  faults: readonly LoggedFault[],
  { workers }: Mechanism,
  told: Told,
  now: Snapshot,
): Result {
  const facts = factsOf(now);
  if (hasChapter(told, 'quorum') && facts.storesWrites)
    return { tone: 'good', label: facts.etcd.needed > 1 ? texts.quorumBack() : texts.restored() };

  const powered = faults.filter(({ kind }) => kind === 'power').map(({ machine }) => machine);
  const nodes = powered.length > 0 ? powered : workers;
  const isBack = (name: string) =>
    facts.node(name).isReporting && facts.node(name).reported === 'True';
  if (nodes.length > 0 && nodes.every(isBack)) return nodesBadge(nodes, 'Ready');

  return { tone: 'neutral', label: powered.length > 0 ? texts.poweredOn() : texts.ended() };
}
