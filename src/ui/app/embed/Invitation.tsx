// A shared cluster opens paused where its author left it. This tells the reader what they can do.
import { defineTexts } from '#text/text.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { retell } from '../../store/commands/story-navigation.ts';
import { useStoreState } from '../../store/base/store.ts';
import { usePage, useRun } from '../../store/hooks/use-page.ts';
import css from './embed.module.css';

const texts = defineTexts('invitation', {
  paused: 'This is a live cluster, paused.',
  running: "It's running. Try a machine's power button.",
  explain: 'See what happened',
  resume: 'Take over',
});

export function Invitation({ canStep }: { readonly canStep: boolean }) {
  const page = usePage();
  const say = useSay();
  const isPlaying = useRun((run) => run.playing);
  const root = useStoreState(page.activity, ({ entries }) => entries.at(-1)?.root);

  const resume = () => {
    if (page.view.pinnedPicture === undefined)
      page.view.report({ type: 'pictureChosen', picture: 'machines' });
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
