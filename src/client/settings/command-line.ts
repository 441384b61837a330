// Validates a component's command line like pflag, with its error messages.
import { readDuration } from '#lang/cel/time.ts';
import { parseIp } from '#api/networking/ip.ts';
import { parseFlags, parseGoBool, type Flags } from '../flags.ts';
import { FlagError, scanFlags } from '../scan-flags.ts';
import { settingsOf, type KnownNames, type Setting } from './known.ts';

export interface CommandLine {
  readonly flags: Flags;
  /** The flags that were given and have no effect here: `--profiling`. */
  readonly gaps: readonly string[];
  /** The paths that must exist. */
  readonly files: readonly string[];
}

const shorthands: Readonly<Record<string, string>> = { '-v': 'v', '-h': 'help' };
const nameOf = (flag: string): string => shorthands[flag] ?? flag.slice(2).replaceAll('_', '-');

/** Throws FlagError for an unknown flag or a malformed value. */
export function readCommandLine(known: KnownNames, args: readonly string[]): CommandLine {
  const settings = settingsOf(known);
  const words: string[] = [];
  const gaps = new Set<string>();
  const files: string[] = [];
  const { flags, operands } = scanFlags(args, {
    arityOf(flag) {
      const setting = settings.get(nameOf(flag));
      return setting && (setting.type === 'bool' ? 'none' : 'value');
    },
    shortFlags: 'pflag',
  });

  for (const [flag, given = 'true'] of flags) {
    const name = nameOf(flag);
    const setting = settings.get(name) as Setting;
    const problem = findValueProblem(setting, given);
    if (problem !== undefined)
      throw new FlagError(
        `invalid argument ${JSON.stringify(given)} for "--${name}" flag: ${problem}`,
      );

    const value = setting.type === 'bool' ? String(parseGoBool(given)) : given;
    words.push(`--${name}=${value}`);
    if (value === '') continue;
    if (setting.type === 'file') files.push(value);
    if (!setting.isSimulated && value !== setting.harmlessValue) gaps.add(`--${name}`);
  }

  return {
    flags: parseFlags([...words, '--', ...operands.filter((word) => word !== '')]),
    gaps: [...gaps],
    files,
  };
}

function findValueProblem({ type }: Setting, value: string): string | undefined {
  const syntax = (parser: string): string =>
    `strconv.${parser}: parsing ${JSON.stringify(value)}: invalid syntax`;
  if (type === 'bool' && parseGoBool(value) === undefined) return syntax('ParseBool');
  if (type === 'int' && !/^[+-]?\d+$/.test(value)) return syntax('ParseInt');
  if (type === 'float' && Number.isNaN(Number(value || 'empty'))) return syntax('ParseFloat');
  if (type === 'ip' && value !== '' && parseIp(value) === undefined)
    return `failed to parse IP: ${JSON.stringify(value)}`;

  const duration = type === 'duration' ? readDuration(value) : undefined;
  return typeof duration === 'string' ? duration : undefined;
}
