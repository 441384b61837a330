// Runs compound commands: groups, subshells, function definitions, if, for, while, case, `[[ ]]`
// and `(( ))`.
import type { ExitCode } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { ExitShell, LoopControl, ReturnFrom } from './control.ts';
import { matchPattern } from './glob.ts';
import { mayLeave } from './guessed-steps.ts';
import { spin } from './limits.ts';
import type { Streams } from './streams.ts';
import type { Command, List } from './syntax.ts';
import { holds } from './conditional.ts';
import type { Shell } from './shell-api.ts';

export function* runCompound(
  shell: Shell,
  command: Exclude<Command, { type: 'simple' }>,
  streams: Streams,
): Task<ExitCode> {
  switch (command.type) {
    case 'group':
      return yield* shell.runList(command.body, streams);
    case 'subshell': {
      const child = shell.subshell();
      try {
        return yield* shell.inForeground(
          () => child.interrupt(),
          child.live(child.runList(command.body, streams)),
        );
      } catch (error) {
        if (error instanceof ExitShell || error instanceof ReturnFrom) return error.code;
        throw error;
      }
    }
    case 'function':
      shell.functions.set(command.name, command.body);
      return 0;
    case 'if':
      for (const branch of command.branches)
        if (yield* shell.condition(branch.condition, streams))
          return yield* shell.runList(branch.body, streams);
      return command.otherwise === undefined ? 0 : yield* shell.runList(command.otherwise, streams);
    case 'condition':
      return (yield* holds(shell, command.condition, streams)) ? 0 : 1;
    case 'arithmetic':
      return (yield* shell.expansion.arithmetic(command.expression, streams)) === 0 ? 1 : 0;
    case 'count':
      return yield* runCount(shell, command, streams);
    case 'for':
      return yield* runFor(shell, command, streams);
    case 'while':
      return yield* runWhile(shell, command, streams);
    case 'case':
      return yield* runCase(shell, command, streams);
  }
}

/** 128 + SIGINT. */
const interruptedCode = 130;

function* runFor(
  shell: Shell,
  command: Extract<Command, { type: 'for' }>,
  streams: Streams,
): Task<ExitCode> {
  const values =
    command.words === undefined
      ? [...shell.args]
      : yield* shell.expansion.words(command.words, streams);
  let code = 0;
  for (const value of values) {
    if (shell.interrupted) return interruptedCode;
    shell.setVariable(command.name, value);

    const step = yield* loopBody(shell, command.body, streams);
    code = shell.lastCode;
    if (step === 'break') break;
  }

  return code;
}

function* runCount(
  shell: Shell,
  { expressions, body }: Extract<Command, { type: 'count' }>,
  streams: Streams,
): Task<ExitCode> {
  const [start = '', test = '', step = ''] = expressions;
  const compute = (expression: string) =>
    shell.expansion.arithmetic(expression.trim() || '1', streams);
  shell.lastCode = 0;
  for (yield* compute(start); (yield* compute(test)) !== 0; yield* compute(step)) {
    if (shell.interrupted) return interruptedCode;
    if ((yield* loopBody(shell, body, streams)) === 'break') break;
    yield* spin(shell.host);
  }

  return shell.lastCode;
}

function* runWhile(
  shell: Shell,
  command: Extract<Command, { type: 'while' }>,
  streams: Streams,
): Task<ExitCode> {
  let code = 0;
  for (;;) {
    if (shell.interrupted) return interruptedCode;

    const branches = shell.guesses?.branches;
    if ((yield* shell.condition(command.condition, streams)) === command.until) break;
    // Stop after a guess. A loop that waits for something we can't know would never end.
    if (shell.guesses?.branches !== branches) break;

    const before = shell.host.clock.nowMs();
    const step = yield* loopBody(shell, command.body, streams);
    code = shell.lastCode;
    if (step === 'break') break;
    // A loop that never waits would block the simulation, so each iteration takes a millisecond.
    if (shell.host.clock.nowMs() === before) yield* spin(shell.host);
  }

  return code;
}

function* runCase(
  shell: Shell,
  command: Extract<Command, { type: 'case' }>,
  streams: Streams,
): Task<ExitCode> {
  const subject = yield* shell.expansion.text(command.word, streams);
  if (shell.guesses?.isStepGuessed === true) shell.guesses.chooseBranch();
  for (const branch of command.branches) {
    for (const pattern of branch.patterns) {
      if (matchPattern(yield* shell.expansion.text(pattern, streams), subject))
        return yield* shell.runList(branch.body, streams);
    }
  }

  return 0;
}

function* loopBody(shell: Shell, body: List, streams: Streams): Task<'break' | 'next'> {
  const branches = shell.guesses?.branches;
  // Leave the loop if a guess skipped a possible exit, because it would do so in every iteration.
  const next = () => (shell.guesses?.branches !== branches && mayLeave(body) ? 'break' : 'next');
  try {
    yield* shell.runList(body, streams);
    return next();
  } catch (error) {
    if (!(error instanceof LoopControl)) throw error;
    if (error.levels > 1) {
      error.levels--;
      throw error;
    }

    return error.kind === 'break' ? 'break' : next();
  }
}
