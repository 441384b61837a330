// The relevant lines of a step's manifest, as it currently is on the laptop. Clicking the file name
// opens it in Files.
import { useEffect } from 'react';
import { excerpt } from '#lesson/staging.ts';
import type { Staging } from '#lesson/lesson.ts';
import { pathOf } from '../../../store/files/files-store.ts';
import css from '../lesson.module.css';
import { Inlines } from '../prose/Prose.tsx';
import { useFiles, usePage } from '../../../store/hooks/use-page.ts';

interface Props {
  readonly manifest: NonNullable<Staging['manifest']>;
  /** The file as the lesson provided it. */
  readonly original: string;
}

/** A manifest that scrolls starts at its first marked line, or just above if they all fit. */
function showKeyLine(text: HTMLElement | null): (() => void) | undefined {
  if (text === null) return undefined;

  const observer = new ResizeObserver(() => {
    const marked = [...text.querySelectorAll<HTMLElement>(':scope > :has(mark)')];
    const [first, last] = [marked[0], marked.at(-1)];
    if (first === undefined || last === undefined) return;

    const above = (first.previousElementSibling as HTMLElement | null)?.offsetTop ?? 0;
    const hasRoom = last.offsetTop + last.offsetHeight - above <= text.clientHeight + 1;
    text.scrollTop = hasRoom ? above : first.offsetTop;
  });
  observer.observe(text);
  return () => observer.disconnect();
}

export function Manifest({ manifest: { file, marks }, original }: Props) {
  const page = usePage();
  // While no tab is open, Files may still hold the disk contents from an earlier lesson.
  useEffect(() => page.errors.catch(page.files.refresh()), [page, file]);

  const saved = useFiles((files) => files.saved[pathOf(file)]);
  const lines = excerpt(saved ?? original, marks);
  return (
    <figure
      className={css.manifest}
      style={{ '--lines': lines.length } as React.CSSProperties}
      data-manifest={file}
    >
      <figcaption>
        <Inlines inlines={[{ kind: 'code', text: file }]} />
      </figcaption>
      <pre ref={showKeyLine} tabIndex={0}>
        {lines.map(({ number, text, isMarked }) => (
          <span
            key={number}
            data-line={number}
            style={{ '--indent': `${text.search(/\S|$/) + 6}ch` } as React.CSSProperties}
          >
            {isMarked ? <mark>{text}</mark> : text}
          </span>
        ))}
      </pre>
    </figure>
  );
}
