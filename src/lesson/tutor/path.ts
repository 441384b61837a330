// Compares the learner's actions in a step with the step's solution, command by command.
import type { Command } from '#actions/command.ts';
import { sameData } from '#scene/record/diff.ts';
import type { Records } from '#scene/judge/goals/measure.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import { commandOf } from '../actions.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { isReading } from '../on-call.ts';
import { commandsOf, normalize } from './words.ts';

/** One command of a solution, and the virtual time that the solution waits after it. */
export interface SolutionCommand {
  /** Undefined for a wait at the start of the solution. */
  readonly command: Command | undefined;
  readonly waitMs: number;
}

/** How far the learner has followed the solution. */
export interface Progress {
  /** The moves that the learner hasn't made, in order. */
  readonly remaining: readonly SolutionCommand[];
  /** The learner made a move but skipped an earlier one. */
  readonly hasSkipped: boolean;
  /** The first move that was made too early. */
  readonly early: Command | undefined;
  /** The turns that aren't moves from the solution, and that may have changed something. */
  readonly deviations: readonly LearnerCommand[];
  /** The last turn that was a move or a deviation. */
  readonly last: LearnerCommand | undefined;
  /** The solution's wait after the last move that was made. */
  readonly waitMs: number;
}

export const lineOf = (command: Command | undefined): string | undefined =>
  command?.do === 'run' ? command.line : undefined;

/** Shortens a command of several lines, for quoting it in a sentence. */
export const firstLine = (text: string): string => text.replace(/\n[^]*/, ' …');

/** Splits a line at `&&` into separate commands, since a learner may type them separately. */
export function splitCommand(command: Command): readonly Command[] {
  if (command.do !== 'run') return [command];
  return commandsOf(command.line).map((line) => ({ ...command, line }));
}

/** The step's solution. `view` is used to resolve machine names such as `@etcd-leader`. */
export function movesOf(
  lesson: Lesson,
  { solution }: LessonStep,
  view: Records,
  seed: number,
): readonly SolutionCommand[] {
  const moves: SolutionCommand[] = [];
  for (const action of solution) {
    const command = commandOf(action, lesson, view, seed);
    if (command !== undefined)
      moves.push(...splitCommand(command).map((part) => ({ command: part, waitMs: 0 })));
    if (action.do !== 'wait') continue;

    const before = moves.pop();
    moves.push({ command: before?.command, waitMs: (before?.waitMs ?? 0) + action.ms });
  }

  return moves;
}

function isSameCommand(a: Command | undefined, b: Command): boolean {
  if (a?.do !== 'run' || b.do !== 'run') return sameData(a, b);

  // In a here-document the indentation matters too.
  const textOf = (line: string) => (line.includes('<<') ? line.trim() : normalize(line));
  return a.machine === b.machine && textOf(a.line) === textOf(b.line) && sameData(a.file, b.file);
}

/** kubectl and the shell reject such a command before doing anything. */
const refusedAtOnce =
  /command not found|unknown (command|flag|shorthand)|doesn't have a resource type|required flag|does not exist|error parsing|strict decoding|NotFound|already exists|is invalid|Could not resolve/;
/** How kubectl reports each object that it has written. */
export const reportsWrite = /^\S+\/\S+ \w+ed$|" deleted/m;

/** Whether a turn is known to have left the cluster and the files unchanged. */
export function isHarmless({ command, output, exitCode }: LearnerCommand): boolean {
  if (command.do !== 'run' || command.file !== undefined) return false;
  if (command.line.trim() === '' || isReading(command.line)) return true;

  const isSingle = commandsOf(command.line).length === 1 && !/[;>]/.test(command.line);
  return exitCode !== 0 && isSingle && refusedAtOnce.test(output) && !reportsWrite.test(output);
}

export function followPath(
  moves: readonly SolutionCommand[],
  turns: readonly LearnerCommand[],
): Progress {
  const open = moves.filter(({ command }) => command !== undefined);
  const deviations: LearnerCommand[] = [];
  let waitMs = open.length === 0 ? (moves[0]?.waitMs ?? 0) : 0;
  let early: Command | undefined;
  let last: LearnerCommand | undefined;
  for (const turn of turns) {
    let isStray = false;
    for (const command of splitCommand(turn.command)) {
      const at = open.findIndex((move) => isSameCommand(move.command, command));
      if (at < 0) isStray ||= !isHarmless({ ...turn, command }) || !isHarmless(turn);
      else {
        if (at > 0) early ??= command;
        waitMs = open.splice(at, 1)[0]?.waitMs ?? 0;
        last = turn;
      }
    }

    if (!isStray) continue;
    deviations.push(turn);
    last = turn;
  }

  return { remaining: open, hasSkipped: early !== undefined, early, deviations, last, waitMs };
}
