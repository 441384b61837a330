// Parses command-line flags like the Kubernetes binaries (pflag): `--name=value`, `--name value`,
// or a bare `--name` for true.
import { parseDuration } from '#lib/time.ts';
import { scanFlags } from './scan-flags.ts';

export interface Flags {
  /** The last value given. */
  get(name: string): string | undefined;
  /** Every value given, in order. Comma-separated lists are not split. */
  all(name: string): readonly string[];
  /** Splits a comma-separated list. Returns [] if the flag is absent. */
  list(name: string): readonly string[];
  bool(name: string, fallback?: boolean): boolean;
  number(name: string, fallback: number): number;
  /** A Go duration (`1m30s`, `500ms`) in milliseconds. */
  durationMs(name: string, fallback: number): number;
  readonly positional: readonly string[];
  /** The first flag that was given and is not among `known`, with its dashes. */
  findUnknown(known: readonly string[]): string | undefined;
}

/**
 * `booleans` lists flags that never take the next word as their value. Other flags do, unless the
 * word looks like a flag (`-1` doesn't).
 */
export function parseFlags(args: readonly string[], booleans: readonly string[] = []): Flags {
  const { flags, operands: positional } = scanFlags(args, {
    arityOf: (flag, next = '--') =>
      /^-[-a-z]/i.test(next) || booleans.includes(flag.slice(2)) ? 'none' : 'value',
    shortFlags: 'none',
  });
  const values = new Map<string, readonly string[]>();
  for (const [flag, value = 'true'] of flags)
    values.set(flag.slice(2), [...(values.get(flag.slice(2)) ?? []), value]);
  const get = (name: string): string | undefined => values.get(name)?.at(-1);
  return {
    get,
    all: (name) => values.get(name) ?? [],
    list: (name) =>
      (values.get(name) ?? []).flatMap((value) => value.split(',')).filter((value) => value !== ''),
    bool: (name, fallback = false) => parseGoBool(get(name) ?? '') ?? fallback,
    number: (name, fallback) => {
      const value = Number(get(name) ?? Number.NaN);
      return Number.isNaN(value) ? fallback : value;
    },
    durationMs: (name, fallback) => parseDuration(get(name) ?? '') ?? fallback,
    positional,
    findUnknown: (known) => flags.find(([flag]) => !known.includes(flag.slice(2)))?.[0],
  };
}

/** Like Go's strconv.ParseBool. Undefined if the string is invalid. */
export function parseGoBool(text: string): boolean | undefined {
  if (/^(1|t|T|true|True|TRUE)$/.test(text)) return true;
  return /^(0|f|F|false|False|FALSE)$/.test(text) ? false : undefined;
}
