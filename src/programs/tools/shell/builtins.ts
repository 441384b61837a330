// Shell builtins.
import { readOptions } from '#client/options.ts';
import type { ExitCode } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { absolutePath, isFile, isFolder, readFileText, whyUnreadable } from './files.ts';
import { ExitShell, LoopControl, ReturnFrom } from './control.ts';
import { helpText, historyText } from './help.ts';
import { kill } from './kill-builtin.ts';
import { presenceInImage, programOfImage, runProgram } from './launch.ts';
import { setOptions } from './set-builtin.ts';
import type { Streams } from './streams.ts';
import { test } from './test-builtin.ts';
import { unescape } from './escapes.ts';
import { declareVariables, exportVariables, read } from './variable-builtins.ts';
import { ulimit } from './ulimit-builtin.ts';
import type { Job, Shell } from './shell-api.ts';

export type Builtin = (shell: Shell, args: readonly string[], streams: Streams) => Task<ExitCode>;

/** A builtin that never waits. */
const plain = (
  run: (shell: Shell, args: readonly string[], streams: Streams) => ExitCode,
): Builtin =>
  function* (shell, args, streams) {
    return run(shell, args, streams);
  };

export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  [':', plain(() => 0)],
  // `complete` does nothing. Tab completion always works, even for aliases.
  ['complete', plain(() => 0)],
  ['true', plain(() => 0)],
  ['false', plain((shell) => (shell.guesses?.failOnPurpose(), 1))],
  ['cd', plain(changeFolder)],
  [
    'pwd',
    plain((shell, args, streams) => {
      streams.out(
        `${readOptions(args, 'L P').flags.has('P') ? shell.host.disk.realPath(shell.cwd) : shell.cwd}\n`,
      );

      return 0;
    }),
  ],
  ['echo', plain(echo)],
  ['test', plain((shell, args) => (test(shell, args) ? 0 : 1))],
  [
    '[',
    plain((shell, args, streams) => {
      if (args[args.length - 1] !== ']') {
        streams.err(`${shell.name}: [: missing ]\n`);
        return 2;
      }

      return test(shell, args.slice(0, -1)) ? 0 : 1;
    }),
  ],
  ['export', plain(exportVariables)],
  [
    'unset',
    plain((shell, args) => {
      for (const name of args.filter((arg) => !arg.startsWith('-'))) {
        const isVariable =
          args.includes('-v') || shell.variables.has(name) || shell.arrays.has(name);
        if (args.includes('-f') || !isVariable) shell.functions.delete(name);
        if (args.includes('-f')) continue;
        shell.variables.delete(name);
        shell.arrays.delete(name);
        shell.exported.delete(name);
      }

      return 0;
    }),
  ],
  ['readonly', plain(exportVariables)],
  ['local', plain(declareVariables)],
  ['declare', plain(declareVariables)],
  ['alias', plain(alias)],
  [
    'unalias',
    plain((shell, args, streams) => {
      let code = 0;
      for (const name of args[0] === '-a' ? [...shell.aliases.keys()] : args) {
        if (shell.aliases.delete(name)) continue;
        streams.err(`${shell.name}: unalias: ${name}: not found\n`);
        code = 1;
      }

      return code;
    }),
  ],
  ['set', plain(setOptions)],
  [
    'shift',
    plain((shell, args) => {
      const count = Number(args[0] ?? 1);
      if (count > shell.args.length) return 1;
      shell.args = shell.args.slice(count);
      return 0;
    }),
  ],
  [
    'exit',
    plain((shell, args) => {
      shell.guesses?.failOnPurpose();
      throw new ExitShell(args[0] === undefined ? shell.lastCode : Number(args[0]) & 255);
    }),
  ],
  [
    'return',
    plain((shell, args) => {
      shell.guesses?.failOnPurpose();
      throw new ReturnFrom(args[0] === undefined ? shell.lastCode : Number(args[0]) & 255);
    }),
  ],
  [
    'break',
    plain((_, args) => {
      throw new LoopControl('break', Number(args[0] ?? 1));
    }),
  ],
  [
    'continue',
    plain((_, args) => {
      throw new LoopControl('continue', Number(args[0] ?? 1));
    }),
  ],
  [
    'trap',
    plain((shell, args) => {
      const [action, ...signals] = args;
      if (action === undefined) return 0;
      for (const signal of signals) {
        const name = signal
          .replace(/^SIG/, '')
          .replace(/^15$/, 'TERM')
          .replace(/^0$/, 'EXIT')
          .replace(/^2$/, 'INT');
        if (action === '-') shell.traps.delete(name);
        else shell.traps.set(name, action);
      }

      return 0;
    }),
  ],
  ['ulimit', plain(ulimit)],
  ['umask', plain(() => 0)],
  [
    'type',
    plain((shell, args, streams) => {
      let code = 0;
      for (const name of args) {
        if (shell.aliases.has(name))
          streams.out(`${name} is aliased to \`${shell.aliases.get(name)}'\n`);
        else if (shell.functions.has(name)) streams.out(`${name} is a function\n`);
        else if (builtins.has(name)) streams.out(`${name} is a shell builtin\n`);
        else if (isProgram(shell, name)) streams.out(`${name} is /usr/bin/${name}\n`);
        else {
          streams.err(`${shell.name}: type: ${name}: not found\n`);
          code = 1;
        }
      }

      return code;
    }),
  ],
  [
    'which',
    plain((shell, args, streams) => {
      let code = 0;
      for (const name of readOptions(args, 'a').operands) {
        if (isProgram(shell, name)) streams.out(`/usr/bin/${name}\n`);
        else code = 1;
      }

      return code;
    }),
  ],
  [
    'whereis',
    plain((shell, args, streams) => {
      for (const name of args)
        streams.out(`${name}:${isProgram(shell, name) ? ` /usr/bin/${name}` : ''}\n`);
      return 0;
    }),
  ],
  [
    'command',
    function* (shell, args, streams) {
      if (args[0] === '-v') {
        const name = args[1] ?? '';
        if (builtins.has(name) || shell.functions.has(name)) streams.out(`${name}\n`);
        else if (isProgram(shell, name)) streams.out(`/usr/bin/${name}\n`);
        else return shell.name.endsWith('bash') ? 1 : 127;
        return 0;
      }

      const [name, ...rest] = args;
      if (name === undefined) return 0;

      const builtin = builtins.get(name);
      return builtin === undefined
        ? yield* runProgram(shell, name, rest, streams)
        : yield* builtin(shell, rest, streams);
    },
  ],
  [
    'exec',
    function* (shell, args, streams) {
      const [name, ...rest] = args;
      if (name === undefined) return 0;
      throw new ExitShell(yield* runProgram(shell, name, rest, streams, [], true));
    },
  ],
  [
    'eval',
    function* (shell, args, streams) {
      return yield* shell.runText(args.join(' '), streams);
    },
  ],
  ['.', source],
  ['source', source],
  ['read', read],
  [
    'wait',
    function* (shell, args) {
      const wanted =
        args.length === 0
          ? shell.jobs
          : shell.jobs.filter(
              (job) => args.includes(String(job.pid)) || args.includes(`%${job.id}`),
            );
      let code = 0;
      for (const job of [...wanted]) {
        if (!(yield* waitOrInterrupt(shell, job))) return 130;
        code = job.code;
      }

      return args.length === 0 ? 0 : code;
    },
  ],
  [
    'jobs',
    plain((shell, _, streams) => {
      for (const job of shell.jobs)
        if (!job.done) streams.out(`[${job.id}]+  Running                 ${job.text} &\n`);
      return 0;
    }),
  ],
  [
    'fg',
    function* (shell, _, streams) {
      const job = shell.jobs.filter((each) => !each.done).pop();
      if (job === undefined) {
        streams.err(`${shell.name}: fg: no current job\n`);
        return 1;
      }

      streams.out(`${job.text}\n`);

      const link = { kill: () => job.kill() };
      shell.foreground.add(link);
      yield* job.wait();
      shell.foreground.delete(link);
      return shell.interrupted ? 130 : job.code;
    },
  ],
  ['kill', plain(kill)],
  ['help', plain((shell, _, streams) => (streams.out(helpText(shell)), 0))],
  ['history', plain(history)],
  ['times', plain(() => 0)],
  [
    'printf',
    function* (shell, args, streams) {
      return yield* runProgram(shell, 'printf', args, streams);
    },
  ],
]);

