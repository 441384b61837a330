// Converts program output into terminal lines, handling unfinished lines, carriage returns and
// clear-screen codes.
import { pagerEnd, pagerStart } from '#api/meta/pager-codes.ts';
import { maxPrintedLength } from '#session/run/opening.ts';

export interface TerminalEntry {
  readonly id: number;
  /** `typed` is input to a running command. */
  readonly kind: 'line' | 'typed' | 'stdout' | 'stderr' | 'note';
  readonly text: string;
  /**
   * Set if the program cleared the screen first, as `watch` does, so its first line matters most.
   */
  readonly isScreen?: true;
  /** Set on a command's standard error once it has failed. Many programs print their progress there. */
  readonly hasFailed?: true;
  /** The root of a command's story. */
  readonly root?: number | undefined;
}

const maxEntries = 2000;
/** Output without a newline is split into a new entry after this many characters. */
const longestLine = 50_000;

/**
 * `ESC[3J` (clear) erases everything, and `ESC[2J` (watch) erases the running command's last
 * screen.
 */
const clearCode = /\u001b\[(?:H\u001b\[)?([0-3]?)J/g;
const silentCodes = /\u0007|\u001b\][^\u0007\u001b]*(?:\u0007|\u001b\\)|\u001b[()][A-Z0-9]/g;

/** Whether the entry is output whose last line is unterminated. */
function isOpen(entry: TerminalEntry | undefined): entry is TerminalEntry {
  return (
    entry !== undefined &&
    (entry.kind === 'stdout' || entry.kind === 'stderr') &&
    !entry.text.endsWith('\n')
  );
}

/** After a carriage return, the following text replaces the line. */
function overwrite(text: string): string {
  if (!text.includes('\r')) return text;
  return text.replace(/\r+\n/g, '\n').replace(/[^\n]*\r(?=[^\r\n])/g, '');
}

/**
 * Returns the entries after a program writes `text` or the user types it. A new entry gets `newId`.
 */
export function write(
  entries: readonly TerminalEntry[],
  kind: TerminalEntry['kind'],
  text: string,
  newId: number,
  root?: number,
): readonly TerminalEntry[] {
  let rest = text.replace(silentCodes, '');
  let before = entries;
  const clears = [...rest.matchAll(clearCode)];
  const last = clears.at(-1);
  if (last !== undefined) {
    const isAll = clears.some((match) => match[1] === '3');
    const at = entries.findLastIndex((entry) => entry.kind === 'line' || entry.isScreen);
    if (isAll) before = [];
    else if (entries[at]?.isScreen) before = entries.slice(0, at);
    rest = rest.slice(last.index + last[0].length);
  }

  if (rest === '') return before;

  const open = before.at(-1);
  const screen = last === undefined ? {} : ({ isScreen: true } as const);
  const goesOn =
    last === undefined &&
    isOpen(open) &&
    open.text.length < longestLine &&
    (open.kind === kind || kind === 'typed');
  const whole = goesOn
    ? [...before.slice(0, -1), { ...open, text: overwrite(open.text + rest) }]
    : [...before, { id: newId, kind, text: overwrite(rest), root, ...screen }];
  let length = 0;
  const lastDropped = whole.findLastIndex(
    (entry) => (length += entry.text.length) > maxPrintedLength,
  );

  return whole.slice(
    Math.max(whole.length - maxEntries, Math.min(lastDropped + 1, whole.length - 1)),
  );
}

/**
 * A running program's unfinished last line, e.g. a container shell's prompt `/ # `. Input continues
 * on it.
 */
export function openLine(entries: readonly TerminalEntry[] | undefined): string {
  const last = entries?.at(-1);
  return isOpen(last) ? last.text.slice(last.text.lastIndexOf('\n') + 1) : '';
}

/**
 * Whether the text is a table, which wrapping would break. A table that ends in a MESSAGE column
 * does not count, because its sentences need wrapping.
 */
export function hasColumns(text: string): boolean {
  if (/ {2}message$/im.test(text)) return false;
  // A table keeps its columns however much other output follows it.
  if (/^[A-Z]+ {2,}[A-Z-]+ {2,}[A-Z]/m.test(text)) return true;

  const lines = text.split('\n', 200).filter((line) => line.trim() !== '');
  return lines.filter((line) => /\S( {2,}| *\t)\S/.test(line)).length * 2 > lines.length;
}

/**
 * The text that `less` shows. While `isGrowing`, the previous command in the pipe is still writing.
 */
export interface PagedText {
  readonly text: string;
  readonly isGrowing: boolean;
}

/** The pager's state after a program writes `output`. Undefined while there is nothing to page. */
export function feedPager(before: PagedText | undefined, output: string): PagedText | undefined {
  const start = output.lastIndexOf(pagerStart);
  if (start < 0 && before?.isGrowing !== true) return before;

  const all = start < 0 ? `${before?.text}${output}` : output.slice(start + pagerStart.length);
  const end = all.indexOf(pagerEnd);
  // Running `less` on a missing file only prints an error.
  if (end === 0) return undefined;
  return { text: (end < 0 ? all : all.slice(0, end)).slice(-maxPrintedLength), isGrowing: end < 0 };
}

/** Marks what the latest command printed to its standard error. */
export function withFailure(entries: readonly TerminalEntry[] = []): readonly TerminalEntry[] {
  const start = entries.findLastIndex(({ kind }) => kind === 'line');
  return entries.map((entry, at) =>
    at > start && entry.kind === 'stderr' ? { ...entry, hasFailed: true } : entry,
  );
}
