// Finds the repair for a manifest's first error by trying it. Each edit of `slips.ts` near the error
// is checked, and one is offered only if it removes the error, keeps all that the learner wrote, and
// no edit with a different result does so too.
import { cleanYaml } from '#actions/pasted/yaml.ts';
import { parseYamlNodes, toValue, type YamlNode } from '#lang/yaml/parse-yaml.ts';
import type { YamlRepair } from '../protocol.ts';
import {
  enclosing,
  hasContent,
  hasOddQuote,
  indentOf,
  isItem,
  keyColumnOf,
  keyOf,
  maxShift,
  opensBlock,
  punctuationEdits,
  quoteEdits,
  spellingEdits,
  structureEdits,
  type Edit,
  type Installed,
} from './slips.ts';
import { checkYaml, type YamlProblem } from './yaml-check.ts';

/** Each edit costs a check of its document, so a longer one isn't searched. */
const maxLines = 300;
const maxLength = 12_000;
/** A parser notices most slips within this many lines. */
const linesAbove = 4;
/** One slip can cause several problems, and the first isn't always the nearest. */
const maxProblems = 3;
const maxEdits = 120;

/** The document that has the error. Its problems' lines count from its own beginning. */
interface Broken {
  readonly lines: readonly string[];
  readonly problems: readonly YamlProblem[];
  readonly error: YamlProblem;
  readonly installed: Installed;
}

/** An edit of the line with the index `at`. */
type PlacedEdit = Edit & { readonly at: number };

/** The document after an edit. */
interface Attempt {
  readonly edit: PlacedEdit;
  readonly lines: readonly string[];
  readonly problems: readonly YamlProblem[];
}

const isError = ({ severity }: YamlProblem): boolean => severity === 'error';
/** Only a syntax error quotes the parser's own message. */
const isSyntaxError = ({ params }: YamlProblem): boolean => 'problem' in params;
const isSame = (a: YamlProblem, b: YamlProblem): boolean => a.message === b.message;
const firstOf = (problems: readonly YamlProblem[]) => problems.find(isError) ?? problems[0];

/** The lines that could have caused a problem: those beside it, and the heads of the blocks above. */
function linesNear(lines: readonly string[], { line }: YamlProblem): readonly number[] {
  const filled = [...lines.keys()].filter((at) => hasContent(lines[at] ?? ''));
  const above = filled.filter((at) => at < line).slice(-linesAbove - 1);
  const below = filled.filter((at) => at >= line).slice(0, 1);
  // A block's first line sets the indentation that its other lines must have.
  const heads = enclosing(lines, line - 1)
    .filter(
      (at, rank) =>
        rank <= linesAbove ||
        Math.abs(indentOf(lines[at] ?? '') - indentOf(lines[line - 1] ?? '')) <= maxShift,
    )
    .flatMap((at) => [at, filled[filled.indexOf(at) + 1] ?? at]);

  return [...above.toReversed(), ...below, ...heads];
}

function editsFor({ lines, problems, error, installed }: Broken): readonly PlacedEdit[] {
  const inLines = (
    indexes: Iterable<number>,
    find: (line: string, at: number) => readonly Edit[],
  ) => [...indexes].flatMap((at) => find(lines[at] ?? '', at).map((edit) => ({ ...edit, at })));

  const first = problems.filter(isError).slice(0, maxProblems);
  const near = new Set(first.flatMap((problem) => linesNear(lines, problem)));
  // An unknown kind is only a warning, and its `apiVersion` may be the slip.
  const beside = isError(error) ? [] : linesNear(lines, error);
  // An unclosed quote is noticed only at the next one, and a broken anchor where it's used.
  const far = [...lines.keys()].filter(
    (at) => hasOddQuote(lines[at] ?? '') || /&\w/.test(lines[at] ?? ''),
  );

  return [
    ...inLines([error.line - 1], (line) => quoteEdits(line, error)),
    ...inLines(new Set([...beside, ...near]), (line) => spellingEdits(line, error, installed)),
    ...inLines(new Set([...near, ...far]), punctuationEdits),
    ...inLines(near, (_, at) => structureEdits(lines, at)),
  ];
}

function attempt(edit: PlacedEdit, before: readonly string[], installed: Installed): Attempt {
  const lines = before.with(edit.at, edit.corrected);
  return { edit, lines, problems: checkYaml(lines.join('\n'), installed).problems };
}

/**
 * Whether something around this line is valid only because it no longer counts: text that has
 * become part of another value, a key without a value, or a key that replaces another.
 */
