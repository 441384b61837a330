// The end of a lesson: a summary, one thing to try in the same cluster, and the key terms.
import { tourId, type Lesson, type LessonProse } from '#lesson/lesson.ts';
import { resultOf } from '#lesson/marks.ts';
import { reviewableSteps, reviewKey } from '#lesson/review.ts';
import { useSay } from '../../../i18n/say.ts';
import { Button } from '../../../design/Button.tsx';
import { CardBody } from '../CardBody.tsx';
import { Debrief } from '../practice/Debrief.tsx';
import { useEarlierStep } from './EarlierStep.tsx';
import css from '../lesson.module.css';
import { leaveLesson, playLesson } from '../lesson-player.ts';
import { lessonAfter, ownTasks, type Library } from '../../../store/lesson/lesson-library.ts';
import { Printed } from './Printed.tsx';
import { Inlines, Prose } from '../prose/Prose.tsx';
import { ReviewList } from '../review/ReviewList.tsx';
import { reviewTexts } from '../review/texts.ts';
import { KeyTerms, Terms } from '../prose/Terms.tsx';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import { practiceLabels } from '../../learn/labels.ts';
import { useCourseLanguage } from '../../../store/hooks/course-language.ts';

export function EndCard({
  lesson,
  prose,
}: {
  readonly lesson: Lesson;
  readonly prose: LessonProse;
}) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const library = useLesson((state) => state.library);
  const isShared = useLesson((state) => state.attempt.isShared === true);
  const after = library === undefined ? undefined : lessonAfter(library, lesson);
  const endedTrack = library?.tracks.find(({ lessons }) => lessons.at(-1) === lesson.id);
  const chapters = library?.tracks.flatMap((track) => track.chapters) ?? [];
  const endedChapter = chapters.find(({ lessons }) => lessons.at(-1) === lesson.id);
  const nextChapter = chapters.find(({ lessons }) => lessons[0] === after?.id);
  const isTour = lesson.id === tourId;
  const next = isShared ? lesson : after;
  // The button only has room for the subject, without the subtitle after the colon.
  const title = after?.prose[language]?.title.split(': ')[0] ?? '';
  const onward =
    nextChapter === undefined || isTour
      ? say(lessonLabels.nextLesson({ title }))
      : say(lessonLabels.nextChapter());

  const earlier = useEarlierStep(
    lesson,
    prose,
    lesson.incident === undefined ? lesson.steps.length : 0,
  );
  if (earlier.card !== undefined) return earlier.card;

  return (
    <>
      <CardBody
        heading={
          <>
            <div className={css.place}>
              {earlier.backButton}
              <Result lesson={lesson} />
            </div>
            <h2>{prose.title}</h2>
          </>
        }
      >
        <div className={css.idea}>
          <Prose blocks={prose.end.blocks} />
        </div>
        {isTour && library !== undefined && <TrackChoice library={library} />}
        <TaskOffer lesson={lesson} />
        <MissedQuestions lesson={lesson} />
        {endedChapter !== undefined && !isTour && (
          <div className={css.chapterEnd} data-chapter-end={endedChapter.id}>
            <strong>
              {say(lessonLabels.chapterEnds({ title: endedChapter.title[language] ?? '' }))}
            </strong>
            <p>{endedChapter.outcome[language]}</p>
          </div>
        )}
        {endedTrack !== undefined && (
          <p className={css.seen}>
            {say(lessonLabels.trackEnds({ title: endedTrack.title[language] ?? '' }))}
          </p>
        )}
        {lesson.incident !== undefined && (
          <Debrief id={lesson.id} incident={lesson.incident} prose={prose} />
        )}
        {prose.end.texts['try'] !== undefined && (
          <div className={css.next}>
            <strong>{say(lessonLabels.try())}</strong>
            <p>
              <Inlines inlines={prose.end.texts['try']} />
            </p>
          </div>
        )}
        <Printed />
        <KeyTerms lesson={lesson} />
        {lesson.docs !== '' && (
          <a
            className={css.link}
            href={`https://kubernetes.io/docs/${lesson.docs}`}
            target="_blank"
            rel="noreferrer"
            data-docs
          >
            {say(lessonLabels.docs())}
          </a>
        )}
        <Terms blocks={prose.end.blocks} texts={Object.values(prose.end.texts)} />
      </CardBody>
      <footer className={css.footer}>
        <Button onClick={() => leaveLesson(page)} data-all-lessons>
          {say(lessonLabels.all())}
        </Button>
        {next !== undefined && (
          <Button
            kind="primary"
            onClick={() => page.errors.catch(playLesson(page, next.id))}
            data-next-lesson={next.id}
          >
            {isShared ? say(lessonLabels['onCall.tryIt']()) : onward}
          </Button>
        )}
      </footer>
    </>
  );
}

/** The lesson's questions that wait for a review. A prediction can't be missed, so it isn't listed. */
function useMissedQuestions(lesson: Lesson) {
  const due = useLesson(({ progress }) => progress.due);
  const isForeign = useLesson((state) => state.isForeign);
  if (isForeign) return [];
  return reviewableSteps(lesson).filter(
    (each) => each.step.ask?.shownBy === '' && reviewKey(each) in due,
  );
}

function Result({ lesson }: { readonly lesson: Lesson }) {
  const say = useSay();
  const attempt = useLesson((state) => state.attempt);
  const count = useMissedQuestions(lesson).length;
  const isAlone = resultOf(lesson, attempt) === 'alone' && attempt.isShared !== true;

  const parts = [lessonLabels[lesson.incident === undefined ? 'finished' : 'onCall.finished']()];
  if (count > 0) parts.push(reviewTexts.toReview({ count }));
  else if (isAlone) parts.push(practiceLabels.doneAlone());
  return <p className={css.finished}>{`✓ ${parts.map(say).join(' · ')}`}</p>;
}

function MissedQuestions({ lesson }: { readonly lesson: Lesson }) {
  const say = useSay();
  const steps = useMissedQuestions(lesson);
  if (steps.length === 0) return null;

  return (
    <div className={css.next} data-missed-questions={steps.length}>
      <strong>{say(reviewTexts.comingBack())}</strong>
      <ReviewList steps={steps} />
    </div>
  );
}

function TaskOffer({ lesson }: { readonly lesson: Lesson }) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const task = useLesson(({ library, progress, isForeign }) =>
    isForeign ? undefined : ownTasks(library, progress).get(lesson.id),
  );
  if (task === undefined) return null;

  return (
    <div className={css.tracks}>
      <button
        type="button"
        onClick={() => page.errors.catch(playLesson(page, task.id))}
        data-offered-task={task.id}
      >
        <b>{say(practiceLabels.offer({ minutes: task.minutes }))}</b>
        {task.title[language]}
      </button>
    </div>
  );
}

/** Offers the two tracks that need nothing but the tour: using Kubernetes, and how it works. */
function TrackChoice({ library }: { readonly library: Library }) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const start = (ids: readonly string[]) =>
    page.errors.catch(playLesson(page, ids.find((id) => id !== tourId) ?? ''));

  return (
    <div className={css.tracks}>
      <strong>{say(lessonLabels.chooseTrack())}</strong>
      {library.tracks.slice(0, 2).map(({ id, title, about, lessons }) => (
        <button key={id} type="button" onClick={() => start(lessons)} data-start-track={id}>
          <b>{title[language]}</b>
          {about[language]}
        </button>
      ))}
    </div>
  );
}
