// The Files tab: the open file, or the list of the laptop's files.
import { lazy, useRef, type ChangeEvent } from 'react';
import { Part } from '../../design/Part.tsx';
import { helloPath } from '../../store/files/files-store.ts';
import type { Page } from '../../store/page.ts';
import { useFiles, usePage } from '../../store/hooks/use-page.ts';
import { FileEditor } from './FileEditor.tsx';
import { useOpenFile } from './open-file.ts';
import { startUpload } from './start-upload.ts';
import css from './editor.module.css';

const Annotator = lazy(() => import('./Annotator.tsx'));
const FileList = lazy(() =>
  import('./FileList.tsx').then((module) => ({ default: module.FileList })),
);

function onChosen(page: Page, { target }: ChangeEvent<HTMLInputElement>): void {
  startUpload(page, [...(target.files ?? [])]);
  // The same file may be chosen again.
  target.value = '';
}

export function FilesPanel() {
  const page = usePage();
  const { file, texts } = useOpenFile();
  const isListed = useFiles((state) => state.isListed);
  const filePicker = useRef<HTMLInputElement>(null);
  const folderPicker = useRef<HTMLInputElement>(null);
  // The first screen's file has nothing to mark, and so needs no YAML parser.
  const isUntouched = file.path === helloPath && !file.isEdited && !file.isSaved;

  return (
    <div className={css.panel} data-files>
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
      {isListed && (
        <Part name="files">
          <FileList
            paths={Object.keys(texts).toSorted()}
            pick={(what) => (what === 'files' ? filePicker : folderPicker).current?.click()}
          />
        </Part>
      )}
      <div className={css.editor} hidden={isListed}>
        <FileEditor file={file} />
        {!isUntouched && (
          <Part name="editor">
            <Annotator file={file} texts={texts} />
          </Part>
        )}
      </div>
    </div>
  );
}
