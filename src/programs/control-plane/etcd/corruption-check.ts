// Compares the hashes of the members' stores, at startup and periodically.
import type { Task } from '#kernel/task.ts';
import { Fatal } from './fatal.ts';
import type { RunningMember } from './running-member.ts';

/** How long the initial corruption check waits for peers. */
const initialCheckMs = 7000;

/** Compares this member's store with those of the reachable peers. Throws Fatal if any differs. */
export function* checkInitialCorruption(server: RunningMember): Task<void> {
  const { host, store } = server;
  const { revision, compacted } = store;
  host.output.error(
    `{"level":"info","msg":"starting initial corruption check","local-member-id":"${server.id}","timeout":"7s"}\n`,
  );

  const deadlineMs = host.clock.nowMs() + initialCheckMs;
  for (const { id } of server.membership.list()) {
    if (id === server.id) continue;
    while (
      !(server.peers.isReachable(id) && server.peers.isActive(id)) &&
      host.clock.nowMs() < deadlineMs
    )
      yield* host.clock.sleep(server.config.heartbeatMs);
    const answer = (yield* server.peers.ask(id, { hash: revision }, 1000)) as
      | { readonly hash: number; readonly compacted: number }
      | undefined;
    if (
      answer === undefined ||
      answer.compacted !== compacted ||
      answer.hash === store.hash(revision)
    )
      continue;
    host.output.error(
      `{"level":"warn","msg":"found different hash values from remote peer","local-member-id":"${server.id}","local-member-revision":${revision},"remote-peer-id":"${id}"}\n`,
    );
    throw new Fatal(
      'checkInitialHashKV failed',
      `${server.id} found data inconsistency with peers`,
    );
  }

  host.output.error(
    `{"level":"info","msg":"initial corruption checking passed; no corruption","local-member-id":"${server.id}"}\n`,
  );
}

/**
 * The leader compares all members' hashes at the same revision. A mismatch raises the CORRUPT
 * alarm.
 */
export function* checkCorruption(server: RunningMember, everyMs: number): Task<void> {
  const { host } = server;
  for (;;) {
    yield* host.clock.sleep(everyMs);
    if (!server.isLeader || server.state.hasAlarm('CORRUPT')) continue;

    const { revision } = server.store;
    for (const { id } of server.membership.list()) {
      if (id === server.id) continue;

      const answer = (yield* server.peers.ask(id, { hash: revision }, 2000)) as
        | { readonly hash: number; readonly compacted: number }
        | undefined;
      if (
        answer === undefined ||
        answer.compacted !== server.store.compacted ||
        answer.hash === server.store.hash(revision)
      )
        continue;
      host.output.error(
        `{"level":"warn","msg":"found hash mismatch","revision-1":${revision},"follower-id":"${id}"}\n`,
      );
      yield* server.raise({ memberId: id, alarm: 'CORRUPT' });
    }
  }
}
