// Course progress, saved between visits (but never in an embed). It includes the finished lessons
// and, for each unfinished one, the position and the recorded run that restores its cluster.
import * as v from 'valibot';
import type { SavedStep } from '#lesson/attempt.ts';
import type { Exam, ExamPlan } from '#lesson/exam.ts';
import type { GoalMemory } from '#scene/goals/tracker.ts';
import type { Marks, Schedule } from '#lesson/marks.ts';
import { protectionKinds, type Milestone } from '#lesson/on-call.ts';
import type { Verdict } from '#lesson/trial.ts';
import type { Run } from '#actions/run.ts';
import type { Drafts } from '../files/drafts.ts';
import type { WebStorage } from '../saved/web-storage.ts';

export interface Progress extends Marks, Schedule {
  /** The days whose incident was solved without "Show me". */
  readonly days: readonly number[];
  readonly left: Readonly<Record<string, SavedStep>>;
  /** The lesson or exam to resume after a reload, or '' for none. */
  readonly current: string;
  /** The most recently opened lesson, where the catalog opens. */
  readonly last: string;
  /**
   * How many times each lesson has been finished. A lesson with varying faults uses its next seed
   * each time.
   */
  readonly rounds: Readonly<Record<string, number>>;
  /** Unsaved text from before attempts had records. A lesson imports it when it's resumed. */
  readonly drafts: Readonly<Record<string, Drafts>>;
  /** The exam that is running, or the last one. */
  readonly exam: Exam | undefined;
  /** The percentage score for each exam, keyed by `scoreKey`. */
  readonly scores: Readonly<Record<string, number>>;
  /** The tasks and exams from the most recent teacher's link. */
  readonly assigned: readonly { readonly id: string; readonly seed: number }[];
}

/** A key such as `cka-short:7`, as in a teacher's link. */
export const scoreKey = ({ curriculum, size, seed }: ExamPlan): string =>
  `${curriculum}-${size}:${seed}`;

/** The localStorage key for the progress. */
export const progressKey = 'terrarium.lessons';

const amount = v.pipe(v.number(), v.finite(), v.minValue(0));
const texts = v.array(v.string());
/**
 * Checks only the shape of a list or object, because only the checker reads its contents. A lesson
 * validates its run with the link schema before replaying it.
 */
const shaped = <T>(schema: v.GenericSchema) => v.custom<T>((value) => v.is(schema, value));

const workSchema = v.object({
  inputs: shaped<Run['inputs']>(v.array(v.unknown())),
  atMs: amount,
  memory: shaped<GoalMemory>(
    v.object({
      startedMs: amount,
      podsAtStart: texts,
      tracked: v.array(v.tuple([v.string(), v.object({ state: v.string() })])),
    }),
  ),
});
const verdictSchema = shaped<Verdict>(v.record(v.string(), v.object({ met: v.boolean() })));
const protectionsSchema = v.array(
  v.object({ kind: v.picklist(protectionKinds), namespace: v.string(), name: v.string() }),
);
/** The schema of a `SavedStep`. */
export const stepSchema = v.object({
  record: v.optional(v.string()),
  place: v.object({ step: v.pipe(amount, v.integer()), answers: v.record(v.string(), texts) }),
  stepId: v.string(),
  attempt: v.object({
    day: v.exactOptional(amount),
    seed: v.exactOptional(amount),
    usedShowMe: v.exactOptional(v.boolean()),
    wasHelped: v.exactOptional(v.boolean()),
    sawPicture: v.exactOptional(v.boolean()),
    question: v.exactOptional(amount),
    milestones: v.exactOptional(
      shaped<Milestone[]>(v.array(v.object({ kind: v.string(), atMs: amount, lost: amount }))),
    ),
    protections: v.exactOptional(protectionsSchema),
    lostProtections: v.exactOptional(protectionsSchema),
    isShared: v.exactOptional(v.boolean()),
  }),
  run: v.exactOptional(shaped<Run>(v.object({ inputs: v.array(v.unknown()) }))),
  atMs: v.exactOptional(amount),
  work: v.exactOptional(workSchema),
});
const examSchema = v.object({
  curriculum: v.string(),
  size: v.picklist(['full', 'short']),
  seed: amount,
  endsAtMs: amount,
  at: amount,
  questions: v.array(
    v.object({
      id: v.string(),
      seed: amount,
      domain: v.string(),
      isFlagged: v.exactOptional(v.boolean()),
      saved: v.exactOptional(stepSchema),
      verdict: v.exactOptional(verdictSchema),
      given: v.exactOptional(texts),
    }),
  ),
});

/**
 * Reads the saved progress, and never throws. Each field, and each lesson within a field, is read
 * separately, so that a bad one does not affect the others.
 */
export function readProgress(storage: WebStorage): Progress {
  const stored = storage.readJson(progressKey);
  let isDamaged = stored === undefined && storage.read(progressKey) !== undefined;
  const read = <T>(schema: v.GenericSchema<unknown, T>, value: unknown): T | undefined => {
    const parsed = v.safeParse(schema, value);
    isDamaged ||= value !== undefined && !parsed.success;
    return parsed.success ? parsed.output : undefined;
  };

  const fieldsOf = (value: unknown) => read(v.record(v.string(), v.unknown()), value) ?? {};
  const byLesson = <T>(schema: v.GenericSchema<unknown, T>, value: unknown): Record<string, T> =>
    Object.fromEntries(
      Object.entries(fieldsOf(value)).flatMap(([id, each]) => {
        const good = read(schema, each);
        return good === undefined ? [] : [[id, good]];
      }),
    );
  const listOf = <T>(schema: v.GenericSchema<unknown, T>, value: unknown): T[] =>
    (read(v.array(v.unknown()), value) ?? []).flatMap((each) => read(schema, each) ?? []);

  const fields = fieldsOf(stored);
  const progress = {
    done: listOf(v.string(), fields['done']),
    alone: listOf(v.string(), fields['alone']),
    due: byLesson(amount, fields['due']),
    passes: byLesson(amount, fields['passes']),
    days: listOf(amount, fields['days']),
    left: byLesson<SavedStep>(stepSchema, fields['left']),
    current: read(v.string(), fields['current']) ?? '',
    last: read(v.string(), fields['last']) ?? '',
    rounds: byLesson(amount, fields['rounds']),
    drafts: byLesson(v.record(v.string(), v.string()), fields['drafts']),
    exam: read<Exam>(examSchema, fields['exam']),
    scores: byLesson(amount, fields['scores']),
    assigned: listOf(v.object({ id: v.string(), seed: amount }), fields['assigned']),
  };
  if (isDamaged) storage.setAside(progressKey);
  return progress;
}

export const hasBegunCourse = ({ done, left }: Progress): boolean =>
  done.length + Object.keys(left).length > 0;
