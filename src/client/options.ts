// Option parsing for command-line tools. A tool lists the options that it supports, and any other
// is rejected (decision 16).
import { notSimulated } from '#lib/not-simulated.ts';
import { memoize } from '#lib/memoize.ts';
import { type Arity, FlagError, ScanError, scanFlags } from './scan-flags.ts';

/** Each option appears under the first of its names. */
export interface Options {
  readonly flags: ReadonlySet<string>;
  /** The last value of each option. */
  readonly values: ReadonlyMap<string, string>;
  /** All values of each option, in order. */
  readonly lists: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
}

/** The exit code when a tool's options are rejected. */
export const usageExitCode = 2;

const arities = new Map<string, Arity>([
  ['=', 'value'],
  ['?', 'attached'],
]);

const parseKnown = memoize(
  (known: string): ReadonlyMap<string, { readonly name: string; readonly arity: Arity }> => {
    const entries = (known.match(/\S+/g) ?? []).flatMap((option) => {
      const names = option.replace(/[=?]$/, '').split('|');
      const entry = { name: names[0] ?? '', arity: arities.get(option.slice(-1)) ?? 'none' };
      return names.map((name) => [name.length === 1 ? `-${name}` : `--${name}`, entry] as const);
    });

    return new Map(entries);
  },
);

/**
 * `known` lists the options, such as `q|quiet n|lines= color?`: `|` separates an option's aliases,
 * `=` takes a value, and `?` takes one only in the same word. List an option that the tool ignores
 * only if it would have no effect here. Throws FlagError.
 */
export function readOptions(
  args: readonly string[],
  known: string,
  { stopsAtOperand = false } = {},
): Options {
  const options = parseKnown(known);
  try {
    const scanned = scanFlags(args, {
      arityOf: (flag) => options.get(flag)?.arity,
      shortFlags: 'getopt',
      stopsAtOperand,
    });
    const flags = new Set<string>();
    const values = new Map<string, string>();
    const lists = new Map<string, readonly string[]>();
    for (const [flag, value] of scanned.flags) {
      const name = options.get(flag)?.name ?? flag;
      flags.add(name);
      if (value === undefined) continue;
      values.set(name, value);
      lists.set(name, [...(lists.get(name) ?? []), value]);
    }

    return { flags, values, lists, operands: scanned.operands };
  } catch (error) {
    if (!(error instanceof ScanError)) throw error;
    if (error.problem === 'no value')
      throw new FlagError(`option ${error.flag} requires an argument`);
    throw refuseOption(
      error.flag,
      options.size === 0 ? undefined : `It knows ${[...options.keys()].join(' ')}.`,
    );
  }
}

/** For an operand, a format or a usage that a tool doesn't support. */
export const refuseUse = (what: string, instead?: string): FlagError =>
  new FlagError(notSimulated(what, instead));

/** For a tool whose options have their own syntax, such as `find -name` or `dig +short`. */
export const refuseOption = (option: string, instead?: string): FlagError =>
  refuseUse(`the option ${option}`, instead);
