// A saved cluster as a file: its record and its latest objects, as JSON.
import type { Snapshot } from '../../store/kept/saved-cluster.ts';
import { loadSchemas } from '../../store/kept/database.ts';
import { download } from '../download.ts';
import type { Page } from '../../store/page.ts';

/** A record that cannot be read is exported as it is. */
export function exportCluster(cluster: unknown, name = '', snapshot?: Snapshot): void {
  const text = JSON.stringify({ cluster, snapshot: snapshot && { ...snapshot, scene: undefined } });
  download(new File([text], `${name || 'cluster'}.terrarium.json`, { type: 'application/json' }));
}

/** Stores the file's cluster as a new record. False if it holds none. */
export async function importCluster(page: Page, file: File): Promise<boolean> {
  const { readFile } = await loadSchemas();
  const found = await file
    .text()
    .then((text) => readFile(JSON.parse(text)))
    .catch(() => undefined);
  if (found !== undefined)
    await page.keeper.add({ ...found.cluster, savedAt: Date.now() }, found.snapshot);
  return found !== undefined;
}