function dropsText(node: YamlNode, at: number): boolean {
  if (node.kind === 'sequence') return node.items.some((item) => dropsText(item, at));
  if (node.kind === 'scalar') {
    const { start, end, style, text } = node;
    const isNear = start.line <= at + 1 && end.line >= at - 1;
    return isNear && style === 'plain' && (text === '' || end.line > start.line);
  }

  const keys = new Set(node.entries.map(({ key }) => toValue(key)));
  return (
    keys.size < node.entries.length ||
    node.entries.some(({ key, value }) => dropsText(key, at) || dropsText(value, at))
  );
}

/** Whether the line is part of a text after `|` or `>`, where any indentation would be valid. */
function isInText(node: YamlNode, at: number): boolean {
  if (node.kind === 'sequence') return node.items.some((item) => isInText(item, at));
  if (node.kind === 'mapping') return node.entries.some(({ value }) => isInText(value, at));

  const isBlock = node.style === 'literal' || node.style === 'folded';
  return isBlock && at > node.start.line && at < node.end.line;
}

/** Nothing is wrong anymore, apart from warnings about other lines. */
const isClean = ({ edit, problems }: Attempt, { error }: Broken): boolean =>
  problems.every((each) => !isError(each) && !isSame(each, error) && each.line !== edit.at + 1);

/**
 * The error is gone, and the remaining problems are other mistakes. Moving a line can trade one
 * problem for another, so that has to leave the document clean.
 */
function leavesOthers({ edit, problems }: Attempt, broken: Broken): boolean {
  if (['indent', 'dash', 'stray-dash'].includes(edit.slip)) return false;

  // The fields aren't checked until the document parses and its kind is known.
  const wasChecked = !isSyntaxError(broken.error) && isError(broken.error);
  const isOther = (problem: YamlProblem) =>
    wasChecked
      ? broken.problems.some((each) => isSame(each, problem))
      : !isSyntaxError(problem) && problem.line !== edit.at + 1;

  return problems.every((each) => !isSame(each, broken.error) && isOther(each));
}

