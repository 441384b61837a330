// For teachers: record a lesson by doing it, edit its files beside a preview, try it, and share it
// as a link or a folder.
import { strToU8, zipSync } from 'fflate';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import * as v from 'valibot';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { LessonProse, LessonFiles } from '#lesson/lesson.ts';
import { filesSchema, packLesson } from '#lesson/pack.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { draftLesson, draftTask, type Mark } from '#lesson/record.ts';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { runStore } from '../../store/run-store.ts';
import { session } from '../../store/session-client.ts';
import { settingsStore } from '../../store/settings.ts';
import { setTellsAtOnce } from '../../store/story-store.ts';
import { CopyButton } from './CopyButton.tsx';
import { lastEntryId, lastOutput, view } from './lesson-cluster.ts';
import { openForeignLesson } from './lesson-store.ts';
import { proseOf } from '../../store/lesson-library.ts';
import { linkTo } from './links.ts';
import { Prose } from './Prose.tsx';
import css from './shelf.module.css';

interface Draft {
  /** Empty unless a recording is running. */
  readonly marks: readonly Mark[];
  readonly printedBefore: number;
  readonly files: LessonFiles;
}

const useDraft = create<Draft>()(
  persist((): Draft => ({ marks: [], printedBefore: 0, files: {} }), {
    name: 'terrarium.lesson-draft',
    partialize: ({ files }) => files,
    merge: (kept, draft) => (v.is(filesSchema, kept) ? { ...draft, files: kept } : draft),
  }),
);

// An undo, or another cluster, discards the steps whose actions are gone.
session.onRestart(({ inputs }) =>
  useDraft.setState(({ marks }) => ({
    marks: marks.filter((mark) => mark.inputs <= inputs.length && mark.atMs <= view.nowMs),
  })),
);

function addMark(): void {
  const { marks, printedBefore } = useDraft.getState();
  const { nowMs, inputs } = runStore.getState();
  const mark = {
    atMs: nowMs,
    inputs,
    records: [...view.records()],
    printed: lastOutput(printedBefore) ?? '',
  };
  useDraft.setState({ marks: [...marks, mark], printedBefore: lastEntryId() });
}

export function Author() {
  const { t } = useTranslation('lesson');
  const { marks, files } = useDraft();
  const [isEditing, setEditing] = useState(false);
  const isRecording = marks.length > 0;
  const hasDraft = Object.keys(files).length > 0;
  // A story would replace this card after every action.
  useEffect(() => setTellsAtOnce(!isRecording), [isRecording]);
  const finish = async (draft: typeof draftLesson): Promise<void> => {
    if (runStore.getState().inputs !== marks.at(-1)?.inputs) addMark();
    const [start, ...ends] = useDraft.getState().marks;
    useDraft.setState({ marks: [] });
    if (start === undefined || ends.length === 0) return;
    const words = {
      ...t('write.draft', { returnObjects: true }),
      language: settingsStore.getState().language,
    };
    useDraft.setState({ files: draft(await session.run(), [start, ...ends], words) });
    setEditing(true);
  };
  return (
    <>
      <p role="status">
        {isRecording ? t('write.recording', { step: marks.length }) : t('write.about')}
      </p>
      <Button kind="primary" onClick={addMark}>
        {t(isRecording ? 'write.endStep' : 'write.record')}
      </Button>
      {isRecording && (
        <Button onClick={() => void finish(draftLesson)}>
          {t(hasDraft ? 'write.replace' : 'write.finish')}
        </Button>
      )}
      {isRecording && (
        <Button onClick={() => void finish(draftTask)}>
          {t(hasDraft ? 'write.replaceByTask' : 'write.finishTask')}
        </Button>
      )}
      {hasDraft && <Button onClick={() => setEditing(true)}>{t('write.edit')}</Button>}
      {isEditing && <Editor files={files} close={() => setEditing(false)} />}
    </>
  );
}

function Editor({ files, close }: { readonly files: LessonFiles; readonly close: () => void }) {
  const { t } = useTranslation('lesson');
  const [name, setName] = useState(Object.keys(files)[0] ?? '');
  const { value: lesson, problems } = useMemo(() => parseLesson(files), [files]);
  return (
    <DialogFrame title={t('write.edit')} closeLabel={t('write.close')} close={close} wide>
      <div className={css.tabs}>
        {Object.keys(files).map((each) => (
          <button
            key={each}
            type="button"
            aria-pressed={each === name}
            onClick={() => setName(each)}
          >
            {each}
          </button>
        ))}
      </div>
      <div className={css.editor}>
        <textarea
          aria-label={name}
          spellCheck={false}
          value={files[name]}
          onChange={(event) =>
            useDraft.setState({ files: { ...files, [name]: event.target.value } })
          }
        />
        <div tabIndex={0} data-preview>
          {problems.map(({ file, line, message }, index) => (
            <p key={index} className={css.problem}>{`${file}:${line} ${message}`}</p>
          ))}
          {lesson !== undefined && <Preview prose={proseOf(lesson, name.replace('.md', ''))} />}
        </div>
      </div>
      {lesson !== undefined && (
        <div className={css.actions}>
          <Button kind="primary" onClick={() => openForeignLesson(lesson)}>
            {t('write.try')}
          </Button>
          <Button onClick={() => download(lesson.id, files)}>{t('write.download')}</Button>
          <CopyButton
            key={files[name]}
            label={t('write.copy')}
            makeText={() => linkTo('lesson-files', packLesson(files))}
          />
        </div>
      )}
    </DialogFrame>
  );
}

function Preview({ prose }: { readonly prose: LessonProse }) {
  return (
    <>
      <h3>{prose.title}</h3>
      <Prose blocks={prose.intro} />
      {[...Object.values(prose.steps), prose.end].map(({ blocks, texts }, index) => (
        <section key={index}>
          <Prose blocks={[...blocks, { kind: 'list', items: Object.values(texts) }]} />
        </section>
      ))}
    </>
  );
}

function download(id: string, files: LessonFiles): void {
  const zip = zipSync({
    [id]: Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])),
  });
  const href = URL.createObjectURL(new Blob([Uint8Array.from(zip)], { type: 'application/zip' }));
  Object.assign(document.createElement('a'), { href, download: `${id}.zip` }).click();
  URL.revokeObjectURL(href);
}
