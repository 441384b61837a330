// Puts a learner at one step of a lesson, for tests of the tutor.
import { assert } from '#kernel/assert.ts';
import type { Lesson } from '../lesson.ts';
import { parseLesson } from '../parse-lesson.ts';
import { filesOf } from './folders.ts';
import { Learner } from './learner.ts';

const read = (id: string) => parseLesson(filesOf(id)).value as Lesson;

/** A written reply would come first, and hide the general rules that tasks and shared lessons need. */
function withoutReplies(lesson: Lesson): Lesson {
  return { ...lesson, steps: lesson.steps.map((step) => ({ ...step, wrong: [] })) };
}

function reduce(lesson: Lesson, stepIds: readonly string[]): Lesson {
  return { ...lesson, steps: lesson.steps.filter((step) => stepIds.includes(step.id)) };
}

function start(lesson: Lesson): Learner {
  const learner = new Learner(lesson);
  learner.machine.open();
  learner.awaitStep();
  return learner;
}

/** Reduces the lesson to some of its steps, which must not depend on the others. It has no replies. */
export const only = (id: string, ...stepIds: readonly string[]): Lesson =>
  withoutReplies(reduce(read(id), stepIds));

/** Opens the lesson with only these steps, for a test of the general rules. */
export const open = (id: string, ...stepIds: readonly string[]): Learner =>
  start(only(id, ...stepIds));

export const openWithReplies = (id: string, ...stepIds: readonly string[]): Learner =>
  start(reduce(read(id), stepIds));

/** The lesson at one of its steps, with the earlier ones solved. */
export function reach(id: string, stepId: string): Learner {
  const learner = start(withoutReplies(read(id)));
  while (learner.machine.state.step?.step.id !== stepId) {
    assert(learner.solveStep(), `an earlier step of ${id} wasn't solved`);
    learner.machine.nextStep();
    learner.awaitStep();
  }

  return learner;
}
