// Stores every version of every key since the last compaction. A revision identifies one change to
// the whole store. Versions are shared by reference with their readers.
import { partitionPoint } from '#lib/collections.ts';
import { hashBasis, hashText, mixHash } from '#kernel/hash.ts';
import type { KeyValue, RangeRequest } from '#wire/etcd/etcd-rpc.ts';
import { assert } from '#kernel/assert.ts';
import { KeyTree } from './key-tree.ts';
import { errors, EtcdError } from '../errors.ts';
import { bytesOf, checksumOf } from '#wire/etcd/etcd-weight.ts';

/** One key and its versions, oldest first. A version whose `version` is 0 is a tombstone. */
interface KeyRecord {
  readonly key: string;
  readonly versions: KeyValue[];
}

export interface Change {
  readonly type: 'PUT' | 'DELETE';
  /** For a deletion, only key and modRevision are meaningful. */
  readonly kv: KeyValue;
  readonly prevKv: KeyValue | undefined;
}

/** The changes in one revision. `cause` is the trace event of the apply. */
export interface Revision {
  readonly revision: number;
  readonly changes: readonly Change[];
  cause: number;
}

export interface RangeResult {
  readonly kvs: readonly KeyValue[];
  readonly count: number;
  readonly more: boolean;
  /** The store's current revision. */
  readonly revision: number;
}

export interface StoreSnapshot {
  readonly revision: number;
  readonly compacted: number;
  readonly records: readonly { readonly key: string; readonly versions: readonly KeyValue[] }[];
  readonly history: readonly Revision[];
}

/**
 * Interprets `rangeEnd` like etcd: undefined means a single key, and '\0' means everything from the
 * key onward.
 */
function rangeBounds(rangeEnd: string | undefined): {
  readonly single: boolean;
  readonly end: string | undefined;
} {
  if (rangeEnd === undefined || rangeEnd === '') return { single: true, end: undefined };
  return { single: false, end: rangeEnd === '\0' ? undefined : rangeEnd };
}

export function isInRange(key: string, from: string, rangeEnd: string | undefined): boolean {
  if (rangeEnd === undefined || rangeEnd === '') return key === from;
  return key >= from && (rangeEnd === '\0' || key < rangeEnd);
}

export class MvccStore {
  private tree = new KeyTree<KeyRecord>();
  /** As in etcd, an empty store is at revision 1. */
  revision = 1;
  /** Revisions below this have been compacted. 0 means never compacted. */
  compacted = 0;
  /** In ascending order, starting at revision `compacted`. */
  private history: Revision[] = [];
  private pending: Change[] = [];
  /** The revision of the last snapshot, which shares the records that haven't changed since. */
  private sharedRevision = 0;
  /** Total size of all versions. */
  inUseBytes = 0;
  /**
   * The file's size. Compaction leaves holes that later writes fill; only defragmentation shrinks
   * the file.
   */
  fileBytes = 0;

  // ---------------------------------------------------------------- reading

  range(request: RangeRequest): RangeResult {
    const at = request.revision ?? 0;
    if (at > this.revision) throw new EtcdError(errors.futureRevision);
    if (at > 0 && at < this.compacted) throw new EtcdError(errors.compacted);

    const revision = at > 0 ? at : this.visibleRevision;
    const filters = hasFilters(request);
    const order = request.sortOrder ?? 'NONE';
    const target = request.sortTarget ?? 'KEY';
    const limit = request.limit ?? 0;
    const sorted = order !== 'NONE' || target !== 'KEY';
    const fetchLimit = limit > 0 && !sorted && !filters ? limit + 1 : Infinity;
    const found: KeyValue[] = [];
    let count = 0;
    const take = (record: KeyRecord): void => {
      const kv = versionAt(record, revision);
      if (kv === undefined) return;
      count++;
      if (request.countOnly !== true && found.length < fetchLimit) found.push(kv);
    };

    const { single, end } = rangeBounds(request.rangeEnd);
    if (single) {
      const record = this.tree.get(request.key);
      if (record !== undefined) take(record);
    } else this.tree.walk(request.key, end, take);
    if (request.countOnly === true)
      return { kvs: [], count, more: false, revision: this.visibleRevision };

    let kvs = filters ? found.filter((kv) => passes(kv, request)) : found;
    if (sorted) kvs = sortBy(kvs, target, order === 'DESCEND');

    const more = limit > 0 && kvs.length > limit;
    if (more) kvs = kvs.slice(0, limit);
    if (request.keysOnly === true) kvs = kvs.map((kv) => ({ ...kv, value: undefined }));
    return { kvs, count, more, revision: this.visibleRevision };
  }

