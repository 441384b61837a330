// Holds the course's place while its code and lessons load.
import { useTranslation } from '../../i18n/translate.ts';
import css from './course-loading.module.css';

export function CourseLoading() {
  const { t } = useTranslation('page');
  return (
    <p className={css.loading} role="status">
      {t('phase.loadingCourse')}
    </p>
  );
}
