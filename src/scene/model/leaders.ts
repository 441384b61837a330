// Reads the current leaders from the scene, so that disasters and stories work with any seed.
import type { ProcessRecord, SceneRecord } from '../record/records.ts';

export type LeaderProgram = 'etcd' | 'kube-scheduler' | 'kube-controller-manager';

const leads = (record: ProcessRecord): boolean =>
  record.state === 'running' &&
  (record.raft?.role === 'leader' || (record.lease !== '' && !record.standby));

function* running(
  records: Iterable<SceneRecord>,
  program: LeaderProgram,
): Generator<ProcessRecord, void> {
  // Match the exact name: `etcd/mine` would be a user's own container.
  for (const record of records)
    if (record.table === 'process' && record.name === program) yield record;
}

/** The machine whose etcd, scheduler or controller manager is the leader. */
export function leaderOf(
  records: Iterable<SceneRecord>,
  program: LeaderProgram,
): string | undefined {
  for (const record of running(records, program)) if (leads(record)) return record.machine;
  return undefined;
}

/** The machines where the program is running but isn't the leader, in order. */
export function followersOf(
  records: Iterable<SceneRecord>,
  program: LeaderProgram,
): readonly string[] {
  return [...running(records, program)]
    .filter((record) => record.state === 'running' && !leads(record))
    .map((record) => record.machine)
    .sort();
}
