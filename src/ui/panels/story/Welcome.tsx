// The first visit: what this is, and three ways to begin.
import { useTranslation } from 'react-i18next';
import { Button } from '../../design/Button.tsx';
import { isShop, startEmpty } from '../../store/first-visit.ts';
import { showWhatApplyDoes } from './first-story.ts';
import { useRun, usePage } from '../../store/use-page.ts';
import css from './story.module.css';

export function Welcome() {
  const page = usePage();
  const { t } = useTranslation('page');
  const hasShop = useRun(({ run }) => isShop(run));
  return (
    <div className={css.card} data-welcome>
      <h1 className={css.headline}>{t('welcome.title')}</h1>
      <p className={css.text}>{t('welcome.text')}</p>
      <div className={css.choices}>
        <Button
          kind="primary"
          className={css.choice}
          onClick={() => page.errors.catch(showWhatApplyDoes(page))}
          data-choice="apply"
        >
          {t('welcome.apply')} <small>{t('welcome.minute')}</small>
        </Button>
        <Button
          className={css.choice}
          onClick={() => page.view.setCard('lessons')}
          data-choice="lessons"
        >
          {t('welcome.lessons')}
        </Button>
        <div className={css.quietRow}>
          <button
            type="button"
            className={css.quiet}
            onClick={() => page.view.setCard('play')}
            data-choice="play"
          >
            {t('welcome.play')}
          </button>
          {hasShop && (
            <button
              type="button"
              className={css.quiet}
              onClick={() => startEmpty(page)}
              data-choice="empty"
            >
              {t('card.startEmpty', { ns: 'apps' })}
            </button>
          )}
        </div>
      </div>
    </div>
  );
}

/** Stands in for the welcome while the run of a link is replayed. */
export function OpeningLink() {
  const { t } = useTranslation('page');
  return (
    <div className={css.card}>
      <h1 className={css.title}>{t('phase.linkTitle')}</h1>
      <p className={css.text}>{t('phase.linkText')}</p>
    </div>
  );
}