  /** The current version of one key. */
  get(key: string): KeyValue | undefined {
    const record = this.tree.get(key);
    const last = record?.versions.at(-1);
    return last === undefined || last.version === 0 ? undefined : last;
  }

  /** The current versions in a range, in order. */
  list(key: string, rangeEnd: string | undefined): KeyValue[] {
    const { single, end } = rangeBounds(rangeEnd);
    if (single) {
      const kv = this.get(key);
      return kv === undefined ? [] : [kv];
    }

    const found: KeyValue[] = [];
    this.tree.walk(key, end, (record) => {
      const last = record.versions[record.versions.length - 1];
      if (last !== undefined && last.version > 0) found.push(last);
    });

    return found;
  }

  /** The changes at and after `revision`. Throws if any of them have been compacted. */
  changesSince(revision: number): readonly Revision[] {
    if (revision < this.compacted) throw new EtcdError(errors.compacted);

    const first = partitionPoint(this.history, (each) => each.revision < revision);
    return first === this.history.length ? none : this.history.slice(first);
  }

  /** Includes deleted keys until they are compacted. */
  get keyCount(): number {
    return this.tree.size;
  }

  // ---------------------------------------------------------------- writing

  /** The revision that reads see. Inside a transaction it includes the pending writes. */
  get visibleRevision(): number {
    return this.pending.length > 0 ? this.revision + 1 : this.revision;
  }

  put(
    key: string,
    value: unknown,
    lease: string,
  ): { readonly kv: KeyValue; readonly prev: KeyValue | undefined } {
    const revision = this.revision + 1;
    const prev = this.get(key);
    const kv: KeyValue = {
      // All versions share one key string, which saves memory.
      key: prev?.key ?? key,
      value,
      createRevision: prev?.createRevision ?? revision,
      modRevision: revision,
      version: (prev?.version ?? 0) + 1,
      lease,
    };
    this.addVersion(kv);
    this.pending.push({ type: 'PUT', kv, prevKv: prev });
    return { kv, prev };
  }

  deleteRange(key: string, rangeEnd: string | undefined): readonly KeyValue[] {
    const toDelete = this.list(key, rangeEnd);
    const revision = this.revision + 1;
    for (const prev of toDelete) {
      const tombstone: KeyValue = {
        key: prev.key,
        value: undefined,
        createRevision: 0,
        modRevision: revision,
        version: 0,
        lease: '',
      };
      this.addVersion(tombstone);
      this.pending.push({ type: 'DELETE', kv: tombstone, prevKv: prev });
    }

    return toDelete;
  }

  /** Turns the pending puts and deletes into one revision. Returns undefined if there were none. */
  commit(): Revision | undefined {
    if (this.pending.length === 0) return undefined;

    const done: Revision = { revision: ++this.revision, changes: this.pending.slice(), cause: 0 };
    this.pending = [];
    this.history.push(done);
    return done;
  }

  /**
   * Copy-on-write: a list of versions that ends at or before `sharedRevision` may be shared with a
   * snapshot.
   */
  private addVersion(kv: KeyValue): void {
    const { key } = kv;
    const versions = this.tree.get(key)?.versions;
    assert(
      (versions?.at(-1)?.modRevision ?? 0) <= kv.modRevision,
      'a key gets a version that is older than its last',
    );
    if (versions === undefined) this.tree.insert({ key, versions: [kv] });
    else if ((versions.at(-1) as KeyValue).modRevision > this.sharedRevision) versions.push(kv);
    else this.tree.replace({ key, versions: [...versions, kv] });
    this.inUseBytes += sizeOf(kv);
    if (this.inUseBytes > this.fileBytes) this.fileBytes = this.inUseBytes;
  }

  /** Rewrites the backend file without its free pages. */
  defragment(): void {
    this.fileBytes = this.inUseBytes;
  }

  // ---------------------------------------------------------------- compaction

  checkCompact(revision: number): void {
    if (revision <= this.compacted) throw new EtcdError(errors.compacted);
    if (revision > this.revision) throw new EtcdError(errors.futureRevision);
  }

  /**
   * Drops the history before `revision`, and the versions that were already superseded at
   * `revision`.
   */
  compact(revision: number): void {
    this.checkCompact(revision);
    this.compacted = revision;

    let gone = 0;
    for (; gone < this.history.length; gone++) {
      const each = this.history[gone] as Revision;
      if (each.revision > revision) break;
      for (const change of each.changes) this.trim(change.kv.key, revision);
    }

    // Keep the changes of `revision` itself, so that a watch from it still works, as in etcd.
    const keep =
      gone > 0 && (this.history[gone - 1] as Revision).revision === revision ? gone - 1 : gone;
    this.history = this.history.slice(keep);
  }

