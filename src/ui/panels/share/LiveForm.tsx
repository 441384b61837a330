// The form for a post that runs this cluster in the reader's browser.
import type { ReactNode } from 'react';
import { defineText } from '#actions/text.ts';
import { Button } from '../../design/Button.tsx';
import { say } from '../../i18n/say.ts';
import { usePage } from '../../store/use-page.ts';
import { Footer, footerTexts, useDelivery, useHostUrl } from './Footer.tsx';
import type { Shared } from './pack-moment.ts';
import { Preview } from './Preview.tsx';
import { useCarried } from './use-carried.ts';
import css from './share.module.css';

const about = defineText(
  'liveForm.iframe',
  'Readers get your cluster as it is now, and can go on from there. This form needs no script in your page.',
);

interface LiveFormProps {
  readonly shared: Shared;
  readonly menu: ReactNode;
}

export function LiveForm({ shared: { run, packed, problem }, menu }: LiveFormProps) {
  const page = usePage();
  const hostUrl = useHostUrl();
  const { copy, outcome } = useDelivery();
  const carried = useCarried(run);

  const path = `?embed=v1#run=${packed}`;
  const iframe = `<iframe src="${hostUrl}${path}" title="Terrarium" width="100%" height="720" loading="lazy" style="border:0"></iframe>`;
  const text = hostUrl === undefined || problem ? undefined : iframe;
  const src = new URL(path, page.address.pageUrl).href;

  return (
    <>
      <div className={css.split}>
        {text !== undefined && <Preview key={src} src={src} width={700} height={560} />}
        <div className={css.about}>
          <p>{problem ?? say(about())}</p>
        </div>
      </div>
      <Footer {...carried} code={{ id: 'embed', text }} outcome={outcome} needsHost>
        {menu}
        <Button
          kind="primary"
          disabled={!text}
          onClick={() => text && copy(text)}
          data-copy="iframe"
        >
          {say(footerTexts.copy())}
        </Button>
      </Footer>
    </>
  );
}
