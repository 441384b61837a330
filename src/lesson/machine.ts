// Takes one learner through one lesson: starts its cluster, judges each step, helps, and says what
// to save. It knows no page and no clock. Its owner reports what happens, and does what it asks
// through `Surroundings`. No action on the cluster ends a lesson.
import type { Command } from '#actions/command.ts';
import type { PresetName, RecordedInput, Run } from '#actions/run.ts';
import type { Control, Trial, TrialOutcome } from '#session/protocol.ts';
import { commandOf, setupRun, withSetupAt, type TimedRun } from './actions.ts';
import {
  atRest,
  runOf,
  type Attempt,
  type AttemptState,
  type SavedStep,
  type StepWork,
} from './attempt.ts';
import { countDueHints, isOwnStep, longestWaitMs, mayNeedHint, speedOfWait } from './help.ts';
import { LessonRun, type LessonView, type Place, type StepState } from './judge.ts';
import type { Action, Lesson, LessonStep } from './lesson.ts';
import { measure } from './measure.ts';
import { findDeadEnds, findObstacles, unwantedObstacles, type Obstacle } from './obstacles.ts';
import { actionsBetween, mayChange, OutageLog } from './on-call.ts';
import { trialOf, verdictOf } from './trial.ts';

export interface Surroundings {
  readonly view: LessonView;
  /** A run without inputs, and the moment at which its cluster is up. */
  emptyRun(preset: PresetName, seed: number): TimedRun;
  /** Replays a run. The owner calls `restarted` when it is shown. */
  start(timed: TimedRun): void;
  control(control: Control): void;
  /** Calls back with the command's virtual time, or without one if it was refused. */
  command(command: Command, then: (atMs?: number) => void): void;
  trial(trial: Trial, then: (outcome: TrialOutcome | undefined) => void): void;
  realMs(): number;
  /** Whether a terminal is running a command. */
  isBusy(): boolean;
  /** Whether the learner would rather not watch a wait. */
  isImpatient(): boolean;
  onChange(change: Partial<AttemptState>): void;
  onStep(step: LessonStep): void;
  onSave(saved: SavedStep): void;
  onFinish(attempt: Attempt): void;
}

/** A wait of this length is worth skipping. */
const longWaitMs = 15_000;
/** One skip in an incident, where waiting loses requests. */
const incidentSkipMs = 30_000;
/**
 * The page sees fewer frames than the gate, so a solution gets this much more virtual time before
 * it counts as failed.
 */
const graceMs = 20_000;
const prepareSpeed = 30;
const firstPlace: Place = { step: 0, answers: {} };

/** What belongs to the present step, and is dropped with it. */
interface Present {
  readonly judge: LessonRun;
  readonly step: LessonStep;
  /** The step's beginning, to come back to. */
  readonly start: TimedRun;
  readonly beganRealMs: number;
  readonly obstaclesAtStart: readonly Obstacle[];
  readonly outage: OutageLog;
  /** Tells whether anything has changed since the last save. */
  savedSummary: string;
  /** The wait that passes quickly now. */
  wait:
    | {
        readonly fromMs: number;
        readonly untilMs: number;
        readonly then: () => void;
        speed: number;
      }
    | undefined;
}

export class LessonMachine {
  readonly lesson: Lesson;
  private readonly around: Surroundings;
  private readonly view: LessonView;
  private shown: AttemptState;
  private present: Present | undefined;
  /** The run that is on its way. */
  private awaited: { readonly run: Run; readonly then: () => void } | undefined;
  /** Waits for `setup.until`. */
  private prepared: LessonRun | undefined;
  /** The shown run, with every input so far. */
  private run: Run | undefined;
  /** Counts restarts, so that the verdict on a run that was undone is dropped. */
  private restarts = 0;
  /** Going back to the start of this step would not help, or has not helped. */
  private needsRebuild = false;

  constructor(lesson: Lesson, attempt: Attempt, around: Surroundings) {
    this.lesson = lesson;
    this.around = around;
    this.view = around.view;
    this.shown = {
      ...atRest,
      attempt,
      phase: 'preparing',
      stepStartedMs: 0,
      rebuildsTo: undefined,
    };
    around.onChange(this.shown);
  }

