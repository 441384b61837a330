// Keeps the tabs and the open file across a reload.
import type { FilesState } from '../store/files/files-store.ts';
import type { Page } from '../store/page.ts';
import { allTabs } from '../store/workspace/tabs.ts';
import { stored } from '../storage/registry.ts';

/** A file that was closed is still `chosen`, and mustn't be opened again. */
const chosenTabOf = ({ opened, chosen }: FilesState): string =>
  opened.find((path) => path === chosen) ?? '';

/** Call once. */
export function rememberTabs({ view, files, storage }: Page, isReload: boolean): void {
  if (isReload) {
    const names = storage.read(stored.tabOrder)?.split(' ') ?? [];
    const known = names.flatMap((name) => allTabs.find((tab) => tab === name) ?? []);
    view.report({ type: 'reloaded', recent: known });

    const path = storage.read(stored.openFile);
    if (path) files.open(path);
  }

  const saveTabs = () => storage.write(stored.tabOrder, view.state.recent.join(' '));
  const saveFile = () => storage.write(stored.openFile, chosenTabOf(files.state));
  saveTabs();
  saveFile();
  view.subscribe(({ recent }, before) => recent !== before.recent && saveTabs());
  files.subscribe((now, before) => chosenTabOf(now) !== chosenTabOf(before) && saveFile());
}
