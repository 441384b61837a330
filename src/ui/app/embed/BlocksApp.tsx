// The content of the runnable blocks panel: the map, with its caption and a terminal, or a story.
import { useEffect } from 'react';
import { useSay } from '../../i18n/say.ts';
import { PictureChoice } from '../../panels/story/PictureChoice.tsx';
import { SceneFoot, SceneFrame } from '../../panels/story/SceneFrame.tsx';
import { StoryPanel, usePanelSize } from '../../panels/story/StoryPanel.tsx';
import { LiveMap } from '../../pictures/map/LiveMap.tsx';
import { Picture } from '../../pictures/Picture.tsx';
import { useStoreState } from '../../store/base/store.ts';
import { usePage, useStory } from '../../store/hooks/use-page.ts';
import { SceneCaption } from '../SceneCaption.tsx';
import { TabBody } from '../frame/TabBody.tsx';
import { BlockServer } from './block-server.ts';
import { confineFocusAndScroll } from './confine.ts';
import { EmbedStore } from './embed-store.ts';
import { uiLabels } from '../../labels/ui.ts';
import css from './embed.module.css';

export default function BlocksApp() {
  const page = usePage();
  const say = useSay();
  const isRunning = useStoreState(page.part(EmbedStore), ({ phase }) => phase === 'running');
  const title = useStory((state) => state.openStory?.story.title);
  const picture = useStory((state) => state.picture ?? 'map');
  const hasChoice = usePanelSize() === 'large';
  const hasCloseUp = hasChoice && picture === 'close-up';
  useEffect(() => {
    page.once('embed', () => {
      confineFocusAndScroll();
      page.part(BlockServer).start();
    });
  }, [page]);

  if (title !== undefined)
    return (
      <SceneFrame
        title={say(title)}
        link={hasChoice && <PictureChoice shown={picture} />}
        hasCloseUp={hasCloseUp}
        // The map is inert during a story: it shows the past, and a power button would act on the
        // cluster as later blocks have left it.
        map={
          <div className={css.past} inert>
            <Picture quiet />
          </div>
        }
      >
        <SceneFoot hasControls>
          <StoryPanel controls="inside" isBare isSmall={!hasCloseUp} />
        </SceneFoot>
      </SceneFrame>
    );
  if (!isRunning)
    return (
      <p className={css.starting} role="status">
        {say(uiLabels['embed.starting']())}
      </p>
    );
  return (
    <div className={css.blocks}>
      <main>
        <LiveMap quiet />
      </main>
      <SceneCaption />
      <section className={css.terminal}>
        <TabBody tab="terminal" />
      </section>
    </div>
  );
}
