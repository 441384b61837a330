// The `set` builtin, and the options that it shares with `sh`.
import { refuseOption } from '#client/options.ts';
import type { ExitCode } from '#kernel/host.ts';
import type { Streams } from './streams.ts';
import type { Shell } from './shell-api.ts';

const letters = new Map(
  Object.entries({
    allexport: 'a',
    errexit: 'e',
    nounset: 'u',
    xtrace: 'x',
    noglob: 'f',
    pipefail: 'p',
  }),
);
/** These affect error traps, job control and the line editor, so they would change nothing here. */
const harmless = new Set(
  'E T m b h errtrace functrace monitor notify hashall posix vi emacs history'.split(' '),
);

/** Applies one word, such as `-eu` or `+o`. An `o` takes its name from `rest`. Throws FlagError. */
export function applyOptions({ options }: Shell, word: string, rest: string[]): void {
  for (const given of word.slice(1)) {
    const name = given === 'o' ? (rest.shift() ?? '') : given;
    const letter = /^[aeuxf]$/.test(name) ? name : letters.get(name);
    if (letter === undefined && !harmless.has(name))
      throw refuseOption(
        `${word[0]}${given}${given === 'o' ? ` ${name}` : ''}`,
        'It knows -a, -e, -u, -x, -f and -o pipefail.',
      );
    if (letter !== undefined) options[word.startsWith('-') ? 'add' : 'delete'](letter);
  }
}

export function setOptions(shell: Shell, args: readonly string[], streams: Streams): ExitCode {
  if (args.length === 0)
    for (const [name, value] of [...shell.variables].sort()) streams.out(`${name}='${value}'\n`);

  const rest = [...args];
  while (/^[-+][a-zA-Z]+$/.test(rest[0] ?? '')) applyOptions(shell, rest.shift() ?? '', rest);
  if (rest.length > 0) shell.args = rest[0] === '--' ? rest.slice(1) : rest;
  return 0;
}
