// The frame below 900 px. A phone has the picture above one sheet, with the tabs at the bottom. An
// upright tablet has the two panes below the picture.
import { lazy } from 'react';
import { useMediaQuery } from '../../design/media.ts';
import { onDemand } from '../../design/on-demand.tsx';
import { Part } from '../../design/Part.tsx';
import { useSay } from '../../i18n/say.ts';
import { FileBar } from '../../panels/editor/FileControls.tsx';
import { Player } from '../../panels/player/Player.tsx';
import { PictureChoice } from '../../panels/story/PictureChoice.tsx';
import { MachineStrip } from '../../pictures/MachineStrip.tsx';
import { Picture } from '../../pictures/Picture.tsx';
import { isWithoutPicture } from '../../store/lesson/lesson-state.ts';
import { isStepping } from '../../store/activity/story-store.ts';
import { frontOf, lowerTabs, type Tab } from '../../store/frame/tabs.ts';
import { useApps, useLesson, useStory, useView } from '../../store/use-page.ts';
import { Caption } from '../Caption.tsx';
import { HealthLine } from '../HealthLine.tsx';
import { Past } from '../Past.tsx';
import { TopBar } from '../TopBar.tsx';
import { FailureButtons } from './FailureButtons.tsx';
import { CloseDetails, Pane, TabButton, TabStack } from './Pane.tsx';
import { texts } from './texts.ts';
import { useTabs } from './use-tabs.ts';
import css from './frame.module.css';
import { useLessonControls } from '../../store/lesson/lesson-controls.ts';

const Reminder = lazy(() =>
  import('../../panels/lesson/Reminder.tsx').then((module) => ({ default: module.Reminder })),
);

const PictureHeight = onDemand(async () => (await import('./LessonFrame.tsx')).PhonePictureHeight);

const edges = { left: 5, top: 2, right: 5, bottom: 0 };
/** These tabs need the picture's room. */
const covering: readonly Tab[] = ['files', 'terminal', 'browser', 'etcd'];

export function PhonePage() {
  const tabs = useTabs();
  const isTablet = useMediaQuery('(min-width: 720px) and (min-height: 900px)');

  return (
    <div className={css.phone} data-has-card={tabs.includes('card')}>
      <TopBar compact />
      <div className={css.health}>
        <HealthLine />
      </div>
      {isTablet && !tabs.includes('card') ? <Tablet tabs={tabs} /> : <Phone tabs={tabs} />}
    </div>
  );
}

function Tablet({ tabs }: { readonly tabs: readonly Tab[] }) {
  return (
    <>
      <main className={css.ground}>
        <Picture insets={edges} />
      </main>
      <Caption />
      <Player />
      <div className={css.pair}>
        <div className={css.upper}>
          <Pane tabs={tabs.filter((tab) => !lowerTabs.includes(tab))} />
          <FailureButtons />
        </div>
        <Pane tabs={lowerTabs} />
      </div>
    </>
  );
}

function Phone({ tabs }: { readonly tabs: readonly Tab[] }) {
  const say = useSay();
  const front = useView(({ recent }) => frontOf(recent, tabs));
  const hasPicture = !useLesson(isWithoutPicture);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const hasFailures = useLessonControls()?.has('break') === true;
  const hasStory = useStory(isStepping);
  const picture = useStory(({ picture = 'close-up', openStory }) =>
    openStory?.closeUp === undefined ? 'map' : picture,
  );
  const isSequence = useApps((state) => state.isSequence);

  const isAtStep = hasStory && front === 'activity';
  const hasCloseUp = isAtStep && picture === 'close-up' && !isSequence;
  // Details has a picture of its own, but a lesson talks about the map.
  const isOverview = front === 'details' && !isInLesson;
  const isCovered = !hasPicture || hasCloseUp || isOverview || covering.includes(front);

  return (
    <>
      <main className={css.body}>
        {hasPicture && (
          <div className={css.picture} inert={isCovered}>
            <div className={css.ground}>
              <Picture insets={edges} />
            </div>
            {!isCovered && !isAtStep && <Caption isCompact />}
            {isInLesson && (
              <Part name="lesson">
                <PictureHeight />
              </Part>
            )}
          </div>
        )}
        <div className={css.sheet} data-covers={isCovered}>
          {isAtStep && (
            <div className={css.pictureChoice}>
              {hasCloseUp && <MachineStrip />}
              <PictureChoice shown={picture} />
            </div>
          )}
          {isCovered && <Past />}
          <SheetHead front={front} isInLesson={isInLesson} />
          <TabStack tabs={tabs} front={front} />
        </div>
        {(front === 'activity' || (front === 'card' && hasFailures)) && !isAtStep && (
          <FailureButtons />
        )}
      </main>
      {(hasStory || !tabs.includes('card')) && <Player isCompact />}
      <nav className={css.tabBar} aria-label={say(texts.tabs())}>
        {tabs.map((tab) => (
          <TabButton key={tab} tab={tab} isShown={tab === front} />
        ))}
      </nav>
    </>
  );
}

function SheetHead({ front, isInLesson }: { readonly front: Tab; readonly isInLesson: boolean }) {
  return (
    <>
      {isInLesson && front !== 'card' && front !== 'activity' && (
        <Part name="lesson">
          <Reminder />
        </Part>
      )}
      {front === 'files' && <FileBar />}
      {front === 'details' && (
        <div className={css.cornerRow}>
          <CloseDetails className={css.corner} />
        </div>
      )}
    </>
  );
}
