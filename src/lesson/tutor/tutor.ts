// The tutor for one step. After each command it gathers evidence for the rules in `rules.ts`. To
// find out whether waiting or the solution would still meet the goals, it tries both on a copy of
// the run (decision 500).
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import type { Problem } from '#scene/diagnosis/problem.ts';
import { isPrintedBy, type GoalMemory } from '#scene/goals/tracker.ts';
import type { Rehearsed, Trial, TrialOutcome, LearnerCommand } from '#session/protocol.ts';
import type { TimedRun } from '../actions.ts';
import { graceMs, longestWaitMs, longWaitMs } from '../help.ts';
import type { LessonView, StepState } from '../lesson-checker.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { nowYou } from '../staging.ts';
import { isTried, trialOf, verdictOf } from '../trial.ts';
import { describeSurplus, describeWords, findDifference } from './differences.ts';
import { describePart, readFailure, vocabularyOf } from './failures.ts';
import { faultOf, isSimilarFault, type FaultContext } from './faults.ts';
import { findManagedTarget, subjectOf } from './misconceptions.ts';
import { findOverlap } from './overlap.ts';
import {
  followPath,
  isHarmless,
  lineOf,
  movesOf,
  type SolutionCommand,
  type Progress,
} from './path.ts';
import { noAdvice, visibleText, type Advice, type Remark } from './remark.ts';
import { findRemark, ruleTexts as texts, type Evidence, type Review } from './rules.ts';
import { suggestChange } from './suggestion.ts';
import { commandsOf, compareWords, mentions, normalize } from './words.ts';

/** A step and its run, at the time when the tutor evaluates them. */
export interface Situation {
  readonly state: StepState;
  readonly turns: readonly LearnerCommand[];
  readonly memory: GoalMemory;
  readonly now: TimedRun;
}

export interface TutorDependencies {
  readonly view: LessonView;
  trial(trial: Trial, then: (outcome: TrialOutcome | undefined) => void): void;
  /** Called when a rehearsal finishes, since `advice` may have changed. */
  onNews(): void;
}

interface Result extends Rehearsed {
  readonly openGoals: readonly string[];
  readonly open: NonNullable<Review['open']>;
}

/** Yields each trial that it needs. */
type Rehearsing<T> = Generator<Trial, T, TrialOutcome>;

/** The solution is rehearsed in its own terminal, since the learner's may be in use. */
const rehearsalTerminal = 9;
/** A command that has run for this long may be waiting for the cluster. */
const slowCommandMs = 2000;

export class Tutor {
  advice = noAdvice;
  /** The learner has changed something differently from the solution, now or earlier. */
  hasDeviated: boolean;
  private readonly hadDeviated: boolean;
  /** The step has inputs from before a reload, which have no turns. */
  private readonly isResumed: boolean;
  private readonly lesson: Lesson;
  private readonly step: LessonStep;
  private readonly start: TimedRun;
  private readonly dependencies: TutorDependencies;
  private readonly moves: readonly SolutionCommand[];
  private readonly wanted: readonly string[];
  private readonly visible: string;
  private readonly faults: FaultContext;
  /** The result of running the solution from the step's start. */
  private reference: Result | undefined;
  private review: Review = { key: '' };
  private isRehearsing = false;
  private isPrepared = false;
  private path:
    | { readonly turns: readonly LearnerCommand[]; readonly progress: Progress }
    | undefined;
  private lastRemark: { readonly key: string; readonly remark: Remark | undefined } | undefined;

  /**
   * Call this at the start of the step, when the machines that the solution refers to can be
   * resolved.
   */
  constructor(
    lesson: Lesson,
    step: LessonStep,
    start: TimedRun,
    hasDeviated: boolean,
    dependencies: TutorDependencies,
  ) {
    this.lesson = lesson;
    this.step = step;
    this.start = start;
    this.hasDeviated = hasDeviated;
    this.hadDeviated = hasDeviated;
    this.isResumed = dependencies.view.inputs > start.run.inputs.length;
    this.dependencies = dependencies;
    this.moves = movesOf(lesson, step, dependencies.view, start.run.seed);
    this.wanted = this.moves.flatMap(({ command }) => lineOf(command) ?? []);
    this.visible = visibleText(lesson, step);
    this.faults = {
      wanted: this.moves.flatMap(({ command }) => faultOf(command) ?? []),
      selector: step.solution
        .flatMap((action) => ('machine' in action ? action.machine : []))
        .find((machine) => machine.startsWith('@')),
      before: [...dependencies.view.records()],
      visible: this.visible,
    };
  }

