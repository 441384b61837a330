// The builtin `kill`.
import type { ExitCode, Signal } from '../../kernel/host.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';

const signalNames: Readonly<Record<string, Signal>> = {
  9: 'SIGKILL',
  KILL: 'SIGKILL',
  SIGKILL: 'SIGKILL',
  19: 'SIGSTOP',
  STOP: 'SIGSTOP',
  SIGSTOP: 'SIGSTOP',
  18: 'SIGCONT',
  CONT: 'SIGCONT',
  SIGCONT: 'SIGCONT',
};

export function kill(shell: Shell, args: readonly string[], streams: Streams): ExitCode {
  let signal: Signal = 'SIGTERM';
  const targets: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === '-l') {
      streams.out('HUP INT QUIT KILL TERM STOP CONT\n');
      return 0;
    }
    const name = arg === '-s' ? (args[++i] ?? '') : /^-(.*)/s.exec(arg)?.[1];
    if (name === undefined) targets.push(arg);
    else {
      const known = signalNames[name];
      signal = known ?? 'SIGTERM';
    }
  }
  let code = 0;
  for (const target of targets) {
    const job = shell.jobs.find((each) => target === `%${each.id}` || target === String(each.pid));
    if (job !== undefined) {
      job.kill();
      continue;
    }
    const process = shell.os?.process(Number(target));
    if (process === undefined || process.exit !== undefined) {
      streams.err(`${shell.name}: kill: (${target}) - No such process\n`);
      code = 1;
    } else process.signal(signal);
  }
  return code;
}
