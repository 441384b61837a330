// Makes each mistake that a lesson has a reply for, and then finishes the lesson with "Show me". A
// corrected mistake stays in the cluster's history, and no later step may assume that it isn't there.
import { commandOf } from '../actions.ts';
import type { SavedStep } from '../attempt.ts';
import type { Action, Lesson } from '../lesson.ts';
import { Learner } from './learner.ts';

/** How long the learner reads the reply, in virtual milliseconds. */
const readingMs = 5000;

/** The id of the first step that "Show me" can't solve after the mistake. */
function findStuckStep(
  lesson: Lesson,
  start: SavedStep,
  mistake: readonly Action[],
): string | undefined {
  const learner = new Learner(lesson);
  const { machine, page } = learner;
  learner.resumeWithoutTutor(start);

  for (const action of mistake) {
    const command = commandOf(action, lesson, page, page.run.seed);
    if (command !== undefined) learner.perform(command);
    if (action.do === 'wait') learner.pass(action.ms);
  }

  if (machine.state.step?.step.speed === undefined) learner.pass(readingMs);

  for (const { id } of lesson.steps.slice(start.place.step)) {
    learner.awaitStep();
    // "Show me" may restart the step of the mistake, so only the result counts.
    learner.solveStep();
    if (machine.state.step?.done !== true) return id;
    machine.nextStep();
  }

  return undefined;
}

export function* findFailuresAfterMistakes(lesson: Lesson): Iterable<string> {
  const learner = new Learner(lesson);
  learner.machine.open();

  for (const step of lesson.steps) {
    learner.awaitStep();
    for (const { do: mistake, reply } of step.wrong) {
      if (reply === undefined) continue;

      const stuckAt = findStuckStep(lesson, learner.saved as SavedStep, mistake);
      if (stuckAt !== undefined)
        yield `${step.id}: after the mistake "${reply.id}", Show me fails in ${stuckAt}`;
    }

    if (!learner.solveStep()) return yield `${step.id}: Show me fails without any mistake`;
    learner.machine.nextStep();
  }
}
