// Begins an upload. The code that reads it loads on demand, and Apply has to wait for that too.
import type { Page } from '../../store/page.ts';
import { UploadStore } from './upload-store.ts';

/** Folders that were dropped on the page come as `entries`, which then replace `files`. */
export function startUpload(
  page: Page,
  files: readonly File[],
  entries: readonly FileSystemEntry[] = [],
): void {
  const here = page.forThisCluster();
  const upload = import('./bring-files.ts').then(({ bringEntries, bringFiles }) =>
    entries.length > 0 ? bringEntries(here, entries) : bringFiles(here, files),
  );

  page.part(UploadStore).noteStarted(upload);
  page.errors.catch(upload);
}
