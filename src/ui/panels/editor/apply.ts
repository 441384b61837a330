// Applies the open file, or its whole folder, with the command that a user would type.
import type { HomeFile } from '#actions/command.ts';
import { runAndTell, runLine } from '../../store/actions.ts';
import { addUsualAddOns } from '../../store/add-ons.ts';
import { isEditorDraft } from '../../store/drafts.ts';
import { nameOf, pathOf } from '../../store/files-store.ts';
import { firstPrompt, promptOf } from '../../store/terminal-store.ts';
import { commandForAll } from './file-set.ts';
import type { OpenFile } from './notes.ts';
import { commandOf } from './project.ts';
import { saveChanged } from '../../store/file-actions.ts';
import type { Page } from '../../store/page.ts';
import { settledStory, tell } from '../../store/story-navigation.ts';

const isAtHome = (page: Page): boolean =>
  promptOf(page.terminal.state, 'laptop') === firstPrompt('laptop');

/** Applies or diffs the file's project. With `tell`, it applies it and also opens its story. */
export async function sendFile(
  page: Page,
  { path, project }: Omit<OpenFile, 'text'>,
  how: 'apply' | 'tell' | 'diff',
): Promise<void> {
  if (project === undefined) return;
  // Save the other files too, because an overlay reads its base and a chart reads its values.
  if (project.kind !== 'manifest')
    await saveChanged(
      page,
      Object.keys(page.drafts.state).filter((other) => other !== path && !isEditorDraft(other)),
    );

  const line = commandOf(project, how === 'diff' ? 'diff' : 'apply', isAtHome(page));
  const file = { name: nameOf(path), text: page.files.texts()[path] ?? '' };
  if (how === 'tell') {
    page.view.revealCard();
    await runAndTell(page, line, file);

    const told = await settledStory(page);
    const hasAdded = told !== undefined && (await addUsualAddOns(page));
    // Installing the add-ons moved the picture to the present, so reopen the story.
    const story = page.story.state.openStory?.story;
    if (hasAdded && story !== undefined) tell(page, story.root, story.steps.length);
    return;
  }

  const hasRun = await runInTerminal(page, line, { file });
  if (hasRun && how === 'apply') await addUsualAddOns(page);
}

/** Saves and applies several manifests. `files` has their texts, by name. */
export async function applyAll(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  await saveChanged(page, Object.keys(files).map(pathOf));

  // Slow motion knows an Apply button by its file.
  const [file] = Object.entries(files).map(([name, text]) => ({ name, text }));
  const hasRun = await runInTerminal(page, commandForAll(files, isAtHome(page)), file && { file });
  if (hasRun) await addUsualAddOns(page);
}

/** Shows the laptop's terminal, and waits until `line` has finished. False if it was rejected. */
async function runInTerminal(
  page: Page,
  line: string,
  attachments?: { readonly file: HomeFile },
): Promise<boolean> {
  page.terminal.choose('laptop');
  page.view.openDrawer('terminal');

  const accepted = await runLine(page, line, 'laptop', attachments);
  if (accepted === undefined) return false;

  await page.run.waitFor(({ nowMs }) => nowMs > accepted.atMs);
  await page.terminal.waitFor(({ busy }) => busy['laptop'] !== true);
  return true;
}
