// The Share button. The dialog and the link encoder load lazily.
import { lazy, useState } from 'react';
import { defineTexts } from '#actions/text.ts';
import { useSay } from '../../i18n/say.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { Part } from '../../design/Part.tsx';

const ShareDialog = lazy(() =>
  import('./ShareDialog.tsx').then((module) => ({ default: module.ShareDialog })),
);

const texts = defineTexts('shareButton', {
  bug: { en: 'Get a link to reproduce it', ko: '재현 링크 만들기' },
});

/** `isForBug` is for the button beside a bug in Terrarium. */
export function ShareButton({ isForBug = false }: { readonly isForBug?: boolean }) {
  const { t } = useTranslation();
  const say = useSay();
  const [open, setOpen] = useState(false);
  return (
    <>
      {isForBug ? (
        <Button onClick={() => setOpen(true)} data-share-bug>
          {say(texts.bug())}
        </Button>
      ) : (
        <Button kind="quiet" onClick={() => setOpen(true)} data-share>
          {t('header.share')}
        </Button>
      )}
      {open && (
        <Part name="share" close={() => setOpen(false)}>
          <ShareDialog close={() => setOpen(false)} />
        </Part>
      )}
    </>
  );
}
