// Keeps the recorded outputs of each lesson as a text file in lessons/_outputs, cut to the lines
// that matter.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Lesson, LessonStep } from '../lesson.ts';
import type { CommandOutput, Outputs } from '../notes.ts';

const pathOf = (id: string): string => `lessons/_outputs/${id}.txt`;
const readText = (id: string): string =>
  existsSync(pathOf(id)) ? readFileSync(pathOf(id), 'utf8') : '';

/** Shorter output is kept whole. A table may have more lines. */
const maxLines = 10;
const maxLength = 1300;
/** How much to keep of a long output if the step names nothing in it. */
const lastLines = 3;

const isTableHeader = (line = ''): boolean => /^[A-Z][A-Z -]+ {2}[A-Z][A-Z ()-]+$/.test(line);
const indentOf = (line = ''): number => line.search(/\S/);

/** The indexes of the headings that a line is indented under, and of its table's header. */
function headingsOf(lines: readonly string[], index: number): readonly number[] {
  const found: number[] = [];
  let indent = indentOf(lines[index]);
  for (let at = index - 1; at >= 0 && lines[at] !== ''; at--) {
    const isParent = indentOf(lines[at]) < indent;
    if (isParent) indent = indentOf(lines[at]);
    if (isParent || isTableHeader(lines[at])) found.push(at);
  }

  return found;
}

/** Of a long output, keeps the first line with each of the `wanted` texts. `…` marks a cut. */
export function cutOutput(text: string, wanted: readonly string[]): string {
  const lines = text
    .trimEnd()
    .split('\n')
    .map((line) => line.trimEnd());
  if (text.length <= maxLength && (lines.length <= maxLines || isTableHeader(lines[0])))
    return lines.join('\n');

  const found = wanted
    .map((each) => lines.findIndex((line) => `\n${line}`.includes(each)))
    .filter((at) => at >= 0);
  const chosen = found.length > 0 ? found : [...lines.keys()].slice(-lastLines);
  const kept = new Set(chosen.flatMap((at) => [at, ...headingsOf(lines, at)]));

  return lines
    .flatMap((line, at) => {
      if (kept.has(at)) return line;
      return at === 0 || kept.has(at - 1) ? '…' : [];
    })
    .join('\n');
}

const wantedIn = ({ excerpt, checks }: LessonStep): readonly string[] => [
  ...excerpt,
  ...checks.flatMap(({ body }) => ('texts' in body ? body.texts : [])),
];

/** `## step`, then each command's lines after `$ `, and its output indented by two spaces. */
export function formatOutputs({ steps }: Lesson, outputs: Outputs): string {
  const sections = steps.flatMap((step) => {
    const commands = (outputs[step.id] ?? []).map(({ command, text }) => {
      const output = cutOutput(text, wantedIn(step)).replaceAll(/^(?=.)/gm, '  ');
      return `$ ${command.replaceAll('\n', '\n> ')}\n${output}`.trimEnd();
    });

    return commands.length === 0 ? [] : [`## ${step.id}\n${commands.join('\n')}\n`];
  });

  return sections.join('\n');
}

function parseCommand(entry: string): CommandOutput {
  const [command = '', ...output] = entry.trimEnd().split(/\n(?!> )/);
  return {
    command: command.replaceAll('\n> ', '\n'),
    text: output.map((line) => line.slice(2)).join('\n'),
  };
}

export function readOutputs(id: string): Outputs {
  const [, ...sections] = readText(id).split(/^## /m);
  return Object.fromEntries(
    sections.map((section) => {
      const [step = '', ...entries] = section.split(/^\$ /m);
      return [step.trim(), entries.map(parseCommand)];
    }),
  );
}

/** What differs for every learner anyway, so that no lesson's text can depend on it. */
const incidental: readonly (readonly [RegExp, string])[] = [
  [/-[bcdfghj-np-tv-xz24-9]{5,10}\b/g, '-SUFFIX'],
  [/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{12,}\b/g, 'ID'],
  [/\b10(\.\d+){3}\b(?!\/)/g, 'ADDRESS'],
  [/\d\d:\d\d:\d\d(\.\d+)?/g, 'TIME'],
  // Only an age in a column, or in a note on repeats. A duration in a message is a fact.
  [/(?<= {2}|\(|over )(\d+[smh])+(?= {2}|$| ago\)|\)| \(x)/gm, 'AGE'],
  [/ +/g, ' '],
];

/** One text for each command. Its lines are sorted, because kubectl orders rows by generated names. */
function essentialsOf(file: string): readonly string[] {
  const masked = incidental.reduce((text, [pattern, mask]) => text.replace(pattern, mask), file);
  return masked.split(/^(?=\$ |## )/m).map((entry) => {
    const [head, ...lines] = entry.trimEnd().split('\n');
    return [head, ...lines.toSorted()].join('\n');
  });
}

/** Describes the first difference between two files that a reader could rely on. */
export function findDifference(recorded: string, now: string): string | undefined {
  const before = essentialsOf(recorded);
  const after = essentialsOf(now);
  for (let at = 0; at < Math.max(before.length, after.length); at++)
    if (before[at] !== after[at]) return `recorded:\n${before[at] ?? ''}\nnow:\n${after[at] ?? ''}`;

  return undefined;
}

/** Yields a failure if the lesson's file is stale. With `renews`, it rewrites that file instead. */
export function* checkOutputs(lesson: Lesson, outputs: Outputs, renews: boolean): Iterable<string> {
  const now = formatOutputs(lesson, outputs);
  const difference = findDifference(readText(lesson.id), now);
  if (difference === undefined) return;

  if (renews) writeFileSync(pathOf(lesson.id), now);
  else yield `its notes are stale. Run: npm run update:outputs -- ${lesson.id}\n${difference}`;
}
