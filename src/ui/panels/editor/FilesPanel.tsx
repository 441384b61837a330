// The Files panel: the laptop's files in tabs, the full file list, and import and download.
import { useEffect, useRef, useState, type ChangeEvent } from 'react';
import { Download, FolderOpen } from 'lucide-react';
import { useTranslation } from '../../i18n/translate.ts';
import { IconButton } from '../../design/Button.tsx';
import { MenuButton } from '../../design/MenuButton.tsx';
import { TabStrip } from '../../design/TabStrip.tsx';
import { draftPathOf, type Drafts } from '../../store/drafts.ts';
import { nameOf, tabsOf, textsOf } from '../../store/files-store.ts';
import { objectsIn } from '#scene/apps/manifest-lines.ts';
import { bringFiles } from './bring-files.ts';
import { openExample } from './examples.ts';
import { FileEditor } from './FileEditor.tsx';
import { FileList } from './FileList.tsx';
import { downloadFile, downloadFolder, downloadObjects } from './take-files.ts';
import type { Page } from '../../store/page.ts';
import { useTerminal, useDrafts, useFiles, usePage } from '../../store/use-page.ts';
import css from './editor.module.css';

/** Never open with nothing to show. Use a manifest that has been applied, or an example. */
async function openSomething(page: Page): Promise<void> {
  await page.files.refresh();
  if (page.files.tabs().length > 0) return;

  const stored = new Set(
    [...page.scene.state.objects.values()].map(({ kind, name }) => `${kind} ${name}`),
  );
  const isApplied = (text: string): boolean =>
    objectsIn(text).some(({ kind, name }) => stored.has(`${kind} ${name}`));
  const [manifest] = Object.entries(page.files.texts()).find(([, text]) => isApplied(text)) ?? [];
  if (manifest === undefined) openExample(page, 'nginx');
  else page.files.open(manifest);
}

function onChosen(page: Page, { target }: ChangeEvent<HTMLInputElement>): void {
  page.errors.catch(bringFiles(page, [...(target.files ?? [])]));
  // The same file may be chosen again.
  target.value = '';
}

/**
 * Files with the same name, such as the kustomizations of two overlays, are distinguished by their
 * folders.
 */
function titleOf(path: string, tabs: readonly string[]): string {
  const end = (of: string, parts: number): string => nameOf(of).split('/').slice(-parts).join('/');
  return end(path, tabs.some((other) => other !== path && end(other, 1) === end(path, 1)) ? 2 : 1);
}

/** All unsaved text, except what's currently open in vi or nano. */
function useUnsaved(): Drafts {
  const edited = Object.values(useTerminal((state) => state.edits)).map(
    (edit) => edit && draftPathOf(edit),
  );

  return Object.fromEntries(Object.entries(useDrafts()).filter(([path]) => !edited.includes(path)));
}

export function FilesPanel() {
  const page = usePage();
  const { t } = useTranslation('desk');
  const state = useFiles((all) => all);
  const unsaved = useUnsaved();
  const filePicker = useRef<HTMLInputElement>(null);
  const folderPicker = useRef<HTMLInputElement>(null);
  const [isListed, setListed] = useState(false);
  useEffect(() => page.errors.catch(openSomething(page)), [page]);
  useEffect(() => page.files.onOpen(() => setListed(false)), [page]);

  const texts = textsOf(state, unsaved);
  const tabs = tabsOf(state, unsaved);
  const path = tabs.find((each) => each === state.chosen) ?? tabs.at(-1);
  const close = (closed: string) => {
    if (!(closed in unsaved) || confirm(t('files.discard', { name: nameOf(closed) })))
      page.files.close(closed);
  };

  const downloads = () => [
    path !== undefined && {
      label: nameOf(path),
      run: () => page.errors.catch(downloadFile(page, path)),
    },
    { label: t('files.downloadFolder'), run: () => page.errors.catch(downloadFolder(page)) },
    { label: t('files.downloadObjects'), run: () => page.errors.catch(downloadObjects(page)) },
  ];

  return (
    <div className={css.panel} data-files>
      <TabStrip
        label={t('files.tabs')}
        tabs={tabs.map((id) => ({
          id,
          title: titleOf(id, tabs),
          mark: texts[id] === state.saved[id] ? undefined : t('files.unsaved'),
        }))}
        shown={isListed ? [] : [path]}
        choose={(id) => page.files.open(id)}
        close={close}
        closeLabel={(title) => t('closeTab', { title })}
      >
        <IconButton
          label={t('files.open')}
          aria-pressed={isListed || path === undefined}
          onClick={() => setListed(!isListed)}
        >
          <FolderOpen size={16} />
        </IconButton>
        <MenuButton label={t('files.download')} items={downloads}>
          <Download size={16} aria-hidden="true" />
        </MenuButton>
      </TabStrip>
      <input
        ref={filePicker}
        type="file"
        multiple
        hidden
        onChange={(event) => onChosen(page, event)}
        data-open
      />
      <input
        ref={folderPicker}
        type="file"
        hidden
        onChange={(event) => onChosen(page, event)}
        {...{ webkitdirectory: '' }}
        data-open-folder
      />
      {(isListed || path === undefined) && (
        <FileList
          paths={Object.keys(texts).toSorted()}
          pick={(what) => (what === 'files' ? filePicker : folderPicker).current?.click()}
        />
      )}
      {path !== undefined && (
        <FileEditor
          path={path}
          texts={texts}
          isSaved={texts[path] === state.saved[path]}
          isHidden={isListed}
        />
      )}
    </div>
  );
}