  get state(): AttemptState {
    return this.shown;
  }

  // ------------------------------------------------------------ into a lesson, and out of it

  /** The solutions of the steps before `place` really run, and quickly. */
  open(place = firstPlace): void {
    this.needsRebuild = false;
    this.change({ rebuildsTo: place.step > 0 ? place.step : undefined });
    this.load(this.setupAt(0), 0, () => {
      this.prepared = new LessonRun(this.lesson, { ...place, step: 0 });
      this.around.control({ control: 'speed', speed: prepareSpeed });
      this.look();
    });
  }

  /**
   * Goes on where the lesson was left. Rebuilds the cluster if there is no run, or if the step has
   * moved.
   */
  resume(saved: SavedStep): void {
    const { place, run, atMs = 0, work } = saved;
    const step = this.lesson.steps.findIndex(({ id }) => id === saved.stepId);
    const left = runOf(saved);
    this.change({ attempt: saved.attempt });
    if (step !== place.step || run === undefined || left === undefined)
      return this.open({ ...place, step: Math.max(0, step) });
    this.load(left, step, () =>
      this.beginStep(new LessonRun(this.lesson, place), work && { start: { run, atMs }, work }),
    );
  }

  /** Shows the lesson's end on a run that is over; without one, on the untouched setup. */
  review(timed = this.setupAt(0)): void {
    const stepStartedMs = this.setupAt(0).atMs;
    this.load(timed, 0, () => this.change({ phase: 'finished', stepStartedMs }));
  }

  /**
   * Puts the cluster back to the start of this step: as the learner had it, or else as the earlier
   * solutions leave it.
   */
  restartStep(): void {
    if (this.present === undefined) return;
    const { judge, start } = this.present;
    if (this.shown.isStuck || this.needsRebuild) return this.open(judge.place);
    this.needsRebuild = true;
    this.goTo(judge.place, start);
  }

  /** Saves the present moment. The machine does nothing after this. */
  stop(): void {
    if (this.present !== undefined && this.shown.hasActed && !this.shown.isElsewhere)
      this.save(this.present);
    this.rest();
  }

  private rest(): void {
    if (this.present?.wait !== undefined) this.around.control({ control: 'speed', speed: 1 });
    this.present = undefined;
    this.awaited = undefined;
    this.prepared = undefined;
  }

  private setupAt(stepIndex: number): TimedRun {
    const lesson = withSetupAt(this.lesson, stepIndex);
    const { run, atMs } = this.around.emptyRun(
      lesson.setup.cluster,
      this.shown.attempt.seed ?? lesson.setup.seed,
    );
    return setupRun(lesson, run, atMs);
  }

  private load(timed: TimedRun, stepIndex: number, then: () => void): void {
    this.rest();
    this.change({ phase: 'preparing', ...atRest, stepIndex });
    this.awaited = { run: timed.run, then };
    this.around.start(timed);
  }

  private goTo(place: Place, start: TimedRun): void {
    this.load(start, place.step, () => this.beginStep(new LessonRun(this.lesson, place)));
  }

  // ------------------------------------------------------------ what happens to the cluster

  /**
   * Another run is shown: the awaited one, or one after an Undo or the learner's change of cluster.
   */
  restarted(run: Run): void {
    const { awaited, present } = this;
    this.run = run;
    this.restarts++;
    if (awaited !== undefined && isSameCluster(run, awaited.run)) {
      this.awaited = undefined;
      awaited.then();
    } else if (present !== undefined) {
      present.judge.forgetRun(this.view);
      this.change({
        isElsewhere: !beginsWith(run, present.start.run),
        stepStartedMs: Math.min(this.view.nowMs, present.judge.stepStartedMs),
      });
    }
  }

  accepted(input: RecordedInput): void {
    this.run &&= { ...this.run, inputs: [...this.run.inputs, input] };
    this.look();
  }

