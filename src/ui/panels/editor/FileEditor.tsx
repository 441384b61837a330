// The open file: its text, its problems, and the buttons that save and apply it. Monaco needs room
// and a fine pointer.
import { lazy, Suspense } from 'react';
import { currentLanguage } from '../../i18n/set-up.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Boundary } from '../../design/Boundary.tsx';
import { Button } from '../../design/Button.tsx';
import { nameOf } from '../../store/files-store.ts';
import { applyAll, sendFile } from './apply.ts';
import { fileSetOf } from './file-set.ts';
import { isBinary } from './incoming.ts';
import { useMarks, type OpenFile } from './notes.ts';
import { PlainEditor } from './PlainEditor.tsx';
import { projectOf } from './project.ts';
import { usePlan } from './use-picture.ts';
import { saveChanged } from '../../store/file-actions.ts';
import { useFiles, usePage } from '../../store/use-page.ts';
import css from './editor.module.css';

const MonacoEditor = lazy(async () => {
  // Monaco reads its translations when its modules first run, so load them first.
  if (currentLanguage() === 'ko') await import('monaco-editor/nls/lang/ko.js');
  return import('./MonacoEditor.tsx');
});

interface Props {
  readonly path: string;
  readonly texts: Readonly<Record<string, string>>;
  readonly isSaved: boolean;
  readonly isHidden: boolean;
}

export function FileEditor({ path, texts, isSaved, isHidden }: Props) {
  const page = usePage();
  const { t } = useTranslation('desk');
  const { t: panels } = useTranslation('panels');
  const text = texts[path] ?? '';
  const file: OpenFile = {
    path,
    text,
    project: projectOf(nameOf(path), Object.keys(texts).map(nameOf)),
  };
  const marks = useMarks(file);
  const { notes, differing } = marks;
  usePlan(marks.objects, file.project?.kind === 'manifest');

  const uploaded = useFiles((state) => state.uploaded);
  const byName = Object.fromEntries(Object.entries(texts).map(([at, each]) => [nameOf(at), each]));
  const fileSet =
    file.project?.kind === 'manifest' ? fileSetOf(nameOf(path), byName, uploaded) : {};
  const setSize = Object.keys(fileSet).length;

  const save = () => page.errors.catch(saveChanged(page, [path]));
  const editor = {
    file,
    label: panels('editor.label'),
    save,
    apply: () => page.errors.catch(sendFile(page, file, 'apply')),
  };
  const isRich = matchMedia('(pointer: fine) and (min-width: 900px)').matches;
  const plain = <PlainEditor {...editor} />;
  const listed = notes.filter(({ column }) => !isRich || column !== undefined);
  if (isBinary(text)) return isHidden ? null : <p className={css.list}>{t('files.binary')}</p>;
  return (
    <div className={css.editor} hidden={isHidden}>
      <div className={css.body}>
        {isRich ? (
          <Boundary fallback={() => plain}>
            <Suspense fallback={<pre className={css.waiting}>{text}</pre>}>
              <MonacoEditor {...editor} marks={marks} />
            </Suspense>
          </Boundary>
        ) : (
          plain
        )}
      </div>
      {listed.length > 0 && (
        <ul className={css.problems} aria-label={panels('editor.problems')}>
          {listed.map(({ line, column, severity, message }, index) => (
            <li key={index}>
              <button
                type="button"
                onClick={() => page.files.goTo(line, column)}
                data-severity={severity}
              >
                <span className={css.place}>{t('files.line', { line })}</span>
                {message}
              </button>
            </li>
          ))}
        </ul>
      )}
      <div className={css.foot}>
        {notes.length > listed.length && (
          <button
            type="button"
            className={css.badge}
            data-kind="problems"
            onClick={() => page.files.goTo(notes[0]?.line ?? 1)}
          >
            {t('files.problems', { count: notes.length })}
          </button>
        )}
        {notes.length === 0 && differing.length > 0 && (
          <button
            type="button"
            className={css.badge}
            title={t('files.differLong')}
            onClick={() => page.files.goTo(differing[0] ?? 1)}
          >
            {t('files.differ', { count: differing.length })}
          </button>
        )}
        <span className={css.space} />
        {!isSaved && (
          <Button onClick={save} title="Ctrl S">
            {t('files.save')}
          </Button>
        )}
        {file.project !== undefined && (
          <>
            <Button onClick={() => page.errors.catch(sendFile(page, file, 'diff'))}>
              {panels('editor.diff')}
            </Button>
            <Button
              onClick={() => page.errors.catch(sendFile(page, file, 'tell'))}
              title={t('files.explainLong')}
              data-explain-file
            >
              {t('files.explain')}
            </Button>
            <Button
              kind={setSize > 1 ? 'plain' : 'primary'}
              onClick={editor.apply}
              title="Ctrl Enter"
            >
              {panels('editor.apply')}
            </Button>
            {setSize > 1 && (
              <Button
                kind="primary"
                onClick={() => page.errors.catch(applyAll(page, fileSet))}
                data-apply-all
              >
                {t('files.applyAll', { files: setSize })}
              </Button>
            )}
          </>
        )}
      </div>
    </div>
  );
}
