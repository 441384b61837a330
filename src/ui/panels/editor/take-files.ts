// Downloads a file, the laptop's home folder, or the cluster's objects to the person's computer.
import { zipSync } from 'fflate';
import { t } from 'i18next';
import { bytesOfText } from '#api/meta/byte-text.ts';
import { nameOf } from '../../store/files-store.ts';
import { download } from '../download.ts';
import { cleanManifest } from './clean-objects.ts';
import type { Page } from '../../store/page.ts';

const save = (name: string, bytes: Uint8Array): void =>
  download(new File([new Uint8Array(bytes)], name));

export const downloadFile = (page: Page, path: string): void =>
  save(path.slice(path.lastIndexOf('/') + 1), bytesOfText(page.files.texts()[path] ?? ''));

export function downloadFolder(page: Page): void {
  const entries = Object.entries(page.files.texts()).map(
    ([path, text]) => [nameOf(path), bytesOfText(text)] as const,
  );
  save('terrarium-files.zip', zipSync(Object.fromEntries(entries)));
}

export async function downloadObjects(page: Page): Promise<void> {
  const manifest = cleanManifest((await page.session.query({ query: 'objects' })) ?? []);
  if (manifest === '') page.notices.showNews(t('files.noObjects', { ns: 'desk' }));
  else save('cluster.yaml', bytesOfText(manifest));
}
