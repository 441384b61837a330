// The recorded portion of a command's output.
import { fitLines, shorten, type Output } from '../../model/closeups/annotated.ts';
import { decodingErrorIn } from '../../model/strict-errors.ts';
import { effectsOf, type Effect } from './effect.ts';

const maxLineLength = 160;
const widestTable = 76;

/** The text written to the terminal on one stream. */
export const printedBy = (effects: readonly Effect[], stream: 'stdout' | 'stderr'): string =>
  effectsOf(effects, 'printed')
    .map(({ data }) => (data.stream === stream ? data.text : ''))
    .join('');

/** The command's latest stream from a container. */
export const findStream = (effects: readonly Effect[]) =>
  effectsOf(effects, 'answer').findLast(({ data }) =>
    ['exec', 'log', 'attach'].includes(data.request.subresource),
  );

/** What happened while that stream was open. kubectl prints its own notices before and after. */
export function duringStream(effects: readonly Effect[]): readonly Effect[] {
  const stream = findStream(effects);
  if (stream === undefined) return effects;

  const later = effects.slice(effects.indexOf(stream));
  const end = later.findIndex(({ actor, data }) => actor === 'user' && data.type === 'write');
  return end < 0 ? later : later.slice(0, end);
}

/** A table is padded for its longest row, which may not be among these lines. */
function narrowColumns(lines: readonly string[]): readonly string[] {
  if (lines.length < 2 || lines.every((line) => line.length <= widestTable)) return lines;

  const isBlank = (at: number) => lines.every((line) => (line[at] ?? ' ') === ' ');
  const isPadding = (at: number) => [at - 2, at - 1, at].every(isBlank);
  return lines.map((line) =>
    line
      .split('', maxLineLength * 2)
      .filter((_, at) => !isPadding(at))
      .join(''),
  );
}

/** The first non-blank lines of a text that fit in `rows`. Undefined if there are none. */
export function outputOf(label: string, text: string, rows: number): Output | undefined {
  const all = text.split(/\r?\n/).filter((line) => line.trim() !== '');
  if (all.length === 0) return undefined;

  const fits = (lines: readonly string[]) => lines.every((line) => line.length <= widestTable);
  // A few aligned rows read better than many wrapped ones.
  const tables = [rows, Math.min(rows, 5)].map((count) => narrowColumns(all.slice(0, count)));
  const first = tables.find(fits) ?? all.slice(0, rows);
  const wraps = first.length === 1 || first.some((line) => line.length > widestTable);
  // The end of a wide line is often what the user asked for, so show fewer lines, but in full.
  const squeezed = first.map((line) => ({
    text: line.slice(0, line.search(/\S/)) + shorten(line, maxLineLength),
  }));
  const lines = wraps ? fitLines(squeezed, rows).lines.map((line) => line.text) : first;
  return { label, lines, wraps, isCut: all.length > lines.length };
}

/** What kubectl says before it gets to the mistake in a manifest. */
const manifestPreamble =
  /^(.*error converting YAML to JSON: |.*?error when creating "[^"]*": |.*resource mapping not found .*": (?=no matches)|The \w+ "[^"]*" is invalid: (?=\S))/;

/** If `apply` can't read an object, it describes that object for three lines before it says why. */
const readPreamble =
  /error when retrieving current configuration of:\n[^]*?from server for: "[^"]*": /;

/** The first line of the command's error, or ''. Warnings and notes come before it. */
export function errorOf(effects: readonly Effect[]): string {
  const stderr = printedBy(duringStream(effects), 'stderr');
  // The recorded output may end before a long error gets to its point.
  const [decoding] = effectsOf(effects, 'rejection').flatMap(({ actor, data }) =>
    actor === 'user' ? (decodingErrorIn(data.message) ?? []) : [],
  );
  if (decoding !== undefined && stderr !== '') return decoding;

  const lines = stderr.replace(readPreamble, '').split('\n');
  const others = lines.filter((line) => line !== '' && !/^(Warning|Defaulted|\()/.test(line));
  // A command that retries prints other errors before the `error:` with which it gives up.
  const errors = lines.filter((line) => /^error\b/i.test(line));
  // Terrarium's own hint is the error only if the program has none.
  const error =
    errors.find((line) => /^error:/.test(line)) ??
    errors[0] ??
    others.find((line) => !line.startsWith('Terrarium:')) ??
    others[0];

  return shorten((error ?? '').replace(manifestPreamble, ''), 140);
}

export const hasEnded = (effects: readonly Effect[]): boolean =>
  effects.some(({ data }) => data.type === 'exit');

/** Whether Ctrl+C or `timeout` ended the command, which is the normal way to end a watch or a proxy. */
export const wasStopped = (effects: readonly Effect[]): boolean =>
  [124, 130].includes(effectsOf(effects, 'exit')[0]?.data.exitCode ?? 0);

/** The command's exit code if it failed, and otherwise 0. */
export function failureCodeOf(effects: readonly Effect[]): number {
  return wasStopped(effects) ? 0 : (effectsOf(effects, 'exit')[0]?.data.exitCode ?? 0);
}

/** A pipeline exits with its last program's code, so an error with no output also counts. */
export const hasFailed = (effects: readonly Effect[]): boolean =>
  failureCodeOf(effects) !== 0 ||
  (effectsOf(effects, 'command.started').length > 1 &&
    /^error\b/i.test(errorOf(effects)) &&
    printedBy(effects, 'stdout') === '');
