// Warns that the opened link shows something different from what its author saw, and offers the
// release that created it.
import { X } from 'lucide-react';
import { useSay } from '../i18n/say.ts';
import { IconButton } from '../design/Button.tsx';
import { useNotices, usePage } from '../store/hooks/use-page.ts';
import { uiLabels } from '../labels/ui.ts';
import css from './notices.module.css';

export function LinkNotice() {
  const page = usePage();
  const say = useSay();
  const notice = useNotices((state) => state.link);
  if (notice === undefined) return null;

  const { kind, original } = notice;
  return (
    <div className={css.notice} data-link-notice={kind} data-problem={kind === 'differs'}>
      <span>
        {say(uiLabels[`notice.link.${kind}`]())}{' '}
        {original && (
          <a href={original.url}>
            {say(uiLabels['notice.link.original']({ release: original.release }))}
          </a>
        )}
      </span>
      <IconButton
        label={say(uiLabels['notice.close']())}
        onClick={() => page.notices.dismissLinkNotice()}
      >
        <X size={14} />
      </IconButton>
    </div>
  );
}
