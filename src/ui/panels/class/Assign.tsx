// A teacher's link to a lesson, or to tasks and exams.
import { useState } from 'react';
import { allExams, examName } from '#lesson/exam.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { languageNames, languages } from '#text/languages.ts';
import { Choice, Fields } from '../../design/Field.tsx';
import { useSay } from '../../i18n/say.ts';
import { panelsLabels } from '../../labels/panels.ts';
import type { Assignment } from '../../storage/classroom.ts';
import { stored } from '../../storage/registry.ts';
import { hideable } from '../../store/address/address.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';
import { useLesson, usePage, useSettings } from '../../store/hooks/use-page.ts';
import { useStored } from '../../store/hooks/use-stored.ts';
import { randomSeed, tasksOf } from '../../store/lesson/lesson-library.ts';
import { examTitle } from '../learn/labels.ts';
import { Copyable } from '../share/Copyable.tsx';
import css from './class.module.css';

export function Assign({ lessons }: { readonly lessons: readonly Lesson[] }) {
  const page = usePage();
  const say = useSay();
  const own = useSettings((settings) => settings.language);
  const [first] = useState<Assignment>(() => ({
    what: 'lesson',
    lesson: page.lesson.state.lesson?.id ?? '',
    step: 1,
    language: own,
    hidden: [],
    tasks: [],
    seed: randomSeed(),
  }));
  const assignment = useStored(stored.classroom).assignment ?? first;
  const change = (part: Partial<Assignment>): void =>
    page.storage.update(stored.classroom, (classroom) => ({
      ...classroom,
      assignment: { ...assignment, ...part },
    }));

  const { what, step, language, hidden, tasks: chosen, seed } = assignment;
  const lesson = lessons.find(({ id }) => id === assignment.lesson) ?? lessons[0];
  if (lesson === undefined) return null;

  // The next assignment gets other variants, once the teacher has unchecked all of this one's.
  const choose = (tasks: readonly string[]): void =>
    change({ tasks: [...tasks], seed: chosen.length === 0 ? randomSeed() : seed });

  const hide = hidden.length === 0 ? '' : `&hide=${hidden.join(',')}`;
  const link =
    what === 'lesson'
      ? `${page.address.pageUrl}?lesson=${lesson.id}&step=${step}&lang=${language}${hide}`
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
          onChange={(what) => change({ what })}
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
              onChange={(id) => change({ lesson: id, step: 1 })}
            />
            <Choice
              label={say(panelsLabels['class.step']())}
              value={step}
              options={lesson.steps.map((_, at) => [at + 1, String(at + 1)])}
              onChange={(step) => change({ step })}
            />
          </>
        )}
        <Choice<typeof own>
          label={say(panelsLabels['class.language']())}
          value={language}
          options={languages.map((each) => [each, languageNames[each]])}
          onChange={(language) => change({ language })}
        />
      </Fields>
      {what === 'tasks' && <TaskChoice chosen={chosen} setChosen={choose} />}
      <Fields>
        {hideable.map((name) => (
          <label key={name} className={css.check}>
            <input
              type="checkbox"
              checked={hidden.includes(name)}
              onChange={({ target }) =>
                change({
                  hidden: target.checked
                    ? [...hidden, name]
                    : hidden.filter((each) => each !== name),
                })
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
    title: say(examTitle(exam)),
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
