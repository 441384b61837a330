// The link that carries a learner's progress to another device. The registry says what it holds.
import * as v from 'valibot';
import { packJson, unpackJson } from '#lib/packed-json.ts';
import { defineTexts } from '#text/text.ts';
import { say } from '../../i18n/say.ts';
import { importKinds, packKinds } from '../../storage/backup.ts';
import { readProgressList } from '../../storage/migrations.ts';
import type { Library } from '../../store/lesson/lesson-library.ts';
import type { Page } from '../../store/page.ts';
import { packedKindsSchema, type PackedKinds } from '../../storage/kind.ts';

const texts = defineTexts('progressLink', {
  title: 'Import progress from this link?',
  text: 'It adds finished lessons, scores, reviews and assignments to those on this device.',
  yes: 'Import',
  no: 'No',
  damaged: 'This progress link is incomplete. Copy the whole link again.',
  partly: "Part of this progress couldn't be read, and wasn't imported.",
});

/** No lesson's id has a period, so this tells a packed link from a list of ids. */
const version = '2.';
const maxBytes = 1024 * 1024;

export const progressLink = (page: Page): string =>
  `${page.address.pageUrl}#progress=${version}${packJson(packKinds(page.storage, 'link'))}`;

function readLink({ lessons, tasks }: Library, text: string): PackedKinds | undefined {
  const taskIds = tasks.map(({ id }) => id);
  if (!text.startsWith(version)) return readProgressList(text, Object.values(lessons), taskIds);

  try {
    const packed = /^[\w-]*/.exec(text.slice(version.length))?.[0] ?? '';
    return v.parse(packedKindsSchema, unpackJson(packed, maxBytes));
  } catch {
    return undefined;
  }
}

/** Merges a link's progress into this device's, if the user agrees. `text` follows `#progress=`. */
export async function offerProgress(page: Page, library: Library, text: string): Promise<void> {
  if (text === '') return;

  const packed = readLink(library, text);
  if (packed === undefined) return page.notices.showProblem(say(texts.damaged()));

  const question = { title: texts.title(), text: texts.text(), yes: texts.yes(), no: texts.no() };
  if ((await page.notices.ask(question)) && !importKinds(page.storage, packed, 'link'))
    page.notices.showProblem(say(texts.partly()));
}
