// One Monaco editor with a model for each file, synced with the files store. Each file keeps its
// undo history and scroll position.
import { useEffect, useEffectEvent, useRef } from 'react';
import { Insertions } from './insertions.ts';
import { monaco, useTheme as paint } from './monaco.ts';
import { markMoreBelow } from './more-below.ts';
import type { Note } from './marks-store.ts';
import type { EditorProps, Handover } from './PlainEditor.tsx';
import { registerProviders, setText } from './providers.ts';
import { pointAtLine, useChosenLine } from './use-picture.ts';
import type { Page } from '../../store/page.ts';
import { useSettings, useFiles, usePage } from '../../store/hooks/use-page.ts';
import css from './editor.module.css';

type Editor = monaco.editor.IStandaloneCodeEditor;

const views = new WeakMap<monaco.editor.ITextModel, monaco.editor.ICodeEditorViewState | null>();

function modelOf(page: Page, path: string): monaco.editor.ITextModel {
  const uri = monaco.Uri.file(path);
  const language = /\.(ya?ml|json|tpl)$/.test(path) ? 'yaml' : 'plaintext';
  // It starts from the saved text, so that Undo can take back what was typed in the light editor.
  const { saved, samples } = page.files.state;
  return (
    monaco.editor.getModel(uri) ??
    monaco.editor.createModel(saved[path] ?? samples[path] ?? '', language, uri)
  );
}

function create(element: HTMLElement): Editor {
  // These and the other metrics are also those of the light editor, in the style sheet.
  const pixelsOf = (name: string) => parseFloat(getComputedStyle(element).getPropertyValue(name));
  const editor = monaco.editor.create(element, {
    model: null,
    automaticLayout: true,
    // The page's own fonts include Hangul.
    fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--mono'),
    fontSize: pixelsOf('--code-size'),
    lineHeight: pixelsOf('--code-line'),
    lineNumbersMinChars: 4,
    // The folding controls take 16 px.
    lineDecorationsWidth: 0,
    // The page has its own button for a fix.
    lightbulb: { enabled: monaco.editor.ShowLightbulbIconMode.Off },
    // Above the first lines, it would cover Apply.
    hover: { above: false },
    guides: { indentation: false },
    renderLineHighlightOnlyWhenFocus: true,
    overviewRulerBorder: false,
    scrollbar: { verticalScrollbarSize: 8, horizontalScrollbarSize: 8, useShadows: false },
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    tabSize: 2,
    insertSpaces: true,
    renderLineHighlight: 'line',
    // A dimmed line number would lack contrast.
    renderFinalNewline: 'on',
    overviewRulerLanes: 0,
    wordBasedSuggestions: 'off',
    fixedOverflowWidgets: true,
    padding: { top: 6, bottom: 6 },
  });
  // A note that appears below the editor must not cover the line that was just edited.
  let lastHeight = editor.getLayoutInfo().height;
  editor.onDidLayoutChange(({ height }) => {
    const cursor = editor.getPosition();
    if (cursor !== null && height < lastHeight) editor.revealLine(cursor.lineNumber);
    lastHeight = height;
  });

  const followScroll = () =>
    markMoreBelow(
      element,
      editor.getScrollHeight() - editor.getScrollTop() - editor.getLayoutInfo().height,
    );
  editor.onDidScrollChange(followScroll);
  editor.onDidLayoutChange(followScroll);

  return editor;
}

/** Highlights whole lines. Returns a function that removes the highlight. */
function markLines(editor: Editor, lines: readonly number[], className = ''): () => void {
  const marks = editor.createDecorationsCollection(
    lines.map((line) => ({
      range: new monaco.Range(line, 1, line, 1),
      options: { isWholeLine: true, className },
    })),
  );

  return () => marks.clear();
}

/**
 * Underlines errors, and writes the `inline` notes beside their lines. Returns a function that removes
 * all of them.
 */
function showNotes(
  editor: Editor,
  model: monaco.editor.ITextModel,
  notes: readonly Note[],
  inline: readonly Note[],
): () => void {
  const markers = notes.flatMap(({ line, column, endColumn = 0, severity, message }) => {
    const place = {
      startLineNumber: line,
      endLineNumber: line,
      startColumn: column ?? 1,
      endColumn,
    };

    return column === undefined
      ? []
      : [
          {
            ...place,
            message,
            severity: monaco.MarkerSeverity[severity === 'error' ? 'Error' : 'Warning'],
          },
        ];
  });
  monaco.editor.setModelMarkers(model, 'cluster', markers);

  const unmark = markLines(
    editor,
    notes.map(({ line }) => line),
    css.wrongLine,
  );
  const messages = editor.createDecorationsCollection(
    inline.map(({ line, message }) => ({
      range: new monaco.Range(line, 1, line, Number.MAX_SAFE_INTEGER),
      options: {
        showIfCollapsed: true,
        after: {
          content: message,
          inlineClassName: css.note ?? null,
          inlineClassNameAffectsLetterSpacing: true,
          cursorStops: monaco.editor.InjectedTextCursorStops.None,
        },
      },
    })),
  );

  return () => {
    unmark();
    messages.clear();
  };
}

