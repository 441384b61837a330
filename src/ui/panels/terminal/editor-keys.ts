// vi and nano key bindings for CodeMirror. Vim's come from a library, and we add only reading,
// writing and quitting.
import {
  defaultKeymap,
  history,
  historyKeymap,
  insertNewline,
  insertNewlineKeepIndent,
} from '@codemirror/commands';
import { indentUnit } from '@codemirror/language';
import { Facet, type Extension } from '@codemirror/state';
import {
  drawSelection,
  keymap,
  lineNumbers,
  type Command,
  type EditorView,
} from '@codemirror/view';
import { CodeMirror, type ExParams, getCM, Vim, vim } from '@replit/codemirror-vim';
import type { OtherFile } from '#actions/command.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import type { TerminalOutput } from '#session/protocol.ts';

export type Reply = NonNullable<TerminalOutput['reply']>;

/** The editor operations that key bindings can call. */
export interface EditorOperations {
  /** The name of the open file, as given on the command line. */
  readonly name: string;
  /** Reads another file, or writes `lines` to it. */
  readonly otherFile: (other: OtherFile, lines: string, onReply: (reply: Reply) => void) => void;
  readonly isChanged: () => boolean;
  readonly write: () => void;
  readonly leave: (writes: boolean) => void;
  /** Shows a status message or a nano prompt. */
  readonly say: (message: string) => void;
}

export const nanoAsks = {
  save: 'Save modified buffer? (Y)es, (N)o, ^C Cancel',
  name: 'Write this file? Enter Yes, ^C Cancel',
};

const leaving = Facet.define<EditorOperations>();
const leavingOf = (view: EditorView): EditorOperations | undefined => view.state.facet(leaving)[0];

/** Parses an Ex command's argument. For example, `:w! b.yaml` is forced and has a file name. */
function parseArgument({ argString = '' }: ExParams) {
  const isForced = argString.startsWith('!');
  const name = argString.slice(isForced ? 1 : 0).trim();
  // Piping to a program, or appending.
  const isUnsupported = /^(!|>>)/.test(name);
  return { isForced, name, isUnsupported };
}

function quit(editor: EditorOperations, isForced: boolean): void {
  if (editor.isChanged() && !isForced)
    editor.say('E37: No write since last change (add ! to override)');
  else editor.leave(false);
}

function write(view: EditorView, params: ExParams, quits: boolean): void {
  const editor = leavingOf(view);
  if (editor === undefined) return;

  const { isForced, name, isUnsupported } = parseArgument(params);
  if (isUnsupported) return editor.say(notSimulated(`:${params.input}`));

  const { doc } = view.state;
  const first = (params.line ?? 0) + 1;
  const last = params.line === undefined ? doc.lines : (params.lineEnd ?? params.line) + 1;
  if (first < 1 || first > last || last > doc.lines) return editor.say('E16: Invalid range');

  const isWhole = first === 1 && last === doc.lines;
  const isOpenFile = name === '' || name === '%' || name === editor.name;
  if (isOpenFile && isWhole) return quits ? editor.leave(true) : editor.write();
  if (isOpenFile && !isForced) return editor.say('E140: Use ! to write partial buffer');

  const lines = `${doc.sliceString(doc.line(first).from, doc.line(last).to)}\n`;
  const verb = isForced ? 'overwrite' : 'write';
  editor.otherFile({ verb, name: isOpenFile ? editor.name : name }, lines, ({ message }) => {
    editor.say(message);
    if (quits && message.endsWith('written')) quit(editor, isForced);
  });
}

/** `:r name` inserts the file below the cursor's line, or below the line given before the `r`. */
function read(view: EditorView, params: ExParams): void {
  const editor = leavingOf(view);
  if (editor === undefined) return;

  const { isForced, name, isUnsupported } = parseArgument(params);
  if (isForced || isUnsupported) return editor.say(notSimulated(`:${params.input}`));

  const cursorLine = view.state.doc.lineAt(view.state.selection.main.head).number;
  const below = params.line === undefined ? cursorLine : params.line + 1;
  editor.otherFile({ verb: 'read', name: name || editor.name }, '', ({ message, text }) => {
    if (text !== undefined && text !== '') {
      const { doc } = view.state;
      const lines = text.replace(/\n$/, '');
      const from = below < 1 ? 0 : doc.line(Math.min(below, doc.lines)).to;
      const insert = below < 1 ? `${lines}\n` : `\n${lines}`;
      view.dispatch({ changes: { from, insert }, selection: { anchor: below < 1 ? 0 : from + 1 } });
    }

    editor.say(message);
  });
}

