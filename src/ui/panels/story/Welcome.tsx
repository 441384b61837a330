// The welcome card for a first visit: what Terrarium is, and two ways to start.
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { useIsWide } from '../../design/wide.ts';
import { isShop } from '../../store/first-visit.ts';
import { hasBegunCourse } from '../../store/lesson-progress.ts';
import type { Page } from '../../store/page.ts';
import { showWhatApplyDoes } from './first-story.ts';
import { useLesson, useRun, usePage, useSettings } from '../../store/use-page.ts';
import css from './story.module.css';

async function startCourse(page: Page): Promise<void> {
  const { startFirstLesson } = await import('../lesson/lesson-store.ts');
  await startFirstLesson(page);
}

export function Welcome() {
  const page = usePage();
  const { t } = useTranslation('page');
  const isWide = useIsWide();
  const hasBegun = useLesson(({ progress }) => hasBegunCourse(progress));
  const isKorean = useSettings(({ language }) => language === 'ko');
  const text = useRun(({ run }) => {
    if (!isShop(run)) return 'welcome.textEmpty';
    return run?.preset === 'ha' ? 'welcome.text' : 'welcome.textAlone';
  });

  return (
    <div className={css.card} data-welcome>
      <h1 className={css.headline}>{t('welcome.title')}</h1>
      <p className={css.text}>{t(text)}</p>
      <div className={css.choices}>
        <Button
          kind="primary"
          className={css.choice}
          onClick={() => page.errors.catch(startCourse(page))}
          data-choice="lessons"
        >
          {t(hasBegun ? 'welcome.continue' : 'welcome.lessons')}
        </Button>
        <Button
          className={css.choice}
          onClick={() => page.errors.catch(showWhatApplyDoes(page))}
          data-choice="apply"
        >
          {t('welcome.apply')} <small>{t('welcome.minute')}</small>
        </Button>
      </div>
      <p className={css.aside}>
        {isWide && (
          <>
            {t('welcome.drop')}
            <br />
          </>
        )}
        <a href={isKorean ? 'article-ko.html' : 'article.html'}>{t('welcome.article')}</a>
      </p>
    </div>
  );
}

/** Replaces the welcome card while a link is being replayed. */
export function OpeningLink() {
  const { t } = useTranslation('page');
  return (
    <div className={css.card}>
      <h1 className={css.title}>{t('phase.linkTitle')}</h1>
      <p className={css.text}>{t('phase.linkText')}</p>
    </div>
  );
}
