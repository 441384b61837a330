// A page to read, beside a list of its neighbors: a lesson's notes, or the glossary.
import { useEffect, useRef } from 'react';
import { nameOfTerm } from '#lesson/glossary.ts';
import { glossaryId, realClusterId } from '#lesson/lesson.ts';
import type { Notes } from '#lesson/notes.ts';
import { useSay } from '../../i18n/say.ts';
import type { NotesPlace } from '../../store/lesson/lesson-store.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { NotesLink } from '../lesson/prose/NotesLink.tsx';
import type { ShelfProps } from './Chapters.tsx';
import { CourseLoading } from './CourseLoading.tsx';
import { LessonNotes } from './LessonNotes.tsx';
import { NoteBlocks } from './NoteBlocks.tsx';
import { useNotebook, type Notebook } from './notebook.ts';
import css from './notes.module.css';
import { texts } from './texts.ts';
import { lessonLabels } from '../lesson/labels.ts';

interface Props extends Omit<ShelfProps, 'chosen'> {
  readonly place: NotesPlace;
}

/** Scrolls to a section, or else to the top, and continues reading and tabbing from there. */
function goTo(article: HTMLElement, id: string | undefined): void {
  const section =
    id === undefined
      ? null
      : article.querySelector<HTMLElement>(`[data-section="${CSS.escape(id)}"]`);
  (section ?? article).focus({ preventScroll: true });
  if (section === null) return article.closest('[data-learn]')?.scrollTo(0, 0);

  section.scrollIntoView({ block: 'start' });
  section.querySelector('mark')?.scrollIntoView({ block: 'nearest' });
}

export function NotesPage({ library, place, choose }: Props) {
  const page = usePage();
  const say = useSay();
  const notebook = useNotebook();
  const article = useRef<HTMLElement>(null);

  const notesAt = (id: string) => notebook?.pages.find((each) => each.id === id);
  const titleOf = (id: string) =>
    notesAt(id)?.title ?? say(id === glossaryId ? texts.glossary() : texts.missing());
  const title = notebook && titleOf(place.id);

  useEffect(() => {
    if (article.current === null) return undefined;
    goTo(article.current, place.section);

    // Bookmarks and printouts take their name from it.
    const before = document.title;
    document.title = `${title} · Terrarium`;
    return () => {
      document.title = before;
    };
  }, [place, title]);

  if (notebook === undefined) return <CourseLoading />;

  const notes = notesAt(place.id);
  const chapter = library.tracks
    .flatMap(({ chapters }) => chapters)
    .find(({ lessons }) => lessons.includes(place.id));

  const showCourse = (): void => {
    if (chapter !== undefined) choose(chapter.id);
    page.lesson.chooseShelf('course');
  };

  return (
    <div className={css.page}>
      <nav aria-label={say(texts.notes())}>
        <button type="button" onClick={showCourse} data-close-notes>
          {chapter?.title[notebook.language] ?? say(lessonLabels.all())}
        </button>
        {(chapter?.lessons ?? [glossaryId, realClusterId]).map((id) => (
          <NotesLink key={id} place={{ id }} aria-current={id === place.id && 'page'}>
            {titleOf(id)}
          </NotesLink>
        ))}
      </nav>
      <article
        key={`${place.id} ${notebook.language}`}
        ref={article}
        tabIndex={-1}
        aria-label={title}
        data-notes={place.id}
      >
        <h1>{title}</h1>
        {place.id === glossaryId && <Glossary notebook={notebook} />}
        {notes !== undefined && <Body notes={notes} />}
      </article>
    </div>
  );
}

function Body({ notes }: { readonly notes: Notes }) {
  const lesson = useLesson(({ library }) => library?.lessons[notes.id]);
  if (lesson !== undefined) return <LessonNotes lesson={lesson} notes={notes} />;

  return notes.sections.map(({ id, blocks }) => (
    <section key={id} className={css.section} tabIndex={-1} data-section={id}>
      <NoteBlocks blocks={blocks} />
    </section>
  ));
}

function Glossary({ notebook: { language, pages } }: { readonly notebook: Notebook }) {
  const terms = useLesson(({ library }) => library?.terms) ?? [];
  const sought = useLesson(({ notes }) => notes?.section);
  const { compare } = new Intl.Collator(language);

  return (
    <dl className={css.glossary}>
      {terms
        .toSorted((a, b) => compare(a[language], b[language]))
        .map((term) => (
          <div
            key={term.en}
            tabIndex={-1}
            data-section={term.en}
            data-is-sought={term.en === sought}
          >
            <dt>{nameOfTerm(term, language)}</dt>
            <dd>
              <p>{term.means[language]}</p>
              {pages
                .filter(({ covers }) => covers.includes(term.en))
                .map(({ id, title }) => (
                  <NotesLink key={id} place={{ id }}>
                    {title}
                  </NotesLink>
                ))}
            </dd>
          </div>
        ))}
    </dl>
  );
}
