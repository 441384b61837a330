// Tests a lesson's written replies while `play` solves it: each example of a mistake must get its
// own reply and leave the step unsolved, and no correct solution may get one.
import type { SceneRecord } from '#scene/record/records.ts';
import type { TimedRun } from '../actions.ts';
import type { Lesson, LessonStep, Reply } from '../lesson.ts';
import { findReply } from '../tutor/replies.ts';
import type { PlayOptions } from './play.ts';
import { StepCopy } from './step-copy.ts';

/** An example that needs more virtual milliseconds than this must end with its own `wait`. */
const replyLimitMs = 15_000;
/** A goal that a mistake meets by accident gets this long to turn green. */
const tickMs = 2000;

function findFailure(copy: StepCopy, { id, when }: Reply): string | undefined {
  const needsCheck = when.some(({ word }) => word === 'unmet');
  const isDue = () => needsCheck && ['wanted', 'due'].includes(copy.state.trial);
  copy.pass(replyLimitMs, () => copy.reply === id || copy.state.done || isDue());
  if (copy.reply !== id) copy.check();

  const { reply } = copy;
  if (!copy.isUntouched) copy.pass(tickMs, () => copy.state.done);
  if (copy.state.done) return 'solves the step';
  if (reply === id) return undefined;

  const output = copy.page.watched?.turns.at(-1)?.output.trim().slice(-200);
  return `gets ${reply === undefined ? 'no reply' : `the reply "${reply}"`}. Output: ${output}`;
}

function* tryExamples(lesson: Lesson, step: LessonStep, start: TimedRun): Iterable<string> {
  const newCopy = () => new StepCopy(lesson, lesson.steps.indexOf(step), start);
  let copy: StepCopy | undefined;
  for (const { do: actions, reply } of step.wrong) {
    if (reply === undefined) continue;

    // Each copy costs a replay, and many mistakes change nothing.
    if (copy?.isUntouched !== true) copy = newCopy();
    copy.act(actions);

    const failure = findFailure(copy, reply);
    if (failure !== undefined) yield `${step.id}: the mistake "${reply.id}" ${failure}`;
  }

  for (const [at, actions] of copy === undefined ? [] : step.also.entries()) {
    const other = newCopy();
    other.act(actions);
    other.check();
    if (!other.state.done) yield `${step.id}: also[${at}] doesn't solve the step`;
    for (const id of other.replies) yield `${step.id}: also[${at}] gets the reply "${id}"`;
  }
}

/**
 * Pass `hooks` to `play`. Afterward, `failures` says what went wrong. Watching the solution is free,
 * but most examples cost a replay.
 */
export function watchReplies(lesson: Lesson, playsExamples: boolean) {
  const failures = new Set<string>();
  let before: readonly SceneRecord[] = [];
  const hooks: PlayOptions = {
    onStepStart(step, page) {
      before = [...page.records()];
      if (!playsExamples) return;

      for (const each of tryExamples(lesson, step, { run: page.run, atMs: page.nowMs }))
        failures.add(each);
    },
    onFrame(state, turns, view) {
      const reply = findReply({ state, turns, view, before });
      if (reply) failures.add(`${state.step.id}: the solution gets the reply "${reply.id}"`);
    },
  };

  return { hooks, failures };
}
