// Saves files, folders and zip files from the user's computer to the laptop's home folder, and
// opens one of them.
import type { HomeFile } from '#actions/command.ts';
import { defineTexts } from '#actions/text.ts';
import { say } from '../../i18n/say.ts';
import { saveFiles } from '../../store/commands/actions.ts';
import { pathOf } from '../../store/files/files-store.ts';
import { showPanel } from '../../store/frame/show-panel.ts';
import {
  isUnwanted,
  limits,
  readIncoming,
  TooMuch,
  type Incoming,
  type SkippedInput,
} from './incoming.ts';
import type { Page } from '../../store/page.ts';
import { deskLabels } from '../../labels/desk.ts';

const incoming = (file: File, name = file.webkitRelativePath || file.name): Incoming => ({
  name,
  size: file.size,
  bytes: async () => new Uint8Array(await file.arrayBuffer()),
});

/** Imports files that were chosen in the browser's file picker, or dropped without a folder. */
export const bringFiles = (page: Page, chosen: readonly File[]): Promise<void> =>
  bring(page, async () => chosen.map((file) => incoming(file)));

/** Imports files and folders that were dropped on the page. */
export const bringEntries = (page: Page, entries: readonly FileSystemEntry[]): Promise<void> =>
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
    if (isFolder(entry)) await walk(await entriesOf(entry), found);
    else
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

async function bring(page: Page, list: () => Promise<readonly Incoming[]>): Promise<void> {
  try {
    const { files, leftOut } = await readIncoming(await list());
    if (leftOut.length > 0) page.notices.showProblem(describe(leftOut));
    else if (files.length === 0) page.notices.showProblem(say(deskLabels['bring.empty']()));

    const taken = await withoutRefused(page, files);
    if (taken.length === 0 || (await saveFiles(page, taken)) === undefined) return;
    for (const { name } of taken) page.drafts.discard(pathOf(name));
    await page.files.refresh();
    page.files.noteUploaded(files.map(({ name }) => name));

    // A folder's own kustomization comes before those in its subfolders.
    const depthOf = (name: string) => name.split('/').length;
    const names = taken
      .map(({ name }) => name)
      .toSorted()
      .toSorted((a, b) => depthOf(a) - depthOf(b));
    const first = [/(^|\/)(kustomization|values)\.ya?ml$/, /\.ya?ml$/, /./]
      .map((pattern) => names.find((name) => pattern.test(name)))
      .find(Boolean);
    if (first !== undefined) page.files.open(pathOf(first));
    showPanel(page, 'files');
    page.notices.showNews(say(deskLabels['bring.done']({ count: taken.length })));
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
  }
}

const maxNamed = 3;

const replacing = defineTexts('bring.replace', {
  title: 'Replace your files?',
  text: 'These files already exist on the laptop with different contents: {{names}}',
  yes: 'Replace',
  no: 'Keep mine',
});

/** Asks before overwriting a file that has the same name but different content, saved or not. */
async function withoutRefused(
  page: Page,
  files: readonly HomeFile[],
): Promise<readonly HomeFile[]> {
  await page.files.refresh();

  const present = { ...page.files.state.saved, ...page.drafts.state };
  const clashing = files.filter(({ name, text }) => (present[pathOf(name)] ?? text) !== text);
  if (clashing.length === 0) return files;

  const names = clashing.map(({ name }) => name).join(', ');
  const { title, text, yes, no } = replacing;
  const question = { title: title(), text: text({ names }), yes: yes(), no: no() };
  return (await page.notices.ask(question))
    ? files
    : files.filter((each) => !clashing.includes(each));
}

function describe(leftOut: readonly SkippedInput[]): string {
  const named = leftOut
    .slice(0, maxNamed)
    .map(({ name, why }) => `${name} (${say(deskLabels[`bring.why.${why}`]())})`);

  return say(
    deskLabels['bring.leftOut']({
      count: leftOut.length,
      names: named.join(', ') + (leftOut.length > maxNamed ? ', …' : ''),
    }),
  );
}
