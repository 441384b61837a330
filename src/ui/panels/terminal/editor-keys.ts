// The keys of vi and of nano, on CodeMirror. Vim's come from a library; only writing and leaving
// are ours.
import { defaultKeymap, history, historyKeymap, insertNewline } from '@codemirror/commands';
import { indentUnit } from '@codemirror/language';
import { Facet, type Extension } from '@codemirror/state';
import {
  drawSelection,
  keymap,
  lineNumbers,
  type Command,
  type EditorView,
} from '@codemirror/view';
import { CodeMirror, getCM, Vim, vim } from '@replit/codemirror-vim';

/** The editor's operations that keys can call. */
export interface Leaving {
  readonly isChanged: () => boolean;
  readonly write: () => void;
  readonly leave: (writes: boolean) => void;
  /** Shows a line of the editor's own, or one of nano's questions. */
  readonly say: (message: string) => void;
}

export const nanoAsks = {
  save: 'Save modified buffer? (Y)es, (N)o, ^C Cancel',
  name: 'Write this file? Enter Yes, ^C Cancel',
};

const leaving = Facet.define<Leaving>();
const leavingOf = (view: EditorView): Leaving | undefined => view.state.facet(leaving)[0];

Vim.defineEx('write', 'w', ({ cm6 }) => leavingOf(cm6)?.write());
Vim.defineEx('wq', 'wq', ({ cm6 }) => leavingOf(cm6)?.leave(true));
Vim.defineEx('xit', 'x', ({ cm6 }) => leavingOf(cm6)?.leave(true));
Vim.defineEx('quit', 'q', ({ cm6 }, { argString }) => {
  const editor = leavingOf(cm6);
  if (editor?.isChanged() === true && argString?.trim() !== '!')
    editor.say('E37: No write since last change (add ! to override)');
  else editor?.leave(false);
});
// `o` would indent, and Enter does not.
CodeMirror.commands.newlineAndIndent = (editor: CodeMirror) => editor.replaceSelection('\n');
// The library ignores case in a pattern without capitals, so `:s/path/…/` would also change
// `mountPath`. Vim needs the flag `i` for that.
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
// Courses begin with these settings. The editor always behaves as they ask, so they are accepted
// and change nothing.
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

function nano(editor: Leaving): Extension {
  let cut = '';
  let lastCutAt = -1;
  const run =
    (work: (view: EditorView) => void): Command =>
    (view) => (work(view), true);
  const cutLine = (view: EditorView): void => {
    const { from, to } = view.state.doc.lineAt(view.state.selection.main.head);
    const changes = { from, to: Math.min(to + 1, view.state.doc.length) };
    // Lines that are cut one after the other are pasted together.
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

export function editorKeys(keys: 'vi' | 'nano', editor: Leaving): Extension {
  return [
    leaving.of(editor),
    keys === 'vi' ? vim({ status: true }) : nano(editor),
    history(),
    drawSelection(),
    lineNumbers(),
    indentUnit.of('  '),
    // Neither editor indents by itself, so text that is typed as a book prints it arrives that way.
    keymap.of([
      { key: 'Tab', run: insertSpaces },
      { key: 'Enter', run: insertNewline },
      ...defaultKeymap,
      ...historyKeymap,
    ]),
  ];
}
