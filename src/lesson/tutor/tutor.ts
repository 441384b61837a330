// The tutor of one step. After each command it compares what has happened with what the step wants.
// It does not guess whether waiting or the solution would still meet the goals: it tries both on a
// copy of the run (decision 781).
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import { defineTexts } from '#actions/text.ts';
import type { Problem } from '#scene/diagnosis/problem.ts';
import { isPrintedBy, type GoalMemory } from '#scene/goals/tracker.ts';
import type { Rehearsed, Trial, TrialOutcome, LearnerCommand } from '#session/protocol.ts';
import type { TimedRun } from '../actions.ts';
import { graceMs, longestWaitMs, longWaitMs } from '../help.ts';
import type { LessonView, StepState } from '../judge.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { actionsBetween } from '../on-call.ts';
import { nowYou } from '../staging.ts';
import { isTried, trialOf, verdictOf } from '../trial.ts';
import { describeSurplus, describeWords, findDifference, type Difference } from './differences.ts';
import { describePart, readFailure, vocabularyOf } from './failures.ts';
import {
  followPath,
  isHarmless,
  lineOf,
  movesOf,
  splitCommand,
  type SolutionCommand,
  type Progress,
} from './path.ts';
import { noAdvice, visibleText, type Advice, type Remark } from './remark.ts';
import { commandsOf, compareWords, mentions, normalize } from './words.ts';

const texts = defineTexts('tutor', {
  unsaved: {
    en: 'The command read the saved `{{name}}`, without your latest changes.',
    ko: '명령이 읽은 것은 저장된 `{{name}}` 파일이에요. 방금 고친 내용은 아직 저장되지 않았어요.',
  },
  unapplied: {
    en: '`{{name}}` is saved, but the cluster does not know that yet.',
    ko: '`{{name}}` 파일은 저장됐지만 클러스터는 아직 몰라요.',
  },
  apply: {
    en: '`kubectl apply -f` sends a file to it.',
    ko: '파일은 `kubectl apply -f` 명령으로 보내요.',
  },
  unchanged: {
    en: 'Nothing changed: the cluster already has what the file says.',
    ko: '바뀐 것이 없어요. 파일의 내용이 클러스터에 있는 것과 같아요.',
  },
  otherReading: {
    en: 'That worked, but it does not show what this step asks for.',
    ko: '명령은 잘 실행됐지만, 이 단계에서 찾는 내용은 나오지 않아요.',
  },
  skipped: {
    en: 'That is a right command, but something must happen before it.',
    ko: '맞는 명령이지만, 그보다 먼저 해야 할 일이 있어요.',
  },
  again: {
    en: '`{{line}}` is right, but it came too early. Run it again.',
    ko: '맞는 명령이지만 너무 일렀어요. 지금 다시 실행하세요: `{{line}}`',
  },
  ran: { en: 'You ran `{{line}}`.', ko: '이 명령을 실행했어요: `{{line}}`' },
});

/** A step and its run, at the moment when the tutor looks. */
export interface Situation {
  readonly state: StepState;
  readonly turns: readonly LearnerCommand[];
  readonly memory: GoalMemory;
  readonly now: TimedRun;
}

export interface TutorDependencies {
  readonly view: LessonView;
  trial(trial: Trial, then: (outcome: TrialOutcome | undefined) => void): void;
  /** Called when a rehearsal has ended, so that `advice` may have changed. */
  onNews(): void;
}

/** What the rehearsals have found since the learner's last change. It fills up as they end. */
interface Review {
  readonly key: string;
  shouldWait?: boolean;
  /** Waiting does not meet the goals. */
  waitingFails?: boolean;
  difference?: Difference | undefined;
  /** The ids of the goals that the solution no longer meets. */
  unreachable?: readonly string[];
}

interface Result extends Rehearsed {
  readonly openGoals: readonly string[];
}

/** Yields each trial that it needs. */
type Rehearsing<T> = Generator<Trial, T, TrialOutcome>;

/** The solution is rehearsed in a terminal of its own, since the learner's may be in use. */
const rehearsalTerminal = 9;
/** A command that has run for this long may be waiting for the cluster. */
const slowCommandMs = 2000;

