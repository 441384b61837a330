// A learner's progress: what is done, what was done alone, and what is due for review. Days are
// counted from 1970-01-01 in UTC.
import type { Attempt } from './attempt.ts';
import { isUnassistedStep } from './help.ts';
import type { Lesson } from './lesson.ts';

/** A learner's progress, by lesson id. */
export interface Marks {
  readonly done: readonly string[];
  readonly alone: readonly string[];
  /** The day on which to repeat a task or an incident, by id, or a step, by `reviewKey`. */
  readonly due: Readonly<Record<string, number>>;
}

/** How an attempt ended: unsolved, solved with help, finished, or solved alone. */
export type Result = 'missed' | 'helped' | 'done' | 'alone';

export const hadHelp = ({ wasHelped, usedShowMe }: Attempt): boolean =>
  wasHelped === true || usedShowMe === true;

/**
 * The result of a finished attempt. "Show me" counts as help in any step. A lesson without a step
 * to solve alone only counts as done, and so does one that wasn't taken from its first step.
 */
export function resultOf(lesson: Lesson, attempt: Attempt): Result {
  if (!lesson.steps.some((step) => isUnassistedStep(lesson, step))) return 'done';
  if (hadHelp(attempt)) return 'helped';
  return (attempt.firstStep ?? 0) > 0 ? 'done' : 'alone';
}

const daysUntilSecondTime = 7;

/**
 * Records a result. After a miss or help, a task is due again tomorrow; after the first unaided
 * success, in a week. Marks are never revoked.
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

/** The keys of what to repeat today, most overdue first. */
export function findDue({ due }: Pick<Marks, 'due'>, today: number): readonly string[] {
  const waiting = Object.entries(due).filter(([, day]) => day <= today);
  return waiting.toSorted(([, a], [, b]) => a - b).map(([id]) => id);
}

/** When single steps return. */
export interface Schedule extends Pick<Marks, 'due'> {
  /** For each step that was missed, how many reviews it has passed since. */
  readonly passes: Readonly<Record<string, number>>;
}

/** The days until a missed step returns, by its number of passes. */
const intervals = [1, 3, 7];

/** Schedules a step that was just missed, or passed in a review. */
export function reschedule(
  schedule: Schedule,
  key: string,
  isPassed: boolean,
  today: number,
): Schedule {
  const { [key]: _day, ...due } = schedule.due;
  // A step that was never missed returns only once.
  const { [key]: before = intervals.length, ...passes } = schedule.passes;

  const count = isPassed ? before + 1 : 0;
  const days = intervals[count];
  if (days === undefined) return { due, passes };
  return { due: { ...due, [key]: today + days }, passes: { ...passes, [key]: count } };
}

/** Records a finished attempt. Of a lesson, only the last exercise comes due. */
export function markFinished(
  before: Marks & Schedule,
  lesson: Lesson,
  attempt: Attempt,
  today: number,
): Marks & Schedule {
  const { id } = lesson;
  const marks = { ...mark(before, id, resultOf(lesson, attempt), today), passes: before.passes };
  if ((lesson.task ?? lesson.incident) !== undefined) return marks;
  if (attempt.wasHelped === true) return { ...marks, ...reschedule(before, id, false, today) };
  if (before.done.includes(id)) return { ...marks, ...reschedule(before, id, true, today) };
  return { ...marks, due: { ...before.due, [id]: today + daysUntilSecondTime } };
}
