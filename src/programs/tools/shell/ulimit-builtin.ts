// The `ulimit` builtin. A shell stores its limits, but nothing enforces them.
import { readOptions } from '#client/options.ts';
import type { ExitCode } from '#kernel/host.ts';
import type { Streams } from './streams.ts';
import type { Shell } from './shell-api.ts';

/** Since containerd 2.0, containers inherit systemd's open file limit. */
const defaults = [
  { letter: 'c', name: 'core file size', soft: Infinity, hard: Infinity },
  { letter: 'f', name: 'file size', soft: Infinity, hard: Infinity },
  { letter: 'l', name: 'max locked memory', soft: 8192, hard: 8192 },
  { letter: 'n', name: 'open files', soft: 1024, hard: 524_288 },
  { letter: 's', name: 'stack size', soft: 8192, hard: Infinity },
  { letter: 'u', name: 'max user processes', soft: Infinity, hard: Infinity },
  { letter: 'v', name: 'virtual memory', soft: Infinity, hard: Infinity },
];

export function ulimit(shell: Shell, args: readonly string[], streams: Streams): ExitCode {
  const { flags, operands } = readOptions(
    args,
    `H S a ${defaults.map(({ letter }) => letter).join(' ')}`,
  );
  const wanted = [...flags].find((flag) => !'HS'.includes(flag)) ?? 'f';
  for (const limit of defaults.filter(({ letter }) => wanted === 'a' || wanted === letter)) {
    // Children inherit the limits as hidden variables.
    const variable = (kind: string): string => `TERRARIUM_LIMIT_${limit.letter}_${kind}`;
    const current = (kind: 'soft' | 'hard'): number =>
      Number(shell.get(variable(kind)) ?? limit[kind]);
    const value = operands[0] === 'unlimited' ? Infinity : Number(operands[0]);
    if (operands.length === 0) {
      const label = wanted === 'a' ? `${limit.name.padEnd(32)}(-${limit.letter}) ` : '';
      streams.out(
        `${label}${current(flags.has('H') ? 'hard' : 'soft')}\n`.replace('Infinity', 'unlimited'),
      );
    } else if (value <= (shell.os === undefined ? current('hard') : Infinity)) {
      if (flags.has('S') || !flags.has('H')) shell.setVariable(variable('soft'), `${value}`, true);
      if (flags.has('H') || !flags.has('S')) shell.setVariable(variable('hard'), `${value}`, true);
    } else {
      const why = Number.isNaN(value)
        ? `${operands[0]}: invalid number`
        : `${limit.name}: cannot modify limit: Operation not permitted`;
      streams.err(`${shell.name}: ulimit: ${why}\n`);
      return 1;
    }
  }

  return 0;
}
