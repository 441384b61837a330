// The laptop's files as Files shows them: what is saved there, which tabs are open, and the line to
// go to. Unsaved text is in drafts.ts.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { home } from '#actions/home.ts';
import type { Field } from '#scene/apps/relations.ts';
import { saveFiles } from './actions.ts';
import { drafts, type Drafts } from './drafts.ts';
import { keeper } from './kept/this-tab.ts';
import { runStore } from './run-store.ts';
import { session } from './session-client.ts';
import { showPanel } from './show-panel.ts';
import { terminalStore } from './terminal-store.ts';

type Texts = Readonly<Record<string, string>>;

export interface FilesState {
  /** The files on the laptop's disk, by absolute path. */
  readonly saved: Texts;
  /** The text of an example or a new file, until the disk has a file of that name. */
  readonly samples: Texts;
  readonly opened: readonly string[];
  readonly chosen: string | undefined;
  /** Where the editor puts its cursor next. */
  readonly reveal: { readonly line: number; readonly column: number } | undefined;
}

const store = createStore<FilesState>(() => ({
  saved: {},
  samples: {},
  opened: [],
  chosen: undefined,
  reveal: undefined,
}));
const openListeners = new Set<() => void>();

export const useFiles = (): FilesState => useStore(store);

export const pathOf = (name: string): string => `${home}/${name}`;
export const nameOf = (path: string): string => path.slice(home.length + 1);

/** Every file as the editor shows it. */
export const textsOf = ({ samples, saved }: FilesState, unsaved: Drafts): Texts => ({
  ...samples,
  ...saved,
  ...unsaved,
});

/** A file with unsaved text always has a tab, so that a reload brings it back. */
export function tabsOf(state: FilesState, unsaved: Drafts): readonly string[] {
  const texts = textsOf(state, unsaved);
  return [...new Set([...state.opened, ...Object.keys(unsaved)])].filter((path) => path in texts);
}

export const files = {
  texts: (): Texts => textsOf(store.getState(), drafts.all()),
  tabs: (): readonly string[] => tabsOf(store.getState(), drafts.all()),

  /** Opens a tab. `sample` is its text if the laptop has no such file. */
  open(path: string, sample?: string): void {
    store.setState(({ opened, samples }) => ({
      opened: opened.includes(path) ? opened : [...opened, path],
      samples: sample === undefined ? samples : { ...samples, [path]: sample },
      chosen: path,
      reveal: undefined,
    }));
    for (const listener of openListeners) listener();
  },
  /** Calls back whenever a file is opened, also one that is open already. */
  onOpen(listener: () => void): () => void {
    openListeners.add(listener);
    return () => openListeners.delete(listener);
  },
  /** Closes a tab, and drops its unsaved text. */
  close(path: string): void {
    drafts.discard(path);
    const { opened, samples } = store.getState();
    const { [path]: _closed, ...rest } = samples;
    store.setState({
      opened: opened.filter((each) => each !== path),
      samples: rest,
      reveal: undefined,
    });
  },
  /** Closes the tabs that have no unsaved text. */
  closeSaved: (): void =>
    store.setState({ opened: [], samples: {}, chosen: undefined, reveal: undefined }),
  goTo: (line: number, column = 1): void => store.setState({ reveal: { line, column } }),

  edit(path: string, text: string): void {
    const { saved, samples, opened } = store.getState();
    if (!opened.includes(path)) files.open(path);
    if (text === (saved[path] ?? samples[path])) drafts.discard(path);
    else drafts.write(path, text);
  },
  /** Writes those of the files that differ from the disk, as one input of the run. */
  async save(paths: readonly string[]): Promise<void> {
    const texts = files.texts();
    const changed = paths.filter((path) => texts[path] !== store.getState().saved[path]);
    if (changed.length > 0)
      await saveFiles(changed.map((path) => ({ name: nameOf(path), text: texts[path] ?? '' })));
  },

  /**
   * Reads the laptop's disk again. A draft that the disk has caught up with is no draft any more.
   */
  async refresh(): Promise<void> {
    const saved = (await session.query({ query: 'files' })) ?? {};
    store.setState({
      saved,
      opened: [...new Set([...store.getState().opened, ...Object.keys(drafts.all())])],
    });
    for (const [path, text] of Object.entries(drafts.all()))
      if (saved[path] === text) drafts.discard(path);
  },
};

/** Undo takes a save back, but not the typing: an open file's text becomes unsaved again. */
async function keepUndoneText(): Promise<void> {
  const { saved: before, opened } = store.getState();
  await files.refresh();
  for (const path of opened) {
    const text = before[path];
    if (text !== undefined && !(path in drafts.all())) files.edit(path, text);
  }
}

// Files change by an input, or by a line that ends. Nobody needs to know while no file is open.
runStore.subscribe(({ run, inputs }, before) => {
  if ((inputs === before.inputs && run === before.run) || store.getState().opened.length === 0)
    return;
  // Another cluster may have fewer inputs too, but the keeper still awaits that one.
  void (inputs < before.inputs && keeper.isPlaceShown ? keepUndoneText() : files.refresh());
});
terminalStore.subscribe(({ busy, edits }, before) => {
  if ((busy !== before.busy || edits !== before.edits) && store.getState().opened.length > 0)
    void files.refresh();
});

export interface FileLine {
  readonly path: string;
  readonly line: number;
}

/**
 * Where a file of the laptop describes the object (`Kind/namespace/name`), or that field of it.
 * Open files come first.
 */
export async function findInFiles(
  object: string,
  field: Field = [],
): Promise<FileLine | undefined> {
  const [{ findObject, lineOf, objectsIn }] = await Promise.all([
    import('#scene/apps/manifest-lines.ts'),
    files.refresh(),
  ]);
  const texts = files.texts();
  for (const path of new Set([...files.tabs(), ...Object.keys(texts)])) {
    const found = findObject(objectsIn(texts[path] ?? ''), object);
    if (found !== undefined) return { path, line: lineOf(found, field) };
  }
  return undefined;
}

/**
 * Opens Files at that line. Resolves with false, and does nothing, if no file describes the object.
 */
export async function revealInFiles(object: string, field?: Field): Promise<boolean> {
  const found = await findInFiles(object, field);
  if (found === undefined) return false;
  files.open(found.path);
  files.goTo(found.line);
  showPanel('files');
  return true;
}