export class Tutor {
  advice = noAdvice;
  /** The learner has changed something in another way than the solution, now or earlier. */
  hasDeviated: boolean;
  private readonly hadDeviated: boolean;
  /** The step has inputs from before a reload, of which there are no turns. */
  private readonly isResumed: boolean;
  private readonly lesson: Lesson;
  private readonly step: LessonStep;
  private readonly start: TimedRun;
  private readonly dependencies: TutorDependencies;
  private readonly moves: readonly SolutionCommand[];
  private readonly wanted: readonly string[];
  private readonly visible: string;
  /** What the solution does from the step's start. */
  private reference: Result | undefined;
  private review: Review = { key: '' };
  private isRehearsing = false;
  private isPrepared = false;
  private path:
    | { readonly turns: readonly LearnerCommand[]; readonly progress: Progress }
    | undefined;
  private lastRemark: { readonly key: string; readonly remark: Remark | undefined } | undefined;

  /** Call it at the step's start, when the machines that the solution names can be looked up. */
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
  }

  /** The step was already impossible when it began, so starting it again would not help. */
  get wasUnsolvableAtStart(): boolean {
    return (this.reference?.openGoals.length ?? 0) > 0;
  }

  /**
   * Rehearses the solution ahead of any mistake, so that a remark needs only one more rehearsal.
   * Call it while the learner reads.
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
    if (state.done || state.checks.length === 0) this.advice = noAdvice;
    // In a task only a failed command gets a remark. Anything more would be a hint.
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
    const onTurn = this.remarkOnLastTurn(situation, progress);
    const unapplied =
      review.waitingFails === true ? remarkOnSaving(situation, progress) : undefined;
    const onWork =
      review.waitingFails === true ? this.remarkOnWork(situation, progress) : undefined;
    const isLastMove = progress.last === situation.turns.at(-1);
    const culprit = progress.deviations.at(-1) ?? progress.last;
    const mayUndo =
      deadEnd !== undefined || (onTurn === undefined && difference?.isCertain === true);
    const surplus = difference?.surplus && describeSurplus(difference.surplus);
    const hasTooMany = (id: string) => {
      const now = situation.state.checks.find((check) => check.id === id)?.now;
      return (
        now?.kind === 'count' && difference?.surplus?.every((name) => now.names?.includes(name))
      );
    };
    return {
      remark:
        (isLastMove ? (unapplied ?? onTurn) : (onTurn ?? unapplied)) ??
        onWork ??
        (deadEnd && quote(progress.deviations.at(-1))),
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

  /** The remark that needs no rehearsal. It is made once, against the cluster of that moment. */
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
    if (awaited.some(({ body }) => isPrintedBy(body, line, turn.output))) return undefined;
    const isWanted = commandsOf(line).every((each) =>
      wanted.some((one) => normalize(one) === normalize(each)),
    );
    // Some lines of a solution are meant to fail. The review finds out whether this one was.
    if (isWanted && awaited.length > 0 && !progress.hasSkipped && progress.deviations.length === 0)
      return undefined;
    const failure = this.readFailure(turn, turns);
    const isEarly = isWanted && lesson.task === undefined && lineOf(progress.early) === line.trim();
    if (failure !== undefined && isEarly && progress.remaining.length > 0)
      return { ...failure, detail: failure.detail ?? texts.skipped() };
    if (failure !== undefined || isWanted || lesson.task !== undefined) return failure;
    // Where the learner searches alone, a reading that finds nothing is part of the work.
    if (!isHarmless(turn) || !awaitsText(state) || step.id === nowYou) return undefined;
    const words = compareWords(line, wanted);
    const isOnlyReading = progress.remaining.length === 1 && wanted.length === 1;
    return (
      (words && describeWords(words, this.visible)) ??
      describePart(line, { wanted, visible: this.visible }) ??
      (isOnlyReading && turn.exitCode === 0 ? { sentence: texts.otherReading() } : undefined)
    );
  }

  private readFailure(turn: LearnerCommand, turns: readonly LearnerCommand[]): Remark | undefined {
    const { lesson, wanted, visible, dependencies } = this;
    const vocabulary = vocabularyOf([...wanted, ...Object.entries(lesson.files).flat()]);
    const records = () => dependencies.view.records();
    const printed = turns.map(({ output }) => output).join('');
    return readFailure(turn, { wanted, visible, vocabulary, printed, records });
  }

  /** The remark on work that waiting will not complete. Undefined if it is only unfinished. */
  private remarkOnWork({ state, turns }: Situation, progress: Progress): Remark | undefined {
    const { difference, unreachable } = this.review;
    const { last, remaining, deviations } = progress;
    const cause = this.findNewProblem()?.sentence;
    if (difference?.isCertain === true) return difference;
    if (last === undefined) return cause && { sentence: cause };
    if (last.exitCode === 0 && /^(\S+ unchanged\n)+$/.test(last.output))
      return { sentence: texts.unchanged() };
    const near = commandsOf(lineOf(last.command) ?? '').flatMap(
      (each) => compareWords(each, this.wanted) ?? [],
    );
    const words =
      near[0] && deviations.includes(last) ? describeWords(near[0], this.visible) : undefined;
    if (words?.isCertain === true) return words;
    const { wanted, visible } = this;
    const part = describePart(lineOf(last.command) ?? '', { wanted, visible });
    if (part !== undefined) return part;
    // A beginner knows which button they pressed, but perhaps not the parts that a diagnosis names.
    const fault = last.command.do === 'run' ? undefined : this.describeFault(deviations);
    if (cause !== undefined) return fault ?? { sentence: cause };
    // Until the learner has done as much as the solution, another value may be part of another way.
    const done = turns
      .filter((turn) => !isHarmless(turn))
      .flatMap(({ command }) => splitCommand(command));
    const isComplete =
      deviations.length > 0 && (done.length >= this.moves.length || remaining.length <= 1);
    if (isComplete || (unreachable?.length ?? 0) > 0) {
      const found = difference ?? words ?? this.describeFault(deviations);
      if (found !== undefined) return found;
    }
    if (deviations.length > 0) {
      const isReading = isComplete && awaitsText(state) && this.reference?.changes.length === 0;
      return isReading && last.exitCode === 0 ? { sentence: texts.otherReading() } : undefined;
    }
    if (progress.hasSkipped && remaining.length > 0) return { sentence: texts.skipped() };
    if (unreachable === undefined || remaining.length > 0) return undefined;
    if (unreachable.length > 0) return this.readFailure(last, turns);
    const line = lineOf(progress.early ?? last.command);
    return line === undefined ? undefined : { sentence: texts.again({ line: firstLine(line) }) };
  }

  /** The last press of a button in the timeline's words, such as "You powered off w2." */
  private describeFault(deviations: readonly LearnerCommand[]): Remark | undefined {
    const atMs = deviations.findLast(({ command }) => command.do !== 'run')?.atMs;
    if (atMs === undefined) return undefined;
    const [moment] = actionsBetween(this.dependencies.view.moments, atMs, atMs);
    return moment && { sentence: moment.sentence };
  }

  /** What the diagnosis finds now, and finds neither before nor after the solution. */
  private findNewProblem(): Problem | undefined {
    const known = this.reference?.problems;
    const isKnown = ({ rule, object }: Problem) =>
      known?.some((each) => each.rule === rule && each.object === object);
    if (known === undefined) return undefined;
    return this.dependencies.view.problems?.find(
      (problem) => problem.level !== 'note' && !isKnown(problem),
    );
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
    // `npm run lessons` has proven the solution, so whoever follows it needs no rehearsal.
    // After another way in an earlier step, one rehearsal of it restores that trust.
    const isProven = !this.hadDeviated || this.reference?.openGoals.length === 0;
    const isOnPath = progress.deviations.length === 0 && !progress.hasSkipped && !this.isResumed;
    if (isProven && isOnPath && !isOverdue && !hasFailed) {
      this.review = {
        key: '',
        shouldWait: waitMs >= longWaitMs && (isOver || isRunning || sinceMs < waitMs),
      };
      return;
    }
    // A program such as ssh or an editor takes further input while it runs. What could be mended
    // just after a command may be past mending once the cluster has settled.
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

  /** Runs the trials of a review one after the other, until the learner changes something again. */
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
      // A finished command prints nothing more, so do not wait. The copy still tells what changed.
      const waitMs = awaitsText(state) && !isRunning ? 0 : this.settleTimeoutMs;
      waited = yield* this.play(now, memory, [{ command: undefined, waitMs }]);
      review.shouldWait = waited.openGoals.length === 0;
      // Another program may be an editor, in which the learner is still at work.
      if (review.shouldWait || (isRunning && progress.deviations.includes(last))) return;
    }
    const grace = { command: undefined, waitMs: graceMs(this.step) };
    const reference = yield* this.rehearseSolution();
    review.waitingFails = true;
    if (waited === undefined) {
      review.unreachable = reference.openGoals;
      return;
    }
    review.difference = findDifference({
      mine: waited.changesBefore,
      theirs: reference.changes,
      typed: turns.map(textOf).join('\n'),
      latest: progress.deviations.slice(-1).map(textOf).join(''),
      solution: [...this.wanted, ...this.manifests].join('\n'),
      visible: this.visible,
    });
    // A fault that the learner has caused already must not be caused twice.
    const lines = this.moves.filter(
      (move) => lineOf(move.command) !== undefined || remaining.includes(move),
    );
    const waitMs = this.settleTimeoutMs;
    let { openGoals } = yield* this.play(now, memory, [...lines, { ...grace, waitMs }], true);
    if (openGoals.length > 0 && remaining.length > 0 && remaining.length < lines.length)
      ({ openGoals } = yield* this.play(now, memory, [...remaining, grace]));
    review.unreachable = openGoals;
  }

  private *rehearseSolution(): Rehearsing<Result> {
    const grace = { command: undefined, waitMs: graceMs(this.step) };
    return (this.reference ??= yield* this.play(this.start, undefined, [...this.moves, grace]));
  }

  /** The texts of the files that the solution names. */
  private get manifests(): readonly string[] {
    const lines = this.wanted.join('\n');
    return Object.entries(this.lesson.files).flatMap(([name, text]) =>
      mentions(lines, name.replace(/^_/, '')) ? text : [],
    );
  }

  /** Makes the moves on a copy of the run, and judges the step there. */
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
    return { ...rehearsed, openGoals: step.checks.map(({ id }) => id).filter((id) => !isMet(id)) };
  }
}

