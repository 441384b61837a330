// Runs a simple command: assignments, and then a function, a builtin or a program.
import { usageExitCode } from '#client/options.ts';
import { FlagError } from '#client/scan-flags.ts';
import { ErrorTail } from '#images/guesses.ts';
import type { ExitCode } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { builtins } from './builtins.ts';
import { ReturnFrom } from './control.ts';
import { absolutePath } from './files.ts';
import { runProgram } from './launch.ts';
import { checkSize } from './limits.ts';
import { redirect } from './redirection.ts';
import type { Streams } from './streams.ts';
import type { Command } from './syntax.ts';
import type { Shell } from './shell-api.ts';
import type { CommandStarted } from './events.ts';

type SimpleCommand = Extract<Command, { type: 'simple' }>;

export function* runSimple(shell: Shell, command: SimpleCommand, outer: Streams): Task<ExitCode> {
  const words = yield* shell.expansion.words(command.words, outer);
  const files: string[] = [];
  const streams = yield* redirect(shell, command.redirects, outer, files);
  if (streams === undefined) return 1;

  const { guesses } = shell;
  if (guesses === undefined) return yield* runWords(shell, command, words, streams, outer);

  const errors = new ErrorTail();
  const tapped = { ...streams, err: errors.tap((text) => streams.err(text)) };
  for (const path of [...words.slice(1), ...files]) if (path.startsWith('/')) guesses.read(path);
  let code = 1;
  try {
    return (code = yield* runWords(shell, command, words, tapped, outer));
  } finally {
    guesses.readErrors(words, errors, code, (word) => absolutePath(shell.host, word, shell.cwd));
    if (guesses.isStepGuessed) for (const path of files) guesses.write(path);
  }
}

/** `${NAME:-default}` and its relatives expect an unset variable, and `$1` is an argument. */
function findUnset(shell: Shell, { words }: SimpleCommand): readonly string[] {
  return words
    .flat()
    .flatMap((part) => (part.type === 'variable' && part.operator === '' ? part.name : []))
    .filter((name) => /^[a-z]/i.test(name))
    .filter((name) => shell.get(name) === undefined && !shell.arrays.has(name));
}

function* runWords(
  shell: Shell,
  command: SimpleCommand,
  words: readonly string[],
  streams: Streams,
  outer: Streams,
): Task<ExitCode> {
  const [name, ...args] = words;
  const assigned: [string, string][] = [];
  let substituted = 0;
  for (const { name: key, value, appends, items } of command.assignments) {
    if (items !== undefined) {
      shell.arrays.set(key, [
        ...(appends ? shell.itemsOf(key) : []),
        ...(yield* shell.expansion.words(items, streams)),
      ]);
      checkSize(shell.itemsOf(key).length);
      continue;
    }

    const text =
      (appends ? (shell.get(key) ?? '') : '') + (yield* shell.expansion.text(value, streams));
    checkSize(text.length);
    if (name === undefined) shell.setVariable(key, text);
    else assigned.push([key, text]);
    if (value.some((part) => part.type === 'command')) substituted = shell.lastCode;
  }

  if (shell.os !== undefined)
    shell.host.trace.emit<CommandStarted>({
      type: 'command.started',
      words: name === undefined ? command.assignments.map((each) => `${each.name}=`) : words,
      unset: findUnset(shell, command),
    });
  if (name === undefined) return substituted;
  if (shell.options.has('x')) outer.err(`+ ${words.join(' ')}\n`);

  const body = shell.functions.get(name);
  const builtin = builtins.get(name);
  const call =
    body === undefined ? builtin?.(shell, args, streams) : callFunction(shell, body, args, streams);
  // A program gets the assignments in its environment. A function or a builtin sees them in this
  // shell, while it runs.
  const own = call === undefined ? [] : assigned;
  const before = new Map(own.map(([key]) => [key, shell.variables.get(key)]));
  const unexported = [...before.keys()].filter((key) => !shell.exported.has(key));
  for (const [key, value] of own) shell.setVariable(key, value, true);
  try {
    return yield* call ?? runProgram(shell, name, args, streams, assigned);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    streams.err(`${shell.name}: ${name}: ${error.message}\n`);
    return usageExitCode;
  } finally {
    restore(shell, before);
    for (const key of unexported) shell.exported.delete(key);
  }
}

function restore({ variables }: Shell, values: ReadonlyMap<string, string | undefined>): void {
  for (const [name, value] of values) {
    if (value === undefined) variables.delete(name);
    else variables.set(name, value);
  }
}

function* callFunction(
  shell: Shell,
  body: Command,
  args: readonly string[],
  streams: Streams,
): Task<ExitCode> {
  const caller = { args: shell.args, shadowed: shell.shadowed };
  shell.args = args;
  shell.guesses?.write('$@');
  shell.shadowed = new Map();
  try {
    return yield* shell.runCommand(body, streams);
  } catch (error) {
    if (error instanceof ReturnFrom) return error.code;
    throw error;
  } finally {
    restore(shell, shell.shadowed);
    Object.assign(shell, caller);
  }
}
