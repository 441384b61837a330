// Shows whether the page works offline, and offers to save it.
import { defineTexts } from '#actions/text.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { OfflineCopy } from '../../store/start/offline.ts';
import { useStoreState } from '../../store/store.ts';
import { usePage } from '../../store/use-page.ts';
import css from './class.module.css';

const texts = defineTexts('offline', {
  save: { en: 'Save for offline use', ko: '오프라인용으로 저장하기' },
  unsaved: {
    en: 'To work without a network, save Terrarium and all lessons on this device (about 20 MB).',
    ko: '네트워크 없이 쓰려면 Terrarium과 모든 수업을 이 기기에 저장하세요(약 20MB).',
  },
  saving: {
    en: 'Downloading… You can keep working.',
    ko: '내려받는 중이에요. 계속 작업해도 돼요.',
  },
  progress: { en: 'Files saved: {{savedFiles}}', ko: '저장한 파일: {{savedFiles}}개' },
  saved: {
    en: 'Terrarium is saved on this device and works offline.',
    ko: '이 기기에 저장돼서 오프라인에서도 쓸 수 있어요.',
  },
  failed: {
    en: "Terrarium couldn't be saved. Check your connection and free space, then try again.",
    ko: '저장하지 못했어요. 네트워크 연결과 저장 공간을 확인하고 다시 시도하세요.',
  },
  unsupported: {
    en: 'Offline use needs the latest release, opened over HTTPS or localhost in a regular window.',
    ko: '오프라인으로 쓰려면 일반 창에서 HTTPS나 localhost로 최신 릴리스를 열어야 해요.',
  },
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
