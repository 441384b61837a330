// Keeps the tabs and the open file across a reload.
import type { Page } from '../store/page.ts';
import { allTabs } from '../store/workspace/tabs.ts';
import { stored } from '../storage/registry.ts';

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
  const saveFile = () => storage.write(stored.openFile, files.state.chosen ?? '');
  saveTabs();
  saveFile();
  view.subscribe(({ recent }, before) => recent !== before.recent && saveTabs());
  files.subscribe(({ chosen }, before) => chosen !== before.chosen && saveFile());
}
