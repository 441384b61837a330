// Grades each exam attempt whose time is over, on copies of its clusters.
import { runOf } from '#lesson/attempt.ts';
import { attemptId, isSolved, type Question } from '#lesson/exam.ts';
import { trialOf, verdictOf, type Verdict } from '#lesson/trial.ts';
import { findLesson } from '../../../store/lesson/lesson-library.ts';
import type { Page } from '../../../store/page.ts';

/**
 * A question's cluster runs for this much extra virtual time before it is graded, as it would in a
 * real exam while the candidate works on the next task.
 */
export const afterwardsMs = 60_000;

export async function taskOf(page: Page, question: Question | undefined) {
  return question && findLesson(await page.lesson.loadLibrary(), question.id, question.seed);
}

/** A question that the worker can't check now stays ungraded, until the next call. */
export async function gradeEndedExams(page: Page): Promise<void> {
  for (const attempt of page.lesson.state.progress.attempts) {
    if (Date.now() < attempt.endsAtMs) continue;

    for (const [at, question] of attempt.questions.entries()) {
      const verdict = question.verdict === undefined ? await check(page, question) : undefined;
      if (verdict === undefined) continue;

      const isPartly = !isSolved(verdict) && Object.values(verdict).some(({ met }) => met);
      const untouched = isPartly ? await check(page, question, false) : {};
      if (untouched === undefined) continue;

      const given = Object.entries(untouched).flatMap(([id, { met }]) => (met ? id : []));
      page.lesson.saveVerdict(attemptId(attempt), at, { verdict, given });
    }
  }
}

/** Without `countsWork`, it grades the task's initial state. */
async function check(
  page: Page,
  question: Question,
  countsWork = true,
): Promise<Verdict | undefined> {
  const task = await taskOf(page, question);
  const [step, saved] = [task?.steps[0], question.saved];
  const left = saved && runOf(countsWork ? saved : { ...saved, work: undefined });
  if (task === undefined || step === undefined || left === undefined || !saved?.work?.inputs.length)
    return {};

  const outcome = await page.session.query({
    query: 'trial',
    trial: trialOf(step, left.run, saved.atMs ?? 0, left.atMs + afterwardsMs),
  });

  return outcome && verdictOf(task, step, outcome);
}
