// Computes the writes that restoring a snapshot loses.
import { ascending } from '#lib/order.ts';

export interface LostWrite {
  readonly key: string;
  /** The net change since the snapshot. */
  readonly what: 'created' | 'changed' | 'deleted';
  /** Revision of the last lost change. */
  readonly revision: number;
}

/** One version of a key. A null value is a deletion. */
export interface WrittenVersion {
  readonly revision: number;
  readonly value: unknown;
}

/**
 * The writes missing from a snapshot, in key order. `snapshotRevision` is the one that `etcdutl
 * snapshot status` prints.
 */
export function lostWrites(
  histories: Iterable<readonly [key: string, versions: readonly WrittenVersion[]]>,
  snapshotRevision: number,
): readonly LostWrite[] {
  const lost: LostWrite[] = [];
  for (const [key, versions] of histories) {
    const last = versions.at(-1);
    if (last === undefined || last.revision <= snapshotRevision) continue;

    const known = versions.filter((each) => each.revision <= snapshotRevision).at(-1);
    const isNew = known === undefined || known.value === null;
    // A key that was created and deleted after the snapshot isn't lost.
    if (!(isNew && last.value === null)) {
      const change = last.value === null ? 'deleted' : 'changed';
      lost.push({ key, what: isNew ? 'created' : change, revision: last.revision });
    }
  }

  return lost.sort((a, b) => ascending(a.key, b.key));
}
