// The close-up of an etcd election: each member's timer, the vote requests, and the majority.
import { raftMessagesOf, type PeerMessage } from '#wire/etcd/raft-peer.ts';
import { isCut, leaderOf, majorityOf, membersOf, type Member } from './members.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';

export interface ElectionMember extends Member {
  /** The time until it campaigns, to within one tick of 100 ms. A leader has no such timer. */
  readonly leftMs: number | undefined;
}

/** One member's request for the others' votes. */
interface Ballot {
  readonly candidate: string;
  /** In a pre-vote the member only asks whether it could win, and no term changes. */
  readonly isPreVote: boolean;
  /**
   * Each other member's response. `unreachable` means that it isn't running or the connection is
   * cut.
   */
  readonly answers: Readonly<Record<string, 'yes' | 'no' | 'waiting' | 'unreachable'>>;
}

/** Members are identified by their machine's name. */
export interface ElectionModel {
  readonly name: 'election';
  readonly members: readonly ElectionMember[];
  readonly needed: number;
  readonly leader: string | undefined;
  /** The pairs of members whose connection is cut. */
  readonly cuts: readonly (readonly [string, string])[];
  readonly ballot: Ballot | undefined;
}

/** A won election stays in the picture for this long, since it is over in milliseconds. */
const usualWonMs = 1500;

function leftMsOf(snapshot: Snapshot, member: Member): number | undefined {
  const { state, role, machine, sinceMs, electionTimeoutMs } = member;
  if (state !== 'running' || role === 'leader' || role === 'learner' || electionTimeoutMs === 0)
    return undefined;

  const waitedMs = snapshot.atMs - Math.max(sinceMs, snapshot.heardLeaderMs(machine) ?? 0);
  // A member that doesn't get a majority restarts its timer without changing its role.
  if (role === 'pre-candidate') return electionTimeoutMs - (waitedMs % electionTimeoutMs);
  return Math.max(0, electionTimeoutMs - waitedMs);
}

/** The member that is campaigning or has just won. */
function candidateOf(
  snapshot: Snapshot,
  members: readonly Member[],
  wonMs: number,
): Member | undefined {
  const isWriting = snapshot.event?.data.type === 'etcd.committed';
  return members
    .filter(({ state, role, sinceMs }) => {
      const hasJustWon = role === 'leader' && snapshot.atMs - sinceMs < wonMs && !isWriting;
      return state === 'running' && (role.endsWith('candidate') || hasJustWon);
    })
    .sort((a, b) => b.term - a.term || b.sinceMs - a.sinceMs)[0];
}

function ballotOf(
  snapshot: Snapshot,
  members: readonly Member[],
  wonMs: number,
): Ballot | undefined {
  const candidate = candidateOf(snapshot, members, wonMs);
  if (candidate === undefined || members.length < 2) return undefined;

  const messages = ofType(snapshot.events('votes'), 'net.message').flatMap(({ id, data }) =>
    raftMessagesOf(data.body).map((message) => ({ ...data, id, message })),
  );
  const isPreVote = candidate.role === 'pre-candidate';
  const isQuestion = ({ type, term }: PeerMessage) =>
    isPreVote ? type === 'MsgPreVote' : type === 'MsgVote' && term === candidate.term;

  const answerOf = ({ machine, state }: Member) => {
    const asked = messages.findLast(
      ({ from, to, message }) =>
        from.machine === candidate.machine && to.machine === machine && isQuestion(message),
    );
    const answer = messages.findLast(
      ({ id, from, to, message, lost, arriveMs }) =>
        id > (asked?.id ?? Infinity) &&
        from.machine === machine &&
        to.machine === candidate.machine &&
        message.type === (isPreVote ? 'MsgPreVoteResp' : 'MsgVoteResp') &&
        !lost &&
        arriveMs <= snapshot.atMs,
    );
    // A winner keeps its votes. For any other candidate, an unreachable member's old response is
    // ignored.
    const isReachable = state === 'running' && !isCut(snapshot, candidate.machine, machine);
    if (!isReachable && (answer === undefined || candidate.role !== 'leader')) return 'unreachable';
    if (answer === undefined) return 'waiting';
    return answer.message.reject ? 'no' : 'yes';
  };

  const others = members.filter((each) => each !== candidate && each.role !== 'learner');
  return {
    candidate: candidate.machine,
    isPreVote,
    answers: Object.fromEntries(others.map((each) => [each.machine, answerOf(each)])),
  };
}

export const electionModel = (snapshot: Snapshot) => electionWithin(snapshot, usualWonMs);

/** Includes the votes of an election that was won in the last `wonMs`. */
export function electionWithin(snapshot: Snapshot, wonMs: number): ElectionModel | undefined {
  const members = membersOf(snapshot);
  if (members.length === 0) return undefined;

  const machines = members.map(({ machine }) => machine);
  return {
    name: 'election',
    members: members.map((member) => ({ ...member, leftMs: leftMsOf(snapshot, member) })),
    needed: majorityOf(members),
    leader: leaderOf(members)?.machine,
    cuts: machines.flatMap((a, at) =>
      machines
        .slice(at + 1)
        .filter((b) => isCut(snapshot, a, b))
        .map((b) => [a, b] as const),
    ),
    ballot: ballotOf(snapshot, members, wonMs),
  };
}
