// The lesson editor. Teachers can record a lesson, edit its files next to a preview, try it, and
// share it as a link or a folder.
import { strToU8, zipSync } from 'fflate';
import { useEffect, useMemo, useState } from 'react';
import { textsOfFiles } from '#actions/credentials.ts';
import type { LessonProse, LessonFiles } from '#lesson/lesson.ts';
import { packLesson } from '#lesson/pack.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { draftLesson, draftTask } from '#lesson/record.ts';
import { useSay } from '../../../i18n/say.ts';
import { Button } from '../../../design/Button.tsx';
import { DialogFrame } from '../../../design/DialogFrame.tsx';
import { confirmAndDownload, confirmSharing } from '../../credentials.ts';
import { CopyButton } from '../CopyButton.tsx';
import { openForeignLesson } from '../lesson-player.ts';
import { proseOf } from '../../../store/lesson/lesson-library.ts';
import { linkTo } from '../links.ts';
import { Prose } from '../prose/Prose.tsx';
import { Recording } from './recording.ts';
import { useStoreState } from '../../../store/base/store.ts';
import { usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import { defineText } from '#text/text.ts';
import { stored } from '../../../storage/registry.ts';
import { useStored } from '../../../store/hooks/use-stored.ts';
import css from '../shelf.module.css';

const earlierDraft = defineText('write.earlierDraft', 'Edit earlier draft {{number}}');

export function Author() {
  const page = usePage();
  const say = useSay();
  const recording = page.part(Recording);
  const marks = useStoreState(recording, (state) => state.marks);
  const files = useStored(stored.lessonDraft)?.state ?? {};
  const earlier = useStored(stored.earlierLessonDrafts);
  const [isEditing, setEditing] = useState(false);
  const isRecording = marks.length > 0;
  const hasDraft = Object.keys(files).length > 0;
  // Don't start stories while recording, because one would replace this card after every action.
  useEffect(() => page.story.setTellsAtOnce(!isRecording), [page, isRecording]);

  const finish = async (draft: typeof draftLesson): Promise<void> => {
    if (page.run.state.inputs !== marks.at(-1)?.inputs) recording.addMark();

    const [start, ...ends] = recording.takeMarks();
    if (start === undefined || ends.length === 0) return;

    const words = {
      title: say(lessonLabels['write.draft.title']()),
      intro: say(lessonLabels['write.draft.intro']()),
      step: say(lessonLabels['write.draft.step']()),
      seen: say(lessonLabels['write.draft.seen']()),
      end: say(lessonLabels['write.draft.end']()),
      try: say(lessonLabels['write.draft.try']()),
      task: say(lessonLabels['write.draft.task']()),
      situation: say(lessonLabels['write.draft.situation']()),
      kept: say(lessonLabels['write.draft.kept']()),
      language: page.settings.state.language,
    };
    recording.replaceDraft(draft(await page.session.readRun(), [start, ...ends], words));
    setEditing(true);
  };

  const reopen = (draft: LessonFiles): void => {
    recording.replaceDraft(draft);
    setEditing(true);
  };

  return (
    <>
      <p role="status">
        {isRecording
          ? say(lessonLabels['write.recording']({ step: marks.length }))
          : say(lessonLabels['write.about']())}
      </p>
      <Button kind="primary" onClick={() => recording.addMark()}>
        {say(lessonLabels[isRecording ? 'write.endStep' : 'write.record']())}
      </Button>
      {isRecording && (
        <Button onClick={() => page.errors.catch(finish(draftLesson))}>
          {say(lessonLabels[hasDraft ? 'write.replace' : 'write.finish']())}
        </Button>
      )}
      {isRecording && (
        <Button onClick={() => page.errors.catch(finish(draftTask))}>
          {say(lessonLabels[hasDraft ? 'write.replaceByTask' : 'write.finishTask']())}
        </Button>
      )}
      {hasDraft && (
        <Button onClick={() => setEditing(true)}>{say(lessonLabels['write.edit']())}</Button>
      )}
      {!isRecording &&
        earlier.map(({ state }, at) => (
          <Button key={at} onClick={() => reopen(state)} data-earlier-draft>
            {say(earlierDraft({ number: at + 1 }))}
          </Button>
        ))}
      {isEditing && <Editor files={files} close={() => setEditing(false)} />}
    </>
  );
}

function Editor({ files, close }: { readonly files: LessonFiles; readonly close: () => void }) {
  const page = usePage();
  const say = useSay();
  const [name, setName] = useState(Object.keys(files)[0] ?? '');
  const { value: lesson, problems } = useMemo(() => parseLesson(files), [files]);
  return (
    <DialogFrame
      title={say(lessonLabels['write.edit']())}
      closeLabel={say(lessonLabels['write.close']())}
      close={close}
      wide
    >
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
            page.part(Recording).setFiles({ ...files, [name]: event.target.value })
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
          <Button kind="primary" onClick={() => openForeignLesson(page, lesson)}>
            {say(lessonLabels['write.try']())}
          </Button>
          <Button
            onClick={() =>
              page.errors.catch(
                confirmAndDownload(page, zipOf(lesson.id, files), textsOfFiles(files)),
              )
            }
          >
            {say(lessonLabels['write.download']())}
          </Button>
          <CopyButton
            key={files[name]}
            label={say(lessonLabels['write.copy']())}
            makeText={async () =>
              (await confirmSharing(page, textsOfFiles(files)))
                ? linkTo(page, 'lesson-files', packLesson(files))
                : undefined
            }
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

function zipOf(id: string, files: LessonFiles): File {
  const zip = zipSync({
    [id]: Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])),
  });

  return new File([Uint8Array.from(zip)], `${id}.zip`, { type: 'application/zip' });
}
