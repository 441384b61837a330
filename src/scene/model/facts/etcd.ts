// Which of etcd's members are running and connected, and whether they can commit a write.
import { ascending } from '#lib/order.ts';
import type { FaultRule } from '#kernel/world.ts';
import { cutsRaft } from '../../record/network-rules.ts';
import type { ProcessRecord, SceneRecord } from '../../record/records.ts';

/** Members go by the names of their machines, in order. */
export interface EtcdFacts {
  /** The voters, in any state. */
  readonly members: readonly string[];
  /** The number of voters, including any that were added but never started. */
  readonly size: number;
  /** The size of a quorum. */
  readonly needed: number;
  /** The largest group of running members that one of them can reach. */
  readonly together: readonly string[];
  /** The leader that can commit, or ''. One that is cut off keeps its role for a moment, but can't. */
  readonly leader: string;
  /** `electing` has a quorum but no leader yet. `absent` means that no member was ever started. */
  readonly state: 'led' | 'electing' | 'no-majority' | 'absent';
  /** etcd rejects writes while it has one. */
  readonly alarm: ProcessRecord['alarm'];
}

/** The smallest number of voters that forms a majority. */
export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;

/** With `lost`, it's how etcd would stand without the member on that machine. */
export function readEtcd(records: Iterable<SceneRecord>, lost?: string): EtcdFacts {
  const voters: ProcessRecord[] = [];
  const rules: FaultRule[] = [];
  for (const each of records) {
    if (each.table === 'fault') rules.push(each.rule);

    const isMember = each.table === 'process' && each.name === 'etcd' && !each.isRemoved;
    if (isMember && each.raft?.role !== 'learner') voters.push(each);
  }

  voters.sort((a, b) => ascending(a.machine, b.machine));

  const running = voters.filter(({ state, machine }) => state === 'running' && machine !== lost);
  const reachedFrom = ({ machine }: ProcessRecord) =>
    running.filter((other) => !rules.some((rule) => cutsRaft(rule, machine, other.machine)));
  const leaders = running
    .filter(({ raft }) => raft?.role === 'leader')
    .sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0));

  // The sort is stable, so a leader's group wins a tie.
  const [together = []] = [...leaders, ...running]
    .map(reachedFrom)
    .sort((a, b) => b.length - a.length);
  const size = Math.max(voters.length, ...together.map(({ raft }) => raft?.voters ?? 0));
  const needed = quorumOf(size);
  const leader = leaders.find((each) => reachedFrom(each).length >= needed)?.machine ?? '';

  let state: EtcdFacts['state'] = leader === '' ? 'electing' : 'led';
  if (together.length < needed) state = size === 0 ? 'absent' : 'no-majority';

  return {
    members: voters.map(({ machine }) => machine),
    together: together.map(({ machine }) => machine),
    alarm: together.find(({ alarm }) => alarm !== undefined)?.alarm,
    size,
    needed,
    leader,
    state,
  };
}
