// The members of etcd at one moment, for the close-ups of a write and of an election.
import type { EtcdRole } from '#programs/control-plane/etcd/events.ts';
import { cutsRaft } from '../../../record/network-rules.ts';
import { shortMachine } from '../../../record/names.ts';
import { ofType, type ProcessState, type Snapshot } from '../../snapshot.ts';
import { quorumOf } from '../../facts/etcd.ts';

export interface Member {
  readonly machine: string;
  /** The short name, such as `m1`. */
  readonly name: string;
  readonly state: ProcessState;
  /** A member that is not running keeps its last role. */
  readonly role: EtcdRole;
  readonly term: number;
  /** When its role, term or leader last changed. */
  readonly sinceMs: number;
  readonly electionTimeoutMs: number;
  /** Its last log index. Undefined while it isn't running. */
  readonly lastIndex: number | undefined;
}

export function membersOf(snapshot: Snapshot): readonly Member[] {
  return snapshot.infrastructure.processesOf('etcd').map((process) => {
    const { machine, raft, incarnation } = process;
    // Read the whole instant, because a member sends its vote requests just before it reports its
    // new role.
    const change = ofType(snapshot.eventsOfInstant(`role/${machine}`), 'etcd.role').at(-1);
    const state = snapshot.stateOf(process);
    const isAlive = state === 'running' || state === 'frozen';
    // A leader that restarts is a follower, but only says so at its next change of role.
    const hasRestarted =
      isAlive &&
      incarnation > 1 &&
      change?.data.role === 'leader' &&
      change.atMs < snapshot.atMs &&
      raft?.role !== 'leader';

    return {
      machine,
      name: shortMachine(machine),
      state,
      role: hasRestarted ? 'follower' : (change?.data.role ?? 'follower'),
      term: change?.data.term ?? 0,
      sinceMs: change?.atMs ?? 0,
      electionTimeoutMs: hasRestarted ? 0 : (change?.data.electionTimeoutMs ?? 0),
      lastIndex: isAlive ? raft?.lastIndex : undefined,
    };
  });
}

/** Whether Raft's messages between two machines are cut off. */
export const isCut = (snapshot: Snapshot, a: string, b: string): boolean =>
  snapshot.records('fault').some(({ rule }) => cutsRaft(rule, a, b));

/**
 * The running leader with the highest term. A leader that is cut off may be unaware of a later one.
 */
export const leaderOf = (members: readonly Member[]): Member | undefined =>
  members
    .filter(({ role, state }) => role === 'leader' && state === 'running')
    .sort((a, b) => b.term - a.term)[0];

/** The size of a quorum. Learners do not vote, so they do not count. */
export const majorityOf = (members: readonly Member[]): number =>
  quorumOf(members.filter(({ role }) => role !== 'learner').length);