/** Vim carries over the previous line's indentation only after `:set autoindent`. */
const breakLine: Command = (view) =>
  Vim.getOption('autoindent') === true ? insertNewlineKeepIndent(view) : insertNewline(view);

Vim.defineEx('write', 'w', ({ cm6 }, params) => write(cm6, params, false));
Vim.defineEx('wq', 'wq', ({ cm6 }, params) => write(cm6, params, true));
Vim.defineEx('xit', 'x', ({ cm6 }, params) => write(cm6, params, true));
Vim.defineEx('read', 'r', ({ cm6 }, params) => read(cm6, params));
Vim.defineEx('quit', 'q', ({ cm6 }, params) => {
  const editor = leavingOf(cm6);
  if (editor !== undefined) quit(editor, parseArgument(params).isForced);
});
Vim.defineOption('autoindent', false, 'boolean', ['ai']);
CodeMirror.commands.newlineAndIndent = ({ cm6 }: CodeMirror) => {
  breakLine(cm6);
};

// The library ignores case in an all-lowercase pattern, so `:s/path/…/` would also change
// `mountPath`. Vim only does that with the `i` flag.
const { getSearchCursor } = CodeMirror.prototype;
CodeMirror.prototype.getSearchCursor = function (query, from) {
  const hasFlag = /(?<!\\)\/\w*i\w*$/.test(Vim.getRegisterController().getRegister('/').toString());
  return getSearchCursor.call(
    this,
    hasFlag ? query : new RegExp(query, query.flags.replace('i', '')),
    from,
  );
};

Vim.map('ZZ', ':x<CR>', 'normal');
Vim.map('ZQ', ':q!<CR>', 'normal');
// Tutorials often start by setting these options. The editor already behaves that way, so they are
// accepted as no-ops.
for (const [name, short] of [
  ['number', 'nu'],
  ['expandtab', 'et'],
  ['paste', 'paste'],
] as const)
  Vim.defineOption(name, true, 'boolean', [short]);
for (const [name, short] of [
  ['tabstop', 'ts'],
  ['shiftwidth', 'sw'],
  ['softtabstop', 'sts'],
] as const)
  Vim.defineOption(name, '2', 'string', [short]);

/** YAML forbids tabs. */
const insertSpaces: Command = (view) => {
  if (getCM(view)?.state.vim?.insertMode !== false)
    view.dispatch(view.state.replaceSelection('  '));
  return true;
};

function nano(editor: EditorOperations): Extension {
  let cut = '';
  let lastCutAt = -1;
  const run =
    (work: (view: EditorView) => void): Command =>
    (view) => (work(view), true);

  const cutLine = (view: EditorView): void => {
    const { from, to } = view.state.doc.lineAt(view.state.selection.main.head);
    const changes = { from, to: Math.min(to + 1, view.state.doc.length) };
    // Consecutive cuts are pasted together.
    cut = (from === lastCutAt ? cut : '') + view.state.sliceDoc(changes.from, changes.to);
    lastCutAt = from;
    view.dispatch({ changes });
  };

  const paste = (view: EditorView): void => {
    lastCutAt = -1;
    view.dispatch(view.state.replaceSelection(cut));
  };

  return keymap.of([
    { key: 'Ctrl-o', run: run(() => editor.say(nanoAsks.name)) },
    { key: 'Ctrl-s', run: run(editor.write) },
    {
      key: 'Ctrl-x',
      run: run(() => (editor.isChanged() ? editor.say(nanoAsks.save) : editor.leave(false))),
    },
    { key: 'Ctrl-k', run: run(cutLine) },
    { key: 'Ctrl-u', run: run(paste) },
  ]);
}

export function editorKeys(keys: 'vi' | 'nano', editor: EditorOperations): Extension {
  return [
    leaving.of(editor),
    keys === 'vi' ? vim({ status: true }) : nano(editor),
    history(),
    drawSelection(),
    lineNumbers(),
    indentUnit.of('  '),
    // Neither editor auto-indents by default, so text typed from a book keeps its indentation.
    keymap.of([
      { key: 'Tab', run: insertSpaces },
      { key: 'Enter', run: keys === 'vi' ? breakLine : insertNewline },
      ...defaultKeymap,
      ...historyKeymap,
    ]),
  ];
}