  private trim(key: string, revision: number): void {
    const record = this.tree.get(key);
    if (record === undefined) return;

    const { versions } = record;
    let newest = -1;
    while (
      newest + 1 < versions.length &&
      (versions[newest + 1] as KeyValue).modRevision <= revision
    )
      newest++;
    if (newest < 0) return;

    // If the newest version is a tombstone, drop it too.
    const from = (versions[newest] as KeyValue).version === 0 ? newest + 1 : newest;
    if (from === 0) return;
    for (let i = 0; i < from; i++) this.inUseBytes -= sizeOf(versions[i] as KeyValue);
    if (from === versions.length) this.tree.remove(key);
    else this.tree.replace({ key, versions: versions.slice(from) });
  }

  // ---------------------------------------------------------------- the whole store

  snapshot(): StoreSnapshot {
    this.sharedRevision = this.visibleRevision;
    return {
      revision: this.revision,
      compacted: this.compacted,
      records: this.tree.all(),
      history: this.history.slice(),
    };
  }

  restore(snapshot: StoreSnapshot): void {
    this.tree = new KeyTree();
    this.inUseBytes = 0;
    for (const record of snapshot.records) {
      this.tree.insert({ key: record.key, versions: record.versions.slice() });
      for (const version of record.versions) this.inUseBytes += sizeOf(version);
    }

    this.fileBytes = this.inUseBytes;
    this.revision = snapshot.revision;
    this.compacted = snapshot.compacted;
    this.history = snapshot.history.slice();
    this.pending = [];
  }

  /** A digest of the keys, values and revisions at `revision`: equal stores have equal hashes. */
  hash(revision = this.revision): number {
    let hash = hashBasis;
    this.tree.walk('', undefined, (record) => {
      const kv = versionAt(record, revision);
      if (kv === undefined) return;
      hash = hashText(kv.key, hash);
      for (const value of [kv.createRevision, kv.modRevision, kv.version, checksumOf(kv.value)])
        hash = mixHash(hash, value);
    });

    return hash >>> 0;
  }
}

const none: readonly Revision[] = [];

const pageBytes = 4096;

/** File size for this much data, in whole bbolt pages. An empty file has five. */
export function backendBytes(bytes: number): number {
  return (5 + Math.floor(bytes / pageBytes)) * pageBytes;
}

/**
 * bbolt stores each version under its revision, with the key, numbers and lease alongside the
 * value.
 */
function sizeOf(kv: KeyValue): number {
  return kv.version === 0 ? 64 : 64 + kv.key.length + bytesOf(kv.value);
}

function versionAt(record: KeyRecord, revision: number): KeyValue | undefined {
  const { versions } = record;
  for (let i = versions.length - 1; i >= 0; i--) {
    const version = versions[i] as KeyValue;
    if (version.modRevision <= revision) return version.version === 0 ? undefined : version;
  }

  return undefined;
}

function hasFilters(request: RangeRequest): boolean {
  return (
    (request.minModRevision ?? 0) > 0 ||
    (request.maxModRevision ?? 0) > 0 ||
    (request.minCreateRevision ?? 0) > 0 ||
    (request.maxCreateRevision ?? 0) > 0
  );
}

function passes(kv: KeyValue, request: RangeRequest): boolean {
  const {
    minModRevision = 0,
    maxModRevision = 0,
    minCreateRevision = 0,
    maxCreateRevision = 0,
  } = request;
  if (minModRevision > 0 && kv.modRevision < minModRevision) return false;
  if (maxModRevision > 0 && kv.modRevision > maxModRevision) return false;
  if (minCreateRevision > 0 && kv.createRevision < minCreateRevision) return false;
  return maxCreateRevision === 0 || kv.createRevision <= maxCreateRevision;
}

function sortBy(
  kvs: readonly KeyValue[],
  target: NonNullable<RangeRequest['sortTarget']>,
  descending: boolean,
): KeyValue[] {
  const field = (kv: KeyValue): string | number => {
    if (target === 'KEY') return kv.key;
    if (target === 'VERSION') return kv.version;
    if (target === 'CREATE') return kv.createRevision;
    return target === 'MOD' ? kv.modRevision : String(kv.value);
  };

  const sign = descending ? -1 : 1;
  return kvs.slice().sort((a, b) => {
    const x = field(a);
    const y = field(b);
    if (x < y) return -sign;
    return x > y ? sign : 0;
  });
}
