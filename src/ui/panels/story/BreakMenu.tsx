// Ready disasters: one click prepares a cluster with traffic, breaks one thing, and tells what
// follows.
import { useTranslation } from 'react-i18next';
import { disasters } from '#scene/story/disasters.ts';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { useSay } from '../../i18n/say.ts';
import { startDisaster } from '../../store/disaster.ts';
import { usePage } from '../../store/use-page.ts';
import css from './story.module.css';

export function BreakMenu() {
  const page = usePage();
  const { t } = useTranslation('page');
  return (
    <DialogFrame
      title={t('break.title')}
      closeLabel={t('break.close')}
      close={() => page.view.closeDialog()}
      focusAfter="[data-break]"
    >
      <BreakList />
    </DialogFrame>
  );
}

export function BreakList() {
  const page = usePage();
  const { t } = useTranslation('page');
  const say = useSay();
  return (
    <div className={css.disasters}>
      <ul>
        <li>
          <button type="button" onClick={() => page.view.openDialog('drills')}>
            {t('break.drills')}
          </button>
        </li>
      </ul>
      <p className={css.text}>{t('break.text')}</p>
      <ul>
        {disasters.map((disaster) => (
          <li key={disaster.id}>
            <button
              type="button"
              onClick={() => page.errors.catch(startDisaster(page, disaster))}
              data-disaster={disaster.id}
            >
              {say(disaster.title)}
            </button>
          </li>
        ))}
      </ul>
      <p className={css.text}>{t('break.own')}</p>
    </div>
  );
}
