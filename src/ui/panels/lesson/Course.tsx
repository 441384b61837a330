// The course page: a link to continue, followed by the chapters with their lessons and tasks.
import { defineTexts } from '#actions/text.ts';
import type { Chapter } from '#lesson/lesson.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { nextLessonId, tasksOf, type Library } from '../../store/lesson-library.ts';
import { hasBegunCourse } from '../../store/lesson-progress.ts';
import { useLesson, usePage, useSettings } from '../../store/use-page.ts';
import { CopyButton } from './CopyButton.tsx';
import css from './course.module.css';
import { continueLesson } from './lesson-store.ts';
import lessonCss from './lesson.module.css';
import { progressLink } from './links.ts';
import { ShelfEntry } from './ShelfEntry.tsx';
import { Standing } from './Standing.tsx';

const texts = defineTexts('course', {
  begin: { en: 'Start the first lesson', ko: '첫 수업 시작하기' },
  goOn: { en: 'Continue', ko: '이어서 하기' },
  chapter: { en: 'Chapter {{number}} · {{track}}', ko: '{{number}}장 · {{track}}' },
  lessons: {
    en: '{{done}} of {{all}} lessons done · {{minutes}} min',
    ko: '수업 {{all}}개 중 {{done}}개 완료 · {{minutes}}분',
  },
  tasks: {
    en: 'Practice tasks: {{done}} of {{all}}',
    ko: '실습 과제: {{all}}개 중 {{done}}개',
  },
});

export function Course({ library }: { readonly library: Library }) {
  const page = usePage();
  const say = useSay();
  const { t } = useTranslation('lesson');
  const language = useSettings((settings) => settings.language);
  const progress = useLesson((state) => state.progress);
  const next = nextLessonId(library, progress);
  const hasBegun = hasBegunCourse(progress);
  const chapters = library.tracks.flatMap((track) =>
    track.chapters.map((chapter) => ({ track, chapter })),
  );

  return (
    <>
      {next !== undefined && (
        <section className={css.next}>
          <Button
            kind="primary"
            onClick={() => page.errors.catch(continueLesson(page, next))}
            data-continue={next}
          >
            {say(hasBegun ? texts.goOn() : texts.begin())}
          </Button>
          <strong>{library.lessons[next]?.prose[language]?.title}</strong>
        </section>
      )}
      <ol className={css.chapters}>
        {chapters.map(({ track, chapter }, at) => (
          <li key={chapter.id} data-chapter={chapter.id}>
            <ChapterPicture boxes={chapter.picture} />
            <small>
              {say(texts.chapter({ number: at + 1, track: track.title[language] ?? '' }))}
            </small>
            <h2>{chapter.title[language]}</h2>
            <p>{chapter.outcome[language]}</p>
            <Contents
              library={library}
              chapter={chapter}
              isOpen={chapter.lessons.includes(next ?? '')}
            />
          </li>
        ))}
      </ol>
      <Standing library={library} />
      {hasBegun && <CopyButton label={t('course.carry')} makeText={() => progressLink(page)} />}
    </>
  );
}

interface ContentsProps {
  readonly library: Library;
  readonly chapter: Chapter;
  readonly isOpen: boolean;
}

function Contents({ library, chapter, isOpen }: ContentsProps) {
  const say = useSay();
  const { done, left } = useLesson((state) => state.progress);
  const { lessons } = chapter;
  const tasks = tasksOf(library, chapter).map(({ id }) => id);
  const minutes = lessons.reduce((sum, id) => sum + (library.lessons[id]?.minutes ?? 0), 0);
  const countsOf = (ids: readonly string[]) => ({
    done: ids.filter((id) => done.includes(id)).length,
    all: ids.length,
  });
  const listOf = (ids: readonly string[]) => (
    <ul className={lessonCss.shelf}>
      {ids.map((id, at) => (
        <ShelfEntry key={id} id={id} number={at + 1} />
      ))}
    </ul>
  );

  return (
    <>
      <details open={isOpen || lessons.some((id) => (left[id]?.place.step ?? 0) > 0)}>
        <summary>{say(texts.lessons({ ...countsOf(lessons), minutes }))}</summary>
        {listOf(lessons)}
      </details>
      {tasks.length > 0 && (
        <details>
          <summary>{say(texts.tasks(countsOf(tasks)))}</summary>
          {listOf(tasks)}
        </details>
      )}
    </>
  );
}

/** The sentence below conveys the same information, so screen readers skip this. */
function ChapterPicture({ boxes }: { readonly boxes: Chapter['picture'] }) {
  return (
    <div className={css.picture} aria-hidden="true">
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
