// A member's background tasks: detecting a missing leader, and publishing its own name and URLs.
import type { Task } from '#kernel/task.ts';
import { EtcdError } from './errors.ts';
import type { Request } from './request.ts';
import type { RunningMember } from './running-member.ts';
import { versionOf } from './version.ts';

/**
 * Disconnects clients that require a leader after three election timeouts without one. On the
 * leader, proposes the cluster version.
 */
export function* watchLeader(server: RunningMember): Task<void> {
  let missing = 0;
  for (;;) {
    yield* server.host.clock.sleep(server.config.electionMs);
    missing = server.node.leader === '' ? missing + 1 : 0;
    if (missing >= 3) server.watches.dropLeaderless();
    if (server.isLeader && server.state.clusterVersion === '')
      yield* attempt(server, {
        kind: 'cluster-version',
        version: versionOf(server.host).replace(/\d+$/, '0'),
      });
  }
}

function* attempt(server: RunningMember, request: Request): Task<void> {
  try {
    yield* server.process(request);
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
  }
}

export function* publish(server: RunningMember): Task<void> {
  const known = server.membership.get(server.id);
  if (
    known !== undefined &&
    known.name === server.config.name &&
    known.clientUrls.join() === server.config.advertiseClientUrls.join()
  )
    return;
  for (;;) {
    // Wait for the stream to the leader. Otherwise the forwarded proposal is silently lost and has
    // to time out.
    while (!server.isLeader && !server.peers.isReachable(server.leader))
      yield* server.host.clock.sleep(server.config.heartbeatMs);
    try {
      yield* server.process({
        kind: 'publish',
        id: server.id,
        name: server.config.name,
        clientUrls: server.config.advertiseClientUrls,
      });

      return;
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
      yield* server.host.clock.sleep(server.config.heartbeatMs);
    }
  }
}
