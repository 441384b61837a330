// Lists the files in the laptop's home folder, with buttons to add more.
import { useState } from 'react';
import { isHomeName } from '#actions/home.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { nameOf, pathOf } from '../../store/files/files-store.ts';
import { usePage } from '../../store/use-page.ts';
import { FileText, FolderOpen } from 'lucide-react';
import { ExamplesMenu } from './ExamplesMenu.tsx';
import css from './editor.module.css';

interface Props {
  readonly paths: readonly string[];
  readonly pick: (what: 'files' | 'folder') => void;
}

export function FileList({ paths, pick }: Props) {
  const page = usePage();
  const { t } = useTranslation('desk');
  const [name, setName] = useState('');
  const folderOf = (path: string): string => nameOf(path).replace(/[^/]*$/, '');
  const folders = [...new Set(paths.map(folderOf))].toSorted();
  return (
    <div className={css.list} data-file-list>
      <div className={css.ways}>
        <ExamplesMenu />
        <Button onClick={() => pick('files')}>{t('files.openFiles')}</Button>
        <Button onClick={() => pick('folder')}>{t('files.openFolder')}</Button>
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
          aria-label={t('files.name')}
          placeholder="pod.yaml"
          spellCheck={false}
          autoCapitalize="off"
        />
        <Button type="submit" disabled={!isHomeName(name.trim())}>
          {t('files.create')}
        </Button>
      </form>
      <p>{t('files.drop')}</p>
    </div>
  );
}
