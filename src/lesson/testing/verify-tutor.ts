// Tests the tutor: makes mistakes in a lesson, records the tutor's remarks, and then checks them
// against the learner's own cluster, where it also follows every fix that the tutor suggests.
import { home } from '#actions/home.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { SavedStep } from '../attempt.ts';
import { patienceMs } from '../help.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { isHarmless, lineOf, movesOf, type SolutionCommand } from '../tutor/path.ts';
import { settleTimeoutMs } from '../tutor/rehearsal.ts';
import { noAdvice, type Advice, type Fix, type Remark } from '../tutor/remark.ts';
import { escapeRegExp } from '../tutor/words.ts';
import { createDice } from '../variants.ts';
import { Learner } from './learner.ts';
import { makeMistakes, surroundingsOf, type Mistake, type Surroundings } from './mistakes.ts';

export interface Finding {
  readonly step: string;
  /** Undefined for a correct solution. */
  readonly mistake: Mistake | undefined;
  readonly advice: Advice;
  /** harmless: the goals were met anyway. */
  readonly result: 'answered' | 'missed' | 'harmless';
  /** The tutor's false claims, and the dead ends that it failed to report. */
  readonly errors: readonly string[];
}

/** These parameters quote the learner. */
const quotes = ['word', 'value', 'label'];
/** These sentences quote what is missing instead. */
const namesMissing = /needs|leftOut|fixed|invalid|wrongShape/;

class Attempt {
  readonly learner: Learner;
  readonly step: LessonStep;
  /** The moves that were made. */
  readonly made: SolutionCommand[] = [];

  constructor(learner: Learner, step: LessonStep) {
    this.learner = learner;
    this.step = step;
  }

  get advice(): Advice {
    return this.learner.machine.state.advice;
  }

  private get isOver(): boolean {
    const { done, trial } = this.learner.machine.state.step ?? {};
    return done === true || trial === 'made';
  }

  /** Stops as soon as `shouldStop` returns true. */
  play(moves: readonly SolutionCommand[], shouldStop: () => boolean): void {
    const { learner } = this;
    for (const move of moves) {
      if (move.command !== undefined) learner.perform(move.command, Math.max(30_000, move.waitMs));
      this.made.push(move);
      learner.pass(move.waitMs, () => shouldStop() || (this.isOver && move === moves.at(-1)));
      if (shouldStop()) return;
    }
  }

  /** Waits as long as a skip would, and presses Check. Returns whether the step is done. */
  finish(waitMs = this.advice.waitMs ?? settleTimeoutMs(this.step)): boolean {
    const { learner } = this;
    learner.pass(waitMs, () => this.isOver);
    if (learner.machine.state.step?.trial === 'wanted') learner.machine.check();
    return learner.machine.state.step?.done === true;
  }
}

/** Applying a file requests whatever it contains, so its text counts as typed. */
function findMisquotes({ sentence }: Remark, { made, learner }: Attempt): readonly string[] {
  const manifests = learner.page.watched?.turns.map(({ manifest }) => manifest);
  // A program's error may spell out a relative path.
  const typed = JSON.stringify([made, manifests, home]);
  const quoted = namesMissing.test(sentence.key)
    ? []
    : quotes.flatMap((name) => sentence.params[name] ?? []);
  const parts = quoted.flatMap((value) => String(value).split(/[^\w-]+/));
  return parts.filter((part) => !typed.includes(part)).map((part) => `nobody typed "${part}"`);
}

function tryMistake(
  learner: Learner,
  step: LessonStep,
  solution: readonly SolutionCommand[],
  mistake: Mistake,
  { files }: Surroundings,
): Finding {
  const attempt = new Attempt(learner, step);
  const hasSpoken = () => (attempt.advice.reply ?? attempt.advice.remark) !== undefined;
  attempt.play(mistake.moves, hasSpoken);

  const { advice } = attempt;
  const { remark, deadEnd, shouldWait } = advice;
  const errors = remark === undefined ? [] : [...findMisquotes(remark, attempt)];
  const finding = { step: step.id, mistake, advice, errors };
  const result = hasSpoken() ? 'answered' : 'missed';

  const turns = learner.page.watched?.turns ?? [];
  if (result === 'answered' && deadEnd === undefined && turns.every(isHarmless))
    return { ...finding, result };
  if (attempt.finish()) {
    const hasFailed = turns.some(({ exitCode = 0 }) => exitCode !== 0);
    if (deadEnd !== undefined || (remark !== undefined && !hasFailed))
      errors.push('it blamed work that met the goals');
    return { ...finding, result: 'harmless' };
  }

  if (shouldWait) errors.push('waiting did not help');

  const isSaidLost = attempt.advice.deadEnd !== undefined;
  // The learner rewrites the files and types the solution. A fault isn't injected twice.
  const saved = Object.entries(files).map(([name, text]) => ({ name, text }));
  if (saved.length > 0) learner.send({ do: 'save', machine: 'laptop', files: saved });

  const again = solution.filter(
    (move) => lineOf(move.command) !== undefined || !attempt.made.includes(move),
  );
  attempt.play(again, () => false);

  const isWon = attempt.finish(patienceMs(learner.machine.lesson, step));
  if (isWon && isSaidLost) errors.push('the solution still worked');
  if (!isWon && !isSaidLost) errors.push('it did not say that the solution no longer works');
  return { ...finding, result };
}

