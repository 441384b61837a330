// Everything that the user has made on this device, as one file.
import * as v from 'valibot';
import { defineTexts } from '#text/text.ts';
import { download } from '../../design/download.ts';
import { say } from '../../i18n/say.ts';
import { backupSchema, makeBackup, restoreBackup } from '../../storage/backup.ts';
import type { Page } from '../../store/page.ts';

const texts = defineTexts('restore', {
  whole: 'The backup is restored. What was here already is kept.',
  partly: 'Part of this backup is damaged or comes from a newer version. The rest is restored.',
});

export async function backupFile(page: Page): Promise<File> {
  const backup = await makeBackup(page.storage, page.saver.state.unsaved);
  const name = `backup-${new Date().toISOString().slice(0, 10)}.terrarium.json`;
  return new File([JSON.stringify(backup)], name, { type: 'application/json' });
}

export const downloadBackup = async (page: Page): Promise<void> => download(await backupFile(page));

/** `content` is a file's JSON. Resolves to false if that isn't a backup. */
export async function importBackup(page: Page, content: unknown): Promise<boolean> {
  if (!v.is(backupSchema, content)) return false;

  const isWhole = await restoreBackup(page.storage, content);
  await page.settings.applyStored();
  if (isWhole) page.notices.showNews(say(texts.whole()));
  else page.notices.showProblem(say(texts.partly()));
  return true;
}
