// One row of Learn: a lesson, an incident, a task or an exam.
import type { ReactNode } from 'react';
import { termsTaught } from '#lesson/glossary.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { useSay } from '../../i18n/say.ts';
import { today } from '../../store/lesson/lesson-store.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { openNotes, startTask, playLesson } from '../lesson/lesson-player.ts';
import { NotesLink } from '../lesson/prose/NotesLink.tsx';
import css from './learn.module.css';
import { texts } from './texts.ts';
import { practiceLabels } from './labels.ts';
import { lessonLabels } from '../lesson/labels.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';
import { isBegun } from '#lesson/attempt.ts';

interface RowProps {
  readonly id: string;
  /** Shown in the circle until the entry is done. */
  readonly mark?: string;
  readonly title: string | undefined;
  readonly facts: readonly (string | false)[];
  readonly minutes?: number | undefined;
  /** What a click on the row does. A row with buttons of its own has `children` instead. */
  readonly action?: string;
  readonly isDone?: boolean;
  readonly isAlone?: boolean;
  /** A lesson's star is only about its last exercise. */
  readonly isLesson?: boolean;
  readonly open: () => void;
  readonly children?: ReactNode;
}

export function Row(props: RowProps) {
  const { id, mark, title, facts, minutes, action, isDone = false, isAlone = false } = props;
  const say = useSay();
  const alone = practiceLabels[props.isLesson ? 'exerciseAlone' : 'doneAlone'];
  const status = say((isAlone ? alone : lessonLabels.done)());

  return (
    <li>
      <button
        type="button"
        className={css.row}
        onClick={props.open}
        data-lesson={id}
        data-done={isDone}
        data-alone={isAlone}
      >
        {isDone ? (
          <span className={css.mark} role="img" aria-label={status} title={status}>
            {isAlone ? '★' : '✓'}
          </span>
        ) : (
          <span className={css.mark} aria-hidden="true">
            {mark}
          </span>
        )}
        <span className={css.entry}>
          <strong>{title}</strong>
          <small>{facts.filter(Boolean).join(' · ')}</small>
        </span>
        {minutes !== undefined && <small>{say(lessonLabels.minutes({ count: minutes }))}</small>}
        {action !== undefined && <span className={css.action}>{action}</span>}
      </button>
      {props.children}
    </li>
  );
}

/** How far the learner is in a lesson, a task or an incident, and how they go on. */
export function useStanding(id: string) {
  const page = usePage();
  const { done, alone, left } = useLesson((state) => state.progress);
  const step = left[id]?.place.step ?? 0;
  const hasBegun = isBegun(left[id]);
  const isDone = done.includes(id);
  const fromStart = isDone ? 'repeat' : 'start';

  return {
    step,
    isDone,
    isAlone: alone.includes(id),
    verb: hasBegun ? 'continue' : fromStart,
    play: () => page.errors.catch(playLesson(page, id)),
  } as const;
}

/** A finished lesson opens in its notes. */
export function LessonEntry({
  lesson,
  isNext,
}: {
  readonly lesson: Lesson;
  readonly isNext: boolean;
}) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const glossary = useLesson(({ library }) => library?.terms) ?? [];

  const { id, minutes, steps } = lesson;
  const { step, isDone, isAlone, verb, play } = useStanding(id);
  const title = lesson.prose[language]?.title;
  const terms = termsTaught(lesson, glossary).map((term) => term[language]);
  const opensNotes = verb === 'repeat';

  return (
    <Row
      {...{ id, title, minutes, isDone, isAlone }}
      isLesson
      facts={[
        step > 0 && say(lessonLabels.left({ step: step + 1, count: steps.length })),
        terms.join(', '),
      ]}
      open={opensNotes ? () => openNotes(page, { id }) : play}
    >
      <NotesLink
        className={css.action}
        place={{ id }}
        aria-label={`${say(texts.notes())}: ${title}`}
      >
        {say(texts.notes())}
      </NotesLink>
      <button
        type="button"
        className={css.action}
        onClick={play}
        aria-label={`${say(texts[verb]())}: ${title}`}
        data-is-next={isNext}
        data-start-lesson={id}
      >
        {say(texts[verb]())}
      </button>
    </Row>
  );
}

/** A task or an incident. `seed` is the variant that a teacher has assigned. */
export function PracticeEntry({ id, seed }: { readonly id: string; readonly seed?: number }) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const library = useLesson((state) => state.library);
  const isDue = useLesson(({ progress }) => (progress.due[id] ?? Infinity) <= today());
  const { isDone, isAlone, verb, play } = useStanding(id);

  const entry = library?.tasks.find((each) => each.id === id) ?? library?.lessons[id];
  if (entry === undefined) return null;

  const isTask = 'kind' in entry;
  return (
    <Row
      {...{ id, isDone, isAlone }}
      title={isTask ? entry.title[language] : entry.prose[language]?.title}
      minutes={entry.minutes}
      facts={[isTask && say(practiceLabels[`kind.${entry.kind}`]()), isDue && say(texts.isDue())]}
      action={say(texts[verb]())}
      open={seed === undefined ? play : () => page.errors.catch(startTask(page, id, seed))}
    />
  );
}

export function PracticeList({ ids }: { readonly ids: readonly string[] }) {
  return (
    <ul className={css.rows}>
      {ids.map((id) => (
        <PracticeEntry key={id} id={id} />
      ))}
    </ul>
  );
}
