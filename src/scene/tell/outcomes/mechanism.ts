// Which of the three mechanisms that the Close-up tab can show a fault sets off.
import { clocksModel, type ClocksModel } from '../../model/closeups/workloads/clocks.ts';
import { electionWithin, type ElectionModel } from '../../model/closeups/control-plane/election.ts';
import { leaseModel, type LeaseModel } from '../../model/closeups/control-plane/lease.ts';
import { elected, type ElectedProgram } from '../../model/closeups/subject.ts';
import type { LoggedFault } from '../../record/fault-log.ts';
import { findCrash, type Effect } from '../../judge/effects/effect.ts';
import { justBeforeMs } from '../story/hops.ts';
import { leaderOf } from '../story/leaders.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { isOwn } from '../../model/application.ts';

export interface Mechanism {
  /** When the fault began, in virtual milliseconds. */
  readonly sinceMs: number;
  /** Whether etcd has lost a member. */
  readonly hitsEtcd: boolean;
  /** The component that has lost its active instance, while etcd can still store its Lease. */
  readonly lease: ElectedProgram | undefined;
  /** The nodes that have gone silent, without masters that run none of the user's pods. The one with the pod that matters most is first. */
  readonly workers: readonly string[];
}

/** The pictures of a mechanism at one moment. `next` follows once the user has seen `first`. */
export interface MechanismCloseUps {
  readonly first: ElectionModel | LeaseModel | ClocksModel;
  readonly next?: LeaseModel | undefined;
}

/** The map catches up right after an election, which would otherwise take its votes away unseen. */
const votesShownMs = 12_000;

const isSilent = (snapshot: Snapshot, worker: string): boolean =>
  factsOf(snapshot).node(worker).outages.length > 0;

function findSilenced(
  faults: readonly LoggedFault[],
  before: Snapshot,
  after: Snapshot,
): readonly string[] {
  // A worker that was silent already still loses its pods with its power.
  const isNews = (worker: string) =>
    !isSilent(before, worker) ||
    faults.some(({ kind, machine }) => kind === 'power' && machine === worker);
  const hasOwnPods = (node: string) =>
    after.records('pod').some((pod) => pod.node === node && isOwn(pod));
  const silenced = after
    .records('machine')
    .filter(({ name }) => isSilent(after, name) && isNews(name))
    .filter(({ role, name }) => role === 'worker' || hasOwnPods(name))
    .map(({ name }) => name);
  const hosts = after
    .records('pod')
    .sort(after.ranking.compare)
    .map(({ node }) => node);

  return [...new Set([...hosts.filter((node) => silenced.includes(node)), ...silenced])];
}

/** `lostMembers` are machines whose API server no longer has its etcd member, and so can't renew a Lease. */
function findLostLease(before: Snapshot, after: Snapshot, lostMembers: readonly string[]) {
  const holderIn = (snapshot: Snapshot, program: ElectedProgram) =>
    leaderOf(snapshot.everyRecord(), program);

  return elected.findLast((program) => {
    const holder = holderIn(before, program);
    return (
      holder !== undefined && (holderIn(after, program) !== holder || lostMembers.includes(holder))
    );
  });
}

/** `faults` were injected together, and `effects` are theirs. `run` can be any moment of the run. */
export function findMechanism(
  faults: readonly LoggedFault[],
  effects: readonly Effect[],
  run: Snapshot,
): Mechanism {
  const startsMs = faults.map(({ fromMs }) => fromMs);
  const sinceMs = Math.min(...startsMs);
  const before = run.at(sinceMs - justBeforeMs);
  // A full or damaged disk does its harm when its program crashes.
  const after = run.at(Math.max(...startsMs, findCrash(effects)?.atMs ?? 0));

  const { together, needed } = factsOf(after).etcd;
  const lostMembers = factsOf(before).etcd.together.filter((each) => !together.includes(each));
  // A member that was killed is back before any Lease expires.
  const isBrief = faults.every(({ kind, remedy }) => kind === 'stopped' && remedy === undefined);
  const hasQuorum = together.length >= needed;

  return {
    sinceMs,
    hitsEtcd: lostMembers.length > 0,
    lease: hasQuorum ? findLostLease(before, after, isBrief ? [] : lostMembers) : undefined,
    workers: findSilenced(faults, before, after),
  };
}

/** Undefined if the fault sets off none of the three. */
export function closeUpsOf(mechanism: Mechanism, now: Snapshot): MechanismCloseUps | undefined {
  const {
    sinceMs,
    hitsEtcd,
    lease: program,
    workers: [node],
  } = mechanism;
  const lease = program && leaseModel(now, { name: 'lease', program });

  const election = hitsEtcd
    ? electionWithin(now, Math.min(votesShownMs, now.atMs - sinceMs))
    : undefined;

  if (election !== undefined) {
    const isDecided = factsOf(now).etcd.state === 'led';
    return { first: election, next: isDecided ? lease : undefined };
  }

  const first = node === undefined ? lease : clocksModel(now, { name: 'clocks', node, sinceMs });
  return first && { first };
}
