// The results of a search of the course: definitions first, then sentences from the notes.
import { useState, type KeyboardEvent } from 'react';
import { nameOfTerm } from '#lesson/glossary.ts';
import { glossaryId } from '#lesson/lesson.ts';
import type { Passage } from '#lesson/search.ts';
import { useSay } from '../../i18n/say.ts';
import type { NotesPlace } from '../../store/lesson/lesson-store.ts';
import { NotesLink } from '../lesson/prose/NotesLink.tsx';
import { Highlighted } from './Highlighted.tsx';
import { useNotebook, type Notebook } from './notebook.ts';
import css from './notes.module.css';
import { texts } from './texts.ts';
import { ShowMore } from '../../design/ShowMore.tsx';

interface Result extends Passage {
  readonly key: string;
  readonly title: string;
  readonly place: NotesPlace;
}

export function findResults({ search, language }: Notebook, query: string, findsAll = false) {
  const { terms, hits, isCut, highlight } = search.find(query, findsAll);
  const results = [
    ...terms.map((term) => ({
      title: nameOfTerm(term, language),
      text: term.means[language],
      isCode: false,
      place: { id: glossaryId, section: term.en },
    })),
    ...hits.map(({ notes: { id, title }, section, passage }) => ({
      ...passage,
      title,
      place: { id, section, highlight },
    })),
  ];

  const keyed: readonly Result[] = results.map((result) => ({
    ...result,
    key: `${result.place.id}/${result.place.section}`,
  }));

  return { results: keyed, isCut };
}

export function ResultText({
  result: { title, text, isCode, place },
}: {
  readonly result: Result;
}) {
  const words = <Highlighted text={text} highlight={place.highlight} />;

  return (
    <div className={css.result} data-is-definition={place.id === glossaryId}>
      <b>{title}</b>
      {isCode ? <code translate="no">{words}</code> : words}
    </div>
  );
}

function moveWithArrows(event: KeyboardEvent): void {
  const item = event.currentTarget.parentElement;
  const neighbor = { ArrowDown: item?.nextElementSibling, ArrowUp: item?.previousElementSibling }[
    event.key
  ];
  if (!neighbor) return;

  event.preventDefault();
  neighbor.querySelector('a')?.focus();
}

export function SearchResults({
  query,
  isBeside,
}: {
  readonly query: string;
  readonly isBeside: boolean;
}) {
  const say = useSay();
  const notebook = useNotebook();
  const [widened, setWidened] = useState<string>();
  const found = notebook && findResults(notebook, query, widened === query);
  const results = found?.results ?? [];

  return (
    <section
      className={css.results}
      aria-label={say(texts.results())}
      data-is-beside={isBeside}
      data-search-results
    >
      <small role="status">
        {notebook === undefined ? '…' : say(texts.found({ count: results.length }))}
      </small>
      <ul>
        {results.map((result) => (
          <li key={result.key}>
            <NotesLink place={result.place} onKeyDown={moveWithArrows}>
              <ResultText result={result} />
            </NotesLink>
          </li>
        ))}
      </ul>
      {found?.isCut === true && <ShowMore onClick={() => setWidened(query)} />}
    </section>
  );
}