/** The line that a learner would type. It comes from the sentence, since that's all they see. */
function lineToType({ sentence, line }: Fix, typed: string): string {
  const { word, meant, line: quoted } = sentence.params;
  if (sentence.key === 'tutor.fix.deleteFirst') return `${quoted} && ${typed}`;
  if (sentence.key === 'tutor.fix.replace') {
    const argument = new RegExp(`(?<!\\S)${escapeRegExp(String(word))}(?!\\S)`);
    return typed.replace(argument, () => String(meant));
  }

  // An edit has no command to quote, and a here-document is too long for it.
  return typeof quoted === 'string' && !line.includes('\n') ? quoted : line;
}

/** Makes the mistake, and follows the tutor's fix on the learner's own cluster. */
function findFailingFix(learner: Learner, step: LessonStep, mistake: Mistake): readonly string[] {
  const attempt = new Attempt(learner, step);
  attempt.play(mistake.moves, () => attempt.advice.remark !== undefined);

  const { fix } = attempt.advice;
  if (fix === undefined) return ['the same mistake got no fix the second time'];

  const lastTurn = () => learner.page.watched?.turns.at(-1);
  const countMet = () =>
    learner.machine.state.step?.checks.filter(({ state }) => state === 'green').length ?? 0;
  const metBefore = countMet();
  const line = lineToType(fix, lineOf(lastTurn()?.command) ?? '');
  learner.perform(
    { do: 'run', machine: 'laptop', line, ...definedFields({ file: fix.file }) },
    settleTimeoutMs(step),
  );

  const succeeded = lastTurn()?.exitCode === 0;
  if (succeeded && fix.needs === 'success') return [];
  if (attempt.finish() || (succeeded && countMet() > metBefore)) return [];
  return [`its fix didn't help: ${line}`];
}

/** Rewords the commands so that the tutor doesn't recognize them and has to rehearse. */
function disguise(moves: readonly SolutionCommand[]): readonly SolutionCommand[] {
  return moves.map((move) => {
    const { command } = move;
    if (command?.do !== 'run') return move;
    return {
      ...move,
      command: { ...command, line: command.line.replace(/^kubectl /, 'command kubectl ') },
    };
  });
}

const isCritical = ({ reply, remark, deadEnd, detour }: Advice): boolean =>
  (reply ?? remark ?? deadEnd ?? detour) !== undefined;

function trySolution(
  learner: Learner,
  step: LessonStep,
  moves: readonly SolutionCommand[],
): Finding {
  const attempt = new Attempt(learner, step);
  let advice = noAdvice;
  const listen = () => {
    if (isCritical(attempt.advice)) ({ advice } = attempt);
    return false;
  };

  attempt.play(moves, listen);

  const errors = attempt.finish() ? [] : ['the solution did not work'];
  if (isCritical(advice)) errors.push('it spoke about a solution');
  return { step: step.id, mistake: undefined, advice, result: 'harmless', errors };
}

/**
 * Plays the lesson. In each step, it makes about `percent` of the possible mistakes, one at a time,
 * and then solves the step. The same percentage of steps is solved with disguised commands.
 */
export function* verifyTutor(lesson: Lesson, seed: number, percent: number): Iterable<Finding> {
  const roll = createDice(
    seed + ([...lesson.id].reduce((sum, letter) => sum * 7 + letter.charCodeAt(0), 0) % 9973),
  );
  const learner = new Learner(lesson);
  const { machine, page } = learner;
  machine.open();
  for (const step of lesson.steps) {
    learner.awaitStep();
    if (step.ask === undefined && step.checks.length > 0) {
      const start = learner.saved as SavedStep;
      const moves = movesOf(lesson, step, page, page.run.seed);
      const around = surroundingsOf(page, roll);
      for (const mistake of makeMistakes(moves, around).filter(() => roll(100) < percent)) {
        const finding = tryMistake(learner, step, moves, mistake, around);
        if (finding.advice.fix === undefined) yield finding;
        else {
          machine.resume(start);
          yield {
            ...finding,
            errors: [...finding.errors, ...findFailingFix(learner, step, mistake)],
          };
        }

        const isUntouched = page.watched?.turns.every(isHarmless) === true && moves.length === 1;
        if (!isUntouched || machine.state.step?.done === true) machine.resume(start);
      }

      yield trySolution(learner, step, roll(100) < percent ? disguise(moves) : moves);
    }

    if (!learner.solveStep()) return;
    machine.nextStep();
  }
}