  /** Call after every frame. */
  look(): void {
    const { prepared, present, shown: before } = this;
    const { until } = this.lesson.setup;
    if (prepared !== undefined && (until === undefined || measure(until, this.view).met))
      return this.beginStep(prepared);
    // The learner may look at the time before the step.
    if (present === undefined || before.isElsewhere || this.view.nowMs < before.stepStartedMs)
      return;
    const state = present.judge.look(this.view);
    if (state === undefined) return;
    const { clues } = this.lesson.incident ?? {};
    if (clues !== undefined && before.stepIndex === 0)
      present.outage.look(this.view, present.judge.hasShown(clues, this.view, this.view.inspected));
    if (!isSameStep(state, before.step))
      this.change({ step: state, guess: present.judge.guess(state.done) });
    if (state.done && before.step?.done !== true) this.succeed(present, before.step === undefined);
    this.survey(present, state);
    const summary = JSON.stringify([
      this.run?.inputs.length,
      state.answered,
      state.checks.map((each) => each.state),
      this.shown.attempt,
    ]);
    if (summary !== present.savedSummary) this.save(present);
    present.savedSummary = summary;
    this.hurryOn(present, state);
    if (this.present === present && this.shown.step?.trial === 'due' && !this.shown.isShowing)
      this.check();
  }

  private succeed({ step, judge, outage }: Present, isResumed: boolean): void {
    if (step.pause) this.around.control({ control: 'pause' });
    // In slow motion the run is a little ahead of the moment that is shown.
    if (step.pause && step.speed !== undefined)
      this.around.control({ control: 'seek', toMs: this.view.nowMs });
    const isOutage = this.lesson.incident !== undefined && this.shown.stepIndex === 0;
    // After a reload the outage may have been solved already.
    if (isOutage && (!isResumed || this.shown.attempt.milestones === undefined))
      this.note({
        milestones: outage.milestones(this.view, judge.stepStartedMs, judge.metSinceMs),
      });
  }

  /** Finds what is in the learner's way, and whether they only have to wait. */
  private survey({ step, start, obstaclesAtStart }: Present, state: StepState): void {
    const { lesson, view, shown } = this;
    const staged = withSetupAt(lesson, shown.stepIndex);
    // In an incident or a task any means is allowed.
    const isFree = (lesson.incident ?? lesson.task) !== undefined;
    const inTheWay = isFree
      ? []
      : unwantedObstacles(staged, shown.stepIndex, obstaclesAtStart, findObstacles(staged, view));
    const obstacles =
      state.done || lesson.task !== undefined ? [] : [...inTheWay, ...findDeadEnds(state, view)];
    if (JSON.stringify(obstacles) !== JSON.stringify(shown.obstacles)) this.change({ obstacles });
    const hasActed = view.inputs > start.run.inputs.length;
    const changedMs = actionsBetween(view.moments, shown.stepStartedMs, Infinity).findLast(
      mayChange,
    )?.atMs;
    const hasChanged = hasActed && (this.around.isBusy() || changedMs !== undefined);
    const isWaiting = hasChanged || step.solution.every((action) => action.do === 'wait');
    const canSkip =
      !isOver(state) && obstacles.length === 0 && isWaiting && longestWaitMs(step) >= longWaitMs;
    const isOverdue =
      canSkip &&
      !isFree &&
      !this.around.isBusy() &&
      view.nowMs - (changedMs ?? Infinity) > longestWaitMs(step);
    if (canSkip !== shown.canSkip || hasActed !== shown.hasActed || isOverdue !== shown.isOverdue)
      this.change({ canSkip, hasActed, isOverdue });
  }

  private save({ judge, step, start, obstaclesAtStart }: Present): void {
    if (this.shown.rebuildsTo !== undefined) return;
    const inputs = this.run?.inputs.slice(start.run.inputs.length) ?? [];
    const work = { inputs, atMs: this.endMs, memory: judge.memory, obstaclesAtStart };
    this.around.onSave({
      ...start,
      place: judge.place,
      stepId: step.id,
      attempt: this.shown.attempt,
      work,
    });
  }

  /** The picture may lag behind the last input. */
  private get endMs(): number {
    return Math.max(this.view.nowMs, this.run?.inputs.at(-1)?.atMs ?? 0);
  }

  // ------------------------------------------------------------ from step to step

