// A practice exam: picks its tasks according to a curriculum's weights, and computes its score.
import { ascending } from '#lib/order.ts';
import type { SavedStep } from './attempt.ts';
import type { Curriculum, Domain, TaskHead } from './lesson.ts';
import type { Verdict } from './trial.ts';
import { createDice, maxSeed } from './variants.ts';

/** The number of tasks and the real-time minutes for each exam size. */
export const examSizes = { full: { tasks: 16, minutes: 120 }, short: { tasks: 4, minutes: 30 } };
/** The passing score, as a percentage of the points. */
export const passPercent = 66;

/** The same plan produces the same exam, as long as the tasks are the same. */
export interface ExamPlan {
  readonly curriculum: string;
  readonly size: keyof typeof examSizes;
  readonly seed: number;
}

/** One task of an exam, with the seed of its variant and the learner's saved work. */
export interface Question {
  readonly id: string;
  readonly seed: number;
  readonly domain: string;
  readonly isFlagged?: boolean;
  readonly saved?: SavedStep;
  /** Set after the exam has ended. Empty for a task that was never attempted. */
  readonly verdict?: Verdict;
  /** The ids of the goals that are met without any work. Set with a verdict that meets only some. */
  readonly given?: readonly string[];
}

/** An exam that has started, as plain data. */
export interface Exam extends ExamPlan {
  /**
   * The end time, in real milliseconds since 1970. Submitting early sets it to the submission time.
   */
  readonly endsAtMs: number;
  readonly questions: readonly Question[];
  /** The index of the open question. */
  readonly at: number;
}

/** One sitting of an exam, as it's kept. */
export interface ExamAttempt extends Omit<Exam, 'at'> {
  readonly startedAtMs: number;
  /** Set once every question is graded. */
  readonly percent?: number;
}

/** A key such as `cka-short:7`, as in a teacher's link. */
export const scoreKey = (plan: ExamPlan): string => `${examName(plan)}:${plan.seed}`;

export const attemptId = (attempt: ExamAttempt): string =>
  `${scoreKey(attempt)}@${attempt.startedAtMs}`;

/** Submitting early moves an exam's end forward, but never to before its start. */
export const isAttemptAt = (exam: Exam, attempt: ExamAttempt): boolean =>
  scoreKey(attempt) === scoreKey(exam) &&
  attempt.startedAtMs <= exam.endsAtMs &&
  exam.endsAtMs <= attempt.endsAtMs;

/** The attempts, with the exam's latest state as one of them. A graded answer never changes. */
export function withExam(
  attempts: readonly ExamAttempt[],
  exam: Exam | undefined,
): readonly ExamAttempt[] {
  if (exam === undefined) return attempts;

  const { at: _at, ...sitting } = exam;
  const known = attempts.findLast((each) => isAttemptAt(exam, each));
  const isGraded = known?.percent !== undefined || known?.questions.some(({ verdict }) => verdict);
  if (isGraded === true) return attempts;

  const startedAtMs =
    known?.startedAtMs ?? Math.max(0, exam.endsAtMs - examSizes[exam.size].minutes * 60_000);
  const updated = withScore({ ...sitting, startedAtMs });
  return known === undefined
    ? [...attempts, updated]
    : attempts.map((each) => (each === known ? updated : each));
}

/**
 * Once every question has a verdict, adds the score. It then drops each run that a saved cluster
 * has too, because attempts add up and share a few megabytes.
 */
export function withScore(attempt: ExamAttempt): ExamAttempt {
  if (attempt.questions.some(({ verdict }) => verdict === undefined)) return attempt;

  const questions = attempt.questions.map(({ saved, ...question }) => {
    if (saved === undefined || !saved.work?.inputs.length) return question;

    const { run: _run, work: _work, ...place } = saved;
    return { ...question, saved: saved.record === undefined ? saved : place };
  });

  return { ...attempt, questions, percent: countPoints(questions).percent };
}

/** `cka-short`: an exam's name in links and reports. */
export const examName = ({ curriculum, size }: Omit<ExamPlan, 'seed'>): string =>
  `${curriculum}-${size}`;

/** Every exam that can be taken: each curriculum in each size. */
export function allExams(curricula: readonly Curriculum[]): readonly Omit<ExamPlan, 'seed'>[] {
  return curricula.flatMap(({ id }) =>
    (['short', 'full'] as const).map((size) => ({ curriculum: id, size })),
  );
}

/** No task appears twice. If a domain runs out of tasks, another domain fills its slot. */
export function drawQuestions(
  { size, seed }: ExamPlan,
  { domains }: Curriculum,
  tasks: readonly TaskHead[],
): readonly Question[] {
  const roll = createDice(seed);
  const count = examSizes[size].tasks;
  const unused = new Set(tasks.toSorted((a, b) => ascending(a.id, b.id)));
  const tasksOf = ({ items }: Domain) =>
    [...unused].filter((task) => items.some(({ id }) => task.items.includes(id)));
  // Pick at even intervals from a list with one entry per percent, so each domain gets its share,
  // rounded up or down.
  const percents = domains.flatMap((domain) => Array.from({ length: domain.weight }, () => domain));
  const offset = roll(percents.length);
  const questions: Question[] = [];
  for (let at = 0; at < count; at++) {
    const wanted = percents[Math.floor((at * percents.length + offset) / count)] as Domain;
    const domain = [wanted, ...domains].find((each) => tasksOf(each).length > 0);
    if (domain === undefined) break;

    const task = tasksOf(domain)[roll(tasksOf(domain).length)] as TaskHead;
    unused.delete(task);
    questions.splice(roll(at + 1), 0, { id: task.id, seed: roll(maxSeed), domain: domain.id });
  }

  return questions;
}

/** Whether there is a verdict and all its goals are met. */
export function isSolved(verdict: Verdict | undefined): boolean {
  const goals = Object.values(verdict ?? {});
  return goals.length > 0 && goals.every(({ met }) => met);
}

/**
 * A task is worth one point, split among its goals. A goal that is met by doing nothing earns no
 * share, and costs one share if the learner breaks it.
 */
export function pointsOf({
  verdict = {},
  given = [],
}: Pick<Question, 'verdict' | 'given'>): number {
  if (isSolved(verdict)) return 1;

  const goals = Object.entries(verdict);
  const met = goals.filter(([, goal]) => goal.met).length;
  const share = (met - given.length) / Math.max(1, goals.length - given.length);
  return Math.round(100 * Math.max(0, share)) / 100;
}

export function countPoints(questions: readonly Question[]): {
  readonly points: number;
  readonly of: number;
  readonly percent: number;
} {
  const points = Math.round(100 * questions.reduce((sum, each) => sum + pointsOf(each), 0)) / 100;
  return {
    points,
    of: questions.length,
    percent: Math.floor((100 * points) / Math.max(1, questions.length)),
  };
}