/** A beginner who leaves out one space, or uses one tab or `=`, often does so in every line. */
function attemptHabit(
  { lines: before, installed }: Broken,
  habit: 'space' | 'equals',
): readonly Attempt[] {
  const edits = before.flatMap((line, at): PlacedEdit[] => {
    const corrected = line.replace(/^\s+/, (indent) => indent.replaceAll('\t', '  '));
    if (corrected !== line) return [{ slip: 'tab', word: keyOf(line), corrected, at }];

    const space = punctuationEdits(line).find(({ slip }) => slip === habit);
    return space === undefined || /[{[]/.test(line) ? [] : [{ ...space, at }];
  });

  const [first] = edits;
  const lines = before.map(
    (line, index) => edits.find(({ at }) => at === index)?.corrected ?? line,
  );

  return first === undefined ? [] : [attempt(first, lines, installed)];
}

/** How many blocks aren't indented by two spaces. A list may also be level with its key. */
function countIrregular(lines: readonly string[]): number {
  return lines.filter(hasContent).filter((line, at, filled) => {
    const above = filled[at - 1] ?? '';
    const step = indentOf(line) - keyColumnOf(above);
    return opensBlock(above) && step !== 2 && !(step === 0 && isItem(line));
  }).length;
}

/** The attempts that keep everything, each with the object that it describes. */
function resultsOf(attempts: readonly Attempt[]) {
  return attempts.flatMap((each) => {
    const nodes = [...parseYamlNodes(each.lines.join('\n'))];
    if (nodes.some((node) => dropsText(node, each.edit.at))) return [];

    const value = JSON.stringify(nodes.map((node) => toValue(node)));
    return [{ ...each, value, isGuess: nodes.some((node) => isInText(node, each.edit.at)) }];
  });
}

function chooseAttempt(broken: Broken): Attempt | undefined {
  const edits = editsFor(broken);
  // An edit that wasn't tried might have worked too.
  if (edits.length > maxEdits) return undefined;

  const attempts = edits.map((edit) => attempt(edit, broken.lines, broken.installed));
  let results = resultsOf(attempts.filter((each) => isClean(each, broken)));
  if (results.length === 0)
    results = resultsOf(
      [...attemptHabit(broken, 'space'), ...attemptHabit(broken, 'equals')].filter((each) =>
        isClean(each, broken),
      ),
    );
  if (results.length === 0)
    results = resultsOf(attempts.filter((each) => leavesOthers(each, broken)));
  if (new Set(results.map(({ value }) => value)).size !== 1) return undefined;
  if (results.some(({ isGuess }) => isGuess)) return undefined;

  // These all describe the same object, so only their looks differ.
  return results.toSorted((a, b) => countIrregular(a.lines) - countIrregular(b.lines))[0];
}

/** `offset` is the number of lines before the document. */
function describe({ edit, lines }: Attempt, before: readonly string[], offset: number) {
  const { at, ...change } = edit;
  const column = indentOf(edit.corrected);
  const above = enclosing(lines, at).map((index) => ({ index, text: lines[index] ?? '' }));
  const sibling = above.find(({ text }) => keyColumnOf(text) === column && !isItem(edit.corrected));
  const parent = above.find(({ text }) => opensBlock(text) && keyColumnOf(text) < column);
  const isInItem = above.some(({ text }) => isItem(text) && keyColumnOf(text) === column);

  return {
    ...change,
    line: offset + at + 1,
    shift: column - indentOf(before[at] ?? ''),
    list: isInItem ? parent && keyOf(parent.text) : undefined,
    under: sibling && { key: keyOf(sibling.text), line: offset + sibling.index + 1 },
  };
}

/** The index of a problem's line. The parser gives no position for an unknown anchor. */
function indexOf({ message, line }: YamlProblem, file: readonly string[]): number {
  const anchor = /^unknown anchor '(.*)'/.exec(message)?.[1];
  return anchor === undefined ? line - 1 : file.findIndex((each) => each.includes(`&${anchor}`));
}

/**
 * If one edit repairs the first error, that error has it as its `repair`, and the other problems
 * that it solves are left out.
 */
function repairSlip(
  text: string,
  all: readonly YamlProblem[],
  installed: Installed,
): readonly YamlProblem[] {
  const first = firstOf(all);
  if (first === undefined) return all;

  // Only the document with the error is searched. An unclosed quote is noticed at the next `---`.
  const file = text.split(/\r?\n/);
  const errorAt = indexOf(first, file);
  const isDivider = (line: string) => /^---(\s|$)/.test(line);
  const start = file.findLastIndex((line, at) => at < errorAt && isDivider(line)) + 1;
  const end = file.findIndex((line, at) => at >= start && isDivider(line));
  const lines = file.slice(start, end < 0 ? undefined : end);
  const document = lines.join('\n');
  if (lines.length > maxLines || document.length > maxLength) return all;

  const { problems } = checkYaml(document, installed);
  const error = firstOf(problems);
  const chosen = error && chooseAttempt({ lines, problems, error, installed });
  if (chosen === undefined) return all;

  const isSolved = (problem: YamlProblem) =>
    problem.line > start &&
    problem.line <= start + lines.length &&
    !chosen.problems.some((each) => isSame(each, problem));
  const others = all.filter((each) => each !== first && !isSolved(each));
  const isEnough =
    !others.some(isError) && !attempt(chosen.edit, lines, installed).problems.some(isError);

  const repair = { ...describe(chosen, lines, start), isEnough };
  return [{ ...first, repair }, ...others];
}

/** Like `checkYaml`, with a repair where one is known. What pasting has done replaces the errors that it causes. */
export function checkAndRepair(
  text: string,
  installed: Installed = [],
): { readonly problems: readonly YamlProblem[] } {
  const { problems: all } = checkYaml(text, installed);
  const cleaned = cleanYaml(text);
  if (cleaned === undefined) return { problems: repairSlip(text, all, installed) };

  const left = checkYaml(cleaned.text, installed).problems.filter(isError);
  const errors = all.filter(isError);
  const isCause =
    left.length < errors.length ||
    errors.some((error) => !left.some((each) => isSame(each, error)));
  const pasted = cleaned.findings.map((finding): YamlProblem => ({
    line: finding.line,
    column: 1,
    endLine: finding.line,
    endColumn: 2,
    severity: isCause ? 'error' : 'warning',
    kind: 'pasted',
    message: errors[0]?.message ?? finding.cause,
    params: {},
    repair: { ...finding, slip: 'pasted', text: cleaned.text, isEnough: left.length === 0 },
  }));

  return { problems: isCause ? pasted : [...repairSlip(text, all, installed), ...pasted] };
}

/** The edit that repairs a manifest's first error. Undefined if there is none, or more than one. */
export const findRepair = (text: string, installed?: Installed): YamlRepair | undefined =>
  checkAndRepair(text, installed).problems[0]?.repair;
