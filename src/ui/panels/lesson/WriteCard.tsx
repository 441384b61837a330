// The card for writing a lesson. It records the teacher's actions, so it stays beside the cluster.
import { lazy } from 'react';
import { Part } from '../../design/Part.tsx';
import { useTranslation } from '../../i18n/translate.ts';
import { useLesson, usePage } from '../../store/use-page.ts';
import css from './lesson.module.css';

const Author = lazy(() => import('./Author.tsx').then((module) => ({ default: module.Author })));

export function WriteCard() {
  const page = usePage();
  const { t } = useTranslation('lesson');
  if (useLesson(({ shelf }) => shelf !== 'write')) return null;

  return (
    <div className={css.body} data-shown-shelf="write">
      <h2>{t('write.open')}</h2>
      <Part name="author">
        <Author />
      </Part>
      <p className={css.ways}>
        <button type="button" onClick={() => page.lesson.chooseShelf('course')} data-all-lessons>
          {t('all')}
        </button>
      </p>
    </div>
  );
}
