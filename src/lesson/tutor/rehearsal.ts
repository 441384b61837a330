// Performs commands on a copy of the run, and evaluates a step's goals there (decision 18).
//
// A *trial* is one job for the worker: replay a run, and report on it. A *rehearsal* is a trial that
// also performs commands and watches goals. The tutor's searches are generators (`Rehearsing`) that
// yield the trials they need, and `Rehearser` sends those to the worker one at a time.
import type { Command } from '#actions/command.ts';
import type { Records } from '#scene/judge/goals/measure.ts';
import type { GoalMemory } from '#scene/judge/goals/tracker.ts';
import type { Rehearsal, Rehearsed, Trial, TrialOutcome } from '#session/protocol.ts';
import type { TimedRun } from '../actions.ts';
import { graceMs, longestWaitMs } from '../help.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { isTried, trialOf, verdictOf } from '../trial.ts';
import type { OpenGoal } from './open-goals.ts';
import type { SolutionCommand } from './path.ts';

/** Yields each trial that it needs. */
export type Rehearsing<T> = Generator<Trial, T, TrialOutcome>;

/** The step whose goals a rehearsal evaluates. */
export interface StepInProgress {
  readonly lesson: Lesson;
  readonly step: LessonStep;
  readonly startMs: number;
  /** The progress on its goals so far. Undefined at the start of the step. */
  readonly memory?: GoalMemory | undefined;
}

export interface RehearsalResult extends Rehearsed {
  /** The ids of the goals that are unmet at the end. */
  readonly openGoals: readonly string[];
  /** Those goals with their current values, and the copy's records, for describing them. */
  readonly open: { readonly goals: readonly OpenGoal[]; readonly view: Records };
}

/** The solution is rehearsed in its own terminal, since the learner's may be in use. */
const rehearsalTerminal = 9;

const inOwnTerminal = (command: Command): Command =>
  command.do === 'run' ? { ...command, terminal: rehearsalTerminal } : command;

/** The solution meets the goals within this much virtual time after its last command. */
export const settleTimeoutMs = (step: LessonStep): number => longestWaitMs(step) + graceMs(step);

export const wait = (waitMs: number): SolutionCommand => ({ command: undefined, waitMs });

/** The run with the moves appended, at the time when the last one's wait is over. */
export function withMoves(from: TimedRun, moves: readonly SolutionCommand[]): TimedRun {
  const inputs = [...from.run.inputs];
  let atMs = from.atMs + 1;
  for (const { command, waitMs } of moves) {
    if (command !== undefined) inputs.push({ atMs, command: inOwnTerminal(command) });
    atMs += waitMs;
  }

  return { run: { ...from.run, inputs }, atMs };
}

/** Replays the run `to`, and watches the step's goals from `options.fromMs` on. */
export function* rehearse(
  { lesson, step, startMs, memory }: StepInProgress,
  to: TimedRun,
  options: Omit<Rehearsal, 'watch'>,
): Rehearsing<RehearsalResult> {
  const goals = step.checks.filter((check) => !isTried(lesson, check));
  const watch = { key: step.id, goals, pauses: false, memory };
  const outcome = yield {
    ...trialOf(step, to.run, startMs, to.atMs),
    rehearsal: { ...options, watch },
  };

  const rehearsed = outcome.rehearsed as Rehearsed;
  const verdict = verdictOf(lesson, step, outcome);
  const watched = new Map(rehearsed.memory.tracked);
  const isMet = (id: string) => verdict[id]?.met ?? watched.get(id)?.state === 'green';
  const unmet = step.checks.filter(({ id }) => !isMet(id));
  const open = {
    goals: unmet.map((goal) => ({ ...goal, now: (verdict[goal.id] ?? watched.get(goal.id))?.now })),
    view: { records: () => outcome.records },
  };

  return { ...rehearsed, openGoals: unmet.map(({ id }) => id), open };
}

export interface TrialRunner {
  trial(trial: Trial, then: (outcome: TrialOutcome | undefined) => void): void;
  /** Called when a trial finishes, since the advice may have changed. */
  onNews(): void;
}

/** Runs one trial at a time, so that a fast typist can't fill the session's queue. */
export class Rehearser {
  isBusy = false;
  private readonly runner: TrialRunner;

  constructor(runner: TrialRunner) {
    this.runner = runner;
  }

  /** Runs the work's trials in sequence, for as long as its result is still wanted. */
  run(work: Rehearsing<unknown>, isWanted: () => boolean, outcome?: TrialOutcome): void {
    const next = outcome === undefined ? work.next() : work.next(outcome);
    if (next.done === true || !isWanted()) return;

    this.isBusy = true;
    this.runner.trial(next.value, (result) => {
      this.isBusy = false;
      if (result !== undefined) this.run(work, isWanted, result);
      this.runner.onNews();
    });
  }
}
