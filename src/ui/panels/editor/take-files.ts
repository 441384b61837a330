// Downloads a file, the laptop's home folder, or the cluster's objects to the user's computer.
import { zipSync } from 'fflate';
import { bytesOfText } from '#lib/byte-text.ts';
import { say } from '../../i18n/say.ts';
import { nameOf } from '../../store/files/files-store.ts';
import { confirmAndDownload } from '../credentials.ts';
import { cleanManifest } from './clean-objects.ts';
import type { Page } from '../../store/page.ts';
import { deskLabels } from '../../labels/desk.ts';

const fileOf = (name: string, bytes: Uint8Array): File => new File([new Uint8Array(bytes)], name);

const downloadText = (page: Page, name: string, text: string): Promise<void> =>
  confirmAndDownload(page, fileOf(name, bytesOfText(text)), [{ name, text }]);

export const downloadFile = (page: Page, path: string): Promise<void> =>
  downloadText(page, path.slice(path.lastIndexOf('/') + 1), page.files.texts()[path] ?? '');

export function downloadFolder(page: Page): Promise<void> {
  const texts = Object.entries(page.files.texts()).map(([path, text]) => ({
    name: nameOf(path),
    text,
  }));
  const zip = zipSync(Object.fromEntries(texts.map(({ name, text }) => [name, bytesOfText(text)])));
  return confirmAndDownload(page, fileOf('terrarium-files.zip', zip), texts);
}

export async function downloadObjects(page: Page): Promise<void> {
  const manifest = cleanManifest((await page.session.query({ query: 'objects' })) ?? []);
  if (manifest === '') page.notices.showNews(say(deskLabels['files.noObjects']()));
  else await downloadText(page, 'cluster.yaml', manifest);
}
