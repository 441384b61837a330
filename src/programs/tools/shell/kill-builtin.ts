// The `kill` builtin.
import { refuseUse } from '#client/options.ts';
import type { ExitCode, Signal } from '#kernel/host.ts';
import type { Streams } from './streams.ts';
import type { Shell } from './shell-api.ts';

const signals = new Map<string, Signal>([
  ['9', 'SIGKILL'],
  ['KILL', 'SIGKILL'],
  ['19', 'SIGSTOP'],
  ['STOP', 'SIGSTOP'],
  ['18', 'SIGCONT'],
  ['CONT', 'SIGCONT'],
]);

/**
 * Parses `9`, `KILL` or `SIGKILL`. Signal 0 only tests for a process, and servers treat HUP, USR1
 * and USR2 as a reload request, so for these it returns undefined and nothing is sent. Other
 * terminating signals act as SIGTERM. Throws FlagError.
 */
export function parseSignal(text: string): Signal | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '');
  if (/^(0|1|10|12|HUP|USR[12])$/.test(name)) return undefined;

  const signal = /^(2|3|6|11|13|14|15|INT|QUIT|ABRT|SEGV|PIPE|ALRM|TERM)$/.test(name)
    ? 'SIGTERM'
    : signals.get(name);
  if (signal === undefined) throw refuseUse(`the signal -${text}`);
  return signal;
}

export function kill(shell: Shell, args: readonly string[], streams: Streams): ExitCode {
  let signal: Signal | undefined = 'SIGTERM';
  const targets: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === '-l') {
      streams.out('HUP INT QUIT KILL TERM STOP CONT\n');
      return 0;
    }

    const name = arg === '-s' ? (args[++i] ?? '') : /^-(.*)/s.exec(arg)?.[1];
    if (name === undefined) targets.push(arg);
    else signal = parseSignal(name);
  }

  let code = 0;
  for (const target of targets) {
    const job = shell.jobs.find((each) => target === `%${each.id}` || target === String(each.pid));
    if (job?.done === false) {
      if (signal !== undefined) job.kill();
      continue;
    }

    const process =
      job === undefined
        ? shell.host.proc.processes().find(({ pid }) => pid === Number(target))
        : undefined;
    if (process !== undefined && (signal === undefined || process.signal(signal))) continue;
    streams.err(
      `${shell.name}: kill: (${target}) - ${process === undefined ? 'No such process' : 'Operation not permitted'}\n`,
    );
    code = 1;
  }

  return code;
}
