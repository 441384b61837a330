// The state of the lesson card, and the saved progress. The machine of `lesson/machine.ts` decides
// most of the state.
import { t } from 'i18next';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { atRest, type Attempt, type AttemptState, type SavedStep } from '#lesson/attempt.ts';
import type { Exam, Question } from '#lesson/exam.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { mark, resultOf } from '#lesson/marks.ts';
import { dayMs } from '#lesson/on-call.ts';
import { importLibrary, type Library } from './lesson-library.ts';
import { device } from './kept/this-tab.ts';
import { progressKey, readProgress, type Progress } from './lesson-progress.ts';
import { showProblem } from './notices.ts';

export const shelves = ['course', 'tasks', 'onCall', 'exam', 'write'] as const;

export interface LessonState extends Omit<AttemptState, 'phase'> {
  readonly library: Library | undefined;
  readonly shelf: (typeof shelves)[number];
  readonly lesson: Lesson | undefined;
  /** The lesson came from a link or from the editor. It leaves the saved progress alone. */
  readonly isForeign: boolean;
  readonly phase: 'list' | AttemptState['phase'];
  /**
   * The machines that the lesson acts on, this step's first. The picture shows them, also on a
   * phone.
   */
  readonly machines: readonly string[];
  /** The id of the last terminal entry before this step. */
  readonly printedBefore: number;
  readonly progress: Progress;
}

const noLesson = {
  ...atRest,
  lesson: undefined,
  phase: 'list',
  attempt: {},
  rebuildsTo: undefined,
  machines: [],
} as const;

export const lessonStore = createStore<LessonState>(() => ({
  ...noLesson,
  library: undefined,
  shelf: 'course',
  isForeign: false,
  stepStartedMs: 0,
  printedBefore: 0,
  progress: readProgress(device),
}));

export function useLesson<T>(select: (state: LessonState) => T): T {
  return useStore(lessonStore, select);
}

export async function loadLibrary(): Promise<Library> {
  const library = lessonStore.getState().library ?? (await importLibrary());
  lessonStore.setState({ library });
  return library;
}

export const chooseShelf = (shelf: LessonState['shelf']): void => lessonStore.setState({ shelf });
export const showShelf = (): void => lessonStore.setState(noLesson);
export const showAttempt = (change: Partial<AttemptState>): void => lessonStore.setState(change);

export function showLesson(lesson: Lesson, isForeign: boolean): void {
  lessonStore.setState({ ...noLesson, lesson, isForeign, phase: 'preparing' });
}

export function showStepStart(
  printedBefore: number,
  machines = lessonStore.getState().machines,
): void {
  lessonStore.setState({ printedBefore, machines });
}

export function isInExam({ attempt }: LessonState): boolean {
  return attempt.question !== undefined && attempt.verdict === undefined;
}

/** In an exam, and in an outage until the learner asks for the picture. */
export function isWithoutPicture(state: LessonState): boolean {
  const { phase, lesson, attempt, stepIndex } = state;
  const isOutage =
    lesson?.incident !== undefined &&
    stepIndex === 0 &&
    phase !== 'finished' &&
    attempt.isShared !== true;
  return isInExam(state) || (isOutage && attempt.sawPicture !== true);
}

// ------------------------------------------------------------ the saved progress

export function today(): number {
  return Math.floor(Date.now() / dayMs);
}

/**
 * Stands in `progress.current` while a question of the exam is open. No lesson can have this id.
 */
export const examMark = '_exam';

export function isExamRunning(exam: Exam | undefined): exam is Exam {
  return exam !== undefined && Date.now() < exam.endsAtMs;
}

export function changeQuestion(at: number, change: Partial<Question>): void {
  const { exam } = lessonStore.getState().progress;
  if (exam !== undefined)
    setProgress({
      exam: {
        ...exam,
        questions: exam.questions.map((each, index) =>
          index === at ? { ...each, ...change } : each,
        ),
      },
    });
}

export function keepPlace(id: string, saved: SavedStep): void {
  const { left, exam } = lessonStore.getState().progress;
  const { question } = saved.attempt;
  if (question === undefined)
    return setProgress({ current: id, last: id, left: { ...left, [id]: saved } });
  if (!isExamRunning(exam) || exam.questions[question]?.id !== id) return;
  changeQuestion(question, { saved });
  setProgress({ current: examMark });
}

export function keepFinished(lesson: Lesson, attempt: Attempt): void {
  const { progress } = lessonStore.getState();
  const { id } = lesson;
  const solvedDays = attempt.day === undefined || attempt.wasShown === true ? [] : [attempt.day];
  setProgress({
    ...mark(progress, id, resultOf(lesson, attempt), today()),
    current: '',
    left: without(progress.left, id),
    rounds: { ...progress.rounds, [id]: (progress.rounds[id] ?? 0) + 1 },
    days: [...new Set([...progress.days, ...solvedDays])],
  });
}

export function forgetDrafts(id: string): void {
  setProgress({ drafts: without(lessonStore.getState().progress.drafts, id) });
}

function without<T>(all: Readonly<Record<string, T>>, id: string): Record<string, T> {
  return Object.fromEntries(Object.entries(all).filter(([other]) => other !== id));
}

let wasSaved = true;

export function setProgress(change: Partial<Progress>): void {
  const progress = { ...lessonStore.getState().progress, ...change };
  lessonStore.setState({ progress });
  const isSaved = device.write(progressKey, JSON.stringify(progress));
  if (wasSaved && !isSaved) showProblem(t('clusters:progressUnsaved'));
  wasSaved = isSaved;
}

// Another tab has made progress, which this one must not overwrite.
addEventListener('storage', ({ key }) => {
  if (key === progressKey) lessonStore.setState({ progress: readProgress(device) });
});

/**
 * The lesson slows or stops time. The picture may then be slightly behind the run, which is not
 * worth a warning.
 */
export function holdsTime({ step }: LessonState): boolean {
  return step !== undefined && (step.step.speed !== undefined || (step.done && step.step.pause));
}
