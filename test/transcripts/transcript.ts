// Reads, compares and rewrites transcripts: kubectl commands, each followed by its output.
// README.md describes the format.
import { readFileSync } from 'node:fs';
import { filesBelow } from '#test/testing/files.ts';

export interface Step {
  /** The command's 1-based line number in its file. */
  readonly line: number;
  /** The comments, directives and command, as written in the file. */
  readonly source: readonly string[];
  readonly args: readonly string[];
  readonly stdin: string | undefined;
  /** The text after each directive's name, keyed by that name. */
  readonly directives: ReadonlyMap<string, string>;
  readonly expected: string;
}

export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** The paths of all transcripts in one of the folders that README.md describes. */
export function transcriptsOf(
  name: 'v1.34' | 'v1.36' | 'daily' | 'controllers' | 'from-source',
): string[] {
  const folder = `test/transcripts/${name}`;
  return filesBelow(folder)
    .filter((file) => file.endsWith('.transcript'))
    .map((file) => `${folder}/${file}`)
    .sort();
}

/** The transcripts whose paths match `sample`. In `npm run test:long`, all of them. */
export const sampleOf = (paths: readonly string[], sample: RegExp): string[] =>
  paths.filter((path) => process.env['LONG_TESTS'] === '1' || sample.test(path));

/** Splits a command into words as a shell does, without expansions. */
function wordsOf(command: string): string[] {
  return [...command.matchAll(/(?:\\.|[^\s'"\\]|'[^']*'|"(?:\\.|[^"\\])*")+/g)].map(([word]) =>
    word.replace(
      /\\(.)|'([^']*)'|"((?:\\.|[^"\\])*)"/g,
      (_all, escaped?: string, single?: string, double = '') =>
        escaped ?? single ?? double.replace(/\\(.)/g, '$1'),
    ),
  );
}

