// Questions about the run: when something was so, and what would have happened otherwise.
import { useTranslation } from 'react-i18next';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { DialogTabs } from '../../design/DialogTabs.tsx';
import { closeDialog } from '../../store/view-store.ts';
import { WhatIf } from './WhatIf.tsx';
import { When } from './When.tsx';

const close = () => closeDialog();

export function QuestionsDialog() {
  const { t } = useTranslation('panels');
  return (
    <DialogFrame
      title={t('ask.title')}
      closeLabel={t('share.close')}
      close={close}
      focusAfter="[data-more]"
      wide
    >
      <DialogTabs
        tabs={[
          { title: t('ask.whatIf'), body: <WhatIf /> },
          { title: t('ask.when'), body: <When close={close} /> },
        ]}
      />
    </DialogFrame>
  );
}