/** Returns false if Ctrl-C interrupts the wait. The job keeps running. */
function* waitOrInterrupt(shell: Shell, job: Job): Task<boolean> {
  const stop = shell.host.tasks.latch();
  const link = { kill: () => stop.set() };
  shell.foreground.add(link);
  try {
    return (yield* shell.host.tasks.race(job.wait(), stop.wait())).index === 0;
  } finally {
    shell.foreground.delete(link);
  }
}

function history(shell: Shell, args: readonly string[], streams: Streams): ExitCode {
  const [first] = args;
  if (first === '-c') shell.history.length = 0;
  else if (first === undefined || /^\d+$/.test(first))
    streams.out(historyText(shell.history, first === undefined ? undefined : Number(first)));
  else {
    streams.err(`${shell.name}: history: ${first}: numeric argument required\n`);
    return 1;
  }

  return 0;
}

export function isProgram(shell: Shell, name: string): boolean {
  if (presenceInImage(shell, name) === 'missing') return false;
  return (
    shell.os?.hasProgram(name) === true ||
    shell.applets.has(name) ||
    programOfImage(shell, name) !== undefined
  );
}

function changeFolder(shell: Shell, args: readonly string[], streams: Streams): ExitCode {
  const target =
    args[0] === '-' ? (shell.get('OLDPWD') ?? shell.cwd) : (args[0] ?? shell.get('HOME') ?? '/');
  const path = absolutePath(shell.host, target, shell.cwd);
  if (!isFolder(shell.host.disk, path)) {
    streams.err(
      `${shell.name}: cd: ${args[0] ?? target}: ${isFile(shell.host.disk, path) ? 'Not a directory' : 'No such file or directory'}\n`,
    );

    return 1;
  }

  shell.setVariable('OLDPWD', shell.cwd);
  shell.cwd = path;
  shell.setVariable('PWD', path, true);
  if (args[0] === '-') streams.out(`${path}\n`);
  return 0;
}

