// Classroom features that need no server. The teacher shares one link, learners submit links, and
// the teacher's page lists them.
import { useEffect, useState } from 'react';
import { languageNames, languages } from '#actions/languages.ts';
import { allExams, examName, passPercent } from '#lesson/exam.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { DialogTabs } from '../../design/DialogTabs.tsx';
import { Choice, Field, Fields } from '../../design/Field.tsx';
import { hideable } from '../../store/start/address.ts';
import { download } from '../../design/download.ts';
import { lessonIds, randomSeed, tasksOf } from '../../store/lesson/lesson-library.ts';
import { Copyable } from '../share/Copyable.tsx';
import { OfflineChoice } from './OfflineChoice.tsx';
import { encodeReport, findReports, type Report } from './report.ts';
import { useLesson, usePage, useSettings } from '../../store/use-page.ts';
import { panelsLabels } from '../../labels/panels.ts';
import { lessonLabels } from '../lesson/labels.ts';
import { practiceLabels } from '../learn/labels.ts';
import { useCourseLanguage } from '../../store/lesson/course-language.ts';
import css from './class.module.css';

const tabs = { assign: 0, handIn: 1, collect: 2 };

export function ClassDialog() {
  const page = usePage();
  const say = useSay();
  const library = useLesson((state) => state.library);
  useEffect(() => page.errors.catch(page.lesson.loadLibrary()), [page]);

  const lessons =
    library === undefined ? [] : lessonIds(library).flatMap((id) => library.lessons[id] ?? []);
  const usualTab = page.address.lesson === undefined ? tabs.assign : tabs.handIn;
  return (
    <DialogFrame
      title={say(panelsLabels['class.title']())}
      closeLabel={say(panelsLabels['share.close']())}
      close={() => page.view.closeDialog()}
      focusAfter="[data-more]"
      wide
    >
      <DialogTabs
        first={location.hash.startsWith('#report=') ? tabs.collect : usualTab}
        tabs={[
          { title: say(panelsLabels['class.assign']()), body: <Assign lessons={lessons} /> },
          { title: say(panelsLabels['class.handIn']()), body: <HandIn /> },
          { title: say(panelsLabels['class.collect']()), body: <Collect lessons={lessons} /> },
          { title: say(lessonLabels['write.title']()), body: <Write /> },
        ]}
      />
      {/* The lessons make the dialog taller, which would move its button away from a click. */}
      {library !== undefined && <OfflineChoice />}
    </DialogFrame>
  );
}

/** Recording needs the cluster in view, so the editor opens beside it. */
function Write() {
  const page = usePage();
  const say = useSay();
  const open = async (): Promise<void> => {
    const { leaveLesson } = await import('../lesson/lesson-store.ts');
    page.view.closeDialog();
    page.lesson.chooseShelf('write');
    leaveLesson(page);
  };

  return (
    <>
      <p>{say(lessonLabels['write.about']())}</p>
      <Button kind="primary" onClick={() => page.errors.catch(open())} data-write-lesson>
        {say(lessonLabels['write.open']())}
      </Button>
    </>
  );
}

function Assign({ lessons }: { readonly lessons: readonly Lesson[] }) {
  const page = usePage();
  const say = useSay();
  const own = useSettings((settings) => settings.language);
  const [place, setPlace] = useState({ id: useLesson((state) => state.lesson?.id), step: 1 });
  const [language, setLanguage] = useState(own);
  const [hidden, setHidden] = useState<readonly string[]>([]);
  const [what, setWhat] = useState<'lesson' | 'tasks'>('lesson');
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const [seed] = useState(randomSeed);
  const lesson = lessons.find(({ id }) => id === place.id) ?? lessons[0];
  if (lesson === undefined) return null;

  const hide = hidden.length === 0 ? '' : `&hide=${hidden.join(',')}`;
  const link =
    what === 'lesson'
      ? `${page.address.pageUrl}?lesson=${lesson.id}&step=${place.step}&lang=${language}${hide}`
      : `${page.address.pageUrl}?lang=${language}${hide}#task=${chosen.map((id) => `${id}:${seed}`).join(',')}`;

  return (
    <>
      <Fields>
        <Choice<typeof what>
          label={say(panelsLabels['class.what.label']())}
          value={what}
          options={[
            ['lesson', say(panelsLabels['class.what.lesson']())],
            ['tasks', say(panelsLabels['class.what.tasks']())],
          ]}
          onChange={setWhat}
        />
        {what === 'lesson' && (
          <>
            <Choice
              label={say(panelsLabels['class.lesson']())}
              value={lesson.id}
              options={lessons.map(({ id, prose }, at) => [
                id,
                `${at + 1}. ${prose[own]?.title ?? id}`,
              ])}
              onChange={(id) => setPlace({ id, step: 1 })}
            />
            <Choice
              label={say(panelsLabels['class.step']())}
              value={place.step}
              options={lesson.steps.map((_, at) => [at + 1, String(at + 1)])}
              onChange={(step) => setPlace({ ...place, step })}
            />
          </>
        )}
        <Choice<typeof own>
          label={say(panelsLabels['class.language']())}
          value={language}
          options={languages.map((each) => [each, languageNames[each]])}
          onChange={setLanguage}
        />
      </Fields>
      {what === 'tasks' && <TaskChoice chosen={chosen} setChosen={setChosen} />}
      <Fields>
        {hideable.map((name) => (
          <label key={name} className={css.check}>
            <input
              type="checkbox"
              checked={hidden.includes(name)}
              onChange={({ target }) =>
                setHidden(
                  target.checked ? [...hidden, name] : hidden.filter((each) => each !== name),
                )
              }
            />
            {say(panelsLabels[`class.hide.${name}`]())}
          </label>
        ))}
      </Fields>
      {(what === 'lesson' || chosen.length > 0) && (
        <Copyable
          id="class"
          name={say(panelsLabels['share.link']())}
          about={say(panelsLabels[what === 'lesson' ? 'class.assignAbout' : 'class.tasksAbout']())}
          text={link}
        />
      )}
    </>
  );
}