export function readTranscript(path: string): Step[] {
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n');
  const find = (from: number, test: (line: string) => boolean): number => {
    const found = lines.findIndex((line, at) => at >= from && test(line));
    return found < 0 ? lines.length : found;
  };

  const steps: Step[] = [];
  for (let start = 0; start < lines.length;) {
    const at = find(start, (line) => line.startsWith('$ '));
    const [, command, delimiter] = /^\$ (.*?)(?:\s<<'?(\w+)'?\s*)?$/.exec(lines[at] ?? '') ?? [];
    if (command === undefined) break;

    const last = delimiter === undefined ? at : find(at, (line) => line === delimiter);
    if (last === lines.length)
      throw new Error(`${path}:${at + 1}: the line ${delimiter} is missing`);

    const end = find(last + 1, (line) => /^[#$]/.test(line));
    const directives = [
      ...lines
        .slice(start, at)
        .join('\n')
        .matchAll(/^#! (\S+) *(.*)/gm),
    ];
    steps.push({
      line: at + 1,
      source: lines.slice(start, last + 1),
      args: wordsOf(command).slice(1),
      stdin: delimiter === undefined ? undefined : `${lines.slice(at + 1, last).join('\n')}\n`,
      directives: new Map(directives.map(([, name = '', value = '']) => [name, value])),
      expected: lines
        .slice(last + 1, end)
        .join('\n')
        .replace(/^\\(?=[#$])/gm, ''),
    });
    start = end;
  }

  return steps;
}

/**
 * A pod template's hash, or the minute in the name of a CronJob's Job. The hash has a character
 * for each digit of a 32-bit number, so one in 400 is shorter than eight.
 */
const hash = '(?:[bcdf4-9]{6,10}|[bcdf0-9]{8,10})';

/** Masks anything that varies between two runs of the same commands on identical clusters. */
export function maskChance(text: string): string {
  return text
    .replace(/\r/g, '')
    .replace(
      /(?<![0-9a-f])[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}(?![0-9a-f])/g,
      'UID',
    )
    .replace(/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z\b/g, 'TIME')
    .replace(/\b\d{4}-\d\d-\d\d \d\d:\d\d:\d\d [+-]\d{4} UTC\b/g, 'TIME')
    .replace(/\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, 'TIME')
    .replace(/\b\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}(?=[:/\s,"\])]|$)/gm, 'IP')
    .replace(new RegExp(`-${hash}-[bcdfghjklmnpqrstvwxz2456789]{5}\\b`, 'g'), '-HASH-RAND')
    .replace(new RegExp(`\\b(pod-template-hash[=:] ?"?)${hash}\\b`, 'g'), '$1HASH')
    .replace(new RegExp(`(\\b[a-z][a-z0-9-]*)-${hash}\\b`, 'g'), '$1-HASH')
    .replace(/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, '-RAND')
    .replace(/(\(x\d+ over )[^)]*\)/g, '$1AGE)')
    .replace(/<invalid>/g, 'AGE')
    .replace(/(?<![\w.:/-])(\d+d)?(\d+h)?(\d+m)?(\d+s)?(?<=\d[dhms])(?![\w.-])( ago)?/g, 'AGE$5')
    .replace(/(resourceVersion["']?: ?"?|Resource Version: +)\d+/g, '$1RV')
    .replace(/(uid["']?: ?"?)[^"\s,]+/g, '$1UID')
    .replace(/^[EIW]\d{4} [\d:.]+ +\d+ \S+\] /gm, 'LOG ')
    .replace(/[ \t]+$/gm, '')
    .trimEnd();
}

const mask = (text: string): string => maskChance(text).replace(/[ \t]+/g, ' ');

/** The part of an output that the step's directives compare. */
export function compared(output: string, { directives }: Step): string {
  let lines = output.split('\n');
  if (directives.has('any')) lines = lines.filter((line) => line.startsWith('? '));
  if (directives.has('last')) lines = lines.slice(-1);
  if (directives.has('distinct')) lines = lines.filter((line, at, all) => line !== all[at - 1]);
  if (directives.has('unordered')) lines.sort();
  return lines.join('\n');
}

export const expectedOf = (step: Step): string => compared(mask(step.expected), step);

/** kubectl's output, normalized for comparison with `expectedOf(step)`. */
export function actualOf(step: Step, { stdout, stderr, exitCode }: Printed): string {
  // Terrarium's warnings about its own limits have no counterpart in a recording.
  const errors = stderr.replace(/^Warning: .*Terrarium does not simulate .*\n/gm, '');
  const parts = [
    mask(stdout),
    errors.trim() && mask(errors).replace(/^/gm, '! '),
    exitCode === 0 ? '' : `? ${exitCode}`,
  ];

  return compared(mask(parts.filter((part) => part !== '').join('\n')), step);
}

/**
 * The distinct lines of an output, with `N` replacing each word that contains a digit, such as a
 * port.
 */
const roughLinesOf = (output: string): string[] =>
  [...new Set(output.replace(/\b[A-Za-z]*\d\w*/g, 'N').split('\n'))].sort();

/**
 * For a step that `differs`: the lines that only the recording has (`-`), and those that only we
 * have (`+`).
 */
export function printDifference(step: Step, actual: string): string {
  const [recorded, ours] = [roughLinesOf(expectedOf(step)), roughLinesOf(actual)];
  const exitOf = (output: string) => /^\? (\d+)$/m.exec(output)?.[1] ?? '0';
  return [
    `$ kubectl ${step.args.join(' ')}`,
    `# ${step.directives.get('differs')}`,
    `# exit status: ${exitOf(expectedOf(step))} recorded, ${exitOf(actual)} ours`,
    ...recorded.filter((line) => !ours.includes(line)).map((line) => `- ${line}`),
    ...ours.filter((line) => !recorded.includes(line)).map((line) => `+ ${line}`),
    '',
  ].join('\n');
}

/** A command that runs in parallel with a step starts this long after the previous one. */
export const meanwhileSeconds = 2;

/**
 * The arguments of each kubectl command that runs while the step's own command is still running.
 */
export function meanwhileOf(step: Step): string[][] {
  return directivesOf(step, 'meanwhile').map((command) => wordsOf(command).slice(1));
}

/** The values of a repeatable directive, in order. */
export function directivesOf({ source }: Step, name: string): string[] {
  const start = `#! ${name} `;
  return source.filter((line) => line.startsWith(start)).map((line) => line.slice(start.length));
}

/** The shell code that starts these commands in sequence, silently, in the background. */
export function inBackground(commands: readonly string[]): string {
  const delayed = commands.map((command) => `sleep ${meanwhileSeconds}; ${command}`);
  return delayed.length === 0 ? '' : `(${delayed.join('; ')}) >/dev/null 2>&1 & `;
}

/** Whether a replay repeats the command until its output matches. */
export const converges = ({ directives }: Step): boolean =>
  directives.has('retry') || directives.has('record-only');

/** Formats the step as it appears in its file, with this output. */
export function printStep(step: Step, output: string): string {
  return `${[...step.source, output.replace(/^(?=[#$])/gm, '\\')].join('\n').trimEnd()}\n`;
}

/** Identifies a step in a test failure message. */
export const placeOf = (path: string, { line, args }: Step): string =>
  `${path}:${line} kubectl ${args.join(' ')}`;
