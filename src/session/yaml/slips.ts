// The small edits that undo a beginner's slips in one line of YAML. They're only guesses:
// `repair.ts` tries them.
import { quotes, withStraightQuotes } from '#actions/pasted/characters.ts';
import type { CustomResourceDefinition } from '#api/generated/apiextensions-v1.ts';
import { groupVersion, kinds } from '#api/registry.ts';
import type { LineRepair } from '../protocol.ts';
import type { YamlProblem } from './yaml-check.ts';

/** A line as it might have been meant. `word` is what the slip is about, as the learner wrote it. */
export type Edit = Pick<LineRepair, 'slip' | 'word' | 'corrected' | 'meant'>;

export type Installed = readonly CustomResourceDefinition[];

/** A line is rarely more than two levels away from its place. */
export const maxShift = 4;
/** Each edit costs a check, and braces allow a whole manifest in one line. */
const maxGaps = 6;

export const indentOf = (line: string): number => line.search(/\S/);
/** The column of the key, which follows the dash in a list item. */
export const keyColumnOf = (line: string): number => /^\s*(- +)?/.exec(line)?.[0].length ?? 0;
export const keyOf = (line: string): string =>
  line.slice(keyColumnOf(line)).replace(/:(\s.*)?$/, '');
export const isItem = (line: string): boolean => line.trimStart().startsWith('- ');
export const hasContent = (line: string): boolean => /^\s*[^\s#]/.test(line);
export const opensBlock = (line: string): boolean =>
  /(:( +&\S+)?|\s[|>][+-]?)(\s+#.*|\s*)$/.test(line);

const splice = (line: string, from: number, to: number, text: string): string =>
  line.slice(0, from) + text + line.slice(to);

/** The line above this one, and the lines that enclose that, innermost first. */
export function enclosing(lines: readonly string[], at: number): readonly number[] {
  const found: number[] = [];
  let depth = Infinity;
  for (let above = at - 1; above >= 0; above--) {
    const line = lines[above] ?? '';
    // A dash counts as half a column, since a list may be level with its key.
    const own = indentOf(line) + (isItem(line) ? 0.5 : 0);
    if (!hasContent(line) || own >= depth) continue;

    found.push(above);
    depth = own;
  }

  return found;
}

/** Where a line could begin: under one of the lines above, or inside the block that precedes it. */
function columnsFor(lines: readonly string[], at: number): readonly number[] {
  const above = enclosing(lines, at).map((each) => lines[each] ?? '');
  const [previous = ''] = above;
  const next = indentOf(lines.slice(at + 1).find(hasContent) ?? '');
  const inside = opensBlock(previous) ? [keyColumnOf(previous) + 2, next, next - 2] : [];

  const columns = [...inside, ...above.flatMap((line) => [keyColumnOf(line), indentOf(line)]), 0];
  return [...new Set(columns)].filter((column) => column >= 0);
}

/** Edits that change what a line belongs to: its indentation, and its dash. */
export function structureEdits(lines: readonly string[], at: number): readonly Edit[] {
  const line = lines[at] ?? '';
  const word = keyOf(line);
  const indent = indentOf(line);
  const placed = (slip: Edit['slip'], text: string, columns: readonly number[]) =>
    columns
      .filter((column) => column >= 0)
      .map((column) => ({ slip, word, corrected: ' '.repeat(column) + text }));

  const columns = columnsFor(lines, at);
  if (/^ *\t/.test(line)) return placed('tab', line.trimStart(), columns);

  const near = columns.filter((each) => each !== indent && Math.abs(each - indent) <= maxShift);
  return [
    ...placed('indent', line.trimStart(), near),
    ...(isItem(line)
      ? placed('stray-dash', line.slice(keyColumnOf(line)), [indent + 2, indent])
      : placed('dash', `- ${line.trimStart()}`, [indent - 2, indent])),
  ];
}

/** Inserts text after each match of the pattern, whose group is the word before the gap. */
function insertions(line: string, pattern: RegExp, slip: Edit['slip'], text: string) {
  return [...line.matchAll(pattern)].slice(0, maxGaps).map(({ 0: all, 1: word = '', index }) => {
    const gap = index + all.length;
    return { slip, word, corrected: splice(line, gap, gap, text) };
  });
}

// A key begins its line, or follows a brace or a comma.
const spaceEdits = (line: string): readonly Edit[] => [
  ...insertions(line, /^\s*(-)(?=\S)/g, 'space', ' '),
  ...insertions(line, /(?:^\s*(?:- +)?|[{,] *)([\w./-]+:)(?=\S)/g, 'space', ' '),
];

const colonEdits = (line: string): readonly Edit[] =>
  insertions(line, /(?:^\s*(?:- +)?|[{,] *)(\w[\w./-]*)(?=\s|$)(?!\s*=)/g, 'colon', ':');

const curlyQuote = new RegExp(`[${quotes}]`);

function curlyEdits(line: string): readonly Edit[] {
  const [word] = curlyQuote.exec(line) ?? [];
  return word === undefined ? [] : [{ slip: 'curly', word, corrected: withStraightQuotes(line) }];
}

/** The kind of quote that starts a value, and that the line has an odd number of. */
const openQuoteIn = (line: string): string | undefined =>
  ['"', "'"].find(
    (quote) =>
      new RegExp(`[:,[{-] *${quote}`).test(line) &&
      line.replaceAll(/\\./g, '').split(quote).length % 2 === 0,
  );

export const hasOddQuote = (line: string): boolean =>
  curlyQuote.test(line) || openQuoteIn(line) !== undefined;

/** Closes a quote before the next quoted item or field, or else at the end of the value. */
function unclosedEdits(line: string): readonly Edit[] {
  const word = openQuoteIn(line);
  if (word === undefined || curlyQuote.test(line)) return [];

  const isFlow = /^\s*(- +)?([^\s"']+: +)?[[{]/.test(line);
  const ends = isFlow
    ? /(?<![\s"'])(?=, *(["']|\w+: )| *[\]}][\]} ]*(#.*)?$)/g
    : /(?<=\S)(?=\s+# .*|\s*$)/;
  const gaps = isFlow ? [...line.matchAll(ends)].map(({ index }) => index) : [line.search(ends)];

  return gaps
    .slice(0, maxGaps)
    .map((gap) => ({ slip: 'unclosed', word, corrected: splice(line, gap, gap, word) }));
}

function equalsEdits(line: string): readonly Edit[] {
  const [all, start = '', word = ''] = /^(\s*(?:- +)?)([\w./-]+) *= */.exec(line) ?? [];
  if (all === undefined) return [];

  const corrected = `${start}${word}: ${line.slice(all.length)}`.trimEnd();
  return [{ slip: 'equals', word, corrected }];
}

/** Edits of a line's punctuation. Few lines have any. */
export const punctuationEdits = (line: string): readonly Edit[] => [
  ...spaceEdits(line),
  ...colonEdits(line),
  ...curlyEdits(line),
  ...unclosedEdits(line),
  ...equalsEdits(line),
];

/** Quotes the number or boolean that the problem is about. */
export function quoteEdits(line: string, problem: YamlProblem): readonly Edit[] {
  const { column, endColumn, params } = problem;
  const isBare = ['integer', 'number', 'boolean'].includes(String(params['is']));
  if (params['type'] !== 'string' || !isBare) return [];

  const word = line.slice(column - 1, endColumn - 1);
  return [{ slip: 'quote', word, corrected: splice(line, column - 1, endColumn - 1, `"${word}"`) }];
}

/** A word without its case and its plural. */
const stemOf = (word: string): string => word.toLowerCase().replace(/[eisy]+(?=\/|$)/, '');

/** The names that would be valid where the problem is. */
function namesFor({ params }: YamlProblem, installed: Installed): readonly string[] {
  const { near, allowed, field, kind } = params;
  if (kind === undefined) return String(near ?? allowed ?? field ?? '').split(', ');

  return [
    ...kinds.flatMap((each) => [each.kind, groupVersion(each)]),
    ...installed.flatMap(({ spec: { group, names, versions } }) => [
      names.kind,
      ...versions.map(({ name }) => `${group}/${name}`),
    ]),
  ];
}

/** Replaces a word with a valid name that differs only in its case, or else in its plural. */
export function spellingEdits(
  line: string,
  problem: YamlProblem,
  installed: Installed,
): readonly Edit[] {
  const names = [...new Set(namesFor(problem, installed))];

  return [...line.matchAll(/\w[\w./-]*/g)].flatMap(({ 0: word, index }) => {
    const similar = names.filter((name) => stemOf(name) === stemOf(word));
    const same = similar.filter((name) => name.toLowerCase() === word.toLowerCase());

    return (same.length > 0 ? same : similar)
      .filter((meant) => meant !== word)
      .map((meant) => ({
        slip: 'spelling',
        word,
        meant,
        corrected: splice(line, index, index + word.length, meant),
      }));
  });
}
