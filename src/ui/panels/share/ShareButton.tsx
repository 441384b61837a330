// The Share button. The dialog and the link encoder load lazily.
import { lazy, useState } from 'react';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { Part } from '../../design/Part.tsx';

const ShareDialog = lazy(() =>
  import('./ShareDialog.tsx').then((module) => ({ default: module.ShareDialog })),
);

export function ShareButton() {
  const { t } = useTranslation();
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button kind="quiet" onClick={() => setOpen(true)} data-share>
        {t('header.share')}
      </Button>
      {open && (
        <Part name="share" close={() => setOpen(false)}>
          <ShareDialog close={() => setOpen(false)} />
        </Part>
      )}
    </>
  );
}
