// Sends the open file to the cluster, by the line that a person would type.
import { runAndTell, runLine } from '../../store/actions.ts';
import { drafts, isEditorDraft } from '../../store/drafts.ts';
import { files, nameOf } from '../../store/files-store.ts';
import { showPanel } from '../../store/show-panel.ts';
import {
  chooseTerminal,
  firstPrompt,
  promptOf,
  terminalStore,
} from '../../store/terminal-store.ts';
import { openDrawer } from '../../store/view-store.ts';
import type { OpenFile } from './notes.ts';
import { commandOf } from './project.ts';

/** `tell` applies it too, and tells the story step by step. */
export async function sendFile(
  { path, project }: Omit<OpenFile, 'text'>,
  how: 'apply' | 'tell' | 'diff',
): Promise<void> {
  if (project === undefined) return;
  // An overlay reads its base, and a template its values.
  if (project.kind !== 'manifest')
    await files.save(
      Object.keys(drafts.all()).filter((other) => other !== path && !isEditorDraft(other)),
    );
  const isAtHome = promptOf(terminalStore.getState(), 'laptop') === firstPrompt('laptop');
  const line = commandOf(project, how === 'diff' ? 'diff' : 'apply', isAtHome);
  const file = { name: nameOf(path), text: files.texts()[path] ?? '' };
  if (how === 'tell') {
    await runAndTell(line, file);
    return showPanel('story');
  }
  chooseTerminal('laptop');
  openDrawer('terminal');
  await runLine(line, 'laptop', { file });
}