  /** The step was already impossible when it started, so restarting it wouldn't help. */
  get wasUnsolvableAtStart(): boolean {
    return (this.reference?.openGoals.length ?? 0) > 0;
  }

  /**
   * Rehearses the solution before any mistake is made, so that a remark needs only one more
   * rehearsal. Call it while the learner reads.
   */
  prepare(): void {
    const isNeeded = this.lesson.task === undefined && this.wanted.length > 0;
    if (!isNeeded || this.isPrepared || this.isRehearsing) return;
    this.isPrepared = true;
    this.drive(this.review, this.rehearseSolution());
  }

  /** Updates `advice`. Call it after every frame; it starts a rehearsal only after a change. */
  update(situation: Situation): void {
    const { state, turns } = situation;
    if (this.path?.turns !== turns) this.path = { turns, progress: followPath(this.moves, turns) };

    const { progress } = this.path;
    this.hasDeviated ||= progress.deviations.length > 0 || progress.hasSkipped;
    if (state.checks.length === 0) this.advice = noAdvice;
    else if (state.done) this.advice = { ...noAdvice, remark: this.remarkOnResult(progress) };
    // In a task, only a failed command gets a remark. Anything more would be a hint.
    else if (this.lesson.task !== undefined)
      this.advice = { ...noAdvice, remark: this.remarkOnLastTurn(situation, progress) };
    else {
      this.updateReview(situation, progress);
      this.advice = this.advise(situation, progress);
    }
  }

  // ------------------------------------------------------------ what to say

  private advise(situation: Situation, progress: Progress): Advice {
    const { review, step } = this;
    const { difference, unreachable = [] } = review;
    const broken = step.checks.filter(
      ({ never }, at) => never && situation.state.checks[at]?.state === 'red',
    );
    const spoiltIds = broken.length > 0 ? broken.map(({ id }) => id) : unreachable;
    const deadEnd =
      (broken.length > 0 && 'lost') || (unreachable.length > 0 && 'blocked') || undefined;
    const { state, turns } = situation;
    const remark = findRemark({
      turns,
      progress,
      review,
      view: this.dependencies.view,
      lastCommand: this.remarkOnLastTurn(situation, progress),
      ...this.sortProblems(),
      solutionChanges: this.reference?.changes ?? [],
      file: this.file,
      printedGoal: turns.slice(-1).some((turn) => this.printsGoal(turn)),
      isDeadEnd: deadEnd !== undefined,
      // A step with other goals is checked automatically.
      hasChecked:
        state.trial === 'made' &&
        step.checks.every((each) => each.never || isTried(this.lesson, each)),
      isUnaided: step.id === nowYou,
      isReadOnlyStep: awaitsText(state) && this.reference?.changes.length === 0,
      wanted: this.wanted,
      solution: this.moves.flatMap(({ command }) => command ?? []),
      faults: this.faults,
      visible: this.visible,
      readFailure: (turn) => this.readFailure(turn, turns),
    });
    const culprit = progress.deviations.at(-1) ?? progress.last;
    const mayUndo =
      deadEnd !== undefined ||
      (difference?.isCertain === true && remark?.sentence === difference.sentence);
    const surplus = difference?.surplus && describeSurplus(difference.surplus);
    const hasTooMany = (id: string) => {
      const now = situation.state.checks.find((check) => check.id === id)?.now;
      return (
        now?.kind === 'count' && difference?.surplus?.every((name) => now.names?.includes(name))
      );
    };

    const next = lineOf(progress.remaining[0]?.command);
    return {
      remark,
      nextLine: next !== undefined && this.visible.includes(next) ? next : undefined,
      shouldWait: deadEnd === undefined && review.shouldWait === true,
      deadEnd,
      undoCount:
        mayUndo && culprit !== undefined && !this.wasUnsolvableAtStart
          ? situation.now.run.inputs.length - culprit.input
          : 0,
      brokenGoals: Object.fromEntries(
        spoiltIds.map((id) => [id, hasTooMany(id) === true ? surplus : undefined]),
      ),
    };
  }

  /** The learner's own solution can meet the goals and still deserve a warning. */
  private remarkOnResult({ deviations }: Progress): Remark | undefined {
    if (deviations.length === 0) return undefined;

    const last = deviations.at(-1);
    const managed = last && findManagedTarget(last, this.reference?.changes ?? []);
    if (managed?.sentence.key === 'tutor.managed') return managed;
    return findOverlap(this.dependencies.view, this.start.atMs);
  }

