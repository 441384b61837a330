// Says that a newer build has been downloaded. The page never reloads by itself in the middle of a
// lesson.
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../design/Button.tsx';
import { offlineStore, postponeUpdate } from '../store/offline.ts';
import css from './notices.module.css';

export function UpdateNotice() {
  const { t } = useTranslation('panels');
  const { update } = useStore(offlineStore);
  if (update === undefined) return null;
  return (
    <div className={css.notice} data-update>
      <span>{t('offline.waiting')}</span>
      <Button kind="primary" onClick={update}>
        {t('offline.reload')}
      </Button>
      <Button onClick={() => postponeUpdate()}>{t('offline.later')}</Button>
    </div>
  );
}