  private beginStep(
    judge: LessonRun,
    resumed?: { readonly start: TimedRun; readonly work: StepWork },
  ): void {
    const { step, place } = judge;
    if (step === undefined || this.run === undefined) return;
    this.rest();
    const staged = withSetupAt(this.lesson, place.step);
    const obstaclesAtStart = resumed?.work.obstaclesAtStart ?? findObstacles(staged, this.view);
    this.needsRebuild ||=
      unwantedObstacles(staged, place.step, obstaclesAtStart, obstaclesAtStart).length > 0;
    if (resumed !== undefined) judge.resume(resumed.work.memory, this.view);
    const rebuildsTo =
      place.step < (this.shown.rebuildsTo ?? 0) ? this.shown.rebuildsTo : undefined;
    const stepStartedMs = resumed?.work.memory.startedMs ?? this.view.nowMs;
    this.change({ ...atRest, phase: 'running', stepIndex: place.step, stepStartedMs, rebuildsTo });
    this.around.onStep(step);
    this.around.control({ control: 'speed', speed: step.speed ?? 1 });
    this.around.control({ control: 'play' });
    const start = resumed?.start ?? { run: this.run, atMs: this.endMs };
    const beganRealMs = this.around.realMs();
    this.present = {
      judge,
      step,
      start,
      beganRealMs,
      obstaclesAtStart,
      outage: new OutageLog(),
      savedSummary: '',
      wait: undefined,
    };
    this.look();
    if (rebuildsTo === undefined) return;
    if (step.checks.length > 0) this.showMe();
    else this.nextStep();
  }

  answer(values: readonly string[]): void {
    this.present?.judge.answer(values);
    this.look();
  }

  nextStep(): void {
    if (this.present === undefined) return;
    const { judge } = this.present;
    judge.advance(this.view);
    this.needsRebuild = false;
    if (judge.step?.cluster !== undefined)
      return this.goTo(judge.place, this.setupAt(judge.place.step));
    if (judge.step !== undefined) return this.beginStep(judge);
    this.rest();
    this.around.control({ control: 'play' });
    this.change({ phase: 'finished', ...atRest });
    this.around.onFinish(this.shown.attempt);
  }

  /** Has the judge try the goals on a copy of the run. A task that passes is finished. */
  check(then?: () => void): void {
    const { present, run, restarts } = this;
    if (
      present === undefined ||
      run === undefined ||
      this.shown.isChecking ||
      this.shown.isElsewhere
    )
      return then?.();
    this.change({ isChecking: true });
    this.around.trial(trialOf(present.step, run, present.start.atMs, this.endMs), (outcome) => {
      if (this.present !== present) return;
      // Without an outcome the goals stay untried, and the judge does not try again by itself.
      const verdict = outcome === undefined ? {} : verdictOf(this.lesson, present.step, outcome);
      if (restarts === this.restarts) present.judge.accept(verdict, run.inputs.length);
      this.change({ isChecking: false });
      this.look();
      if (this.lesson.task === undefined || this.shown.step?.done !== true) return then?.();
      this.note({ verdict });
      this.nextStep();
    });
  }

  // ------------------------------------------------------------ help

  /** Call about once a second. */
  showDueHints(): void {
    const { present, shown } = this;
    if (
      present === undefined ||
      shown.isShowing ||
      shown.step === undefined ||
      !mayNeedHint(shown.step)
    )
      return;
    const actions = this.view.inputs - present.start.run.inputs.length;
    if (
      countDueHints(
        this.lesson,
        present.step,
        this.around.realMs() - present.beganRealMs,
        actions,
      ) > shown.hintsShown
    )
      this.showHint();
  }

  showHint(): void {
    this.change({ hintsShown: this.shown.hintsShown + 1 });
    this.noteHelp();
  }

  showPicture(): void {
    this.note({ sawPicture: true });
    this.look();
  }

  /** Lets time pass quickly until the goals are met, at most as long as the solution would wait. */
  skipWait(): void {
    const { present } = this;
    if (present === undefined || present.wait !== undefined) return;
    this.change({ isSkipping: true });
    const ms = this.lesson.incident === undefined ? longestWaitMs(present.step) : incidentSkipMs;
    this.hurry(present, this.view.nowMs, ms, () => this.change({ isSkipping: false }));
  }

