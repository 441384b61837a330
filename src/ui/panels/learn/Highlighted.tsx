// Marks what a search has found in a text.
import css from './notes.module.css';

interface Props {
  readonly text: string;
  readonly highlight: RegExp | undefined;
}

export function Highlighted({ text, highlight }: Props) {
  const parts = highlight === undefined ? [text] : text.split(highlight);

  // A browser's translation replaces text nodes, so a change has to replace their parent.
  return (
    <span key={parts.join('\n')}>
      {parts.map((part, at) =>
        at % 2 === 0 ? (
          part
        ) : (
          <mark key={at} className={css.found}>
            {part}
          </mark>
        ),
      )}
    </span>
  );
}
