// Plays a lesson as a fast learner would, and reports where they got stuck or where a goal was met
// that shouldn't have been.
import type { LearnerCommand } from '#session/protocol.ts';
import { withActions, withSetupAt } from '../actions.ts';
import { settlingMs } from '../help.ts';
import { LessonChecker, type StepState } from '../lesson-checker.ts';
import type { Action, Lesson, LessonStep, StepProse } from '../lesson.ts';
import { isTried, trialOf, verdictOf, type Verdict } from '../trial.ts';
import { HeadlessPage } from './headless-page.ts';

/** Doing nothing for this long must not complete a step. */
const idleMs = 20_000;

export interface Played {
  readonly isFinished: boolean;
  /** Where it got stuck, with the unmet goals. */
  readonly stuckAt: string;
  /** Goals that were met without any action by the learner, or by a wrong solution. */
  readonly tooEasy: readonly string[];
  readonly page: HeadlessPage;
}

export interface PlayOptions {
  readonly seed?: number;
  /**
   * Before each solution, tries waiting, the wrong solutions, and the solution without its last
   * action. None may complete the step.
   */
  readonly probes?: boolean;
  /** Simulates a slow learner: this much virtual time passes before each step's first action. */
  readonly readingMs?: number;
  /** Called before a step's first action. */
  readonly onStepStart?: (step: LessonStep, page: HeadlessPage) => void;
  readonly onFrame?: (
    state: StepState,
    turns: readonly LearnerCommand[],
    page: HeadlessPage,
  ) => void;
  /** Called when a step's actions have finished. */
  readonly onStep?: (step: LessonStep, page: HeadlessPage) => void;
  readonly actionsFor?: (step: LessonStep) => readonly Action[];
}

export function play(
  lesson: Lesson,
  {
    seed = lesson.setup.seed,
    probes = false,
    readingMs = 0,
    onStepStart,
    onFrame,
    onStep,
    actionsFor = (step) => step.solution,
  }: PlayOptions = {},
): Played {
  const page = new HeadlessPage();
  const tooEasy: string[] = [];
  const stuck = (stuckAt: string): Played => ({ isFinished: false, stuckAt, tooEasy, page });
  if (!page.prepare(lesson, seed)) return stuck('setup');

  let run = new LessonChecker(lesson);
  let state: StepState | undefined;
  const look = (): void => {
    state = run.update(page);
    if (state !== undefined) onFrame?.(state, run.turns, page);
  };

  /** The verdict if the learner also performed these actions. The page's cluster is unchanged. */
  const tryWith = (step: LessonStep, actions: readonly Action[]): Verdict => {
    const { run: tried, atMs } = withActions(lesson, { run: page.run, atMs: page.nowMs }, actions);
    return verdictOf(lesson, step, page.try(trialOf(step, tried, run.stepStartedMs, atMs)));
  };

  const act = (actions: readonly Action[], limitMs = Infinity): void => {
    for (const action of actions) {
      if (action.do === 'wait')
        page.pass(
          Math.min(limitMs, action.ms),
          () => state?.done === true || state?.trial === 'due',
          look,
        );
      else page.do(action);
      look();
    }

    // The learner presses Check, unless that cannot complete the step.
    if (state?.trial !== 'wanted' && state?.trial !== 'due') return;
    run.accept(tryWith(state.step, []), page.inputs);
    look();
  };

  for (const [index, step] of lesson.steps.entries()) {
    const present = withSetupAt(lesson, index);
    if (step.cluster !== undefined) {
      page.prepare(present, seed);
      run = new LessonChecker(lesson, run.place);
    }

    onStepStart?.(step, page);
    page.control({ control: 'watch', watch: run.begin(page) });
    page.control({ control: 'play' });
    page.speed = step.speed;
    if (step.ask !== undefined) run.answer(step.ask.answer);
    look();

    const noteIfSolved = (what: string) => {
      if (state?.done === true) tooEasy.push(`${step.id}: ${what}`);
    };

    for (const [at, { id, never, hold, forMs }] of step.checks.entries()) {
      const rated = state?.checks[at]?.state;
      const isTrue = rated === 'green' || (rated === 'amber' && forMs === settlingMs);
      if (isTrue && !never && !hold) tooEasy.push(`${step.id}/${id} at the start`);
    }

    const solution = actionsFor(step);
    const lastAction = solution.findLastIndex((action) => action.do !== 'wait');
    if (step.speed === undefined) page.pass(readingMs, () => false, look);
    if (readingMs > 0 && lastAction >= 0) noteIfSolved('by waiting');
    if (probes && lastAction >= 0) {
      const maxMs = Math.max(0, ...step.checks.map(({ forMs = 0 }) => forMs));
      const clues = index === 0 ? lesson.incident?.clues : undefined;
      if (clues !== undefined)
        act([
          {
            do: 'run',
            machine: 'laptop',
            line: commandsIn(lesson.prose['en']?.steps[step.id]).join('; '),
          },
        ]);
      act(solution.slice(lastAction + 1), idleMs + maxMs);
      if (clues !== undefined && !run.hasShown(clues, page))
        return stuck(`${step.id}: no command of the hints prints a clue`);
      noteIfSolved('without any action');
      for (const wrong of step.wrong) {
        if (wrong.staysRed === undefined) continue;

        const isOnCopy = step.checks.some(
          (check) => check.id === wrong.staysRed && isTried(lesson, check),
        );
        if (!isOnCopy) act(wrong.do);

        const isGreen = () =>
          state?.checks.find((check) => check.id === wrong.staysRed)?.state === 'green';
        if (isOnCopy ? tryWith(step, wrong.do)[wrong.staysRed]?.met : isGreen())
          tooEasy.push(`${step.id}/${wrong.staysRed} by a wrong way`);
      }

      act(solution.slice(0, lastAction));
      noteIfSolved('without its last action');
      act(solution.slice(lastAction));
    } else act(solution);
    onStep?.(step, page);
    if (state?.done !== true) return stuck(`${step.id}: ${describe(state)}`);
    run.advance();
  }

  return { isFinished: run.isFinished, stuckAt: '', tooEasy, page };
}

/** The commands in a section's hints and other list texts. */
export function commandsIn(section: StepProse | undefined): readonly string[] {
  return Object.values(section?.texts ?? {})
    .flat()
    .flatMap((inline) => (inline.kind === 'run' ? [inline.line] : []));
}

function describe(state: StepState | undefined): string {
  const open = state?.checks.filter((check) => check.state !== 'green') ?? [];
  return open
    .map((check) => `${check.id} is ${check.state}, ${JSON.stringify(check.now)}`)
    .join('; ');
}