  /**
   * The remark that needs no rehearsal. It's computed once, against the cluster's state at that
   * time.
   */
  private remarkOnLastTurn(situation: Situation, progress: Progress): Remark | undefined {
    const turn = situation.turns.at(-1);
    if (turn === undefined || turn.isRunning) return undefined;

    const key = `${turn.id} ${turn.atMs}`;
    if (this.lastRemark?.key !== key)
      this.lastRemark = { key, remark: this.readTurn(turn, situation, progress) };
    return this.lastRemark.remark;
  }

  private readTurn(
    turn: LearnerCommand,
    { state, turns }: Situation,
    progress: Progress,
  ): Remark | undefined {
    const { lesson, step, wanted } = this;
    const line = lineOf(turn.command);
    if (line === undefined || line.trim() === '') return undefined;

    const name = this.dependencies.view.findUnsaved?.(line);
    if (name !== undefined && turn.manifest !== undefined && !('file' in turn.command))
      return { sentence: texts.unsaved({ name }) };

    const awaited = step.checks.filter(({ body }) => 'texts' in body);
    if (this.printsGoal(turn)) return undefined;

    const isWanted = commandsOf(line).every((each) =>
      wanted.some((one) => normalize(one) === normalize(each)),
    );
    // Some commands in a solution are meant to fail. The review determines whether this one was.
    if (isWanted && awaited.length > 0 && !progress.hasSkipped && progress.deviations.length === 0)
      return undefined;

    const failure = this.readFailure(turn, turns);
    const isEarly = isWanted && lesson.task === undefined && lineOf(progress.early) === line.trim();
    // A deviation may have done the missing move in another way, such as in the editor.
    const hasSkipped = isEarly && progress.remaining.length > 0 && progress.deviations.length === 0;
    if (failure !== undefined && hasSkipped)
      return { ...failure, detail: failure.detail ?? texts.skipped() };
    if (failure !== undefined || isWanted || lesson.task !== undefined) return failure;
    // When the learner is investigating unaided, a read-only command that finds nothing is normal.
    if (!isHarmless(turn) || !awaitsText(state) || step.id === nowYou) return undefined;

    const words = compareWords(line, wanted);
    const isOnlyReading = progress.remaining.length === 1 && wanted.length === 1;
    return (
      (words && describeWords(words, this.visible)) ??
      describePart(line, { wanted, visible: this.visible }) ??
      (isOnlyReading && turn.exitCode === 0 ? { sentence: texts.otherReading() } : undefined)
    );
  }

  private printsGoal({ command, output }: LearnerCommand): boolean {
    return this.step.checks.some(({ body }) => isPrintedBy(body, lineOf(command) ?? '', output));
  }

  private readFailure(turn: LearnerCommand, turns: readonly LearnerCommand[]): Remark | undefined {
    const { lesson, wanted, visible, dependencies } = this;
    const vocabulary = vocabularyOf([...wanted, ...Object.entries(lesson.files).flat()]);
    const records = () => dependencies.view.records();
    const printed = turns.map(({ output }) => output).join('');
    return readFailure(turn, { wanted, visible, vocabulary, printed, records });
  }

  /** What the diagnosis finds now. A problem is new if it occurs neither before nor after the solution. */
  private sortProblems(): Pick<Evidence, 'newProblems' | 'oldProblems'> {
    const known = this.reference?.problems;
    if (known === undefined) return { newProblems: [], oldProblems: [] };

    const isKnown = ({ rule, object }: Problem) =>
      known.some((each) => each.rule === rule && each.object === object);
    const problems = (this.dependencies.view.problems ?? []).filter(
      ({ level }) => level !== 'note',
    );
    // The last step hides the diagnosis at first, but a learner whose fix has failed needs it.
    const mayRepeat = this.step.staging.showsProblems || this.step.id === nowYou;
    return {
      newProblems: problems.filter((problem) => !isKnown(problem)),
      oldProblems: mayRepeat ? problems.filter(isKnown) : [],
    };
  }

