// The map of the course: its sections, how long each lesson takes, what is done, and where one
// stopped.
import { lazy } from 'react';
import { useTranslation } from 'react-i18next';
import { findDue } from '#lesson/marks.ts';
import { computeStreak, incidentOfDay } from '#lesson/on-call.ts';
import { Button } from '../../design/Button.tsx';
import { CopyButton } from './CopyButton.tsx';
import { ExamShelf } from './ExamShelf.tsx';
import css from './lesson.module.css';
import { shelves, today } from '../../store/lesson-state.ts';
import { incidentsOf, lessonIds, type Library } from '../../store/lesson-library.ts';
import { openTodaysIncident, progressLink } from './links.ts';
import shelf from './shelf.module.css';
import { ShelfEntry } from './ShelfEntry.tsx';
import { Standing } from './Standing.tsx';
import { TaskShelf } from './TaskShelf.tsx';
import { useLesson, usePage, useSettings } from '../../store/use-page.ts';
import { Part } from '../../design/Part.tsx';

const Author = lazy(() => import('./Author.tsx').then((module) => ({ default: module.Author })));

export function Shelf() {
  const page = usePage();
  const { t } = useTranslation('lesson');
  const library = useLesson((state) => state.library);
  const shown = useLesson((state) => state.shelf);
  if (library === undefined) return null;
  return (
    <div className={css.body}>
      <h2 className="visually-hidden">{t(`${shown}.title`)}</h2>
      <div className={shelf.tabs}>
        {shelves.map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === shown}
            onClick={() => page.lesson.chooseShelf(name)}
            data-shelf={name}
          >
            {t(`${name}.title`)}
          </button>
        ))}
      </div>
      {shown === 'course' && <Course library={library} />}
      {shown === 'tasks' && <TaskShelf library={library} />}
      {shown === 'exam' && <ExamShelf library={library} />}
      {shown === 'onCall' && <OnCall library={library} />}
      {shown === 'write' && (
        <Part name="author">
          <Author />
        </Part>
      )}
    </div>
  );
}

/** Opens at the lesson to take next: the one opened last, or the first unfinished one after it. */
function Course({ library }: { readonly library: Library }) {
  const page = usePage();
  const { t } = useTranslation('lesson');
  const language = useSettings((settings) => settings.language);
  const { done, left, last } = useLesson((state) => state.progress);
  // What is due stands at the top, and the list must not scroll it away.
  const hasDue = useLesson((state) => findDue(state.progress, today()).length > 0);
  const ids = lessonIds(library);
  const open = ids.filter((id) => !done.includes(id));
  const next =
    last in left && ids.includes(last)
      ? last
      : (open.find((id) => ids.indexOf(id) >= ids.indexOf(last)) ?? open[0]);
  const minutes = open.reduce((sum, id) => sum + (library.lessons[id]?.minutes ?? 0), 0);
  return (
    <>
      <Standing library={library} />
      <p className={css.soft}>
        {t('course.done', { done: ids.length - open.length, count: ids.length })}
        {minutes > 0 &&
          ` · ${t(minutes < 60 ? 'course.minutesLeft' : 'course.left', { hours: Math.floor(minutes / 60), minutes: minutes % 60 })}`}
      </p>
      {library.tracks.map(({ id: stage, title, about, lessons }) => (
        <details
          key={stage}
          className={shelf.stage}
          open={lessons.some((id) => id === next || id === last || (left[id]?.place.step ?? 0) > 0)}
        >
          <summary>
            {title[language]}
            <span>{`${lessons.filter((id) => done.includes(id)).length}/${lessons.length}`}</span>
            <small>{about[language]}</small>
          </summary>
          <ul className={css.shelf}>
            {lessons.map((id) => (
              <ShelfEntry
                key={id}
                id={id}
                number={ids.indexOf(id) + 1}
                isNext={id === next && !hasDue}
              />
            ))}
          </ul>
        </details>
      ))}
      {done.length + Object.keys(left).length > 0 && (
        <CopyButton label={t('course.carry')} makeText={() => progressLink(page)} />
      )}
    </>
  );
}

function OnCall({ library }: { readonly library: Library }) {
  const page = usePage();
  const { t } = useTranslation('lesson');
  const language = useSettings((settings) => settings.language);
  const days = useLesson((state) => state.progress.days);
  const incidents = incidentsOf(library);
  const streak = computeStreak(days, today());
  return (
    <>
      <p className={css.soft}>{t('onCall.about')}</p>
      <section className={shelf.today}>
        <small>
          {t('onCall.today')}
          {streak > 0 && ` · ${t('onCall.streak', { count: streak })}`}
        </small>
        <strong>{incidentOfDay(incidents, today())?.lesson.prose[language]?.title}</strong>
        <Button kind="primary" onClick={() => openTodaysIncident(page, library)} data-today>
          {t(days.includes(today()) ? 'onCall.again' : 'onCall.start')}
        </Button>
      </section>
      <ul className={css.shelf}>
        {incidents.map((lesson, index) => (
          <ShelfEntry key={lesson.id} id={lesson.id} number={index + 1} />
        ))}
      </ul>
    </>
  );
}
