// Reversible, composable changes to the scene. A change set contains each record at most once, with
// its value before (undefined: absent) and after. SceneDiff is the wire format, which omits the old
// values.
import type { SceneDiff, SceneRecord } from './records.ts';

/** One record before and after a change. Undefined means that it does not exist. */
export interface Change {
  readonly before: SceneRecord | undefined;
  readonly after: SceneRecord | undefined;
}
export type Changes = ReadonlyMap<string, Change>;

const emptyDiff: SceneDiff = { added: [], updated: [], removed: [] };

export function isEmptyDiff(diff: SceneDiff): boolean {
  return diff.added.length === 0 && diff.updated.length === 0 && diff.removed.length === 0;
}

/** Converts changes into the form that is sent to the page. */
export function toDiff(changes: Changes): SceneDiff {
  if (changes.size === 0) return emptyDiff;

  const added: SceneRecord[] = [];
  const updated: SceneRecord[] = [];
  const removed: SceneRecord[] = [];
  for (const { before, after } of changes.values()) {
    if (before === undefined) {
      if (after !== undefined) added.push(after);
    } else if (after === undefined) removed.push(before);
    else if (before !== after) updated.push(after);
  }

  return { added, updated, removed };
}

/** The diff that turns one list of records into another, even if they share no objects. */
export function diffBetween(from: readonly SceneRecord[], to: readonly SceneRecord[]): SceneDiff {
  const changes = new Map<string, Change>();
  for (const before of from) changes.set(before.id, { before, after: undefined });
  for (const after of to) {
    const before = changes.get(after.id)?.before;
    if (sameData(before, after)) changes.delete(after.id);
    else changes.set(after.id, { before, after });
  }

  return toDiff(changes);
}

/** Applies a diff to records by id, in place. */
export function applyDiff(records: Map<string, SceneRecord>, diff: SceneDiff): void {
  for (const record of diff.removed) records.delete(record.id);
  for (const record of diff.added) records.set(record.id, record);
  for (const after of diff.updated) records.set(after.id, after);
}

/** Merges `later` into the earlier changes in `all`. Records with no net change are dropped. */
export function squash(all: Map<string, Change>, later: Changes): Map<string, Change> {
  for (const [id, change] of later) {
    const known = all.get(id);
    const before = known === undefined ? change.before : known.before;
    if (before === change.after) all.delete(id);
    else all.set(id, { before, after: change.after });
  }

  return all;
}

/** Deep equality of plain data. The order of an object's keys does not matter. */
export function sameData(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false;
    for (let at = 0; at < a.length; at++) if (!sameData(a[at], b[at])) return false;
    return true;
  }

  if (Array.isArray(b)) return false;

  const left = a as Readonly<Record<string, unknown>>;
  const right = b as Readonly<Record<string, unknown>>;
  let count = 0;
  for (const key in left) {
    count++;
    if (!(key in right) || !sameData(left[key], right[key])) return false;
  }

  for (const _ in right) count--;
  return count === 0;
}
