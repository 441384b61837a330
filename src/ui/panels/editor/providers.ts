// Monaco's providers for manifests: completion, snippets, field documentation and quick fixes.
import { definedFields } from '#lib/defined-fields.ts';
import { say } from '../../i18n/say.ts';
import type { Page } from '../../store/page.ts';
import { changeTo, MarksStore, withFix } from './marks-store.ts';
import { monaco } from './monaco.ts';
import { snippetsAt, withSnippet, type Snippet } from './snippets.ts';

type Model = monaco.editor.ITextModel;

const snippetCommand = 'terrarium.snippet';

const placeIn = (model: Model, { lineNumber, column }: monaco.Position) => ({
  text: model.getValue(),
  line: lineNumber,
  column,
});

/** A half-typed word isn't valid YAML, so snippets are made from the rest of the file. */
const withoutLine = (model: Model, line: number): string =>
  model
    .getLinesContent()
    .toSpliced(line - 1, 1)
    .join(model.getEOL());

/** Replaces only the part that differs, so that folds and the cursor stay. Returns where it ends. */
export function setText(model: Model, text: string): monaco.Position {
  const old = model.getValue();
  const shorter = Math.min(old.length, text.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === text[head]) head++;
  head = head === 0 ? 0 : old.lastIndexOf('\n', head - 1) + 1;
  while (tail < shorter - head && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  // An edit must not end inside a surrogate pair or a CRLF, so it ends with a line.
  while (tail > 0 && !old.startsWith(model.getEOL(), old.length - tail)) tail--;

  const range = monaco.Range.fromPositions(
    model.getPositionAt(head),
    model.getPositionAt(old.length - tail),
  );
  model.pushEditOperations([], [{ range, text: text.slice(head, text.length - tail) }], () => null);
  model.pushStackElement();
  return model.getPositionAt(text.length - tail);
}

function insertSnippet(editor: monaco.editor.ICodeEditor, snippet: Snippet, line: number): void {
  const model = editor.getModel();
  const text = model && withSnippet(withoutLine(model, line), snippet);
  if (!model || !text) return;

  // Accepting the suggestion has removed the typed word. One Undo takes back both edits.
  model.popStackElement();

  const end = setText(model, text);
  editor.setPosition(end);
  editor.revealPosition(end);
}

async function complete(page: Page, model: Model, position: monaco.Position) {
  const { CompletionItemKind, CompletionItemInsertTextRule } = monaco.languages;
  const { lineNumber: line } = position;
  const { word, startColumn, endColumn } = model.getWordUntilPosition(position);
  const range = new monaco.Range(line, startColumn, line, endColumn);
  const isAlone = model.getLineContent(line).trim() === word;
  const snippets = isAlone ? snippetsAt(withoutLine(model, line), line - 1) : [];

  const offers =
    (await page.session.query({ query: 'complete-yaml', ...placeIn(model, position) })) ?? [];
  const rankOf = (label: string) => offers.findIndex((offer) => offer.label === label);
  const sortText = (label: string) => String(rankOf(label)).padStart(4, '0');
  const fields = offers.map(({ label, insert, detail, description }) => ({
    label,
    kind: CompletionItemKind.Field,
    insertText: insert,
    // An offer has its own indentation.
    insertTextRules: CompletionItemInsertTextRule.KeepWhitespace,
    range,
    sortText: `${sortText(label)}b`,
    ...definedFields({ detail, documentation: description && say(description) }),
  }));

  // A setting comes just before its bare field. A whole object is offered at the left margin.
  const isObject = ({ name }: Snippet) => /^[A-Z]/.test(name);
  const filled = snippets
    .filter((each) => (isObject(each) ? startColumn === 1 && word !== '' : rankOf(each.name) >= 0))
    .map((snippet) => ({
      label: { label: snippet.name, description: say(snippet.label) },
      filterText: snippet.name === 'lifecycle' ? 'lifecycle preStop' : snippet.name,
      kind: CompletionItemKind.Snippet,
      insertText: '',
      range,
      sortText: isObject(snippet) ? 'z' : `${sortText(snippet.name)}a`,
      command: { id: snippetCommand, title: snippet.name, arguments: [snippet, line] },
    }));

  return { suggestions: [...filled, ...fields], incomplete: position.column === 1 };
}

/** A default can quote the user's file, which must not become a link or an image. */
const plain = (text: string): string => text.replaceAll(/[!-/:-@[-`{-~]/g, '\\$&');

async function explain(page: Page, model: Model, position: monaco.Position) {
  const help = await page.session.query({ query: 'explain-yaml', ...placeIn(model, position) });
  if (help === undefined) return undefined;

  const lines = [`**${help.name}**: ${help.type}`, ...help.lines.map(say).map(plain)];
  return { contents: [{ value: lines.join('\n\n') }] };
}

function quickFixes(page: Page, model: Model, { startLineNumber }: monaco.Range) {
  const actions = page.part(MarksStore).state.notes.flatMap((note) => {
    const { line, column = 1, fix } = note;
    if (fix === undefined || line !== startLineNumber || !withFix(model.getValue(), note))
      return [];

    const textEdit = {
      range: new monaco.Range(line, column, line, column + fix.from.length),
      text: fix.to,
    };

    return {
      title: say(changeTo(fix)),
      kind: 'quickfix',
      isPreferred: true,
      edit: { edits: [{ resource: model.uri, versionId: model.getVersionId(), textEdit }] },
    };
  });

  return { actions, dispose() {} };
}

export function registerProviders(
  page: Page,
  editor: monaco.editor.ICodeEditor,
): readonly monaco.IDisposable[] {
  const { languages } = monaco;
  return [
    monaco.editor.registerCommand(snippetCommand, (_, snippet: Snippet, line: number) =>
      insertSnippet(editor, snippet, line),
    ),
    languages.registerCompletionItemProvider('yaml', {
      triggerCharacters: ['\n', ' ', ':', '-'],
      provideCompletionItems: (model, position) => complete(page, model, position),
    }),
    languages.registerHoverProvider('yaml', {
      provideHover: (model, position) => explain(page, model, position),
    }),
    languages.registerCodeActionProvider('yaml', {
      provideCodeActions: (model, range) => quickFixes(page, model, range),
    }),
  ];
}
