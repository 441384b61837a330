// Shows whether the page works offline, and offers to save it.
import { defineTexts } from '#text/text.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { OfflineCopy } from '../../store/offline.ts';
import { useStoreState } from '../../store/base/store.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import css from './class.module.css';

const texts = defineTexts('offline', {
  save: 'Save for offline use',
  unsaved:
    'To work without a network, save Terrarium and all lessons on this device (about 20 MB).',
  saving: 'Downloading… You can keep working.',
  progress: 'Files saved: {{savedFiles}}',
  saved: 'Terrarium is saved on this device and works offline.',
  failed: "Terrarium couldn't be saved. Check your connection and free space, then try again.",
  unsupported:
    'Offline use needs the latest release, opened over HTTPS or localhost in a regular window.',
});

export function OfflineChoice() {
  const page = usePage();
  const say = useSay();
  const copy = page.part(OfflineCopy);
  const { status, savedFiles } = useStoreState(copy, (state) => state);
  return (
    <div className={css.offline} data-offline={status === 'saved'}>
      <p aria-live="polite">{say(texts[status]())}</p>
      {status === 'saving' && <p>{say(texts.progress({ savedFiles }))}</p>}
      {(status === 'unsaved' || status === 'failed') && (
        <Button onClick={() => page.errors.catch(copy.save())}>{say(texts.save())}</Button>
      )}
    </div>
  );
}