/** Monaco loads a language on first use, and would show the text without colors until then. */
export const loadYaml = (): Promise<unknown> => monaco.editor.colorize('', 'yaml', {});

export default function MonacoEditor({
  file,
  label,
  marks,
  inline,
  handover,
  save,
  apply,
}: EditorProps & { readonly handover: Handover }) {
  const page = usePage();
  const element = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor>(undefined);
  const theme = useSettings((settings) => settings.theme);
  const reveal = useFiles((files) => files.reveal);
  const { path, text } = file;
  const { objects, notes, related, differing } = marks;
  const chosenLine = useChosenLine(objects);
  const onSave = useEffectEvent(save);
  const onApply = useEffectEvent(apply);

  useEffect(() => paint(theme), [theme]);
  useEffect(() => {
    if (element.current === null) return undefined;

    const made = create(element.current);
    editor.current = made;

    const { CtrlCmd } = monaco.KeyMod;
    made.addCommand(CtrlCmd | monaco.KeyCode.Enter, () => onApply());
    made.addCommand(CtrlCmd | monaco.KeyCode.KeyS, () => onSave());
    made.addCommand(CtrlCmd | monaco.KeyCode.KeyK, () => page.view.openSearch());
    made.onDidChangeCursorPosition(({ position }) =>
      page.part(Insertions).noteCursor(position.lineNumber),
    );

    const providers = registerProviders(page, made);
    return () => {
      for (const provider of providers) provider.dispose();
      made.dispose();
    };
  }, [page]);
  useEffect(() => editor.current?.updateOptions({ ariaLabel: label }), [label]);

  useEffect(() => {
    const [made, model] = [editor.current, modelOf(page, path)];
    made?.setModel(model);
    made?.restoreViewState(views.get(model) ?? null);
    return () => {
      views.set(model, made?.saveViewState() ?? null);
    };
  }, [page, path]);

  // The text may also change externally, through `>` in the terminal. Read the store again, because
  // typing may be ahead of this render.
  useEffect(() => {
    const model = modelOf(page, path);
    const stored = page.files.texts()[path] ?? text;
    if (model.getValue() !== stored) {
      // An insertion is its own step for Undo, also if it was made before Monaco took over.
      const before = page.part(Insertions).textBefore(path);
      model.pushStackElement();
      if (before !== undefined && before !== model.getValue()) setText(model, before);
      setText(model, stored);
    }

    const typed = model.onDidChangeContent(() => page.files.edit(path, model.getValue()));
    return () => typed.dispose();
  }, [page, path, text]);

  useEffect(() => {
    const made = editor.current;
    const model = made?.getModel();
    if (made === undefined || model == null) return;

    const [start, end] = handover.selection;
    made.setSelection(
      monaco.Selection.fromPositions(model.getPositionAt(start), model.getPositionAt(end)),
    );
    made.setScrollPosition(handover.scroll);
    // Colors the visible lines now. Otherwise that waits until the page is idle.
    made.handleInitialized?.();
    if (handover.hasFocus) made.focus();
  }, [handover]);

  useEffect(
    () => editor.current && showNotes(editor.current, modelOf(page, path), notes, inline),
    [page, path, notes, inline],
  );

  useEffect(() => editor.current && markLines(editor.current, related, css.relatedLine), [related]);
  useEffect(() => editor.current && markLines(editor.current, differing, css.litLine), [differing]);

  useEffect(() => {
    if (chosenLine === undefined || editor.current === undefined) return undefined;
    editor.current.revealLineNearTop(chosenLine);
    return markLines(editor.current, [chosenLine], css.litLine);
  }, [chosenLine]);

  useEffect(() => {
    const made = editor.current;
    const point = () =>
      pointAtLine(
        page,
        objects,
        made?.hasTextFocus() === true ? made.getPosition()?.lineNumber : undefined,
      );
    const listeners = [
      made?.onDidChangeCursorPosition(point),
      made?.onDidFocusEditorText(point),
      made?.onDidBlurEditorText(point),
    ];
    point();
    return () => {
      for (const listener of listeners) listener?.dispose();
      pointAtLine(page, objects, undefined);
    };
  }, [page, objects]);

  useEffect(() => {
    if (reveal === undefined) return;
    editor.current?.setPosition({ lineNumber: reveal.line, column: reveal.column });
    editor.current?.revealPositionInCenter({ lineNumber: reveal.line, column: reveal.column });
    editor.current?.focus();
    page.files.noteRevealed();
  }, [page, reveal]);

  return <div ref={element} className={css.monaco} translate="no" data-testid="monaco" />;
}
