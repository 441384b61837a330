// Puts a learner at one step of a lesson, for tests of the tutor.
import { assert } from '#kernel/assert.ts';
import type { Lesson } from '../lesson.ts';
import { parseLesson } from '../parse-lesson.ts';
import { filesOf } from './folders.ts';
import { Learner } from './learner.ts';

/** Reduces the lesson to some of its steps, which must not depend on the others. */
export function only(id: string, ...stepIds: readonly string[]): Lesson {
  const lesson = parseLesson(filesOf(id)).value as Lesson;
  return { ...lesson, steps: lesson.steps.filter((step) => stepIds.includes(step.id)) };
}

/** Opens the lesson with only these steps. */
export function open(id: string, ...stepIds: readonly string[]): Learner {
  const learner = new Learner(only(id, ...stepIds));
  learner.machine.open();
  learner.awaitStep();
  return learner;
}

/** The lesson at one of its steps, with the earlier ones solved. */
export function reach(id: string, stepId: string): Learner {
  const learner = new Learner(parseLesson(filesOf(id)).value as Lesson);
  learner.machine.open();
  learner.awaitStep();
  while (learner.machine.state.step?.step.id !== stepId) {
    assert(learner.solveStep(), `an earlier step of ${id} wasn't solved`);
    learner.machine.nextStep();
    learner.awaitStep();
  }

  return learner;
}
