// Text that was typed into a file and is not saved yet. Typing is not an input of the run, so it is
// kept beside the run.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { home } from '#actions/home.ts';
import type { OpenEditor } from '#session/protocol.ts';

/** Unsaved text by the file's absolute path. */
export type Drafts = Readonly<Record<string, string>>;

const editorFolder = `${home}/unsaved/`;

/**
 * The draft of vi or nano. A replay opens the same editor again. If the editor is gone, Files shows
 * its text under this path.
 */
export const draftPathOf = ({ machine, editor, what }: OpenEditor): string =>
  `${editorFolder}${machine}-${editor}/${what.split('/').at(-1)}`;
export const isEditorDraft = (path: string): boolean => path.startsWith(editorFolder);

/**
 * The name, below the home folder, of a file with unsaved text that a shell line names: itself, or
 * by `-f` or `-k` a folder around it.
 */
export function findUnsavedIn(line: string, unsaved: Drafts): string | undefined {
  const words = line.split(/[\s=<>|;&'"]+/);
  const pathOf = (word: string) =>
    (word.startsWith('/') ? word : `${home}/${word.replace(/^[.~](\/|$)/, '')}`).replace(/\/$/, '');
  const names = (path: string) => (word: string, at: number) =>
    pathOf(word) === path ||
    (/^-[fk]$/.test(words[at - 1] ?? '') && path.startsWith(`${pathOf(word)}/`));
  return Object.keys(unsaved)
    .find((path) => !isEditorDraft(path) && words.some(names(path)))
    ?.slice(home.length + 1);
}

const store = createStore<Drafts>(() => ({}));

export const drafts = {
  all: (): Drafts => store.getState(),
  write: (path: string, text: string): void => store.setState({ [path]: text }),
  discard(path: string): void {
    const { [path]: _discarded, ...rest } = store.getState();
    store.setState(rest, true);
  },
  /** Another cluster was opened, and these are its drafts. */
  replace: (all: Drafts): void => store.setState(all, true),
  subscribe: store.subscribe,
};

export const useDrafts = (): Drafts => useStore(store);
