// A textarea, for phones and narrow embeds. Everything else (checks, saving, applying) is the same
// as with Monaco.
import { useEffect, useRef } from 'react';
import type { OpenFile } from './notes.ts';
import { useFiles, usePage } from '../../store/use-page.ts';
import css from './editor.module.css';

export interface EditorProps {
  readonly file: OpenFile;
  readonly label: string;
  readonly save: () => void;
  readonly apply: () => void;
}

/**
 * After Enter, the new line inherits the previous line's indentation. Touch keyboards don't report
 * keys, so this uses the input event.
 */
function keepIndent(area: HTMLTextAreaElement, input: Event): void {
  if (!(input instanceof InputEvent) || input.inputType !== 'insertLineBreak') return;

  const above = area.value.slice(0, area.selectionStart).split('\n').at(-2) ?? '';
  area.setRangeText(/^ */.exec(above)?.[0] ?? '', area.selectionStart, area.selectionStart, 'end');
}

export function PlainEditor({ file, label, save, apply }: EditorProps) {
  const page = usePage();
  const reveal = useFiles((files) => files.reveal);
  const area = useRef<HTMLTextAreaElement>(null);
  const numbers = useRef<HTMLPreElement>(null);
  useEffect(() => {
    const element = area.current;
    if (reveal === undefined || element === null) return;

    const lines = element.value.split('\n');
    const at =
      lines.slice(0, reveal.line - 1).reduce((sum, line) => sum + line.length + 1, 0) +
      reveal.column -
      1;
    element.focus();
    element.setSelectionRange(at, at);
    element.scrollTop = Math.max(0, (reveal.line - 4) * 20);
    page.files.noteRevealed();
  }, [page, reveal]);

  return (
    <div className={css.plain} key={file.path}>
      <pre ref={numbers} aria-hidden="true">
        {file.text
          .split('\n')
          .map((_, at) => at + 1)
          .join('\n')}
      </pre>
      <textarea
        ref={area}
        aria-label={label}
        value={file.text}
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        wrap="off"
        onScroll={({ currentTarget }) =>
          numbers.current?.scrollTo({ top: currentTarget.scrollTop })
        }
        onChange={({ target, nativeEvent }) => {
          keepIndent(target, nativeEvent);
          page.files.edit(file.path, target.value);
        }}
        onKeyDown={(event) => {
          const run = { Enter: apply, KeyS: save }[event.code];
          if (run === undefined || !(event.ctrlKey || event.metaKey)) return;
          event.preventDefault();
          run();
        }}
      />
    </div>
  );
}
