// The stored form of the Classroom dialog: a learner's name, a teacher's assignment and their table.
import * as v from 'valibot';
import { languages } from '#text/languages.ts';
import { amount, fieldsOf, realTime, setOf, single } from './kind.ts';

const lessonId = v.pipe(v.string(), v.regex(/^[\w-]{1,80}$/));
const lessonIds = v.pipe(v.array(lessonId), v.maxLength(500));
const stepNumbers = v.record(lessonId, v.pipe(v.number(), v.safeInteger(), v.minValue(1)));
/** Such as `cka-short:7`. */
const examKey = v.pipe(v.string(), v.regex(/^\w{1,20}-(short|full):\d{1,9}$/));
const percent = v.pipe(amount, v.maxValue(100));

/** What a learner submits. Steps are counted from 1. The first reports had only three fields. */
export const reportSchema = v.object({
  name: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(80)),
  done: lessonIds,
  /** Unfinished lessons, and the step reached in each. */
  started: stepNumbers,
  alone: v.optional(lessonIds),
  /** The best percentage in each exam. */
  scores: v.optional(v.record(examKey, percent)),
  /** When it was made. */
  atMs: v.optional(realTime),
  /** The step at which the learner began, for each lesson where that wasn't the first. */
  from: v.optional(stepNumbers),
  /** Every graded attempt at an exam, oldest first. */
  attempts: v.optional(v.array(v.object({ exam: examKey, atMs: realTime, percent }))),
});
export type Report = v.InferOutput<typeof reportSchema>;

const assignmentSchema = v.object({
  what: v.picklist(['lesson', 'tasks']),
  lesson: v.string(),
  step: amount,
  language: v.picklist(languages),
  hidden: v.array(v.string()),
  tasks: v.array(v.string()),
  seed: amount,
});
export type Assignment = v.InferOutput<typeof assignmentSchema>;

export interface Classroom {
  readonly name: string;
  readonly assignment: Assignment | undefined;
  readonly reports: readonly Report[];
  /** The reports that Undo brings back after the table was cleared. */
  readonly cleared: readonly Report[];
}

export const classroomFields = fieldsOf<Classroom>({
  name: single(v.string(), '', 'backup'),
  assignment: single(assignmentSchema, undefined, 'backup'),
  reports: setOf(reportSchema, 'backup'),
  cleared: setOf(reportSchema, 'backup'),
});
