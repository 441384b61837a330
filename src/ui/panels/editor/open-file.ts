// The file that the editor shows.
import { draftPathOf, type Drafts } from '../../store/files/draft-store.ts';
import {
  byName,
  helloPath,
  nameOf,
  tabsOf,
  textsOf,
  type FilesState,
} from '../../store/files/files-store.ts';
import { useDrafts, useFiles, useTerminal } from '../../store/hooks/use-page.ts';
import type { TerminalState } from '../../store/mirror/terminal-store.ts';
import type { Page } from '../../store/page.ts';
import { projectOf, type Project } from '../../store/files/project.ts';

export interface OpenFile {
  readonly path: string;
  readonly text: string;
  readonly project: Project | undefined;
  /** Whether the laptop's disk has this text. */
  readonly isSaved: boolean;
  /** Whether the user has typed something that isn't saved. */
  readonly isEdited: boolean;
}

/** Also returns the paths of all open files, and every file's text by its path. */
export const useOpenFile = () =>
  findOpenFile(
    useFiles((all) => all),
    useDrafts(),
    useTerminal(({ edits }) => edits),
  );

/** The same, outside a component. */
export const openFileOf = ({ files, drafts, terminal }: Page) =>
  findOpenFile(files.state, drafts.state, terminal.state.edits);

function findOpenFile(state: FilesState, drafts: Drafts, edits: TerminalState['edits']) {
  // What is open in vi or nano belongs to the terminal.
  const inTerminal = Object.values(edits).map((edit) => edit && draftPathOf(edit));
  const unsaved = Object.fromEntries(
    Object.entries(drafts).filter(([path]) => !inTerminal.includes(path)),
  );

  const texts = textsOf(state, unsaved);
  const opened = tabsOf(state, unsaved);
  const path = opened.find((each) => each === state.chosen) ?? opened.at(-1) ?? helloPath;
  const text = texts[path] ?? '';
  const project = projectOf(nameOf(path), byName(texts));

  const file: OpenFile = {
    path,
    text,
    project,
    isSaved: text === state.saved[path],
    isEdited: path in unsaved,
  };

  return { file, opened, texts };
}