function TaskChoice({
  chosen,
  setChosen,
}: {
  readonly chosen: readonly string[];
  readonly setChosen: (ids: readonly string[]) => void;
}) {
  const say = useSay();
  const language = useCourseLanguage();
  const library = useLesson((state) => state.library);
  if (library === undefined) return null;

  const exams = allExams(library.curricula).map((exam) => ({
    id: examName(exam),
    title: say(practiceLabels[`exam.${exam.size}`]({ name: exam.curriculum.toUpperCase() })),
  }));
  const tasks = library.tracks
    .flatMap((track) => tasksOf(library, track))
    .map(({ id, title }) => ({ id, title: title[language] }));

  return (
    <div className={css.tasks}>
      {[...exams, ...tasks].map(({ id, title }) => (
        <label key={id} className={css.check}>
          <input
            type="checkbox"
            checked={chosen.includes(id)}
            onChange={({ target }) =>
              setChosen(target.checked ? [...chosen, id] : chosen.filter((each) => each !== id))
            }
          />
          {title}
        </label>
      ))}
    </div>
  );
}

function HandIn() {
  const page = usePage();
  const say = useSay();
  const { done, alone, scores, left } = useLesson((state) => state.progress);
  const [name, setName] = useState('');
  const started = Object.fromEntries(
    Object.entries(left).map(([id, { place }]) => [id, place.step + 1]),
  );
  const link =
    page.address.pageUrl +
    encodeReport({ name, done: [...done], started, alone: [...alone], scores });

  return (
    <>
      <Field label={say(panelsLabels['class.name']())}>
        <input value={name} maxLength={80} onChange={({ target }) => setName(target.value)} />
      </Field>
      {name.trim() !== '' && (
        <>
          <Copyable
            id="report"
            name={say(panelsLabels['share.link']())}
            about={say(panelsLabels['class.handInAbout']())}
            text={link}
          />
          <Fields>
            <Button
              onClick={() => download(new File([`${link}\n`], `terrarium-${name.trim()}.txt`))}
            >
              {say(panelsLabels['class.save']())}
            </Button>
          </Fields>
        </>
      )}
    </>
  );
}

const maxFileBytes = 4 * 1024 * 1024;

function Collect({ lessons }: { readonly lessons: readonly Lesson[] }) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const [text, setText] = useState(
    location.hash.startsWith('#report=') ? `${location.href}\n` : '',
  );
  const { reports, damaged } = findReports(text);
  const tasks = useLesson((state) => state.library?.tasks) ?? [];
  const columns = [
    ...lessons.map(({ id, prose, steps }) => ({
      id,
      title: prose[language]?.title,
      steps: steps.length,
    })),
    ...tasks.map(({ id, title }) => ({ id, title: title[language], steps: 0 })),
  ].filter(({ id }) => reports.some(({ done, started }) => done.includes(id) || id in started));
  const exams = [...new Set(reports.flatMap(({ scores }) => Object.keys(scores ?? {})))];
  // An exam's key is `NAME-SIZE:SEED`.
  const examTitle = (key: string): string => {
    const [name = '', size, seed] = key.split(/[-:]/);
    return `${say(practiceLabels[size === 'full' ? 'exam.full' : 'exam.short']({ name: name.toUpperCase() }))} #${seed}`;
  };

  const cellOf = ({ done, alone, started }: Report, id: string, steps: number): string => {
    if (done.includes(id))
      return say(panelsLabels[alone?.includes(id) === true ? 'class.doneAlone' : 'class.done']());
    if (steps > 0) return `${started[id] ?? 0} / ${steps}`;
    return id in started ? say(panelsLabels['class.begun']()) : '–';
  };

  const addFiles = async (files: readonly File[]): Promise<void> => {
    const texts = await Promise.all(files.map((file) => file.slice(0, maxFileBytes).text()));
    // A file without a report counts as a corrupted report.
    const links = texts.flatMap((each) => each.match(/#report=[\w-]*/g) ?? '#report=');
    setText((before) => [before, ...links].join('\n'));
  };

  return (
    <>
      <Field label={say(panelsLabels['class.paste']())}>
        <textarea rows={3} value={text} onChange={({ target }) => setText(target.value)} />
      </Field>
      <Field label={say(panelsLabels['class.open']())}>
        <input
          type="file"
          multiple
          onChange={({ target }) => page.errors.catch(addFiles([...(target.files ?? [])]))}
        />
      </Field>
      {damaged > 0 && <p role="status">{say(panelsLabels['class.damaged']({ links: damaged }))}</p>}
      {reports.length > 0 && (
        <div className={css.table}>
          <table>
            <thead>
              <tr>
                <th>{say(panelsLabels['class.name']())}</th>
                {columns.map(({ id, title }) => (
                  <th key={id}>{title}</th>
                ))}
                {exams.map((key) => (
                  <th key={key}>{examTitle(key)}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {reports.map((report) => (
                <tr key={report.name}>
                  <th scope="row">{report.name}</th>
                  {columns.map(({ id, steps }) => (
                    <td key={id} data-done={report.done.includes(id)}>
                      {cellOf(report, id, steps)}
                    </td>
                  ))}
                  {exams.map((key) => (
                    <td key={key} data-done={(report.scores?.[key] ?? 0) >= passPercent}>
                      {report.scores?.[key] === undefined ? '–' : `${report.scores[key]} %`}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </>
  );
}
