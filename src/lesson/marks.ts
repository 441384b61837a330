// Where a learner stands: what is done, what was done alone, and what is due again. Days count from
// 1970-01-01 in UTC.
import type { Attempt } from './attempt.ts';
import { isOwnStep } from './help.ts';
import type { Lesson } from './lesson.ts';

export interface Marks {
  readonly done: readonly string[];
  readonly alone: readonly string[];
  /** The day on which each comes back. */
  readonly due: Readonly<Record<string, number>>;
}

export type Result = 'missed' | 'helped' | 'done' | 'alone';

/** A lesson without a step of one's own is merely done. */
export function resultOf(lesson: Lesson, { wasHelped }: Attempt): Result {
  if (!lesson.steps.some((step) => isOwnStep(lesson, step))) return 'done';
  return wasHelped === true ? 'helped' : 'alone';
}

const daysUntilSecondTime = 7;

/**
 * A miss or help brings it back tomorrow. The first time alone brings it back once more, after a
 * week. No mark is ever taken back.
 */
export function mark(marks: Marks, id: string, result: Result, today: number): Marks {
  const add = (ids: readonly string[], isEarned: boolean) =>
    isEarned && !ids.includes(id) ? [...ids, id] : ids;
  const due = Object.fromEntries(Object.entries(marks.due).filter(([other]) => other !== id));
  if (result === 'missed' || result === 'helped') due[id] = today + 1;
  else if (result === 'alone' && !marks.alone.includes(id)) due[id] = today + daysUntilSecondTime;
  return {
    done: add(marks.done, result !== 'missed'),
    alone: add(marks.alone, result === 'alone'),
    due,
  };
}

/** What has waited longest comes first. */
export function findDue({ due }: Marks, today: number): readonly string[] {
  const waiting = Object.entries(due).filter(([, day]) => day <= today);
  return waiting.toSorted(([, a], [, b]) => a - b).map(([id]) => id);
}
