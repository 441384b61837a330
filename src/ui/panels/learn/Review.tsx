// Offers what is due today: a short review, and the tasks and incidents to practice again.
import { useEffect } from 'react';
import { findDue } from '#lesson/marks.ts';
import { findDueSteps, isExercise, planReview, type SingleStep } from '#lesson/review.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { incidentsOf, ownTasks, type Library } from '../../store/lesson/lesson-library.ts';
import { today, type Drill } from '../../store/lesson/lesson-store.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { continueLesson, openDrill } from '../lesson/lesson-player.ts';
import { ReviewList } from '../lesson/review/ReviewList.tsx';
import { reviewTexts } from '../lesson/review/texts.ts';
import { Banner } from './Banner.tsx';
import css from './learn.module.css';
import { texts } from './texts.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';

const minutesPerExercise = 3;
const daysAhead = [1, 2, 3, 4, 5, 6, 7];

function minutesOf(single: SingleStep): number {
  return single.task?.minutes ?? (isExercise(single) ? minutesPerExercise : 1);
}

/** `questions` and `exercises` count all that is due. The next round has the `first` few. */
function useReview() {
  const page = usePage();
  const progress = useLesson((state) => state.progress);
  const library = useLesson((state) => state.library);
  const lessons = Object.values(library?.lessons ?? {});
  const tasks = ownTasks(library, progress);
  const dueIn = (days: number) => findDueSteps(lessons, tasks, progress, today() + days);

  const due = dueIn(0);
  const steps = planReview(due);
  const exercises = due.filter(isExercise).length;
  return {
    questions: due.length - exercises,
    exercises,
    first: steps.length,
    minutes: steps.reduce((sum, each) => sum + minutesOf(each), 0),
    daysUntilNext: daysAhead.find((days) => dueIn(days).length > 0),
    start: () => openDrill(page, { source: 'review', steps, at: 0 }),
  };
}

export function ReviewBanner() {
  const say = useSay();
  const { questions, exercises, minutes, first, daysUntilNext: count, start } = useReview();
  if (minutes === 0)
    return (
      count !== undefined && (
        <Banner
          about={say(texts.nextReview({ count }))}
          title={say(texts.nothingDue())}
          data-next-review={count}
        />
      )
    );

  const oneKind = questions > 0 ? texts.questions({ questions }) : texts.exercises({ exercises });
  const title = questions > 0 && exercises > 0 ? texts.both({ questions, exercises }) : oneKind;
  const about =
    first < questions + exercises ? texts.dueFirst({ first, minutes }) : texts.due({ minutes });

  return (
    <Banner about={say(about)} title={say(title)} data-due="review">
      <Button className={css.review} onClick={start} data-review>
        {say(texts.review())}
      </Button>
    </Banner>
  );
}

const focus = (element: HTMLElement | null) => element?.focus();

/** How a review went, and what is left for today. */
export function ReviewResult({ drill: { steps, results = {} } }: { readonly drill: Drill }) {
  const page = usePage();
  const say = useSay();
  const passed = Object.values(results).filter(Boolean).length;

  return (
    <div className={css.reviewed}>
      <section data-review-result={passed}>
        <h2 tabIndex={-1} ref={focus}>
          {say(reviewTexts.result({ passed, all: steps.length }))}
        </h2>
        <ReviewList steps={steps} results={results} />
      </section>
      <ReviewBanner />
      <Button kind="primary" onClick={() => page.lesson.showReviewed(undefined)} data-close-review>
        {say(reviewTexts.back())}
      </Button>
    </div>
  );
}

/** For the welcome. */
export function ReviewButton() {
  const page = usePage();
  const say = useSay();
  const { minutes, start } = useReview();
  useEffect(() => page.errors.catch(page.lesson.loadLibrary()), [page]);

  return (
    minutes > 0 && (
      <Button className={css.review} onClick={start} data-review>
        {say(texts.reviewNow({ minutes }))}
      </Button>
    )
  );
}

/** The most overdue task or incident. The others are marked in their lists. */
export function PracticeBanner({ library }: { readonly library: Library }) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const progress = useLesson((state) => state.progress);

  const titles = new Map([
    ...library.tasks.map(({ id, title }) => [id, title[language]] as const),
    ...incidentsOf(library).map(({ id, prose }) => [id, prose[language]?.title] as const),
  ]);
  // The review offers these.
  for (const { id } of ownTasks(library, progress).values()) titles.delete(id);

  const due = findDue(progress, today()).filter((id) => titles.has(id));
  const [first] = due;
  if (first === undefined) return null;

  return (
    <Banner
      about={say(texts.dueAgain({ count: due.length }))}
      title={titles.get(first)}
      data-due="practice"
    >
      <Button onClick={() => page.errors.catch(continueLesson(page, first))} data-lesson={first}>
        {say(texts.start())}
      </Button>
    </Banner>
  );
}
