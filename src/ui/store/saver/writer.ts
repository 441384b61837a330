// Writes records to the database. It holds on to each record, and a claim on it, until the write
// succeeds.
import * as v from 'valibot';
import type { Claims } from './claims.ts';
import type { SavedCluster } from '../../storage/saved-cluster.ts';
import { loadSchemas, database } from '../../storage/database.ts';
import type { PageStorage } from '../../storage/page-storage.ts';
import { stored } from '../../storage/registry.ts';

/** The records that the browser refused to store, by id. */
export type Unsaved = ReadonlyMap<string, SavedCluster>;

/** The saver's write queue. It holds the newest version of each record. */
export class Writer {
  private readonly claims: Claims;
  private readonly storage: PageStorage;
  private readonly report: (unsaved: Unsaved) => void;
  private readonly pending = new Map<string, SavedCluster>();
  private readonly refused = new Map<string, SavedCluster>();
  private isClosed = false;

  /** `report` is called with the records that the browser has rejected, whenever they change. */
  constructor(claims: Claims, storage: PageStorage, report: (unsaved: Unsaved) => void) {
    this.claims = claims;
    this.storage = storage;
    this.report = report;
  }

  /** The version that is newer than the database's, if there is one. */
  newest(id: string): SavedCluster | undefined {
    return this.pending.get(id);
  }

  /** The record must be new, or claimed by the caller. */
  async write(id: string, cluster: SavedCluster): Promise<void> {
    if (this.isClosed) return;
    if (!this.pending.has(id)) this.claims.add(id);
    this.pending.set(id, cluster);

    const isStored = await database.write(id, cluster).then(
      () => true,
      () => false,
    );
    if (this.pending.get(id) !== cluster) return;
    if (isStored) this.dropPending(id);
    else this.report(new Map(this.refused.set(id, cluster)));
  }

  /** Ignores all further writes. Stashed records stay for the next page. */
  close(): void {
    this.isClosed = true;
    this.pending.clear();
  }

  /** Retries the writes that the browser rejected. */
  async retry(): Promise<void> {
    const refused = [...this.pending].filter(([id]) => this.refused.has(id));
    await Promise.all(refused.map(([id, cluster]) => this.write(id, cluster)));
  }

  /** Discards the record's pending write, and removes it from the stash. */
  dropPending(id: string): void {
    if (this.pending.delete(id)) this.claims.drop(id);
    if (this.refused.delete(id)) this.report(new Map(this.refused));

    const { [id]: done, ...rest } = this.readStash();
    if (done !== undefined)
      this.storage.write(stored.stash, Object.keys(rest).length === 0 ? undefined : rest);
  }

  /**
   * Call when the page may be about to close. A browser drops its IndexedDB writes then, so this
   * copies the pending records to localStorage, which is synchronous.
   */
  stash(): void {
    if (this.pending.size > 0)
      this.storage.write(stored.stash, {
        ...this.readStash(),
        ...Object.fromEntries(this.pending),
      });
  }

  /** Finishes the pending writes of pages that have closed. */
  async unstash(): Promise<void> {
    for (const [id, value] of Object.entries(this.readStash())) {
      if (this.pending.has(id) || !(await this.claims.take(id))) continue;

      const stashed = (await loadSchemas()).readCluster(value);
      const inDatabase = await database.read(id).catch(() => undefined);
      // If the database can't be read, it may hold newer work, so the stash is left for later.
      if (inDatabase !== undefined) {
        if (stashed === undefined) this.storage.setAside(stored.stash);
        if (stashed !== undefined && stashed.savedAt >= (inDatabase.cluster?.savedAt ?? 0))
          await this.write(id, stashed);
        else this.dropPending(id);
      }

      this.claims.drop(id);
    }
  }

  private readStash(): Readonly<Record<string, unknown>> {
    const stash = this.storage.read(stored.stash);
    return v.is(v.record(v.string(), v.unknown()), stash) ? stash : {};
  }
}
