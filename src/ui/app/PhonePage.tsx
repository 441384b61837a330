// The layout below 900 px: the picture, a story's close-up or one tool, with tabs at the bottom.
import { lazy, useEffect } from 'react';
import { useTranslation } from '../i18n/translate.ts';
import { Picture } from '../pictures/Picture.tsx';
import { Button } from '../design/Button.tsx';
import { ShareButton } from '../panels/share/ShareButton.tsx';
import type { Drawer, PhoneTab } from '../store/view-store.ts';
import { PictureChoice } from '../panels/story/PictureChoice.tsx';
import { StoryPanel, usePanelSize } from '../panels/story/StoryPanel.tsx';
import { MachineStrip } from '../pictures/MachineStrip.tsx';
import { Caption } from './Caption.tsx';
import { Card, useCardName } from './Card.tsx';
import { DrawerBody } from './Dock.tsx';
import { HealthLine } from './HealthLine.tsx';
import { Inspector } from './Inspector.tsx';
import { Past } from './Past.tsx';
import { TimeBar } from './TimeBar.tsx';
import { TopBar } from './TopBar.tsx';
import { isWithoutPicture } from '../store/lesson-state.ts';
import { useView, useLesson, useStory, usePage } from '../store/use-page.ts';
import { Part } from '../design/Part.tsx';
import css from './page.module.css';

const BreakList = lazy(() =>
  import('../panels/story/BreakMenu.tsx').then((module) => ({ default: module.BreakList })),
);
const Reminder = lazy(() =>
  import('../panels/lesson/Reminder.tsx').then((module) => ({ default: module.Reminder })),
);

const plainTabs: readonly PhoneTab[] = ['story', 'files', 'terminal'];
const tabs: readonly PhoneTab[] = [...plainTabs, 'break', 'more'];

export function PhonePage() {
  const page = usePage();
  const { t } = useTranslation('page');
  const tab = useView((view) => view.phoneTab);
  // Stories and lessons have their own time controls.
  const isInLesson = useLesson((state) => state.phase !== 'list');
  const hasPicture = !useLesson(isWithoutPicture);
  const storyRoot = useStory((state) => state.openStory?.story.root);
  const hasStory = storyRoot !== undefined;
  // The welcome card takes the time bar's room, so that the map keeps its shape when the card goes.
  const isWelcome = useCardName() === 'welcome';
  // A story may begin on any tab.
  useEffect(() => {
    if (storyRoot !== undefined) page.view.openPhoneTab('story');
  }, [page, storyRoot]);

  return (
    <div className={css.phone}>
      <TopBar compact />
      {tab === 'story' && <HealthLine />}
      <div className={css.body} data-tab={tab}>
        {tab === 'story' && <StoryTab hasPicture={hasPicture} />}
        {tab !== 'story' && isInLesson && (
          <Part name="lesson">
            <Reminder />
          </Part>
        )}
        {tab !== 'story' && <Past />}
        {(tab === 'terminal' || tab === 'files') && <DrawerBody name={tab} />}
        {tab === 'break' && (
          <Part name="disasters">
            <BreakList />
          </Part>
        )}
        {tab === 'more' && <More />}
      </div>
      {tab === 'story' && !hasStory && !isInLesson && !isWelcome && <TimeBar compact />}
      <nav className={css.tabs} aria-label={t('tabs.label')}>
        {(hasPicture ? tabs : plainTabs).map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={tab === name}
            onClick={() => page.view.openPhoneTab(name)}
            data-tab={name}
          >
            {t(name === 'story' && !hasPicture ? 'tabs.task' : `tabs.${name}`)}
          </button>
        ))}
      </nav>
      <Inspector />
    </div>
  );
}

/** Shows the picture, with a story or the card below it. A story shows it or the close-up. */
function StoryTab({ hasPicture }: { readonly hasPicture: boolean }) {
  const wanted = usePanelSize();
  const picture = useStory((state) => state.picture ?? 'close-up');
  const panel = wanted === 'large' && picture === 'map' ? 'small' : wanted;
  const hasCard = useCardName() !== undefined;
  return (
    <>
      {wanted === 'large' && hasPicture && (
        <div className={css.pictureChoice}>
          {panel === 'large' && <MachineStrip />}
          <PictureChoice shown={picture} />
        </div>
      )}
      {hasPicture && panel !== 'large' && (
        <main className={css.ground}>
          <Picture insets={edges} />
        </main>
      )}
      <Caption isCompact />
      {hasCard && (
        // A lesson stays mounted while a story is open, so that it keeps its position.
        <section
          className={css.sheet}
          role={hasPicture ? undefined : 'main'}
          hidden={wanted === 'large'}
        >
          <Card />
        </section>
      )}
      {panel !== undefined && (
        <div className={css.story} role={panel === 'large' ? 'main' : undefined}>
          <StoryPanel controls="inside" isSmall={panel === 'small'} />
        </div>
      )}
    </>
  );
}

const edges = { left: 5, top: 2, right: 5, bottom: 0 };
const rest: readonly Drawer[] = ['browser', 'etcd', 'time'];

function More() {
  const page = usePage();
  const { t } = useTranslation('page');
  const open =
    useView((view) => view.drawers.findLast((drawer) => rest.includes(drawer))) ?? 'browser';

  return (
    <>
      <div className={css.choice} role="group" aria-label={t('tabs.more')}>
        {rest.map((name) => (
          <Button
            key={name}
            aria-pressed={open === name}
            onClick={() => page.view.openDrawer(name)}
          >
            {t(`dock.${name}`)}
          </Button>
        ))}
        <ShareButton />
      </div>
      <div className={css.tool}>
        <DrawerBody name={open} />
      </div>
    </>
  );
}
