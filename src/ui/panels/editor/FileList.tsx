// Lists the files in the laptop's home folder, with buttons to add more.
import { useState } from 'react';
import { isHomeName } from '#actions/home.ts';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { nameOf, pathOf } from '../../store/files/files-store.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { FileText, FolderOpen } from 'lucide-react';
import { ExamplesMenu } from './ExamplesMenu.tsx';
import { deskLabels } from '../../labels/desk.ts';
import css from './editor.module.css';

interface Props {
  readonly paths: readonly string[];
  readonly pick: (what: 'files' | 'folder') => void;
}

export function FileList({ paths, pick }: Props) {
  const page = usePage();
  const say = useSay();
  const [name, setName] = useState('');
  const folderOf = (path: string): string => nameOf(path).replace(/[^/]*$/, '');
  const folders = [...new Set(paths.map(folderOf))].toSorted();
  return (
    <div className={css.list} data-file-list>
      <div className={css.ways}>
        <ExamplesMenu />
        <Button onClick={() => pick('files')}>{say(deskLabels['files.openFiles']())}</Button>
        <Button onClick={() => pick('folder')}>{say(deskLabels['files.openFolder']())}</Button>
      </div>
      {folders.map((folder) => (
        <section key={folder}>
          <h3 translate="no">
            <FolderOpen size={14} aria-hidden="true" />
            {`~/${folder}`}
          </h3>
          {paths
            .filter((path) => folderOf(path) === folder)
            .map((path) => (
              <button
                key={path}
                type="button"
                title={nameOf(path)}
                onClick={() => page.files.open(path)}
              >
                <FileText size={14} aria-hidden="true" />
                <span translate="no">{nameOf(path).slice(folder.length)}</span>
              </button>
            ))}
        </section>
      ))}
      <form
        className={css.ways}
        onSubmit={(event) => {
          event.preventDefault();
          page.files.open(pathOf(name.trim()), '');
        }}
      >
        <input
          value={name}
          onChange={({ target }) => setName(target.value)}
          aria-label={say(deskLabels['files.name']())}
          placeholder="pod.yaml"
          spellCheck={false}
          autoCapitalize="off"
        />
        <Button type="submit" disabled={!isHomeName(name.trim())}>
          {say(deskLabels['files.create']())}
        </Button>
      </form>
      <p>{say(deskLabels['files.drop']())}</p>
    </div>
  );
}
