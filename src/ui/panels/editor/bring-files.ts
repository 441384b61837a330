// Saves files, folders and zip files from the user's computer to the laptop's home folder, and
// opens one of them.
import type { HomeFile } from '#actions/command.ts';
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import { say } from '../../i18n/say.ts';
import { saveFiles } from '../../store/commands/write-files.ts';
import { pathOf } from '../../store/files/files-store.ts';
import {
  dependencyFolderOf,
  isUnwanted,
  limits,
  readIncoming,
  TooMuch,
  type Incoming,
  type Received,
  type SkippedInput,
} from './incoming.ts';
import { askToReplace } from './replace-files.ts';
import { shallowFirst, targetsOf } from './upload-contents.ts';
import { UploadStore } from './upload-store.ts';
import type { Page } from '../../store/page.ts';
import { deskLabels } from '../../labels/desk.ts';

const incoming = (file: File, name = file.webkitRelativePath || file.name): Incoming => ({
  name,
  size: file.size,
  bytes: async () => new Uint8Array(await file.arrayBuffer()),
});

/** Imports files that were chosen in the browser's file picker, or dropped without a folder. */
export const bringFiles = (page: Page, chosen: readonly File[]): Promise<boolean> =>
  bring(page, async () => chosen.map((file) => incoming(file)));

/** Imports files and folders that were dropped on the page. */
export const bringEntries = (page: Page, entries: readonly FileSystemEntry[]): Promise<boolean> =>
  bring(page, () => walk(entries, []));

/** Reads dropped files without saving them. */
export async function readDropped(
  entries: readonly FileSystemEntry[],
  chosen: readonly File[],
): Promise<readonly HomeFile[]> {
  const all = entries.length > 0 ? await walk(entries, []) : chosen.map((file) => incoming(file));
  return (await readIncoming(all)).files;
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;

async function walk(
  entries: readonly FileSystemEntry[],
  found: Incoming[],
): Promise<readonly Incoming[]> {
  for (const entry of entries.filter(({ name }) => !isUnwanted(name))) {
    if (found.length > limits.files) throw new TooMuch();
    if (isFolder(entry)) {
      const inside = await entriesOf(entry);
      // One name is enough for `readIncoming` to skip a folder of packages, and to say so.
      const name = inside.map(({ fullPath }) => fullPath.slice(1)).find(dependencyFolderOf);
      if (name === undefined) await walk(inside, found);
      else found.push(incoming(new File([], name)));
    } else
      found.push(
        incoming(
          await new Promise((...ends) => (entry as FileSystemFileEntry).file(...ends)),
          entry.fullPath.slice(1),
        ),
      );
  }

  return found;
}

/** The browser returns a folder's entries in batches. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((...ends) => reader.readEntries(...ends));
    if (batch.length === 0) return all;
    all.push(...batch);
  }
}

/** Fewer files are read before anyone could look. */
const manyFiles = 100;

/** Resolves to whether it has saved any file. */
async function bring(page: Page, list: () => Promise<readonly Incoming[]>): Promise<boolean> {
  page = page.forThisCluster();

  const showProgress = (done: number, count: number) => {
    if (count > manyFiles)
      page.notices.showNews(say(deskLabels['bring.progress']({ done, count })), 60_000);
  };

  try {
    const received = await readIncoming(await list(), showProgress).finally(() =>
      page.notices.dismissNews(),
    );

    return await save(page, received);
  } catch (error) {
    const megabytes = limits.allBytes / 2 ** 20;
    page.notices.showProblem(
      say(
        deskLabels[error instanceof TooMuch ? 'bring.tooMuch' : 'bring.failed']({
          files: limits.files,
          megabytes,
        }),
      ),
    );

    return false;
  }
}

async function save(page: Page, received: Received): Promise<boolean> {
  await page.files.refresh();
  if (page.hasLeft) {
    page.notices.showProblem(say(deskLabels['bring.left']()));
    return false;
  }

  // A private file that the user has included before is kept up to date.
  const included = received.withheld.filter(({ name }) => pathOf(name) in page.files.state.saved);
  const files = [...received.files, ...included];
  const leftOut = received.leftOut.filter(
    ({ name }) => !included.some((each) => each.name === name),
  );
  const { withheld, dependencies } = received;
  const skipped = [
    dependencies.length > 0 &&
      say(deskLabels['bring.dependencies']({ names: listed(dependencies) })),
    leftOut.length > 0 && describe(leftOut),
  ].filter(Boolean);
  if (skipped.length > 0) page.notices.showProblem(skipped.join(' '));
  else if (files.length === 0) page.notices.showProblem(say(deskLabels['bring.empty']()));

  const { files: taken, removes } = await askToReplace(page, { files, leftOut });
  const upload = { isUpload: true, ...definedFields({ removes: nonEmpty(removes) }) } as const;
  if (taken.length === 0 || (await saveFiles(page, taken, upload)) === undefined) return false;
  for (const { name } of taken) page.drafts.discard(pathOf(name));
  await page.files.refresh();

  const guessed = fileToOpen(files);
  page.part(UploadStore).noteUpload({ names: files.map(({ name }) => name), guessed, withheld });
  if (guessed !== undefined) {
    page.files.unapplied.delete(pathOf(guessed));
    page.files.open(pathOf(guessed));
  }

  page.view.report({ type: 'fileOpened' });
  page.notices.showNews(say(deskLabels['bring.done']({ count: taken.length })));
  return true;
}

function fileToOpen(files: readonly HomeFile[]): string | undefined {
  const [target] = targetsOf(Object.fromEntries(files.map(({ name, text }) => [name, text])));
  const names = files.map(({ name }) => name).toSorted(shallowFirst);
  return target?.file ?? names.find((name) => /\.ya?ml$/.test(name)) ?? names[0];
}

const maxNamed = 3;
const listed = (names: readonly string[]): string =>
  names.slice(0, maxNamed).join(', ') + (names.length > maxNamed ? ', …' : '');

function describe(leftOut: readonly SkippedInput[]): string {
  // Nobody misses a repository's pictures, so they're named last.
  const megabytes = limits.fileBytes / 2 ** 20;
  const named = leftOut
    .toSorted((a, b) => Number(a.why === 'binary') - Number(b.why === 'binary'))
    .map(({ name, why }) => `${name} (${say(deskLabels[`bring.why.${why}`]({ megabytes }))})`);

  return say(deskLabels['bring.leftOut']({ count: leftOut.length, names: listed(named) }));
}