function echo({ name, host }: Shell, args: readonly string[], streams: Streams): ExitCode {
  // Debian's sh is dash, which always reads escapes, and knows only the option -n.
  const isDash =
    /\bsh$/.test(name) && /^ID(_LIKE)?=debian/m.test(host.disk.readText('/etc/os-release') ?? '');
  const option = isDash ? /^-n$/ : /^-[neE]+$/;
  let newline = true;
  let escapes = isDash;
  let start = 0;
  while (start < args.length && option.test(args[start] as string)) {
    for (const letter of (args[start] as string).slice(1)) {
      if (letter === 'n') newline = false;
      else escapes = letter === 'e';
    }

    start++;
  }

  let text = args.slice(start).join(' ');
  if (escapes) text = unescape(text);
  streams.out(newline ? `${text}\n` : text);
  return 0;
}

function alias(shell: Shell, args: readonly string[], streams: Streams): ExitCode {
  if (args.length === 0)
    for (const [name, value] of [...shell.aliases].sort())
      streams.out(`alias ${name}='${value}'\n`);

  let code = 0;
  for (const arg of args) {
    const equals = arg.indexOf('=');
    if (equals > 0) shell.aliases.set(arg.slice(0, equals), arg.slice(equals + 1));
    else if (shell.aliases.has(arg)) streams.out(`alias ${arg}='${shell.aliases.get(arg)}'\n`);
    else {
      streams.err(`${shell.name}: alias: ${arg}: not found\n`);
      code = 1;
    }
  }

  return code;
}

function* source(shell: Shell, args: readonly string[], streams: Streams): Task<ExitCode> {
  const { disk } = shell.host;
  const path = absolutePath(shell.host, args[0] ?? '', shell.cwd);
  const text = readFileText(disk, path);
  if (text === undefined) {
    streams.err(`${shell.name}: ${args[0] ?? ''}: ${whyUnreadable(disk, path)}\n`);
    return 1;
  }

  try {
    return yield* shell.runText(text, streams);
  } catch (error) {
    if (error instanceof ReturnFrom) return error.code;
    throw error;
  }
}
