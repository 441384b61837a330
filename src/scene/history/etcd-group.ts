// Computes which etcd members stay connected after a fault, and whether they form a quorum.
import type { FaultRule } from '#kernel/world.ts';
import type { SceneRecord } from './records.ts';

export interface EtcdGroup {
  /** The machines that host a member, in any state. */
  readonly members: readonly string[];
  /** The largest connected group. */
  readonly together: readonly string[];
  /** The leader before the fault. */
  readonly leader: string;
  /** The quorum size. */
  readonly needed: number;
}

/** The fault: a member that stopped or froze, or a network rule. */
export interface Loss {
  readonly machine?: string;
  readonly rule?: FaultRule;
}

/** `*` matches every machine not listed on the other side. */
const isOnSide = (
  side: readonly string[],
  otherSide: readonly string[],
  machine: string,
): boolean => side.includes(machine) || (side.includes('*') && !otherSide.includes(machine));

/**
 * Whether the rule applies to the link between machines `a` and `b`. Its `family` and `oneWay` are
 * ignored.
 */
export function affectsLink({ from, to }: FaultRule, a: string, b: string): boolean {
  const crosses = (one: string, other: string) =>
    isOnSide(from, to, one) && isOnSide(to, from, other);

  return crosses(a, b) || crosses(b, a);
}

/** Whether it cuts that link. */
export const separates = (rule: FaultRule, a: string, b: string): boolean =>
  rule.kind === 'cut' && affectsLink(rule, a, b);

/** Whether the rule blocks Raft messages between the members on machines `a` and `b`. */
export const cutsRaft = (rule: FaultRule, a: string, b: string): boolean =>
  a !== b && (rule.family ?? 'raft') === 'raft' && separates(rule, a, b);

/**
 * The machines in `running` whose members can exchange Raft messages with the member on `machine`.
 */
export const reachedFrom = (
  machine: string,
  running: readonly string[],
  rules: readonly FaultRule[],
): readonly string[] =>
  running.filter((other) => !rules.some((rule) => cutsRaft(rule, machine, other)));

/**
 * The largest group of members reachable from a single member. On a tie, the leader's group wins.
 */
export function findLargestGroup(
  running: readonly string[],
  rules: readonly FaultRule[],
  leader: string,
): readonly string[] {
  let largest: readonly string[] = [];
  for (const one of running) {
    const group = reachedFrom(one, running, rules);
    const winsTie = group.length === largest.length && group.includes(leader);
    if (group.length > largest.length || winsTie) largest = group;
  }

  return largest;
}

/** The smallest number of voters that forms a majority. */
export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;

/**
 * The state of etcd after a loss. `records` are from before the loss. An empty loss returns the
 * current state.
 */
export function etcdAfter(
  records: Iterable<SceneRecord>,
  { machine: gone, rule }: Loss,
): EtcdGroup {
  const members: string[] = [];
  const alive: string[] = [];
  const cuts: FaultRule[] = rule === undefined ? [] : [rule];
  let leader = '';
  for (const record of records) {
    if (record.table === 'fault') cuts.push(record.rule);
    if (record.table !== 'process' || record.name !== 'etcd' || record.isRemoved === true) continue;
    members.push(record.machine);
    if (record.state !== 'running') continue;
    if (record.raft?.role === 'leader') leader = record.machine;
    if (record.machine !== gone) alive.push(record.machine);
  }

  return {
    members: members.sort(),
    together: findLargestGroup(alive, cuts, leader).toSorted(),
    leader,
    needed: quorumOf(members.length),
  };
}

/**
 * Whether the rule splits the cluster in two. Cutting the link between just two machines does not,
 * since both can still reach all the others.
 */
export function isolates({ kind, from, to }: FaultRule): boolean {
  return kind === 'cut' && (from.length + to.length > 2 || from.includes('*') || to.includes('*'));
}

/** The machines that a rule separates from the rest. */
export const firstSideOf = ({ from, to }: FaultRule): readonly string[] =>
  from.includes('*') ? to : from;

/** The machines that a rule names. */
export const machinesOf = ({ from, to }: FaultRule): readonly string[] =>
  [...from, ...to].filter((name) => name !== '*');
