// Works out what an upload changes among the files that are on the laptop already, and asks first.
import type { HomeFile } from '#actions/command.ts';
import { defineTexts } from '#text/text.ts';
import { byName } from '../../store/files/files-store.ts';
import { isInside, type Files } from '../../store/files/project.ts';
import { uneditedUploads } from '../../store/files/versions.ts';
import type { Page } from '../../store/page.ts';
import type { SkippedInput } from './incoming.ts';

const texts = defineTexts('bring.replace', {
  title: 'Replace your files?',
  text: 'These files already exist on the laptop with different contents: {{names}}',
  removes: 'These files are no longer in the folder, and will be removed: {{names}}',
  yes: 'Replace',
  no: 'Keep mine',
});

interface Upload {
  readonly files: readonly HomeFile[];
  readonly leftOut: readonly SkippedInput[];
}

/** The files in the upload's folders that it neither brings nor skips. */
function absentFrom({ files, leftOut }: Upload, present: Files): readonly string[] {
  const brought = new Set([...files, ...leftOut].map(({ name }) => name));
  const folders = [...new Set(files.flatMap(({ name }) => /^([^/]+)\//.exec(name)?.[1] ?? []))];
  return Object.keys(present).filter(
    (name) => !brought.has(name) && folders.some((folder) => isInside(name, folder)),
  );
}

/** What to save and to remove. Unsaved text counts as a file's contents. */
export async function askToReplace(
  page: Page,
  upload: Upload,
): Promise<{ readonly files: readonly HomeFile[]; readonly removes: readonly string[] }> {
  const { files } = upload;
  const present = byName({ ...page.files.state.saved, ...page.drafts.state });
  const clashing = files.filter(({ name, text }) => (present[name] ?? text) !== text);
  const absent = absentFrom(upload, present);
  const run = absent.length > 0 ? await page.session.query({ query: 'run' }) : undefined;
  const removes = uneditedUploads(absent, present, run);
  if (clashing.length + removes.length === 0) return { files, removes };

  const replaced = texts.text({ names: clashing.map(({ name }) => name).join(', ') });
  const removed = texts.removes({ names: removes.join(', ') });
  const isReplaced = await page.notices.ask({
    title: texts.title(),
    text: clashing.length > 0 ? replaced : removed,
    more: clashing.length > 0 && removes.length > 0 ? removed : undefined,
    yes: texts.yes(),
    no: texts.no(),
  });

  return isReplaced
    ? { files, removes }
    : { files: files.filter((each) => !clashing.includes(each)), removes: [] };
}
