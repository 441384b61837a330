// A copy of a lesson's cluster at the start of one step, on which a test can make a mistake. It has
// no tutor, so nothing is rehearsed.
import type { SceneRecord } from '#scene/record/records.ts';
import { commandOf, type TimedRun } from '../actions.ts';
import { LessonChecker, type StepState } from '../lesson-checker.ts';
import type { Action, Lesson } from '../lesson.ts';
import { trialOf, verdictOf } from '../trial.ts';
import { isHarmless, type SolutionCommand } from '../tutor/path.ts';
import { findReply } from '../tutor/replies.ts';
import { HeadlessPage } from './headless-page.ts';

/** How long a command may run, in virtual milliseconds. */
const commandLimitMs = 70_000;

export class StepCopy {
  readonly page = new HeadlessPage();
  state: StepState;
  /** The id of the reply that the card shows now. */
  reply: string | undefined;
  /** The ids of all replies that it has shown. */
  readonly replies = new Set<string>();
  private readonly checker: LessonChecker;
  private readonly before: readonly SceneRecord[];

  constructor(lesson: Lesson, step: number, { run, atMs }: TimedRun) {
    const { page } = this;
    page.start(run, atMs);
    this.before = [...page.records()];
    this.checker = new LessonChecker(lesson, { step, answers: {} });
    page.control({ control: 'watch', watch: this.checker.begin(page) });
    this.state = this.checker.update(page) as StepState;
  }

  /** Whether the copy is still as good as a new one. */
  get isUntouched(): boolean {
    const { step, checks, verdict } = this.state;
    const hasTick = step.checks.some(
      ({ never, hold }, at) => !never && !hold && checks[at]?.state === 'green',
    );

    return !hasTick && verdict === undefined && this.checker.turns.every(isHarmless);
  }

  act(actions: readonly Action[]): void {
    const { page, checker } = this;
    for (const action of actions) {
      const command = commandOf(action, checker.lesson, page, page.run.seed);
      this.perform({ command, waitMs: action.do === 'wait' ? action.ms : 0 });
    }
  }

  /** Lets a command finish, and then waits, unless the step's goals are met first. */
  perform({ command, waitMs }: SolutionCommand): void {
    const { page, checker } = this;
    if (command !== undefined) {
      const previous = checker.turns.at(-1)?.id;
      page.command(command);
      this.pass(commandLimitMs, () => {
        const turn = checker.turns.at(-1);
        return turn?.id !== previous && turn?.isRunning === false;
      });
    }

    this.pass(waitMs, () => this.state.done || this.state.trial === 'due');
  }

  pass(ms: number, isOver: () => boolean): void {
    this.page.pass(ms, isOver, () => this.look());
  }

  /** Presses Check, if the step is ready for that. */
  check(): void {
    const { page, checker } = this;
    const { step, trial } = this.state;
    if (trial !== 'wanted' && trial !== 'due') return;

    const outcome = page.try(trialOf(step, page.run, checker.stepStartedMs, page.nowMs));
    checker.accept(verdictOf(checker.lesson, step, outcome), page.inputs);
    this.look();
  }

  private look(): void {
    const { page: view, checker, before } = this;
    this.state = checker.update(view) as StepState;
    this.reply = findReply({ state: this.state, turns: checker.turns, view, before })?.id;
    if (this.reply !== undefined) this.replies.add(this.reply);
  }
}
