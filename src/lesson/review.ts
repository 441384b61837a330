// Decides which single steps a learner should repeat today. A question is scheduled under
// `lesson/step`, and a lesson's last exercise under the lesson's id.
import { nowYou, type Inline, type Lesson, type LessonProse, type LessonStep } from './lesson.ts';
import { findDue, type Marks } from './marks.ts';

/** One step of a lesson, to be played by itself. */
export interface SingleStep {
  readonly lesson: Lesson;
  readonly step: LessonStep;
}

const maxSteps = 5;
const maxExercises = 2;

export const isExercise = ({ step }: SingleStep): boolean => step.id === nowYou;

export const reviewKey = (single: SingleStep): string =>
  isExercise(single) ? single.lesson.id : `${single.lesson.id}/${single.step.id}`;

/** The steps that a review can offer. Tasks and incidents come due as a whole instead. */
export function reviewableSteps(lesson: Lesson): readonly SingleStep[] {
  if ((lesson.task ?? lesson.incident) !== undefined) return [];
  return lesson.steps
    .filter(({ id, ask, isReviewable }) => isReviewable && (ask !== undefined || id === nowYou))
    .map((step) => ({ lesson, step }));
}

/** Today's review: the most overdue steps, with the questions first. */
export function planReview(
  lessons: readonly Lesson[],
  marks: Pick<Marks, 'due'>,
  today: number,
): readonly SingleStep[] {
  const byKey = new Map(lessons.flatMap(reviewableSteps).map((each) => [reviewKey(each), each]));
  const due = findDue(marks, today).flatMap((key) => byKey.get(key) ?? []);
  const postponed = due.filter(isExercise).slice(maxExercises);

  return due
    .filter((each) => !postponed.includes(each))
    .slice(0, maxSteps)
    .toSorted((a, b) => Number(isExercise(a)) - Number(isExercise(b)));
}

/** No experiment follows a prediction that is asked by itself, so it's judged at once. */
export function withoutPredictions(lesson: Lesson): Lesson {
  const steps = lesson.steps.map((step) => ({
    ...step,
    ask: step.ask && { ...step.ask, shownBy: '' },
  }));

  return { ...lesson, steps };
}

/** The result of the last step before `index` that did something. */
export function resultBefore(
  { steps }: Lesson,
  prose: LessonProse,
  index: number,
): readonly Inline[] | undefined {
  return steps
    .slice(0, index)
    .map(({ id }) => prose.steps[id]?.texts['seen'])
    .findLast((seen) => seen !== undefined);
}
