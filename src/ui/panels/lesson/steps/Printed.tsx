// Shows the step's last command while no terminal is visible. Short output is shown in full, and
// long output links to the terminal.
import { useEffect, useRef } from 'react';
import { useSay } from '../../../i18n/say.ts';
import { useIsWide } from '../../../design/wide.ts';
import { hasColumns } from '../../../store/mirror/terminal-screen.ts';
import { AnsiText } from '../../terminal/AnsiText.tsx';
import { lastOutput } from '../lesson-cluster.ts';
import { useLesson, useTerminal, usePage } from '../../../store/hooks/use-page.ts';
import css from '../lesson.module.css';
import { useNeedsTerminal } from '../../../store/hooks/lesson-controls.ts';
import { lessonLabels } from '../labels.ts';
import { focusTerminal } from '../../../store/commands/show-panel.ts';

const maxLines = 12;

export function Printed() {
  const page = usePage();
  const say = useSay();
  const after = useLesson((state) => state.printedBefore);
  const text = useTerminal(() => lastOutput(page, after));
  const isBusy = useTerminal((state) => Object.values(state.busy).includes(true));
  const lines = useTerminal((state) => state.history.length);
  const line = useTerminal((state) => state.history.at(-1));
  const isWide = useIsWide();
  const hasTerminal = useNeedsTerminal() && isWide;
  const box = useRef<HTMLDivElement>(null);
  const isShown = !hasTerminal && text !== undefined;
  // Don't scroll once the step is done, so that its explanation stays in view.
  const isDone = useLesson((state) => state.step?.done === true);
  useEffect(() => {
    if (!isDone) box.current?.scrollIntoView({ block: 'nearest' });
  }, [isShown, isBusy, isDone, lines]);
  if (!isShown) return null;

  const count = text.split('\n').length;
  return (
    <div className={css.printed} ref={box} data-printed>
      <code className={css.line} title={line}>
        $ {line}
      </code>
      {count <= maxLines && (
        <pre tabIndex={0} data-columns={hasColumns(text)}>
          <AnsiText
            text={text === '' ? say(lessonLabels[isBusy ? 'noOutputYet' : 'noOutput']()) : text}
          />
        </pre>
      )}
      <button type="button" onClick={() => focusTerminal(page)}>
        {count <= maxLines
          ? say(lessonLabels.openTerminal())
          : say(lessonLabels.readInTerminal({ lines: count }))}
      </button>
    </div>
  );
}
