// A terminal's lines above the input line.
import { memo, useMemo } from 'react';
import { hasColumns, openLine, type TerminalEntry } from '../../store/mirror/terminal-screen.ts';
import { AnsiText } from './AnsiText.tsx';
import { defineText } from '#text/text.ts';
import { pictureAt, soughtTexts } from '#lesson/staging.ts';
import { useSay } from '../../i18n/say.ts';
import { usePreloadedCloseUps } from '../../pictures/PageCloseUp.tsx';
import { isWithoutPicture } from '../../store/lesson/lesson-store.ts';
import { retell } from '../../store/commands/story-navigation.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { Words } from '../../design/Words.tsx';
import css from './terminal.module.css';

const explain = defineText('terminal.explain', 'Explain');

/** Its label is drawn with CSS, so that copied output contains only what the terminal printed. */
function ExplainLink({ root, isLatest }: { readonly root: number; readonly isLatest: boolean }) {
  const page = usePage();
  const say = useSay();
  usePreloadedCloseUps();
  if (useLesson(isWithoutPicture)) return null;
  return (
    <button
      type="button"
      className={css.explain}
      aria-label={say(explain())}
      onClick={() => page.errors.catch(retell(page, root))}
      data-explain
      data-is-latest={isLatest}
    />
  );
}

/** Whether a typed line, which starts with its prompt, holds only a shell comment. */
const isComment = (text: string): boolean => /^\S*[#$] +#[^\n]*\n?$/.test(text);

/** Marks the lines that contain one of `sought`. */
function Printed({ text, sought }: { readonly text: string; readonly sought: readonly string[] }) {
  const isSought = (part: string) => sought.some((each) => part.includes(each));
  // A color can span several lines, so colored output stays in one piece.
  if (!isSought(text) || text.includes('\u001b')) return <AnsiText text={text} />;

  return text.split(/^/m).map((line, at) => (isSought(line) ? <mark key={at}>{line}</mark> : line));
}

const Entry = memo(function Entry({
  kind,
  text,
  isScreen,
  hasFailed,
  root,
  isLatestCommand,
  sought = [],
}: {
  readonly kind: TerminalEntry['kind'];
  readonly text: string;
  readonly isScreen: boolean;
  readonly hasFailed: true | undefined;
  readonly root: number | undefined;
  readonly isLatestCommand: boolean;
  readonly sought: readonly string[] | undefined;
}) {
  return (
    <pre
      data-kind={kind}
      data-has-failed={hasFailed}
      data-screen={isScreen}
      data-columns={kind === 'stdout' && hasColumns(text)}
    >
      {kind === 'stdout' || kind === 'stderr' ? (
        <Printed text={text} sought={sought} />
      ) : (
        <Words text={text} />
      )}
      {root !== undefined && !isComment(text) && (
        <ExplainLink root={root} isLatest={isLatestCommand} />
      )}
    </pre>
  );
});

/** `hasOpenLine`: an unfinished last line is omitted, because the input shows it as its prompt. */
export function Output({
  entries,
  hasOpenLine,
}: {
  readonly entries: readonly TerminalEntry[];
  readonly hasOpenLine: boolean;
}) {
  const open = hasOpenLine ? openLine(entries) : '';
  const latestCommand = entries.findLast(({ root }) => root !== undefined);

  // Where the output is a lesson's picture, the lines that met the step's goals stand out.
  const doneStep = useLesson(({ lesson, stepIndex, step }) =>
    step?.done === true && pictureAt(lesson?.steps ?? [], stepIndex) === 'terminal'
      ? step.step
      : undefined,
  );
  const printedBefore = useLesson((state) => state.printedBefore);
  const sought = useMemo(() => doneStep && soughtTexts(doneStep), [doneStep]);

  return entries.map(({ id, kind, text, root, hasFailed, isScreen = false }, index) => {
    const isLast = index === entries.length - 1;
    const shown = open !== '' && isLast ? text.slice(0, -open.length) : text;
    return shown === '' && open !== '' ? null : (
      <Entry
        key={id}
        kind={kind}
        hasFailed={hasFailed}
        root={root}
        isLatestCommand={id === latestCommand?.id}
        sought={id > printedBefore ? sought : undefined}
        text={shown}
        isScreen={isScreen && isLast && hasOpenLine}
      />
    );
  });
}
