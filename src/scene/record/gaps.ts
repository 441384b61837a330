// Compares each workload's desired and current pod counts. Its controller acts on the difference.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { ObjectRecord, PodRecord } from './records.ts';

/** The desired and current pod counts of one workload. */
export interface Gap {
  readonly object: ObjectRecord;
  readonly wanted: number;
  /**
   * For a Deployment: the replicas of its ReplicaSets. Otherwise: its pods that have neither
   * terminated nor been deleted.
   */
  readonly present: number;
  /** The number of its pods, or of its ReplicaSets' pods, that exist but are not ready. */
  readonly unready: number;
  /**
   * A Deployment whose pods belong to several ReplicaSets. It may then have more or fewer pods than
   * desired.
   */
  readonly isRolling: boolean;
}

/**
 * Returns one gap per workload, newest workload first. Counts records instead of reading `status`,
 * which a frozen or dead controller does not update.
 */
export function computeGaps(
  objects: readonly ObjectRecord[],
  pods: Iterable<PodRecord>,
): readonly Gap[] {
  const owned = new Map<string, number>();
  const add = (counts: Map<string, number>, owner: ObjectRecord['owner'], count: number): void => {
    if (owner !== null) counts.set(owner.uid, (counts.get(owner.uid) ?? 0) + count);
  };

  const rolling = new Set<string>();
  for (const { owner, wantedPods = 0 } of objects) {
    if (owner === null || wantedPods === 0) continue;
    if (owned.has(owner.uid)) rolling.add(owner.uid);
    add(owned, owner, wantedPods);
  }

  const unready = new Map<string, number>();
  for (const { owner, mark, phase } of pods) {
    if (mark === 'terminating' || isTerminalPhase(phase)) continue;
    add(owned, owner, 1);
    if (mark !== 'ready') add(unready, owner, 1);
  }

  for (const { owner, uid } of objects) add(unready, owner, unready.get(uid) ?? 0);
  return objects
    .flatMap((object) => {
      const { uid, wantedPods: wanted } = object;
      if (wanted === undefined) return [];
      return {
        object,
        wanted,
        present: owned.get(uid) ?? 0,
        unready: unready.get(uid) ?? 0,
        isRolling: rolling.has(uid),
      };
    })
    .sort((a, b) => b.object.createdMs - a.object.createdMs);
}
