// Renders the text of notes. Unlike a lesson's card, it has nothing that acts on a cluster.
import { useState } from 'react';
import type { Inline } from '#lesson/lesson.ts';
import type { FileBlock, NoteBlock } from '#lesson/notes.ts';
import { useSay } from '../../i18n/say.ts';
import { hasColumns } from '../../store/mirror/terminal-screen.ts';
import { useLesson } from '../../store/hooks/use-page.ts';
import { CopyButton } from '../lesson/CopyButton.tsx';
import { plainText } from '../lesson/prose/Prose.tsx';
import { Highlighted } from './Highlighted.tsx';
import { texts } from './texts.ts';
import css from './notes.module.css';

const tags = {
  text: 'span',
  screen: 'span',
  strong: 'strong',
  emphasis: 'strong',
  label: 'strong',
  code: 'code',
  run: 'code',
  fill: 'code',
} as const;

function Text({ text }: { readonly text: string }) {
  return <Highlighted text={text} highlight={useLesson(({ notes }) => notes?.highlight)} />;
}

function Words({ inlines }: { readonly inlines: readonly Inline[] }) {
  return inlines.map((inline, at) => {
    const Tag = tags[inline.kind];
    return (
      <Tag key={at} translate={Tag === 'code' ? 'no' : undefined}>
        <Text text={plainText([inline])} />
      </Tag>
    );
  });
}

/** A table scrolls sideways, since wrapping would mix its columns. One with messages has to wrap. */
function Output({ text }: { readonly text: string }) {
  const isTable = hasColumns(text) && !/MESSAGE|^Events:/m.test(text);
  return (
    <pre
      className={css.output}
      tabIndex={isTable ? 0 : undefined}
      data-output
      data-columns={isTable}
    >
      <samp>{text}</samp>
    </pre>
  );
}

/** Folded lines stay in the page, so that selecting the text copies all of it too. */
function File({ block: { name, lines, whole } }: { readonly block: FileBlock }) {
  const say = useSay();
  const [isOpen, setOpen] = useState(false);

  return (
    <figure data-note-file={name}>
      {name !== '' && <figcaption translate="no">{name}</figcaption>}
      <pre translate="no">
        {lines.map(({ text, isMarked, isFolded }, at) => (
          <span key={at} data-is-marked={isMarked} data-is-folded={isFolded === true && !isOpen}>
            <span>
              <Text text={`${text}\n`} />
            </span>
          </span>
        ))}
      </pre>
      {whole !== undefined && (
        <div className={css.fileButtons}>
          {lines.some(({ isFolded }) => isFolded) && (
            <button
              type="button"
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
              data-unfold
            >
              {say(isOpen ? texts.fold() : texts.unfold({ lines: lines.length }))}
            </button>
          )}
          <CopyButton isQuiet label={say(texts.copyFile())} makeText={() => whole} />
        </div>
      )}
    </figure>
  );
}

function BlockOf({ block }: { readonly block: NoteBlock }) {
  const say = useSay();
  if (block.kind === 'paragraph')
    return (
      <p>
        <Words inlines={block.inlines} />
      </p>
    );
  if (block.kind === 'answer')
    return (
      <p className={css.answer}>
        <span>{`${say(texts.answer())}: `}</span>
        <Words inlines={block.inlines} />
      </p>
    );
  if (block.kind === 'code')
    return (
      <figure translate="no">
        <pre className={css.command}>
          <Text text={block.text} />
        </pre>
        {block.output && <Output text={block.output} />}
      </figure>
    );
  if (block.kind === 'file') return <File block={block} />;

  const List = block.kind === 'order' ? 'ol' : 'ul';
  return (
    <>
      {block.kind === 'choice' && <p>{say(texts.oneOf())}</p>}
      <List>
        {block.items.map((item, at) => (
          <li key={at}>
            <Words inlines={item} />
          </li>
        ))}
      </List>
    </>
  );
}

export function NoteBlocks({ blocks }: { readonly blocks: readonly NoteBlock[] }) {
  return (
    <div className={css.blocks}>
      {blocks.map((block, at) => (
        <BlockOf key={at} block={block} />
      ))}
    </div>
  );
}
