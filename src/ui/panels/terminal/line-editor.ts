// Line editing as in bash: history, search, and the keys that cut. Pure; the panel draws it.

export interface Line {
  readonly text: string;
  readonly cursor: number;
  /** How many lines back in the history; 0 is the line that is being written. */
  readonly back: number;
  /** The unfinished line from before the user went back in the history. */
  readonly draft: string;
  readonly search: Search | undefined;
}
export interface Search {
  readonly text: string;
  /** How many matches further back. */
  readonly skip: number;
}
export interface Completion {
  /** Where the word begins that the options replace. */
  readonly from: number;
  readonly options: readonly { readonly text: string; readonly about?: string }[];
}

export const emptyLine: Line = { text: '', cursor: 0, back: 0, draft: '', search: undefined };

export function lineOf(text: string, cursor = text.length): Line {
  return { ...emptyLine, text, cursor };
}

/** The newest history line that contains the search text. */
export function findLine(history: readonly string[], search: Search): string | undefined {
  if (search.text === '') return undefined;
  const matches = [...new Set(history.filter((line) => line.includes(search.text)).reverse())];
  return matches[Math.min(search.skip, matches.length - 1)];
}

function recall(line: Line, step: number, history: readonly string[]): Line {
  const back = Math.max(0, Math.min(history.length, line.back + step));
  if (back === line.back) return line;
  const draft = line.back === 0 ? line.text : line.draft;
  const text = back === 0 ? draft : (history.at(-back) ?? '');
  return { text, cursor: text.length, back, draft, search: undefined };
}

/** The line after a key (`Up`, `Ctrl-U`), or undefined for a key that it leaves to the browser. */
export function pressKey(line: Line, key: string, history: readonly string[]): Line | undefined {
  const { text, cursor, search } = line;
  if (search !== undefined) return pressInSearch(line, search, key, history);
  switch (key) {
    case 'Up':
    case 'Ctrl-P':
      return recall(line, 1, history);
    case 'Down':
    case 'Ctrl-N':
      return recall(line, -1, history);
    case 'Ctrl-R':
      return { ...line, search: { text: '', skip: 0 } };
    case 'Ctrl-A':
      return { ...line, cursor: 0 };
    case 'Ctrl-E':
      return { ...line, cursor: text.length };
    case 'Ctrl-U':
      return { ...line, text: text.slice(cursor), cursor: 0 };
    case 'Ctrl-K':
      return { ...line, text: text.slice(0, cursor) };
  }
  return undefined;
}

function pressInSearch(
  line: Line,
  search: Search,
  key: string,
  history: readonly string[],
): Line | undefined {
  switch (key) {
    case 'Ctrl-R':
      return { ...line, search: { ...search, skip: search.skip + 1 } };
    case 'Ctrl-G':
    case 'Ctrl-C':
      return { ...line, search: undefined };
    case 'Escape':
    case 'Tab':
    case 'Right':
    case 'Up':
    case 'Down':
      return lineOf(findLine(history, search) ?? line.text);
  }
  return undefined;
}

/**
 * Lines that are whole once `pasted` stands between the two halves of the line, and the rest that
 * waits for more.
 */
export function splitPaste(
  line: Line,
  selectionEnd: number,
  pasted: string,
): { readonly whole: string | undefined; readonly rest: Line } {
  const before =
    line.text.slice(0, line.cursor) + pasted.replaceAll('\r\n', '\n').replaceAll('\r', '\n');
  const text = before + line.text.slice(selectionEnd);
  const end = text.lastIndexOf('\n');
  if (end < 0) return { whole: undefined, rest: lineOf(text, before.length) };
  return {
    whole: text.slice(0, end),
    rest: lineOf(text.slice(end + 1), Math.max(0, before.length - end - 1)),
  };
}

function commonStart(texts: readonly string[]): string {
  let start = texts[0] ?? '';
  for (const text of texts) while (!text.startsWith(start)) start = start.slice(0, -1);
  return start;
}

/**
 * Puts an option in the place of the word before the cursor. A space ends it, unless more of the
 * same word follows.
 */
export function choose(line: Line, { from }: Completion, option: string): Line {
  const word = /[/=,:]$/.test(option) ? option : `${option} `;
  const after = line.text.slice(line.cursor);
  return lineOf(
    line.text.slice(0, from) + word + (word.endsWith(' ') ? after.replace(/^ /, '') : after),
    from + word.length,
  );
}

/** Tab: the only option, or as much as all have in common; `isOpen` says that a choice is left. */
export function complete(
  line: Line,
  completion: Completion,
): { readonly line: Line; readonly isOpen: boolean } {
  const texts = completion.options.map((option) => option.text);
  const [only] = texts;
  if (only === undefined) return { line, isOpen: false };
  if (texts.length === 1) return { line: choose(line, completion, only), isOpen: false };
  const start = commonStart(texts);
  const isLonger = start.length > line.cursor - completion.from;
  const text = line.text.slice(0, completion.from) + start + line.text.slice(line.cursor);
  return { line: isLonger ? lineOf(text, completion.from + start.length) : line, isOpen: true };
}
