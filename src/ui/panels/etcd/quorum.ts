// Computes etcd's quorum state: which members can reach each other, and how many more can fail.
import type { FaultRecord, ProcessRecord } from '#scene/record/records.ts';
import { quorumOf, readEtcd } from '#scene/model/facts/etcd.ts';

interface MemberState {
  readonly machine: string;
  /** Undefined if the member is known only from the member list. */
  readonly process: ProcessRecord | undefined;
  readonly on: boolean;
  readonly running: boolean;
  readonly isVoter: boolean;
  /** Whether the member is running and belongs to the largest connected group. */
  readonly inTouch: boolean;
}

export interface Quorum {
  readonly members: readonly MemberState[];
  /** '' if there is no leader with a majority. */
  readonly leader: string;
  readonly term: number;
  readonly voters: number;
  readonly needed: number;
  readonly inTouch: number;
  /** How many more voters can fail without losing quorum. Negative if quorum is already lost. */
  readonly spare: number;
}

/** `membership` is the member list. Without it, all etcd processes count. */
export function rankQuorum(
  processes: Iterable<ProcessRecord>,
  isOn: (machine: string) => boolean,
  membership?: readonly { readonly name: string; readonly isLearner: boolean }[],
  faults: Iterable<FaultRecord> = [],
): Quorum {
  const etcds = [...processes]
    .filter((process) => process.program === 'etcd' && process.raft !== null)
    .sort((a, b) => (a.machine < b.machine ? -1 : 1));
  const alive = (process: ProcessRecord): boolean =>
    process.state === 'running' && isOn(process.machine);
  const { together } = readEtcd([...etcds.filter(alive), ...faults]);
  // A partitioned old leader may still claim leadership. The higher term wins.
  const leading = etcds
    .filter((process) => together.includes(process.machine) && process.raft?.role === 'leader')
    .sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0))[0];
  const term = Math.max(0, ...etcds.map((process) => process.raft?.term ?? 0));
  const belonging =
    membership ??
    etcds.map((process) => ({
      name: process.machine,
      isLearner: process.raft?.role === 'learner',
    }));
  const members = belonging.map(({ name, isLearner }): MemberState => {
    const process = etcds.find((each) => each.machine === name);
    return {
      machine: name,
      process,
      on: isOn(name),
      running: process !== undefined && alive(process),
      isVoter: !isLearner,
      inTouch: together.includes(name),
    };
  });
  members.sort((a, b) => (a.machine < b.machine ? -1 : 1));

  const voters = Math.max(members.filter((each) => each.isVoter).length, 1);
  const needed = quorumOf(voters);
  const inTouch = members.filter((each) => each.isVoter && each.inTouch).length;
  const spare = inTouch - needed;
  return {
    members,
    leader: leading !== undefined && spare >= 0 ? leading.machine : '',
    term,
    voters,
    needed,
    inTouch,
    spare,
  };
}
