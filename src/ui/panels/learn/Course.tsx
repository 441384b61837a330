// The whole course: the next lesson, what is due, and the chapters with their lessons.
import { realClusterId, type Chapter } from '#lesson/lesson.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { nextLessonId, tasksOf, type Library } from '../../store/lesson/lesson-library.ts';
import { hasBegunCourse } from '../../storage/progress.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { CopyButton } from '../lesson/CopyButton.tsx';
import { continueLesson } from '../lesson/lesson-player.ts';
import { NotesLink } from '../lesson/prose/NotesLink.tsx';
import { Banner } from './Banner.tsx';
import { Chapters, chaptersOf, type ShelfProps } from './Chapters.tsx';
import css from './learn.module.css';
import { PracticeBanner, ReviewBanner, ReviewResult } from './Review.tsx';
import { LessonEntry } from './ShelfEntry.tsx';
import { texts } from './texts.ts';
import { lessonLabels } from '../lesson/labels.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';
import { LeftOutOfLink } from '../clusters/Backup.tsx';

export function Course({ library, ...choice }: ShelfProps) {
  const language = useCourseLanguage();
  const next = useLesson(({ progress }) => nextLessonId(library, progress));
  const reviewed = useLesson((state) => state.reviewed);
  if (reviewed !== undefined) return <ReviewResult drill={reviewed} />;

  const chapters = chaptersOf(library, language).map(({ chapter, ...head }) => {
    const lessons = chapter.lessons.flatMap((id) => library.lessons[id] ?? []);
    return {
      ...head,
      about: chapter.outcome[language],
      entries: chapter.lessons,
      minutes: lessons.reduce((sum, { minutes }) => sum + minutes, 0),
      picture: <ChapterPicture boxes={chapter.picture} />,
      content: (
        <>
          <ul className={css.rows}>
            {lessons.map((lesson) => (
              <LessonEntry key={lesson.id} lesson={lesson} isNext={lesson.id === next} />
            ))}
          </ul>
          <Footer library={library} chapter={chapter} choose={choice.choose} />
        </>
      ),
    };
  });

  return (
    <>
      <div className={css.banners}>
        <NextBanner library={library} id={next} />
        <ReviewBanner />
        <PracticeBanner library={library} />
      </div>
      <Chapters chapters={chapters} current={next} {...choice} />
    </>
  );
}

function NextBanner({
  library,
  id = '',
}: {
  readonly library: Library;
  readonly id: string | undefined;
}) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const hasBegun = useLesson(({ progress }) => hasBegunCourse(progress));
  const lesson = library.lessons[id];

  if (lesson === undefined)
    return (
      <Banner about={say(texts.finished())} title={say(texts.realCluster())}>
        <NotesLink className={css.action} place={{ id: realClusterId }}>
          {say(texts.notes())}
        </NotesLink>
      </Banner>
    );

  const about = (hasBegun ? texts.next : texts.first)({ minutes: lesson.minutes });
  return (
    <Banner about={say(about)} title={lesson.prose[language]?.title}>
      <Button
        kind="primary"
        onClick={() => page.errors.catch(continueLesson(page, id))}
        data-continue={id}
      >
        {say(hasBegun ? texts.continue() : texts.begin())}
      </Button>
    </Banner>
  );
}

function Footer({
  library,
  chapter,
  choose,
}: Omit<ShelfProps, 'chosen'> & { readonly chapter: Chapter }) {
  const page = usePage();
  const say = useSay();
  const hasBegun = useLesson(({ progress }) => hasBegunCourse(progress));
  const count = tasksOf(library, chapter).length;

  const showTasks = (): void => {
    choose(chapter.id);
    page.lesson.chooseShelf('tasks');
  };

  return (
    <footer>
      {count > 0 && (
        <button type="button" onClick={showTasks} data-practice>
          {say(texts.practice({ count }))}
        </button>
      )}
      <NotesLink place={{ id: realClusterId }}>{say(texts.realCluster())}</NotesLink>
      {hasBegun && (
        <CopyButton
          isQuiet
          label={say(lessonLabels['course.carry']())}
          makeText={async () => (await import('../lesson/progress-link.ts')).progressLink(page)}
        >
          <LeftOutOfLink />
        </CopyButton>
      )}
    </footer>
  );
}

/** The sentence beside it conveys the same information, so screen readers skip this. */
function ChapterPicture({ boxes }: { readonly boxes: Chapter['picture'] }) {
  return (
    <div className={css.picture} aria-hidden="true" translate="no">
      {boxes.map((box) => {
        const [title, list = ''] = box.split(': ');
        const tiles = list.split(', ');
        return (
          <div key={box} data-off={tiles.every((tile) => tile.startsWith('-'))}>
            <b>{title}</b>
            {tiles.map((tile, at) => (
              <i key={at} data-gone={tile.startsWith('-')}>
                {tile.replace(/^-/, '')}
              </i>
            ))}
          </div>
        );
      })}
    </div>
  );
}
