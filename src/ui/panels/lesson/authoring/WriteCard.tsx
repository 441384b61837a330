// The card for writing a lesson. It records the teacher's actions, so it stays beside the cluster.
import { lazy } from 'react';
import { Part } from '../../../design/Part.tsx';
import { useSay } from '../../../i18n/say.ts';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import css from '../lesson.module.css';

const Author = lazy(() => import('./Author.tsx').then((module) => ({ default: module.Author })));

export function WriteCard() {
  const page = usePage();
  const say = useSay();
  if (useLesson(({ shelf }) => shelf !== 'write')) return null;

  return (
    <div className={css.body} data-shown-shelf="write">
      <h2>{say(lessonLabels['write.open']())}</h2>
      <Part name="author">
        <Author />
      </Part>
      <p className={css.ways}>
        <button type="button" onClick={() => page.lesson.chooseShelf('course')} data-all-lessons>
          {say(lessonLabels.all())}
        </button>
      </p>
    </div>
  );
}
