// What a learner needs to know before a step that they didn't reach by playing the course in order.
import { Fragment } from 'react';
import { defineTexts } from '#text/text.ts';
import type { Lesson, LessonProse } from '#lesson/lesson.ts';
import { resultBefore } from '#lesson/review.ts';
import { useSay } from '../../../i18n/say.ts';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import css from '../lesson.module.css';
import { NotesLink } from '../prose/NotesLink.tsx';
import { Inlines } from '../prose/Prose.tsx';
import { useCourseLanguage } from '../../../store/hooks/course-language.ts';

const texts = defineTexts('stepContext', {
  earlier: 'Earlier in this lesson',
  buildsOn: 'Builds on: ',
});

interface Props {
  readonly lesson: Lesson;
  readonly prose: LessonProse;
  readonly index: number;
}

/** The previous step's result, or else the lesson's introduction. */
export function EarlierResult({ lesson, prose, index }: Props) {
  const say = useSay();
  const intro = prose.intro.find((block) => block.kind === 'paragraph')?.inlines;

  return (
    <p key={prose.language} className={css.earlier} data-earlier-result>
      <b>{say(texts.earlier())}</b>
      <Inlines inlines={resultBefore(lesson, prose, index) ?? intro} />
    </p>
  );
}

/** Links to the notes of these lessons. */
export function BuildsOn({ ids }: { readonly ids: readonly string[] }) {
  const say = useSay();
  const language = useCourseLanguage();
  const lessons = useLesson(({ library }) => library?.lessons) ?? {};
  const needed = Object.values(lessons).filter(({ id }) => ids.includes(id));
  if (needed.length === 0) return null;

  return (
    <small key={language} className={css.soft} data-builds-on>
      {say(texts.buildsOn())}
      {needed.map(({ id, prose }, at) => (
        <Fragment key={id}>
          {at > 0 && <span> · </span>}
          <NotesLink className={css.link} place={{ id }}>
            {prose[language]?.title.split(': ')[0]}
          </NotesLink>
        </Fragment>
      ))}
    </small>
  );
}

/** Names the lessons that this one builds on and that the learner has skipped, as a link can. */
export function SkippedLessons({ lesson }: { readonly lesson: Lesson }) {
  const { can } = usePage();
  const done = useLesson(({ progress }) => progress.done);
  return can.showActivity && <BuildsOn ids={lesson.needs.filter((id) => !done.includes(id))} />;
}
