// The one editor, in its light form or as Monaco. An error is a short message at its own line.
import { lazy, useMemo, useRef, useState } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { isBinary } from '#lib/byte-text.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { Button } from '../../design/Button.tsx';
import { Part } from '../../design/Part.tsx';
import { useSay } from '../../i18n/say.ts';
import { useSize } from '../../design/use-size.ts';
import { saveChanged } from '../../store/commands/file-actions.ts';
import { useFiles, usePage } from '../../store/hooks/use-page.ts';
import { sendOpenFile } from './apply.ts';
import { Insertions } from './insertions.ts';
import { changeTo, fixIt, useMarks, withFix, type Note } from './marks-store.ts';
import type { OpenFile } from './open-file.ts';
import { PlainEditor } from './PlainEditor.tsx';
import { useMonaco } from './use-monaco.ts';
import { tabHint, useTabKey } from '../../design/use-tab-key.ts';
import { panelsLabels } from '../../labels/panels.ts';
import { deskLabels } from '../../labels/desk.ts';
import css from './editor.module.css';

const LongEditor = lazy(() => import('./LongEditor.tsx'));
const maxPlainLines = 5000;

/** Widths in pixels: of a character of code, of a Latin and a Korean one in a note, and of the margins. */
const widths = { code: 7.8, touchCode: 9.6, latin: 6.5, korean: 12.5, margins: 76 };

/** The notes that fit beside their line, at most one for each. */
function notesBesideLines(notes: readonly Note[], text: string, width: number): readonly Note[] {
  const lines = notes.length === 0 ? [] : text.split('\n');
  const code = matchMedia('(pointer: coarse)').matches ? widths.touchCode : widths.code;
  const fits = ({ line, message }: Note): boolean => {
    const korean = message.match(/[가-힣]/g)?.length ?? 0;
    const needed = korean * widths.korean + (message.length - korean) * widths.latin;
    return (lines[line - 1]?.length ?? Infinity) * code + needed + widths.margins <= width;
  };

  return notes.filter(
    (note) => note === notes.find(({ line }) => line === note.line) && fits(note),
  );
}

/** The first fix as a button, which takes one click in either form of the editor. */
function QuickFix({ file, notes }: { readonly file: OpenFile; readonly notes: readonly Note[] }) {
  const page = usePage();
  const say = useSay();
  const note = notes.find(({ fix, repair }) => (fix ?? repair) !== undefined);
  const fixed = note && withFix(file.text, note);
  if (note === undefined || fixed === undefined) return null;

  return (
    <Button
      className={css.fix}
      onClick={() => page.part(Insertions).insert(file.path, fixed)}
      data-quick-fix
    >
      {say(note.fix ? changeTo(note.fix) : fixIt())}
    </Button>
  );
}

/**
 * An open file stays long once it has been, because a change of editors would lose the focus and Undo.
 * `shortText` is its last text before that.
 */
function useLength({ path, text }: OpenFile) {
  const [last, setLast] = useState<{ path: string; isLong: boolean; shortText?: string }>();
  const known = last?.path === path ? last : undefined;
  const isLong = known?.isLong || text.split('\n', maxPlainLines + 1).length > maxPlainLines;
  const shortText = isLong ? known?.shortText : text;
  if (known?.isLong !== isLong || known.shortText !== shortText)
    setLast({ path, isLong, ...definedFields({ shortText }) });

  return { isLong, shortText };
}

export function FileEditor({ file }: { readonly file: OpenFile }) {
  const page = usePage();
  const say = useSay();
  const box = useRef<HTMLDivElement>(null);
  const rich = useMonaco(box);
  const { holdsTab, handlers } = useTabKey();
  const { width } = useSize(box);
  const { path, text } = file;
  const found = useMarks(path);
  const linkedLine = useFiles(({ linked }) => (linked?.path === path ? linked.line : undefined));
  const marks = useMemo(
    () => (linkedLine ? { ...found, related: [...found.related, linkedLine] } : found),
    [found, linkedLine],
  );
  const { isLong, shortText } = useLength(file);
  const inline = useMemo(
    () => (isLong ? [] : notesBesideLines(marks.notes, text, width)),
    [isLong, marks.notes, text, width],
  );

  const props = {
    file,
    marks,
    inline,
    label: say(panelsLabels['editor.label']()),
    save: () => page.errors.catch(saveChanged(page, [path])),
    apply: () => page.errors.catch(sendOpenFile(page, 'apply')),
  };
  const plain = isLong ? (
    <Part name="editor">
      <LongEditor key={path} {...props} shortText={shortText} />
    </Part>
  ) : (
    <PlainEditor key={path} {...props} />
  );
  const editor =
    rich === undefined ? (
      plain
    ) : (
      <ErrorBoundary fallback={plain}>
        <rich.Monaco {...props} handover={rich.handover} />
      </ErrorBoundary>
    );

  return (
    <div className={css.editor} data-editor={rich === undefined ? 'light' : 'monaco'}>
      <div ref={box} className={css.body} {...handlers}>
        {isBinary(text) ? <p className={css.list}>{say(deskLabels['files.binary']())}</p> : editor}
        <QuickFix file={file} notes={marks.notes} />
        {/* The light editor has no use for Tab. */}
        {holdsTab && rich !== undefined && (
          <small className={css.tabHint} data-tab-hint>
            {say(tabHint())}
          </small>
        )}
      </div>
      <ul
        className={css.problems}
        aria-label={say(panelsLabels['editor.problems']())}
        aria-live="polite"
      >
        {marks.notes.map((note, index) =>
          inline.includes(note) ? (
            <li key={index} className="visually-hidden">
              {say(deskLabels['files.line']({ line: note.line }))}: {note.message}
            </li>
          ) : (
            <li key={index}>
              <button
                type="button"
                onClick={() => page.files.goTo(note.line, note.column)}
                data-severity={note.severity}
                data-note-line={note.line}
              >
                <span className={css.place}>
                  {say(deskLabels['files.line']({ line: note.line }))}
                </span>
                {note.message}
              </button>
            </li>
          ),
        )}
      </ul>
    </div>
  );
}
