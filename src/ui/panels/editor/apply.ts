// Applies the open file with the command that a user would type.
import { runAndTell, runLine } from '../../store/actions.ts';
import { addUsualAddOns } from '../../store/add-ons.ts';
import { isEditorDraft } from '../../store/drafts.ts';
import { nameOf } from '../../store/files-store.ts';
import { firstPrompt, promptOf } from '../../store/terminal-store.ts';
import type { OpenFile } from './notes.ts';
import { commandOf } from './project.ts';
import { saveChanged } from '../../store/file-actions.ts';
import type { Page } from '../../store/page.ts';
import { settledStory, tell } from '../../store/story-navigation.ts';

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

  const isAtHome = promptOf(page.terminal.state, 'laptop') === firstPrompt('laptop');
  const line = commandOf(project, how === 'diff' ? 'diff' : 'apply', isAtHome);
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

  page.terminal.choose('laptop');
  page.view.openDrawer('terminal');

  const accepted = await runLine(page, line, 'laptop', { file });
  if (how !== 'apply' || accepted === undefined) return;
  await page.run.waitFor(({ nowMs }) => nowMs > accepted.atMs);
  await page.terminal.waitFor(({ busy }) => busy['laptop'] !== true);
  await addUsualAddOns(page);
}
