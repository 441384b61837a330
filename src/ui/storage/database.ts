// This browser's saved clusters, in IndexedDB. A call rejects if the browser denies it or doesn't
// respond. Only the saver changes an existing record.
import { createStore, del, entries, get, set, type UseStore } from 'idb-keyval';
import { pinnedFolderOf } from './pinned.ts';
import type { SavedCluster, Snapshot } from './saved-cluster.ts';
import { StorageTimeout } from './storage-timeout.ts';
import { clusterDatabases } from './registry.ts';

const timeout = new StorageTimeout(5000);

function openStore({ name, table }: typeof clusterDatabases.records): UseStore {
  const pinnedFolder = pinnedFolderOf(globalThis.location?.pathname ?? '');
  const inTransaction = createStore(name + pinnedFolder, table);
  return (mode, makeRequests) =>
    timeout.run(() =>
      inTransaction(mode, (store) => {
        const result = makeRequests(store);
        // An automatic commit needs the page to keep running. WebKit freezes a page on navigation,
        // and its open transaction would then block the database for every later visit.
        store.transaction.commit();
        return result;
      }),
    );
}

// The databases belong to the browser, so all pages share them. Each opens on first use.
const clusters = openStore(clusterDatabases.records);
const snapshots = openStore(clusterDatabases.snapshots);
const lineages = openStore(clusterDatabases.lineages);

/** The schemas need every preset, so they load on first use. */
export const loadSchemas = () => import('./read-saved.ts');

export interface StoredRecord {
  readonly id: string;
  /**
   * Undefined if the record is corrupted or comes from a newer version. Such a record is left
   * unchanged.
   */
  readonly cluster: SavedCluster | undefined;
  readonly stored: unknown;
}

const withLineage = (record: unknown, lineage: unknown): unknown =>
  lineage === undefined || typeof record !== 'object' ? record : { ...record, lineage };

/** Records and snapshots, both keyed by record id. */
export const database = {
  async write(id: string, cluster: SavedCluster): Promise<void> {
    // A backup may bring a damaged record, which is stored as it is.
    if (cluster?.lineage === undefined) return set(id, cluster, clusters);

    const { lineage, ...record } = cluster;
    await Promise.all([set(id, record, clusters), set(id, lineage, lineages)]);
  },
  writeSnapshot: async (id: string, snapshot: Snapshot): Promise<void> =>
    set(id, snapshot, snapshots),
  async read(id: string): Promise<StoredRecord> {
    const [{ readCluster }, record, lineage] = await Promise.all([
      loadSchemas(),
      get<unknown>(id, clusters),
      get<unknown>(id, lineages),
    ]);

    const stored = withLineage(record, lineage);
    return { id, cluster: readCluster(stored), stored };
  },
  /** Never rejects, because the page works without a snapshot. */
  async readSnapshot(id: string): Promise<Snapshot | undefined> {
    try {
      return (await loadSchemas()).readSnapshot(await get(id, snapshots));
    } catch {
      return undefined;
    }
  },
  /** Sorted newest first. */
  async list(): Promise<readonly StoredRecord[]> {
    const [{ readCluster }, all, allLineages] = await Promise.all([
      loadSchemas(),
      entries<string, unknown>(clusters),
      entries<string, unknown>(lineages).then((each) => new Map(each)),
    ]);
    const records = all.map(([id, record]) => {
      const stored = withLineage(record, allLineages.get(id));
      return { id, cluster: readCluster(stored), stored };
    });

    return records.sort((a, b) => (b.cluster?.savedAt ?? 0) - (a.cluster?.savedAt ?? 0));
  },
  async remove(id: string): Promise<void> {
    await Promise.all([del(id, clusters), del(id, snapshots), del(id, lineages)]);
  },
};
