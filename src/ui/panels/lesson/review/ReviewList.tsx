// Lists questions and exercises, with when each comes back.
import type { LessonProse } from '#lesson/lesson.ts';
import { isExercise, reviewKey, withoutPointers, type SingleStep } from '#lesson/review.ts';
import { useSay } from '../../../i18n/say.ts';
import { useCourseLanguage } from '../../../store/hooks/course-language.ts';
import { proseOf } from '../../../store/lesson/lesson-library.ts';
import { today, type Drill } from '../../../store/lesson/lesson-store.ts';
import { useLesson } from '../../../store/hooks/use-page.ts';
import { NotesLink } from '../prose/NotesLink.tsx';
import { plainText } from '../prose/Prose.tsx';
import css from './review.module.css';
import { reviewTexts } from './texts.ts';

/** A step's question is its last paragraph. */
function questionOf({ steps }: LessonProse, id: string): string {
  const blocks = withoutPointers(steps[id]?.blocks ?? []);
  return plainText(blocks.findLast((block) => block.kind === 'paragraph')?.inlines);
}

function describeReturn(day: number | undefined) {
  if (day === undefined) return reviewTexts.learned();
  return day <= today()
    ? reviewTexts.returnsToday()
    : reviewTexts.returns({ count: day - today() });
}

/** With `results`, each entry also says how it went, and links to its lesson's notes. */
export function ReviewList({ steps, results }: Pick<Drill, 'steps' | 'results'>) {
  const say = useSay();
  const language = useCourseLanguage();
  const due = useLesson(({ progress }) => progress.due);

  const describe = (single: SingleStep) => {
    if (!isExercise(single)) return questionOf(proseOf(single.lesson, language), single.step.id);
    return single.task?.title[language] ?? say(reviewTexts.exercise());
  };

  return (
    <ul className={css.list}>
      {steps.map((single, at) => (
        <li key={reviewKey(single)} data-passed={results?.[at] === true}>
          <b role="img" aria-label={say(reviewTexts[results?.[at] ? 'passed' : 'missed']())}>
            {results?.[at] ? '✓' : '✕'}
          </b>
          <span>{describe(single)}</span>
          <small>
            {results !== undefined && (
              <NotesLink place={{ id: single.lesson.id, section: single.step.id }}>
                {proseOf(single.lesson, language).title}
              </NotesLink>
            )}
            <span>{say(describeReturn(due[single.task?.id ?? reviewKey(single)]))}</span>
          </small>
        </li>
      ))}
    </ul>
  );
}
