// The text close-up: a manifest, a command or a table row with a note beside each line, and a
// command's output.
import { formatText } from '#text/formats.ts';
import type { Sentence } from '#text/text.ts';
import { sumOf } from '../../record/request-counts.ts';

export interface AnnotatedLine {
  /** Leading spaces set its indentation. */
  readonly text: string;
  readonly sign?: '+' | '-' | '';
  readonly note?: Sentence | undefined;
  /** Stands out as if it had a note. */
  readonly isMarked?: boolean;
  /** Only shows where the other lines belong. */
  readonly isContext?: boolean;
}

export interface Output {
  /** A file's path, `stdout` or `stderr`. */
  readonly label: string;
  readonly lines: readonly string[];
  /** Whether lines wrap. If not, they keep their columns aligned. */
  readonly wraps: boolean;
  readonly isCut: boolean;
}

/** It doesn't depend on the time, so it is its own subject. */
export interface AnnotatedModel {
  readonly name: 'annotated';
  readonly title?: { readonly kind: string; readonly name: string } | undefined;
  readonly lines: readonly AnnotatedLine[];
  /** The number of lines that didn't fit. */
  readonly more?: number;
  readonly output?: Output | undefined;
}

/** The rows of text that fit into the close-up, at 1280x720 and on a phone. */
export const maxRows = 20;

const noteLength = ({ note }: AnnotatedLine): number =>
  note === undefined ? 0 : formatText(note.text, note.params, 'en').length;

/** On a phone, a note is below its line. */
const narrowRows = (line: AnnotatedLine): number =>
  Math.ceil(line.text.length / 40) + Math.ceil(noteLength(line) / 54);

/** On a laptop, a note is beside its line, and both are padded. */
function wideRows(line: AnnotatedLine): number {
  if (line.note === undefined) return Math.ceil(line.text.length / 76);
  return Math.max(Math.ceil(line.text.length / 42), Math.ceil(noteLength(line) / 44)) + 0.9;
}

/** Estimates the rows that these lines take once wrapped, on the screen where they fit worse. */
export function rowsOf(lines: readonly AnnotatedLine[]): number {
  return Math.max(sumOf(lines, narrowRows), Math.ceil(sumOf(lines, wideRows)));
}

/** Returns as many leading lines as fit in `rows`. */
export function fitLines(all: readonly AnnotatedLine[], rows = maxRows) {
  const lines = all.slice(0, rows);
  while (rowsOf(lines) > rows) lines.pop();
  return { lines, more: all.length - lines.length };
}

/**
 * Shortens text to one line of at most `length` characters that is safe to put between backticks.
 */
export function shorten(text: string, length: number): string {
  const line = text.trim().replace(/\s+/g, ' ').replaceAll('`', "'");
  return line.length > length ? `${line.slice(0, length - 1)}…` : line;
}
