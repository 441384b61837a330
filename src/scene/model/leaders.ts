// Reads the current leaders from the scene, so that disasters and stories work with any seed.
import type { ProcessRecord, SceneRecord } from '../record/records.ts';

export type LeaderProgram = 'etcd' | 'kube-scheduler' | 'kube-controller-manager';

const leads = (record: ProcessRecord): boolean =>
  record.raft?.role === 'leader' || (record.lease !== '' && !record.standby);

/** It matches the exact name: `etcd/mine` would be a user's own container. */
const running = (records: Iterable<SceneRecord>, program: LeaderProgram) =>
  [...records]
    .filter((each) => each.table === 'process')
    .filter(({ name, state }) => name === program && state === 'running');

/** The machine whose etcd, scheduler or controller manager is the leader. */
export const leaderOf = (records: Iterable<SceneRecord>, program: LeaderProgram) =>
  running(records, program).find(leads)?.machine;

/** The machines where the program is running but isn't the leader, in order. */
export function followersOf(
  records: Iterable<SceneRecord>,
  program: LeaderProgram,
): readonly string[] {
  return running(records, program)
    .filter((record) => !leads(record))
    .map((record) => record.machine)
    .sort();
}
