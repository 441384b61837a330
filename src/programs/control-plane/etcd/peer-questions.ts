// Handles the requests that members send each other outside Raft.
import type { LeaseQuestion } from './lease-tracker.ts';
import type { RunningMember } from './running-member.ts';

/** A request from one member to another. */
export type PeerQuestion =
  | LeaseQuestion
  | { readonly isCaughtUp: string }
  | { readonly hash: number };

export function answerPeer(server: RunningMember, question: PeerQuestion): unknown {
  if ('isCaughtUp' in question)
    return server.isLeader ? { ready: server.isCaughtUp(question.isCaughtUp) } : undefined;
  if ('hash' in question) {
    const { revision, compacted } = server.store;
    return question.hash > revision || question.hash < compacted
      ? undefined
      : { hash: server.store.hash(question.hash), compacted };
  }

  return server.leases.answer(question);
}
