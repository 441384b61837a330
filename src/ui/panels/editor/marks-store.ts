// What is marked in the open file. `Annotator.tsx` finds it, and loads only once there is a need.
import { defineText } from '#text/text.ts';
import type { WrittenObject } from '#scene/draw/apps/manifest-lines.ts';
import { Store, useStoreState } from '../../store/base/store.ts';
import { usePage } from '../../store/hooks/use-page.ts';

/** Lines and columns are 1-based. A note without a column applies to the whole line. */
export interface Note {
  readonly line: number;
  readonly column?: number;
  readonly endColumn?: number;
  readonly severity: 'error' | 'warning';
  readonly message: string;
  /** The word at its column, and what was probably meant. */
  readonly fix?: { readonly from: string; readonly to: string } | undefined;
  /** The whole text as it was checked, and with the repair. */
  readonly repair?: { readonly before: string; readonly after: string } | undefined;
}

export const changeTo = defineText('editor.change-to', 'Change {{from}} to {{to}}');

export const fixIt = defineText('editor.fix-it', 'Fix it');

/** The text with a note's fix. Undefined if it has none, or if the word has changed since. */
export function withFix(text: string, { line, column = 1, fix, repair }: Note): string | undefined {
  if (repair?.before === text) return repair.after;
  if (fix === undefined) return undefined;

  const lines = text.split('\n');
  const old = lines[line - 1] ?? '';
  if (!old.startsWith(`${fix.from}:`, column - 1)) return undefined;

  return lines
    .with(line - 1, old.slice(0, column - 1) + fix.to + old.slice(column - 1 + fix.from.length))
    .join('\n');
}

export interface Marks {
  readonly path: string;
  readonly objects: readonly WrittenObject[];
  readonly notes: readonly Note[];
  /** Other lines that conflict with a problem's line. */
  readonly related: readonly number[];
  /** The lines that differ from the stored object. */
  readonly differing: readonly number[];
  /** The number of files in its uploaded folder, until that is applied. Apply all is then the main button. */
  readonly unappliedFiles?: number;
}

export const noMarks: Marks = { path: '', objects: [], notes: [], related: [], differing: [] };

export class MarksStore extends Store<Marks> {
  constructor() {
    super(noMarks);
  }

  show(marks: Marks): void {
    this.setState({ unappliedFiles: 0, ...marks });
  }
}

/** The marks of the file at this absolute path. A file that isn't open has none. */
export const useMarks = (path: string): Marks =>
  useStoreState(usePage().part(MarksStore), (marks) => (marks.path === path ? marks : noMarks));
