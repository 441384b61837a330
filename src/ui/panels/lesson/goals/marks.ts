// Decides which of a step's goals are checked off or crossed out.
import type { CheckState, StepState } from '#lesson/lesson-checker.ts';
import type { Goal } from '#scene/judge/goals/goal.ts';

interface Progress extends Pick<StepState, 'verdict'> {
  readonly goals: readonly Pick<Goal, 'never' | 'hold'>[];
  /** One for each goal. */
  readonly checks: readonly CheckState[];
  /** The ids of the goals that the learner's mistake broke. */
  readonly broken: readonly string[];
}

interface GoalMark {
  readonly check: CheckState;
  readonly isSpoilt: boolean;
  /** It's true for now, which doesn't earn a check mark yet. */
  readonly isKept: boolean;
  /** What is drawn and announced. Only green has a check mark. */
  readonly state: CheckState['state'];
}

export function marksOf({ goals, checks, verdict, broken }: Progress): GoalMark[] {
  const hasFailed = (id: string) => broken.includes(id) || verdict?.[id]?.met === false;
  const hasFailure = checks.some(({ id }) => hasFailed(id));
  const isOpen = checks.some(({ state }) => state !== 'green');

  return checks.map((check, index) => {
    const { id, state } = check;

    // A goal that must hold throughout is checked off only at the end. Beside a failed goal, one
    // that is merely still true would look like a second verdict.
    const { never = false, hold = false } = goals[index] ?? {};
    const isKept = state === 'green' && isOpen && (never || (hold && hasFailure));

    if (hasFailed(id)) return { check, isSpoilt: true, isKept, state: 'red' };
    return { check, isSpoilt: false, isKept, state: isKept ? 'amber' : state };
  });
}