  /**
   * Performs the step's solution, each action at its time. In a rebuild the next step follows, or
   * else the learner takes over.
   */
  showMe(): void {
    const { present } = this;
    if (present === undefined || this.shown.isShowing) return;
    present.wait = undefined;
    this.change({ isShowing: true, isSkipping: false });
    this.note({ wasShown: true });
    this.noteHelp();
    const grace: Action = { do: 'wait', ms: graceMs * Math.min(1, present.step.speed ?? 1) };
    const end = (): void => {
      const isStuck = this.shown.step?.done === false && !this.shown.isChecking;
      this.change({ isShowing: false, isStuck, ...(isStuck ? { rebuildsTo: undefined } : {}) });
      if (isStuck) this.save(present);
      else if (this.shown.rebuildsTo !== undefined) this.nextStep();
    };
    const goOn = ([action, ...rest]: readonly Action[], actedMs = 0): void => {
      if (this.present !== present) return;
      if (this.shown.step?.done === true) return end();
      if (action === undefined)
        return this.shown.step !== undefined && isOver(this.shown.step) ? this.check(end) : end();
      if (action.do === 'wait')
        this.hurry(present, Math.max(actedMs, this.view.nowMs), action.ms, () =>
          goOn(rest, actedMs),
        );
      else this.perform(action, (atMs) => goOn(rest, atMs));
    };
    goOn([...present.step.solution, grace]);
  }

  /**
   * The session refuses what the learner has done already, such as powering off a machine twice.
   */
  perform(action: Action, then: (atMs?: number) => void = () => {}): void {
    const command = commandOf(action, this.lesson, this.view, this.run?.seed ?? 0);
    if (command === undefined) then();
    else this.around.command(command, then);
  }

  private hurry(present: Present, fromMs: number, ms: number, then: () => void): void {
    present.wait = { fromMs, untilMs: fromMs + ms, then, speed: 0 };
    this.around.control({ control: 'play' });
    if (this.shown.step !== undefined) this.hurryOn(present, this.shown.step);
  }

  private hurryOn(present: Present, { done, trial }: StepState): void {
    const { wait, step } = present;
    if (wait === undefined) return;
    const isEnded = done || trial === 'due' || this.view.nowMs >= wait.untilMs;
    const isWatched = !this.around.isImpatient() && this.shown.rebuildsTo === undefined;
    const speed = isEnded
      ? (step.speed ?? 1)
      : speedOfWait(step, this.view.nowMs - wait.fromMs, isWatched);
    if (speed !== wait.speed) this.around.control({ control: 'speed', speed });
    wait.speed = speed;
    if (!isEnded) return;
    present.wait = undefined;
    wait.then();
  }

  private noteHelp(): void {
    if (this.present === undefined || !isOwnStep(this.lesson, this.present.step)) return;
    this.note({ wasHelped: true });
    this.look();
  }

  private note(change: Attempt): void {
    this.change({ attempt: { ...this.shown.attempt, ...change } });
  }

  private change(change: Partial<AttemptState>): void {
    this.shown = { ...this.shown, ...change };
    this.around.onChange(change);
  }
}

function isSameCluster(a: Run, b: Run): boolean {
  return a.preset === b.preset && a.seed === b.seed;
}

/**
 * Counting inputs is not enough: a learner could undo the setup's fault and put commands of their
 * own in its place.
 */
function beginsWith(run: Run, start: Run): boolean {
  const isKept = ({ atMs, command }: RecordedInput, at: number) =>
    run.inputs[at]?.atMs === atMs && run.inputs[at].command.do === command.do;
  return isSameCluster(run, start) && start.inputs.every(isKept);
}

function isSameStep(a: StepState, b: StepState | undefined): boolean {
  return (
    a.step === b?.step &&
    a.answered === b.answered &&
    a.trial === b.trial &&
    a.verdict === b.verdict &&
    JSON.stringify(a.checks) === JSON.stringify(b.checks)
  );
}

/** No goal is left that waiting could meet. */
function isOver({ done, trial }: StepState): boolean {
  return done || (trial !== 'none' && trial !== 'early');
}
