// The leader's automatic compaction, by age or by number of revisions (--auto-compaction-mode,
// -retention).
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { EtcdConfig } from './config.ts';
import { EtcdError } from './errors.ts';

export interface CompactionTarget {
  readonly isLeader: () => boolean;
  readonly revision: () => number;
  readonly compact: (revision: number) => Task<void>;
}

const hourMs = 3_600_000;
const revisionCheckMs = 5 * 60_000;
/** The number of samples per period, as in etcd. */
const samples = 10;

export function* autoCompact(
  host: Host,
  options: NonNullable<EtcdConfig['autoCompaction']>,
  target: CompactionTarget,
): Task<void> {
  if (options.mode === 'revision') yield* byRevision(host, options.retention, target);
  else yield* byTime(host, options.retentionMs, target);
}

function* byRevision(host: Host, retention: number, target: CompactionTarget): Task<void> {
  let last = 0;
  for (;;) {
    yield* host.clock.sleep(revisionCheckMs);

    const wanted = target.revision() - retention;
    if (!target.isLeader() || wanted <= 0 || wanted === last) continue;
    if (yield* attempt(host, wanted, target)) last = wanted;
  }
}

/** Compacts revisions older than the retention, once per retention period and at least hourly. */
function* byTime(host: Host, retentionMs: number, target: CompactionTarget): Task<void> {
  const everyMs = Math.min(retentionMs, hourMs);
  const stepMs = everyMs / samples;
  const kept = Math.ceil(retentionMs / stepMs);
  const revisions: number[] = [target.revision()];
  let sinceMs = 0;
  let last = 0;
  for (;;) {
    yield* host.clock.sleep(stepMs);
    sinceMs += stepMs;
    revisions.push(target.revision());
    if (revisions.length > kept + 1) revisions.shift();
    // Followers take samples too, so a new leader can compact immediately.
    if (!target.isLeader() || sinceMs < everyMs || revisions.length <= kept) continue;
    sinceMs = 0;

    const wanted = revisions[0] as number;
    if (wanted === last || wanted <= 1) continue;
    if (yield* attempt(host, wanted, target)) last = wanted;
  }
}

function* attempt(host: Host, revision: number, target: CompactionTarget): Task<boolean> {
  const startMs = host.clock.nowMs();
  try {
    yield* target.compact(revision);
    host.output.error(
      `{"level":"info","msg":"completed auto compaction","revision":${revision},"took":"${(host.clock.nowMs() - startMs).toFixed(3)}ms"}\n`,
    );

    return true;
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    // Another client, e.g. an API server, has already compacted further.
    return error.error.code === 'OutOfRange';
  }
}
