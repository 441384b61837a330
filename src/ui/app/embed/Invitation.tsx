// A shared cluster opens paused where its author left it. This tells the reader what they can do.
import { defineTexts } from '#actions/text.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { retell } from '../../store/activity/story-navigation.ts';
import { useStoreState } from '../../store/store.ts';
import { usePage, useRun } from '../../store/use-page.ts';
import css from './embed.module.css';

const texts = defineTexts('invitation', {
  paused: { en: 'This is a live cluster, paused.', ko: '일시 정지된 라이브 클러스터예요.' },
  running: {
    en: "It's running. Try a machine's power button.",
    ko: '실행 중이에요. 머신의 전원 버튼을 눌러 보세요.',
  },
  explain: { en: 'See what happened', ko: '지난 과정 보기' },
  resume: { en: 'Take over', ko: '이어서 실행하기' },
});

export function Invitation({ canStep }: { readonly canStep: boolean }) {
  const page = usePage();
  const say = useSay();
  const isPlaying = useRun((run) => run.playing);
  const root = useStoreState(page.activity, ({ entries }) => entries.at(-1)?.root);

  const resume = () => {
    if (page.apps.pinnedPicture === undefined) page.apps.showPicture('machines');
    page.session.control({ control: 'play' });
  };

  return (
    <div className={css.invitation} data-invitation>
      <p role="status">{say(isPlaying ? texts.running() : texts.paused())}</p>
      {canStep && root !== undefined && (
        <Button onClick={() => page.errors.catch(retell(page, root))}>
          {say(texts.explain())}
        </Button>
      )}
      {!isPlaying && (
        <Button kind="primary" onClick={resume}>
          {say(texts.resume())}
        </Button>
      )}
    </div>
  );
}
