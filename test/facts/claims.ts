// What each sentence about the cluster's state claims, as a question to the oracle. Sentences are
// known by their keys and parameters, so rewording one changes nothing here.
import type { Sentence } from '#text/text.ts';
import { isActive, isReady } from '#api/core/pod-state.ts';
import type { Oracle } from './oracle.ts';

export interface Moment {
  readonly oracle: Oracle;
  /** Virtual milliseconds. */
  readonly nowMs: number;
  /** When the latest input had taken effect. What was stored before that proves nothing. */
  readonly sinceMs: number;
}

type Params = Sentence['params'];
type Claim = (params: Params, moment: Moment) => boolean;

const listIn = (names: unknown) => String(names).split(', ');
const machinesIn = ({ names, name, machines, machine }: Params) =>
  listIn(names ?? name ?? machines ?? machine).map((each) => each.replace(/^([mw]\d)$/, '$1-k8s'));

/** Whether something that happened at `atMs` shows that it still goes on. */
const isRecent = (atMs: number, withinMs: number, { nowMs, sinceMs }: Moment) =>
  atMs > Math.max(sinceMs, nowMs - withinMs);

const eachMachine =
  (holds: (machine: string, moment: Moment) => boolean): Claim =>
  (params, moment) =>
    machinesIn(params).every((machine) => holds(machine, moment));
const both =
  (...all: readonly Claim[]): Claim =>
  (params, moment) =>
    all.every((claim) => claim(params, moment));

const isSilent = eachMachine(
  (node, moment) => !isRecent(moment.oracle.heartbeatMs(node), 10_000, moment),
);
const isListedReady = eachMachine((node, { oracle }) => oracle.isNodeReady(node));
const isListedNotReady = eachMachine((node, { oracle }) => !oracle.isNodeReady(node));
const isConnected = eachMachine(
  (node, { oracle }) =>
    oracle.runs(node, 'kubelet') && !oracle.isCutOff(node) && oracle.members > 1,
);

const countsMembers: Claim = ({ up, left }, { oracle }) => (up ?? left) === oracle.members;
const hasQuorum: Claim = (_, { oracle }) => oracle.members > 1;
const storesNothing: Claim = (_, moment) => !isRecent(moment.oracle.storedMs, 1000, moment);
const leads: Claim = ({ leader }, { oracle }) => oracle.leaderOf('etcd') === `${leader}-k8s`;
const hasNoLeader: Claim = ({ program }, moment) =>
  !isRecent(moment.oracle.renewedMs(String(program)), 1000, moment);

/** Where a sentence has only `ready`, it claims that those pods serve. A shortened list can't be checked. */
const countsPods: Claim = ({ names, ready, serving = ready, wanted }, { oracle }) => {
  const pods = oracle.podsOf(...listIn(names));
  const isReport = ready === undefined || ready === pods.filter(isReady).length;
  const isFact = wanted !== undefined && serving === pods.filter(oracle.isServing).length;
  return (isReport && isFact) || String(names).includes('+');
};

const servesNothing: Claim = ({ names }, { oracle }) =>
  !oracle.podsOf(...listIn(names)).some(oracle.isServing);

const answersAll: Claim = (_, { oracle }) =>
  oracle.seconds.slice(-2).every(({ failed }) => failed === 0);
const answersNone: Claim = (_, { oracle }) => oracle.seconds.at(-1)?.ok === 0;
/** At five requests a second, one dead pod out of three isn't hit in every second. */
const losesSome: Claim = (_, { oracle }) =>
  oracle.seconds.slice(-4).some(({ failed }) => failed > 0);

const countsRunning: Claim = ({ count }, { oracle }) => {
  const pods = oracle.pods.filter(
    (pod) => isActive(pod) && ['default', 'shop'].includes(pod.metadata.namespace ?? ''),
  );

  return count === pods.filter(oracle.isRunning).length;
};

export const claims: Readonly<Record<string, Claim>> = {
  'workload.ready': countsPods,
  'workload.allReady': countsPods,
  'workload.noneReady': countsPods,
  'workload.podNotReady': countsPods,
  'workload.bothReady': countsPods,
  'workload.differs': countsPods,
  'workload.notServing': servesNothing,
  'health.podsRun': countsRunning,

  'node.silent': both(isSilent, isListedReady),
  'outcome.listed': both(isSilent, isListedReady),
  'node.unwatched': both(isSilent, isListedReady),
  'node.blocked': isSilent,
  'node.stranded': isSilent,
  'node.booting': eachMachine((node, { oracle }) => !oracle.runs(node, 'kubelet')),
  'node.lost': isListedNotReady,
  'node.tolerating': isListedNotReady,
  'node.evicted': isListedNotReady,
  'node.replaced': isListedNotReady,
  'node.returning': isListedNotReady,
  'node.back': both(isConnected, isListedReady),
  'node.backInTime': both(isConnected, isListedReady),
  'problem.node-lost.usual': isListedNotReady,
  'problem.node-lost.unnoticed': both(isSilent, isListedReady),
  'outage.power': eachMachine((machine, { oracle }) => !oracle.runs(machine, 'kubelet')),

  'control-plane.minority': both(countsMembers, storesNothing),
  'control-plane.noEtcd': storesNothing,
  'control-plane.election': both(countsMembers, hasQuorum),
  'control-plane.elected': both(leads, hasQuorum),
  'control-plane.quorum': both(leads, countsMembers, hasQuorum),
  'control-plane.complete': both(leads, countsMembers, hasQuorum),
  'control-plane.none': hasNoLeader,
  'control-plane.changing': hasNoLeader,
  'problem.no-leader.title': hasNoLeader,
  'problem.etcd-without-majority.headline': both(countsMembers, storesNothing),
  'problem.outage.last': both(countsMembers, hasQuorum),
  'explain.obstacle.noQuorum': both(countsMembers, storesNothing),
  'health.changes': hasQuorum,

  'health.service.all': answersAll,
  'health.failures.some': losesSome,
  'health.failures.most': losesSome,
  'health.failures.none': answersNone,
};

/** The single sentences in one that may be joined. */
export const partsOf = (sentence: Sentence): readonly Sentence[] =>
  'parts' in sentence.text ? sentence.text.parts.flatMap(partsOf) : [sentence];
