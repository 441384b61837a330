// Downloads a file, the laptop's home folder, or the cluster's objects to the person's computer.
import { zipSync } from 'fflate';
import { t } from 'i18next';
import { bytesOfText } from '#api/meta/byte-text.ts';
import { files, nameOf } from '../../store/files-store.ts';
import { showNews } from '../../store/notices.ts';
import { session } from '../../store/session-client.ts';
import { download } from '../download.ts';
import { cleanManifest } from './clean-objects.ts';

const save = (name: string, bytes: Uint8Array): void =>
  download(new File([new Uint8Array(bytes)], name));

export const downloadFile = (path: string): void =>
  save(path.slice(path.lastIndexOf('/') + 1), bytesOfText(files.texts()[path] ?? ''));

export function downloadFolder(): void {
  const entries = Object.entries(files.texts()).map(
    ([path, text]) => [nameOf(path), bytesOfText(text)] as const,
  );
  save('terrarium-files.zip', zipSync(Object.fromEntries(entries)));
}

export async function downloadObjects(): Promise<void> {
  const manifest = cleanManifest((await session.query({ query: 'objects' })) ?? []);
  if (manifest === '') showNews(t('files.noObjects', { ns: 'desk' }));
  else save('cluster.yaml', bytesOfText(manifest));
}
