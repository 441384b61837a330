// The open file's name, its menu and its buttons. A pane puts them among its tabs.
import { useState, type ReactNode } from 'react';
import { ChevronDown } from 'lucide-react';
import { defineTexts } from '#text/text.ts';
import { Button } from '../../design/Button.tsx';
import type { MenuItems } from '../../design/Menu.tsx';
import { MenuButton } from '../../design/MenuButton.tsx';
import { say, useSay } from '../../i18n/say.ts';
import { saveChanged } from '../../store/commands/file-actions.ts';
import { nameOf } from '../../store/files/files-store.ts';
import type { Page } from '../../store/page.ts';
import { useFiles, useLesson, usePage, useView } from '../../store/hooks/use-page.ts';
import { sendOpenFile } from './apply.ts';
import { useMarks } from './marks-store.ts';
import { useOpenFile, type OpenFile } from './open-file.ts';
import { UploadStore } from './upload-store.ts';
import { ExamplesMenu } from './ExamplesMenu.tsx';
import { deskLabels } from '../../labels/desk.ts';
import { panelsLabels } from '../../labels/panels.ts';
import css from './editor.module.css';

const texts = defineTexts('file', {
  menu: 'Files and examples',
  browse: 'All files, examples and upload…',
  downloadFolder: 'All files, as a zip file',
  discard: '{{name}} has unsaved changes. Close it anyway?',
  save: 'Save',
  diff: 'Diff',
});

export function FileName() {
  const say = useSay();
  const { path, isEdited } = useOpenFile().file;
  return (
    <span
      className={css.name}
      translate="no"
      title={isEdited ? say(deskLabels['files.unsaved']()) : nameOf(path)}
      data-file-name
      data-marked={isEdited}
    >
      {path.split('/').at(-1)}
    </span>
  );
}

function downloadItems(page: Page, path: string): MenuItems {
  const download = (what: 'downloadFile' | 'downloadFolder' | 'downloadObjects') => () =>
    page.errors.catch(import('./take-files.ts').then((module) => module[what](page, path)));

  return [
    { label: nameOf(path), run: download('downloadFile') },
    { label: say(texts.downloadFolder()), run: download('downloadFolder') },
    { label: say(deskLabels['files.downloadObjects']()), run: download('downloadObjects') },
  ];
}

function fileItems(page: Page, file: OpenFile, opened: readonly string[]): MenuItems {
  const { path, project, isSaved, isEdited } = file;
  const group = nameOf(path);
  const andShow = (change: () => void) => () => {
    change();
    page.view.report({ type: 'fileOpened' });
  };

  const close = () => {
    if (!isEdited || confirm(say(texts.discard({ name: group })))) page.files.close(path);
  };

  return [
    ...opened
      .filter((other) => other !== path)
      .map((other) => ({ label: nameOf(other), run: andShow(() => page.files.open(other)) })),
    { label: say(deskLabels['files.create']()), run: andShow(() => page.files.openNew()) },
    { label: say(texts.browse()), run: andShow(() => page.files.showList()) },
    !isSaved && {
      group,
      label: say(texts.save()),
      run: () => page.errors.catch(saveChanged(page, [path])),
    },
    project !== undefined && {
      group,
      label: say(texts.diff()),
      run: () => page.errors.catch(sendOpenFile(page, 'diff')),
    },
    { group, label: say(deskLabels['files.download']()), items: downloadItems(page, path) },
    opened.includes(path) && {
      group,
      label: say(deskLabels.closeTab({ title: group })),
      run: close,
    },
  ];
}

export function FileMenu() {
  const page = usePage();
  const label = useSay()(texts.menu());
  const { file, opened } = useOpenFile();
  const [loaded, setLoaded] = useState<typeof import('./manifest-items.ts')>();
  const [isLoading, setLoading] = useState(true);
  const load = () =>
    page.errors.catch(
      import('./manifest-items.ts').then(setLoaded).finally(() => setLoading(false)),
    );

  return (
    <MenuButton
      kind="quiet"
      className={css.menu}
      label={label}
      items={() => [...fileItems(page, file, opened), ...(loaded?.manifestItems(page, file) ?? [])]}
      isLoading={isLoading}
      onPointerEnter={load}
      onClickCapture={load}
      data-file-menu
    >
      <ChevronDown size={15} aria-hidden="true" />
    </MenuButton>
  );
}

interface ApplyProps {
  readonly kind: 'primary' | 'plain';
  /** Its `data-choice`. */
  readonly choice?: string;
  readonly children: ReactNode;
}

export function ApplyButton({ kind, choice = 'apply', children }: ApplyProps) {
  const page = usePage();
  const { file } = useOpenFile();
  // The command waits for an upload and for the worker's start, and the button shows that.
  const [isWaiting, setWaiting] = useState(false);
  const apply = () => {
    if (isWaiting) return;

    setWaiting(true);
    page.errors.catch(sendOpenFile(page, 'apply'));

    const waits = Promise.all([page.part(UploadStore).pending, page.session.flush()]);
    page.errors.catch(waits.finally(() => setWaiting(false)));
  };

  return (
    <Button
      kind={kind}
      className={css.apply}
      title="Ctrl Enter"
      disabled={file.project === undefined}
      aria-disabled={isWaiting}
      onClick={apply}
      data-choice={choice}
    >
      {children}
    </Button>
  );
}

/** `isQuiet`: something else on the page is the main action. */
export function FileButtons({ isQuiet = false }: { readonly isQuiet?: boolean }) {
  const page = usePage();
  const say = useSay();
  const { path, isEdited } = useOpenFile().file;
  const { unappliedFiles } = useMarks(path);
  const isFreePlay = useLesson(({ phase }) => phase === 'list') && page.can.showActivity;
  // One more tab leaves room only for the icon of Examples, and two leave none.
  const moreTabs = useView(
    ({ hasCloseUp, selected }) => Number(hasCloseUp) + Number(selected !== undefined),
  );
  const isListed = useFiles((files) => files.isListed);

  return (
    <div className={css.buttons}>
      {isEdited && (
        <Button
          kind="quiet"
          className={css.save}
          title="Ctrl S"
          onClick={() => page.errors.catch(saveChanged(page, [path]))}
        >
          {say(texts.save())}
        </Button>
      )}
      {!isEdited && !isListed && isFreePlay && moreTabs < 2 && (
        <ExamplesMenu kind="quiet" className={css.examples} isIcon={moreTabs > 0} />
      )}
      <ApplyButton kind={isQuiet || unappliedFiles ? 'plain' : 'primary'}>
        {say(panelsLabels['editor.apply']())}
      </ApplyButton>
    </div>
  );
}

/** All of them in one row, for a phone or an embed, where the editor has no pane. */
export const FileBar = ({ children }: { readonly children?: ReactNode }) => (
  <div className={css.bar}>
    <FileName />
    <FileMenu />
    <FileButtons />
    {children}
  </div>
);
