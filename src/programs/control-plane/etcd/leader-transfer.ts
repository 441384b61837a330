// Transfers Raft leadership to another member, on request (`etcdctl move-leader`) or before a
// shutdown.
import type { Task } from '#kernel/task.ts';
import { errors, EtcdError } from './errors.ts';
import type { EtcdEvent } from './events.ts';
import type { EtcdServer } from './server.ts';

/**
 * Returns once the member with id `target` is the leader. Throws EtcdError after at most one
 * election timeout.
 */
export function* moveLeader(server: EtcdServer, target: string): Task<void> {
  const { host, node } = server;
  const deadlineMs = host.clock.nowMs() + server.config.electionMs;
  if (!server.isLeader) throw new EtcdError(errors.notLeader);

  const member = server.membership.get(target);
  if (member === undefined || member.isLearner) throw new EtcdError(errors.badTransferee);
  host.trace.emit<EtcdEvent>({
    type: 'etcd.transferring',
    member: server.config.name,
    from: server.config.name,
    to: server.nameOf(target),
  });
  node.transferLeadership(target);
  server.pump();
  while (node.leader !== target) {
    if (host.clock.nowMs() >= deadlineMs) throw new EtcdError(errors.timeoutTransfer);
    yield* host.clock.sleep(server.config.heartbeatMs / 2);
  }
}

/**
 * A leader that is about to stop transfers leadership to its most up-to-date follower, which avoids
 * an election timeout.
 */
export function* transferBeforeStop(server: EtcdServer): Task<void> {
  if (!server.isLeader) return;

  const others = server.membership
    .voters()
    .filter((each) => each.id !== server.id && server.peers.isActive(each.id));
  const best = others.sort(
    (a, b) => (server.node.matchOf(b.id) ?? 0) - (server.node.matchOf(a.id) ?? 0),
  )[0];
  if (best === undefined) return;
  try {
    yield* moveLeader(server, best.id);
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
  }
}
