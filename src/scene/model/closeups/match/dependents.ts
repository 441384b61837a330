// The table for a deletion: everything that the object owned or that used it, and what happened to
// each.
import { defineTexts } from '#text/text.ts';
import type { Catalog, Entry, Ref } from '../../catalog.ts';
import { referencesOf } from '../../relations.ts';
import { kindAndName } from './objects.ts';
import { tableTexts, type Candidate, type MatchTable } from './table.ts';

const texts = defineTexts('match.dependents', {
  relation: 'Relation',
  owned: 'Owned by {{name}}',
  released: 'No longer owned by {{name}}',
  uses: 'Refers to {{name}}',
  deleted: 'Deleted',
  exists: 'Still exists',
});

/**
 * `before` is the cluster just before the deletion. The first row is the object itself. Objects in
 * `alsoDeleted` aren't listed as its users, because they aren't left behind.
 */
export function dependentsTable(
  before: Catalog,
  now: Catalog,
  ref: Ref,
  alsoDeleted: readonly Ref[] = [],
): MatchTable {
  function rowOf({ ref: own, uid }: Entry, note?: Candidate['note']): Candidate {
    const metadata = now.find(own)?.object.metadata;
    const row = { name: kindAndName(own), values: [], note };
    if (metadata?.uid !== uid) return { ...row, verdict: 'bad', result: texts.deleted() };
    if (metadata.deletionTimestamp === undefined)
      return { ...row, verdict: 'neutral', result: texts.exists() };

    const values = metadata.finalizers ?? [];
    return { ...row, values, verdict: 'later', result: tableTexts.terminating() };
  }

  function isReleased(dependent: Entry, owner: Entry): boolean {
    const metadata = now.find(dependent.ref)?.object.metadata;
    const owners = metadata?.ownerReferences ?? [];
    return metadata?.uid === dependent.uid && owners.every(({ uid }) => uid !== owner.uid);
  }

  // Owner references can form a cycle.
  const listed = new Set<Entry>();

  function* ownedRows(owner: Entry): Iterable<Candidate> {
    listed.add(owner);
    for (const each of before.ownedBy(owner)) {
      if (listed.has(each) || each.kind === 'ControllerRevision') continue;

      const relation = isReleased(each, owner) ? texts.released : texts.owned;
      yield rowOf(each, relation({ name: kindAndName(owner.ref) }));
      yield* ownedRows(each);
    }
  }

  const columns = [tableTexts.objects(), texts.relation()] as const;
  const deleted = before.find(ref);
  if (deleted === undefined) return { columns, candidates: [] };

  // A pod represents its Deployment and ReplicaSet, whose templates have the same references.
  const users = [...before.all()].filter(
    (each) =>
      each.kind !== 'ReplicaSet' &&
      !alsoDeleted.includes(each.ref) &&
      before.ownedBy(each).length === 0 &&
      referencesOf(each.object).some(({ target }) => target === ref),
  );
  const note = texts.uses({ name: kindAndName(ref) });
  return {
    columns,
    candidates: [rowOf(deleted), ...ownedRows(deleted), ...users.map((each) => rowOf(each, note))],
  };
}
