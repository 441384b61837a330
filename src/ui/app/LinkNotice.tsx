// Warns that the opened link shows something different from what its author saw, and offers the
// release that created it.
import { X } from 'lucide-react';
import { useTranslation } from '../i18n/translate.ts';
import { IconButton } from '../design/Button.tsx';
import { useNotices, usePage } from '../store/use-page.ts';
import css from './notices.module.css';

export function LinkNotice() {
  const page = usePage();
  const { t } = useTranslation();
  const notice = useNotices((state) => state.link);
  if (notice === undefined) return null;

  const { kind, original } = notice;
  return (
    <div className={css.notice} data-link-notice={kind} data-problem={kind === 'differs'}>
      <span>
        {t(`notice.link.${kind}`)}{' '}
        {original && (
          <a href={original.url}>{t('notice.link.original', { release: original.release })}</a>
        )}
      </span>
      <IconButton label={t('notice.close')} onClick={() => page.notices.dismissLinkNotice()}>
        <X size={14} />
      </IconButton>
    </div>
  );
}