const inOwnTerminal = (command: Command): Command =>
  command.do === 'run' ? { ...command, terminal: rehearsalTerminal } : command;

/** Whether a goal still waits for a text in the terminal, and nothing else holds it back. */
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

const firstLine = (text: string): string => text.replace(/\n[^]*/, ' …');

/** When nothing better is known about a dead end: the command that Undo would take back. */
function quote(turn: LearnerCommand | undefined): Remark | undefined {
  const line = lineOf(turn?.command);
  return line === undefined ? undefined : { sentence: texts.ran({ line: firstLine(line) }) };
}

/**
 * The learner's last change is a manifest that is only saved. That also explains why a command of
 * the solution fails after it.
 */
function remarkOnSaving({ turns }: Situation, { deviations }: Progress): Remark | undefined {
  const saving = deviations.at(-1);
  const name = saving && savedManifest(saving);
  if (saving === undefined || name === undefined) return undefined;
  const later = turns.slice(turns.indexOf(saving) + 1);
  if (later.some(({ command }) => lineOf(command)?.includes(name))) return undefined;
  return { sentence: texts.unapplied({ name }), detail: texts.apply() };
}

/** The manifest that a turn has written to the disk, and has not applied. */
function savedManifest({ command, exitCode }: LearnerCommand): string | undefined {
  if (command.do === 'save') return command.files.find(({ name }) => name.endsWith('.yaml'))?.name;
  const line = exitCode === 0 ? (commandsOf(lineOf(command) ?? '').at(-1) ?? '') : '';
  return /^(?:sed -i .*|vim?|nano) (\S+\.yaml)$/.exec(line)?.[1];
}