  /** The manifest that the step shows, if its text asks the learner to edit or apply it. */
  private get file(): string | undefined {
    const isAskedFor = /\b(edit|apply|fix the file)\b/i.test(this.visible);
    const named = /([\w/-]+\.yaml)`/.exec(this.visible)?.[1] ?? this.step.staging.manifest?.file;
    return isAskedFor &&
      this.step.id !== nowYou &&
      this.wanted.some((line) => line.includes(' apply '))
      ? named
      : undefined;
  }

  // ------------------------------------------------------------ rehearsals

  private updateReview(situation: Situation, progress: Progress): void {
    const { last, remaining, waitMs } = progress;
    const { state, now } = situation;
    const sinceMs = now.atMs - (last?.atMs ?? this.start.atMs);
    const isRunning = last?.isRunning === true;
    const isOver = remaining.length === 0 && !isRunning;
    const hasSettled = state.trial !== 'wanted' && sinceMs > this.settleTimeoutMs;
    const isOverdue = isOver && hasSettled;
    const hasFailed =
      (last?.exitCode ?? 0) !== 0 || (isOver && last !== undefined && awaitsText(state));
    // `npm run lessons` has tested the solution, so a learner who follows it needs no rehearsal. If
    // they deviated in an earlier step, one rehearsal of the solution confirms that it still works.
    const isVerified = !this.hadDeviated || this.reference?.openGoals.length === 0;
    const isOnPath = progress.deviations.length === 0 && !progress.hasSkipped && !this.isResumed;
    if (isVerified && isOnPath && !isOverdue && !hasFailed) {
      this.review = {
        key: '',
        shouldWait: waitMs >= longWaitMs && (isOver || isRunning || sinceMs < waitMs),
      };

      return;
    }

    // A program such as ssh or an editor takes more input while it runs. A mistake that was fixable
    // just after a command may not be once the cluster has settled.
    const key = JSON.stringify([
      last?.id,
      last?.atMs,
      isRunning && now.run.inputs.length,
      hasSettled && !isRunning,
    ]);
    if (key === this.review.key) return;
    this.review = { key: '' };
    if (this.isRehearsing || (isRunning && sinceMs < slowCommandMs)) return;

    const review = { key };
    this.review = review;
    this.drive(review, this.rehearse(review, situation, progress));
  }

  /** The solution meets the goals within this much virtual time after its last command. */
  private get settleTimeoutMs(): number {
    return longestWaitMs(this.step) + graceMs(this.step);
  }

  /** Runs a review's trials in sequence, until the learner changes something again. */
  private drive(review: Review, work: Rehearsing<unknown>, outcome?: TrialOutcome): void {
    const next = outcome === undefined ? work.next() : work.next(outcome);
    if (next.done === true || this.review !== review) return;
    this.isRehearsing = true;
    this.dependencies.trial(next.value, (result) => {
      this.isRehearsing = false;
      if (result !== undefined) this.drive(review, work, result);
      this.dependencies.onNews();
    });
  }

  private *rehearse(review: Review, situation: Situation, progress: Progress): Rehearsing<void> {
    const { state, turns, memory, now } = situation;
    const { last, remaining } = progress;
    const isRunning = last?.isRunning === true;
    const hasActed = now.run.inputs.length > this.start.run.inputs.length;
    let waited: Result | undefined;
    if (hasActed || remaining.length === 0) {
      // A finished command prints nothing more, so don't wait. The copy still shows what changed.
      const waitMs = awaitsText(state) && !isRunning ? 0 : this.settleTimeoutMs;
      waited = yield* this.play(now, memory, [{ command: undefined, waitMs }]);
      review.shouldWait = waited.openGoals.length === 0;
      // Another program may be an editor that the learner is still working in.
      if (review.shouldWait || (isRunning && progress.deviations.includes(last))) return;
    }

    const grace = { command: undefined, waitMs: graceMs(this.step) };
    const reference = yield* this.rehearseSolution();
    review.waitingFails = true;
    if (waited === undefined) {
      review.unreachable = reference.openGoals;
      return;
    }

    review.changes = waited.changesBefore;
    review.open = waited.open;

    const comparison = {
      mine: waited.changesBefore,
      theirs: reference.changes,
      typed: turns.map(textOf).join('\n'),
      latest: progress.deviations.slice(-1).map(textOf).join(''),
      printed: progress.deviations.at(-1)?.output ?? '',
      solution: [...this.wanted, ...this.manifests].join('\n'),
      visible: this.visible,
    };
    review.difference = findDifference(comparison);
    review.missingChange = suggestChange(comparison);

    // Don't repeat a fault that the learner has already caused.
    const lines = this.moves.filter(
      (move) => lineOf(move.command) !== undefined || remaining.includes(move),
    );
    const waitMs = this.settleTimeoutMs;
    let { openGoals } = yield* this.play(now, memory, [...lines, { ...grace, waitMs }], true);
    if (openGoals.length > 0 && remaining.length > 0 && remaining.length < lines.length)
      ({ openGoals } = yield* this.play(now, memory, [...remaining, grace]));

    // The learner may have made one of the solution's objects already under another name, or
    // caused one of its faults on another machine.
    const faults = progress.deviations.flatMap(({ command }) => faultOf(command) ?? []);
    const made = progress.deviations.map(({ command }) => subjectOf(lineOf(command) ?? ''));
    const rest = remaining.filter(({ command }) => {
      const fault = faultOf(command);
      const at = faults.findIndex((own) => fault && isSimilarFault(own, fault, this.faults.before));
      if (at >= 0) return faults.splice(at, 1).length === 0;

      const subject = subjectOf(lineOf(command) ?? '');
      return !subject.includes(' create ') || !made.includes(subject);
    });

    if (openGoals.length > 0 && rest.length > 0 && rest.length < remaining.length) {
      const result = yield* this.play(now, memory, [...rest, { ...grace, waitMs }]);
      if (result.openGoals.length === 0) openGoals = [];
    }

    // The solution may only need the cluster to settle, such as for a deleted pod's replacement.
    if (openGoals.length > 0) {
      const settled = [{ ...grace, waitMs }, ...lines, { ...grace, waitMs }];
      const result = yield* this.play(now, memory, settled, true);
      if (result.openGoals.length === 0) openGoals = [];
    }

    review.unreachable = openGoals;
  }

  private *rehearseSolution(): Rehearsing<Result> {
    const grace = { command: undefined, waitMs: graceMs(this.step) };
    return (this.reference ??= yield* this.play(this.start, undefined, [...this.moves, grace]));
  }

  /** The contents of the files that the solution refers to. */
  private get manifests(): readonly string[] {
    const lines = this.wanted.join('\n');
    return Object.entries(this.lesson.files).flatMap(([name, text]) =>
      mentions(lines, name.replace(/^_/, '')) ? text : [],
    );
  }

  /** Performs the moves on a copy of the run, and evaluates the step there. */
  private *play(
    from: TimedRun,
    memory: GoalMemory | undefined,
    moves: readonly SolutionCommand[],
    restoresFiles = false,
  ): Rehearsing<Result> {
    const { lesson, step } = this;
    const inputs = [...from.run.inputs];
    let atMs = from.atMs + 1;
    for (const { command, waitMs } of moves) {
      if (command !== undefined) inputs.push({ atMs, command: inOwnTerminal(command) });
      atMs += waitMs;
    }

    const run: Run = { ...from.run, inputs };
    const goals = step.checks.filter((check) => !isTried(lesson, check));
    const watch = { key: step.id, goals, pauses: false, memory };
    const outcome = yield {
      ...trialOf(step, run, this.start.atMs, atMs),
      rehearsal: { watch, fromMs: from.atMs, restoresFiles },
    };
    const rehearsed = outcome.rehearsed as Rehearsed;
    const verdict = verdictOf(lesson, step, outcome);
    const watched = new Map(rehearsed.memory.tracked);
    const isMet = (id: string) => verdict[id]?.met ?? watched.get(id)?.state === 'green';
    const unmet = step.checks.filter(({ id }) => !isMet(id));
    const open = {
      goals: unmet.map((goal) => ({
        ...goal,
        now: (verdict[goal.id] ?? watched.get(goal.id))?.now,
      })),
      view: { records: () => outcome.records },
    };

    return { ...rehearsed, openGoals: unmet.map(({ id }) => id), open };
  }
}

const inOwnTerminal = (command: Command): Command =>
  command.do === 'run' ? { ...command, terminal: rehearsalTerminal } : command;

/** Whether a goal is still waiting for terminal output, and nothing else blocks it. */
function awaitsText({ step, checks }: StepState): boolean {
  return step.checks.some(
    (check, at) =>
      'texts' in check.body && check.while === undefined && checks[at]?.state === 'red',
  );
}

/** Everything that the learner has written in a turn. */
function textOf({ command, manifest = '' }: LearnerCommand): string {
  if (command.do === 'edit') return command.text ?? '';
  return `${lineOf(command) ?? ''}\n${manifest}`;
}
