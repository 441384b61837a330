// Runs a practice exam. Each question is a task on its own cluster, and the saved progress holds
// all of it, so a reload loses nothing.
import { runOf } from '#lesson/attempt.ts';
import {
  countPoints,
  drawQuestions,
  examSizes,
  isSolved,
  type ExamPlan,
  type Question,
} from '#lesson/exam.ts';
import { mark } from '#lesson/marks.ts';
import { trialOf, verdictOf, type Verdict } from '#lesson/trial.ts';
import { findLesson } from '../../store/lesson-library.ts';
import { scoreKey } from '../../store/lesson-progress.ts';
import {
  changeQuestion,
  chooseShelf,
  isExamRunning,
  lessonStore,
  loadLibrary,
  setProgress,
  today,
} from '../../store/lesson-state.ts';
import { session } from '../../store/session-client.ts';
import { leaveLesson, openReview, resumeLesson } from './lesson-store.ts';

/** In a real exam a cluster goes on while one works on the next task. Virtual milliseconds. */
const afterwardsMs = 60_000;

const present = () => lessonStore.getState().progress.exam;

export async function startExam(plan: ExamPlan): Promise<void> {
  const { curricula, tasks } = await loadLibrary();
  const curriculum = curricula.find(({ id }) => id === plan.curriculum);
  if (curriculum === undefined) return;
  const endsAtMs = Date.now() + examSizes[plan.size].minutes * 60_000;
  setProgress({
    exam: { ...plan, endsAtMs, questions: drawQuestions(plan, curriculum, tasks), at: 0 },
  });
  await openQuestion(0);
}

/** False if no exam is running. */
export async function continueExam(): Promise<boolean> {
  const exam = present();
  if (isExamRunning(exam)) return openQuestion(exam.at);
  await handIn();
  return false;
}

export async function openQuestion(at: number): Promise<boolean> {
  const task = await taskOf(present()?.questions[at]);
  const exam = present();
  if (task === undefined || exam === undefined) return false;
  setProgress({ exam: { ...exam, at } });
  await resumeLesson(task, { seed: task.setup.seed, question: at }, exam.questions[at]?.saved);
  return true;
}

/** Ends the exam and shows its result, which `gradeExam` fills in. */
export async function handIn(): Promise<void> {
  await loadLibrary();
  leaveLesson();
  const exam = present();
  if (isExamRunning(exam)) setProgress({ exam: { ...exam, endsAtMs: Date.now() } });
  chooseShelf('exam');
}

/** Judges one question of an exam that is over. The last one also records the score. */
export async function gradeQuestion(at: number): Promise<void> {
  const question = present()?.questions[at];
  const verdict = await judge(question);
  // Another call, or another exam, may have come between.
  if (question === undefined || verdict === undefined || present()?.questions[at] !== question)
    return;
  changeQuestion(at, { verdict });
  const { exam, scores, ...marks } = lessonStore.getState().progress;
  setProgress(mark(marks, question.id, isSolved(verdict) ? 'alone' : 'missed', today()));
  if (exam?.questions.every((each) => each.verdict !== undefined) === true)
    setProgress({ scores: { ...scores, [scoreKey(exam)]: countPoints(exam.questions).percent } });
}

async function judge(question: Question | undefined): Promise<Verdict | undefined> {
  const task = await taskOf(question);
  const [step, saved] = [task?.steps[0], question?.saved];
  const left = saved && runOf(saved);
  if (task === undefined || step === undefined || left === undefined || !saved?.work?.inputs.length)
    return {};
  const outcome = await session.query({
    query: 'trial',
    trial: trialOf(step, left.run, saved.atMs ?? 0, left.atMs + afterwardsMs),
  });
  return outcome && verdictOf(task, step, outcome);
}

/** Shows the learner's own attempt, now with the picture. */
export async function reviewQuestion(at: number): Promise<void> {
  const question = present()?.questions[at];
  const task = await taskOf(question);
  if (task === undefined || question === undefined) return;
  const left = question.saved && runOf(question.saved);
  const attempt = { seed: question.seed, question: at, verdict: question.verdict ?? {} };
  openReview(task, attempt, left && { ...left, atMs: left.atMs + afterwardsMs });
}

async function taskOf(question: Question | undefined) {
  return question && findLesson(await loadLibrary(), question.id, question.seed);
}
