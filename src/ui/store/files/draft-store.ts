// Text that was typed into a file but not saved yet. Typing isn't an input to the run, so it's
// stored separately.
import { home } from '#actions/home.ts';
import type { OpenEditor } from '#session/protocol.ts';
import type { Drafts } from '../../storage/saved-cluster.ts';
import { Store } from '../base/store.ts';

export type { Drafts };

const editorFolder = `${home}/unsaved/`;

/**
 * The path under which unsaved text from vi or nano is stored. A replay reopens the same editor. If
 * the editor is gone, Files shows its text under this path.
 */
export const draftPathOf = ({ machine, editor, what }: OpenEditor): string =>
  `${editorFolder}${machine}-${editor}/${what.split('/').at(-1)}`;
/** A free path for a second version of a file. It's in another folder, so no chart or `-f .` picks it up. */
export function sparePathFor(path: string, taken: Drafts): string {
  const [, stem = '', ending = ''] = /([^/]*?)(?:-\d+)?(\.[^./]*)?$/.exec(path) ?? [];
  for (let number = 2; ; number++) {
    const spare = `${editorFolder}${stem}-${number}${ending}`;
    if (!(spare in taken)) return spare;
  }
}

/** Whether the path comes from `draftPathOf`. */
export const isTerminalDraft = (path: string): boolean =>
  isEditorDraft(path) && path.includes('/', editorFolder.length);
/** Whether the path comes from `draftPathOf` or `sparePathFor`. */
export const isEditorDraft = (path: string): boolean => path.startsWith(editorFolder);

/**
 * Finds a file with unsaved text that a shell command reads, directly or through a folder after
 * `-f` or `-k`. Returns its path relative to the home folder.
 */
export function findUnsavedIn(line: string, unsaved: Drafts): string | undefined {
  // A redirection's target is written, and not read.
  const words = line.replaceAll(/>\s*[^\s<>|;&]+/g, ' ').split(/[\s=<>|;&'"]+/);
  const pathOf = (word: string) =>
    (word.startsWith('/') ? word : `${home}/${word.replace(/^[.~](\/|$)/, '')}`).replace(/\/$/, '');
  const names = (path: string) => (word: string, at: number) =>
    pathOf(word) === path ||
    (/^-[fk]$/.test(words[at - 1] ?? '') && path.startsWith(`${pathOf(word)}/`));

  return Object.keys(unsaved)
    .find((path) => !isEditorDraft(path) && words.some(names(path)))
    ?.slice(home.length + 1);
}

/** `page.drafts`. Components read it with `useDrafts`. */
export class DraftStore extends Store<Drafts> {
  constructor() {
    super({});
  }

  write(path: string, text: string): void {
    this.setState({ [path]: text });
  }

  discard(path: string): void {
    const { [path]: _discarded, ...rest } = this.state;
    this.setState(rest, true);
  }

  /** One change, so that no moment is saved in which the text is missing. */
  move(from: string, to: string): void {
    const { [from]: text, ...rest } = this.state;
    if (text !== undefined) this.setState({ ...rest, [to]: text }, true);
  }

  /** Replaces all drafts with those of another cluster. */
  replace(all: Drafts): void {
    this.setState(all, true);
  }
}
