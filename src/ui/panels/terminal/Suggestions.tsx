// Suggestions to tap above a touch keyboard: complete commands on an empty line, and Tab
// completions otherwise.
import { useEffect, useState } from 'react';
import { useSay } from '../../i18n/say.ts';
import { choose, type Completion, type Line, lineOf } from './line-editor.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { useMediaQuery } from '../../design/media.ts';
import { terminalLabels } from './labels.ts';
import { useFirstItems } from '../../design/ShowMore.tsx';
import css from './terminal.module.css';

/** Whether the primary pointer is touch. */
export const useIsCoarse = (): boolean => useMediaQuery('(pointer: coarse)');

const starts = [
  'kubectl get pods',
  'kubectl get nodes',
  'kubectl ',
  'kubectl get pods -A',
  'kubectl get deployments',
  'help',
  'clear',
];

/** The most common words come first, and the rest are sorted alphabetically. */
const usual = [
  'get',
  'describe',
  'logs',
  'create',
  'delete',
  'apply',
  'scale',
  'exec',
  'pods',
  'nodes',
  'deployments',
  'services',
  'events',
];

function rank(text: string): number {
  const at = usual.indexOf(text);
  return at < 0 ? usual.length : at;
}

interface Props {
  readonly line: Line;
  readonly isBusy: boolean;
  readonly ask: (line: Line) => Promise<Completion | undefined>;
  readonly onLine: (line: Line) => void;
  readonly onInterrupt: () => void;
}

export function Suggestions({ line, isBusy, ask, onLine, onInterrupt }: Props) {
  const page = usePage();
  const say = useSay();
  const [offered, setOffered] = useState<
    { readonly text: string; readonly completion: Completion } | undefined
  >(undefined);
  const { text } = line;
  useEffect(() => {
    if (text === '') return undefined;

    let isCurrent = true;
    const timer = setTimeout(() => {
      page.errors.catch(
        ask(line).then((completion) => {
          if (isCurrent && completion !== undefined) setOffered({ text, completion });
        }),
      );
    }, 80);

    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- only a new text asks again
  }, [page, text]);

  const completion = text !== '' && offered?.text === text ? offered.completion : undefined;
  const sorted = completion?.options.toSorted((a, b) => rank(a.text) - rank(b.text)) ?? [];
  const [options, more] = useFirstItems(sorted, 24);
  // A tap must not steal focus, so that the keyboard stays open.
  const keep = (event: React.PointerEvent) => event.preventDefault();
  return (
    <div
      className={css.suggestions}
      translate="no"
      role="group"
      aria-label={say(terminalLabels.suggestions())}
      onPointerDown={keep}
    >
      {isBusy && (
        <button type="button" onClick={onInterrupt}>
          Ctrl-C
        </button>
      )}
      {text === '' && !isBusy
        ? starts.map((start) => (
            <button key={start} type="button" onClick={() => onLine(lineOf(start))}>
              {start.trim()}
            </button>
          ))
        : completion &&
          options.map((option) => (
            <button
              key={option.text}
              type="button"
              onClick={() => onLine(choose(line, completion, option.text))}
            >
              {option.text}
            </button>
          ))}
      {more}
    </div>
  );
}
