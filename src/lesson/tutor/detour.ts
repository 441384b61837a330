// A learner can do something that is harmless in this step but breaks the next one, such as
// deleting a Service that it needs. This finds such a *detour*, so that the tutor can offer to undo
// it.
//
// It experiments on copies of the run. First it finishes this step, and plays the next step's
// solution. If that fails, it goes back to before each *deviation* (a command that isn't part of
// the solution), newest first, and plays both steps' solutions from there.
//
// Invariants: the learner's own run is never changed. A deviation is blamed only if the next step
// fails now, and works once the run is undone to just before it. In any doubt, there is no detour.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Records } from '#scene/judge/goals/measure.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import type { TimedRun } from '../actions.ts';
import { graceMs } from '../help.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { firstLine, lineOf, movesOf, type SolutionCommand } from './path.ts';
import { rehearse, wait, withMoves, type Rehearsing } from './rehearsal.ts';

const texts = defineTexts('tutor.detour', {
  command: 'After `{{line}}`, a later step may no longer work.',
  change: 'After one of your changes, a later step may no longer work.',
});

/** Each suspect costs a replay of the whole run. */
const maxSuspects = 3;

export interface Detour {
  readonly sentence: Sentence;
  /** The index of the first input to undo. */
  readonly input: number;
}

export interface DetourSearch {
  readonly lesson: Lesson;
  readonly step: LessonStep;
  readonly solution: readonly SolutionCommand[];
  readonly view: Records;
  readonly now: TimedRun;
  /** The moves that would finish the step from `now`. */
  readonly rest: readonly SolutionCommand[];
  readonly deviations: readonly LearnerCommand[];
}

/** The next step that has goals, unless the lesson switches to a new cluster before it. */
function nextStepWithGoals({ steps }: Lesson, step: LessonStep): LessonStep | undefined {
  const next = steps
    .slice(steps.indexOf(step) + 1)
    .find(({ checks, cluster }) => checks.length > 0 || cluster !== undefined);

  return next?.cluster === undefined ? next : undefined;
}

/** Yields each experiment for the worker to run, and is resumed with its outcome. */
export function* findDetour(search: DetourSearch): Rehearsing<Detour | undefined> {
  const { lesson, step, solution, view, now, rest, deviations } = search;
  const next = nextStepWithGoals(lesson, step);
  if (next === undefined || deviations.length === 0) return undefined;

  // A fault's target, such as the etcd leader, can't be known before that step starts.
  const hasPlaceholder = next.solution.some(
    (action) => 'machine' in action && action.machine.startsWith('@'),
  );
  if (hasPlaceholder) return undefined;

  const moves = [...movesOf(lesson, next, view, now.run.seed), wait(graceMs(next))];
  const nextStepWorks = function* (start: TimedRun): Rehearsing<boolean> {
    const inProgress = { lesson, step: next, startMs: start.atMs };
    const result = yield* rehearse(inProgress, withMoves(start, moves), { fromMs: start.atMs });
    return result.openGoals.length === 0;
  };

  if (yield* nextStepWorks(withMoves(now, rest))) return undefined;

  for (const { input, atMs, command } of deviations.toReversed().slice(0, maxSuspects)) {
    const undone = { run: { ...now.run, inputs: now.run.inputs.slice(0, input) }, atMs };
    const worksWithoutIt = yield* nextStepWorks(withMoves(undone, solution));
    if (!worksWithoutIt) continue;

    // The Apply button also saves the file, and the edit is then the likelier cause.
    const line = 'file' in command ? undefined : lineOf(command);
    const sentence = line === undefined ? texts.change() : texts.command({ line: firstLine(line) });
    return { sentence, input };
  }

  return undefined;
}
