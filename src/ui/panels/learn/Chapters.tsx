// A list of chapters with their progress, beside the chosen one's contents. On a phone, they fold.
import { Fragment, useId, type ReactNode } from 'react';
import { useIsWide } from '../../design/wide.ts';
import { useSay } from '../../i18n/say.ts';
import type { Library } from '../../store/lesson/lesson-library.ts';
import { useLesson } from '../../store/hooks/use-page.ts';
import css from './learn.module.css';
import { texts } from './texts.ts';

export interface ShelfProps {
  readonly library: Library;
  /** The id of the chapter that the user has opened, or '' if they have folded it. */
  readonly chosen: string | undefined;
  readonly choose: (id: string) => void;
}

export interface ChapterView {
  readonly id: string;
  readonly track?: string | undefined;
  readonly number?: number;
  readonly title: string | undefined;
  readonly about?: string | undefined;
  /** The ids of its lessons, tasks or incidents. */
  readonly entries: readonly string[];
  readonly minutes?: number;
  readonly picture?: ReactNode;
  readonly content: ReactNode;
}

/** The course's chapters, numbered, with their titles in one language. */
export const chaptersOf = ({ tracks }: Library, language: string) =>
  tracks
    .flatMap(({ title, chapters }) =>
      chapters.map((chapter) => ({ chapter, track: title[language] })),
    )
    .map(({ chapter, track }, at) => ({
      chapter,
      track,
      id: chapter.id,
      title: chapter.title[language],
      number: at + 1,
    }));

interface Props extends Omit<ShelfProps, 'library'> {
  readonly chapters: readonly ChapterView[];
  /** The entry whose chapter is open until the user chooses one. */
  readonly current: string | undefined;
}

export function Chapters({ chapters, current = '', chosen, choose }: Props) {
  const isWide = useIsWide();
  const panelId = useId();
  const usual = chapters.find(({ entries }) => entries.includes(current)) ?? chapters[0];
  const open =
    chosen === '' && !isWide ? undefined : (chapters.find(({ id }) => id === chosen) ?? usual);
  const contents = open && <Contents key={open.id} id={panelId} chapter={open} />;

  const toggle = (chapter: ChapterView, button: HTMLElement): void => {
    choose(chapter === open && !isWide ? '' : chapter.id);
    // Folding the chapter above may have moved this one off the screen.
    requestAnimationFrame(() => button.scrollIntoView({ block: 'nearest' }));
  };

  return (
    <div className={css.panes}>
      <div className={css.chapters}>
        {chapters.map((chapter, at) => (
          <Fragment key={chapter.id}>
            {chapter.track !== chapters[at - 1]?.track && (
              <h2 className={css.track}>{chapter.track}</h2>
            )}
            <button
              type="button"
              aria-expanded={chapter === open}
              aria-controls={chapter === open ? panelId : undefined}
              onClick={({ currentTarget }) => toggle(chapter, currentTarget)}
              data-chapter={chapter.id}
            >
              <small>{chapter.number}</small>
              <b>{chapter.title}</b>
              <Dots ids={chapter.entries} />
            </button>
            {!isWide && chapter === open && contents}
          </Fragment>
        ))}
      </div>
      {isWide && contents}
    </div>
  );
}

function Contents({ id, chapter }: { readonly id: string; readonly chapter: ChapterView }) {
  const say = useSay();
  const { number, minutes = 0, title, about, picture, content } = chapter;

  return (
    <section id={id} className={css.contents} aria-label={title}>
      <header>
        <div>
          {number !== undefined && <small>{say(texts.chapter({ number, minutes }))}</small>}
          <h2>{title}</h2>
          <p>{about}</p>
        </div>
        {picture}
      </header>
      {content}
    </section>
  );
}

function Dots({ ids }: { readonly ids: readonly string[] }) {
  const say = useSay();
  const done = useLesson(({ progress }) => progress.done);
  const counts = { done: ids.filter((id) => done.includes(id)).length, all: ids.length };

  return (
    <span className={css.dots} role="img" aria-label={say(texts.progress(counts))}>
      {ids.map((id) => (
        <i key={id} data-done={done.includes(id)} />
      ))}
    </span>
  );
}
