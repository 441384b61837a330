// Learn: the course, the tasks, the incidents, the exams and the notes, below one bar with a search.
import { useEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { glossaryId } from '#lesson/lesson.ts';
import { Button } from '../../design/Button.tsx';
import { Logo } from '../../design/Logo.tsx';
import { onDemand } from '../../design/on-demand.tsx';
import { Part } from '../../design/Part.tsx';
import { useHasThreeColumns } from '../../design/wide.ts';
import { useSay } from '../../i18n/say.ts';
import { shelves } from '../../store/lesson/lesson-store.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { returnsToOwnCluster, returnToWorkspace } from '../lesson/lesson-player.ts';
import { NotesLink } from '../lesson/prose/NotesLink.tsx';
import { Course } from './Course.tsx';
import { CourseLoading } from './CourseLoading.tsx';
import { ExamShelf } from './ExamShelf.tsx';
import css from './learn.module.css';
import { OnCallShelf } from './OnCallShelf.tsx';
import { TaskShelf } from './TaskShelf.tsx';
import { texts } from './texts.ts';
import { pageLabels } from '../../labels/page.ts';
import { lessonLabels } from '../lesson/labels.ts';
import { StorageRisk } from '../clusters/Backup.tsx';
import { hasBegunCourse } from '../../storage/progress.ts';

const NotesPage = onDemand(
  async () => (await import('./NotesPage.tsx')).NotesPage,
  <CourseLoading />,
);
const SearchResults = onDemand(async () => (await import('./SearchResults.tsx')).SearchResults);

/** `children` are the page's own controls, for the bar. */
export function Learn({ children }: { readonly children: ReactNode }) {
  const page = usePage();
  const say = useSay();
  const shelf = useLesson((state) => state.shelf);
  const notes = useLesson((state) => state.notes);
  const main = useRef<HTMLElement>(null);

  useEffect(() => {
    page.errors.catch(page.lesson.loadLibrary());
    page.firstPaint.mark();
  }, [page]);

  // The results take the page's place until the user goes somewhere. Beside notes, they stay.
  const [query, setQuery] = useState('');
  const [isSearching, setSearching] = useState(false);
  const fitsBeside = useHasThreeColumns() && notes !== undefined;
  const hasResults = query.trim() !== '' && (isSearching || fitsBeside);
  const isCovered = hasResults && !fitsBeside;

  useEffect(
    () => page.lesson.subscribe((now, before) => now.notes !== before.notes && setSearching(false)),
    [page],
  );

  useEffect(() => {
    if (notes === undefined || isCovered) main.current?.parentElement?.scrollTo(0, 0);
  }, [shelf, notes, isCovered]);

  // The control that led here is usually gone.
  useEffect(() => {
    if (!document.activeElement?.closest('[data-learn]'))
      main.current?.focus({ preventScroll: true });
  }, [shelf, notes]);

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing || !['Enter', 'ArrowDown'].includes(event.key)) return;
    event.preventDefault();
    setSearching(true);
    main.current?.querySelector<HTMLElement>('[data-search-results] a')?.focus();
  };

  return (
    <div className={css.learn} data-learn data-shown-shelf={shelf}>
      <header className={css.bar}>
        <span className={css.brand} translate="no">
          <Logo /> Terrarium
        </span>
        <Tabs onChoose={() => setQuery('')} />
        <input
          type="search"
          value={query}
          aria-label={say(texts.search())}
          placeholder={say(texts.search())}
          maxLength={200}
          autoCapitalize="none"
          spellCheck={false}
          onFocus={SearchResults.preload}
          onClick={() => setSearching(true)}
          onChange={({ target }) => {
            setQuery(target.value);
            setSearching(true);
          }}
          onKeyDown={onKeyDown}
          data-search-course
        />
        <NotesLink className={css.action} place={{ id: glossaryId }}>
          {say(texts.glossary())}
        </NotesLink>
        <div className={css.controls}>
          <Button onClick={() => returnToWorkspace(page)} data-close-course>
            {say(
              (returnsToOwnCluster(page) ? pageLabels['top.back'] : lessonLabels['course.close'])(),
            )}
          </Button>
          {children}
        </div>
      </header>
      <main ref={main} className={css.main} tabIndex={-1}>
        <Part name="notes">
          {hasResults && <SearchResults query={query} isBeside={fitsBeside} />}
          <Content isCovered={isCovered} />
        </Part>
      </main>
    </div>
  );
}

function Tabs({ onChoose }: { readonly onChoose: () => void }) {
  const page = usePage();
  const say = useSay();
  const shown = useLesson((state) => state.shelf);
  // Teachers get to Write from their own dialog, and need a way back while they record.
  const names = shelves.filter((name) => name !== 'write' || page.view.state.isRecording);

  return (
    <div className={css.tabs}>
      {names.map((name) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === shown}
          onClick={() => {
            onChoose();
            page.lesson.chooseShelf(name);
          }}
          data-shelf={name}
        >
          {say(lessonLabels[`${name}.title`]())}
        </button>
      ))}
    </div>
  );
}

function Content({ isCovered }: { readonly isCovered: boolean }) {
  const say = useSay();
  const library = useLesson((state) => state.library);
  const shelf = useLesson((state) => state.shelf);
  const notes = useLesson((state) => state.notes);
  const hasProgress = useLesson(
    ({ progress }) => hasBegunCourse(progress) || progress.attempts.length > 0,
  );
  // The course, its tasks and its notes stay in the same chapter.
  const [chosen, choose] = useState<string>();

  if (isCovered) return null;
  if (library === undefined) return <CourseLoading />;
  if (notes !== undefined) return <NotesPage library={library} place={notes} choose={choose} />;

  const props = { library, chosen, choose };
  return (
    <div className={css.shelf}>
      <h1 className="visually-hidden">{say(lessonLabels[`${shelf}.title`]())}</h1>
      {shelf === 'course' && <Course {...props} />}
      {shelf === 'tasks' && <TaskShelf {...props} />}
      {shelf === 'onCall' && <OnCallShelf {...props} />}
      {shelf === 'exam' && <ExamShelf library={library} />}
      {hasProgress && <StorageRisk hasButton />}
    </div>
  );
}
