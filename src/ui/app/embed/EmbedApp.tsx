// The page inside an article: a title, the picture or a close-up, and the story's caption. A lesson
// needs all the tools, so it gets the whole page.
import { useEffect, useState, type ReactNode } from 'react';
import { ExternalLink, Play, RotateCcw } from 'lucide-react';
import type { Run } from '#actions/run.ts';
import { disasters } from '#scene/tell/story/disasters.ts';
import { Picture } from '../../pictures/Picture.tsx';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { Player } from '../../panels/player/Player.tsx';
import { takeOffer } from '../../store/commands/send.ts';
import { openingRun } from '../../clusters/opening.ts';
import { showDisasterScene, showFirstScene } from '../../clusters/first-scene.ts';
import { FailureButtons } from '../frame/FailureButtons.tsx';
import { SceneCaption } from '../SceneCaption.tsx';
import { StoryPanel, usePanelSize } from '../../panels/story/StoryPanel.tsx';
import { PictureChoice } from '../../panels/story/PictureChoice.tsx';
import { SceneFoot, SceneFrame } from '../../panels/story/SceneFrame.tsx';
import { LiveMap } from '../../pictures/map/LiveMap.tsx';
import { CommandOutput } from './CommandOutput.tsx';
import { ComponentsFigure, figureTexts } from './ComponentsFigure.tsx';
import { EmbedTools } from './EmbedTools.tsx';
import { Introduction } from './Introduction.tsx';
import { Invitation } from './Invitation.tsx';
import { useLessonTitle } from './use-lesson-title.ts';
import { confineFocusAndScroll } from './confine.ts';
import { EmbedStore } from './embed-store.ts';
import { connectToHost } from './host.ts';
import { invitesAction, type EmbedOptions } from '../../store/address/embed-options.ts';
import { useStoreState } from '../../store/base/store.ts';
import { useApps, useRun, useStory, usePage, useView } from '../../store/hooks/use-page.ts';
import { uiLabels } from '../../labels/ui.ts';
import { recover } from '../../clusters/open-cluster.ts';
import { clustersLabels } from '../../labels/clusters.ts';
import css from './embed.module.css';

export function EmbedApp({
  options,
  layout,
}: {
  readonly options: EmbedOptions;
  readonly layout: ReactNode;
}) {
  const page = usePage();
  const embed = page.part(EmbedStore);
  const say = useSay();
  const disaster = disasters.find(({ id }) => id === page.address.story);
  const { phase, problem, hasCommand } = useStoreState(embed, (state) => state);
  const failure = useRun((run) => run.crash?.message) ?? problem;
  const hasBegun = useStory(({ openStory }) => (openStory?.story.steps.length ?? 0) > 0);
  const storyTitle = useStory(({ openStory }) => openStory?.story.title);
  const ownTitle = options.isFigure ? figureTexts.title() : disaster?.title;
  const title = ownTitle ?? storyTitle;
  const lessonTitle = useLessonTitle();
  const hasWords = options.controls.some((name) => name === 'subtitle' || name === 'caption');
  // If the author specifies a picture, it's used at every step.
  const mayHaveCloseUp = hasWords && page.view.pinnedPicture === undefined;
  // Before the first step, the map fills the whole frame.
  const hasChoice =
    usePanelSize() === 'large' && hasBegun && mayHaveCloseUp && failure === undefined;
  const picture = useStory((state) => state.picture ?? 'map');
  const hasCloseUp = hasChoice && picture === 'close-up';
  const isApps = useView((view) => view.picture === 'apps');
  const hasNoApplication = useApps(
    ({ spaces }) => isApps && spaces.every(({ isSystem }) => isSystem),
  );
  // Undefined until the page has looked for a recorded picture.
  const [firstRun, setFirstRun] = useState<Run>();
  const isRecorded = useRun((run) => run.isRecorded);
  const isIntroduced = phase !== 'running' && failure === undefined && !isRecorded;
  useEffect(() => {
    page.once('embed', () => {
      confineFocusAndScroll();
      connectToHost(page);
      if (!embed.checkAddress()) return;
      embed.followVisibility();

      // The poster shows the scene's own cluster in its initial state, if the build recorded it, and
      // otherwise its outline.
      const shown =
        disaster === undefined
          ? openingRun(page).then(
              ({ run }) => showFirstScene(page, run).then(() => setFirstRun(run)),
              () => undefined,
            )
          : showDisasterScene(page, disaster.run);
      page.errors.catch(shown.finally(() => embed.notePosterDrawn()));
      if (options.start === 'now') page.errors.catch(embed.startScene());
    });
  }, [page, embed, disaster, options]);

  if ((page.address.lesson ?? page.address.lessonFiles) !== undefined && phase === 'running')
    return <div className={css.lesson}>{layout}</div>;

  const tools = options.controls.filter((name) => name === 'terminal' || name === 'yaml');
  const hasFailures = options.controls.includes('failures');
  const link = (
    <a
      href={wholePage()}
      target="_blank"
      rel="noopener"
      aria-label={say(uiLabels['embed.open']())}
      title={say(uiLabels['embed.open']())}
    >
      <span className={css.word}>Terrarium</span> <ExternalLink size={14} aria-hidden="true" />
    </a>
  );
  // Before the scene starts, there is no application to draw, so the poster shows the machines.
  const map = phase !== 'running' && hasNoApplication ? <LiveMap quiet /> : <Picture quiet />;
  return (
    <SceneFrame
      title={
        options.heading ??
        lessonTitle ??
        (title === undefined ? say(uiLabels['embed.poster']()) : say(title))
      }
      link={
        <>
          {hasChoice && <PictureChoice shown={picture} />}
          {link}
        </>
      }
      phase={phase}
      hasCloseUp={hasCloseUp}
      map={failure === undefined && map}
      cover={failure !== undefined && <Failure text={failure} />}
    >
      {failure === undefined && <Poster />}
      {isIntroduced && firstRun && <Introduction run={firstRun} />}
      {phase === 'running' && hasCommand && !tools.includes('terminal') && <CommandOutput />}
      <div className={css.foot} data-hidden={phase !== 'running'} data-has-failures={hasFailures}>
        <Foot {...options} hasCloseUp={hasCloseUp} isPoster={phase !== 'running'} />
      </div>
      {phase === 'running' && <EmbedTools names={tools} isShort={hasFailures} />}
    </SceneFrame>
  );
}

function Failure({ text }: { readonly text: string }) {
  const page = usePage();
  const say = useSay();
  const mayUndo = useRun(({ crash, inputs }) => crash?.why === 'full' && inputs > 0);
  const hasCrashed = useRun(({ crash }) => crash?.why === 'crashed');
  return (
    <p role="alert">
      {text}{' '}
      {hasCrashed && (
        <Button onClick={() => location.reload()}>{say(uiLabels['failure.reload']())}</Button>
      )}
      {mayUndo && (
        <Button onClick={() => recover(page, 'before-last-input')}>
          {say(clustersLabels['stopped.undo']())}
        </Button>
      )}
    </p>
  );
}

function Poster() {
  const page = usePage();
  const embed = page.part(EmbedStore);
  const say = useSay();
  const { phase, isPosterDrawn } = useStoreState(embed, (state) => state);
  if (phase === 'running' || !isPosterDrawn) return null;

  return (
    <button
      type="button"
      className={css.poster}
      disabled={phase === 'starting'}
      onClick={() => page.errors.catch(embed.startScene())}
    >
      <span>
        {phase === 'poster' && <Play size={18} fill="currentColor" aria-hidden="true" />}
        {say(uiLabels[phase === 'poster' ? 'embed.start' : 'embed.starting']())}
      </span>
    </button>
  );
}

interface FootProps extends EmbedOptions {
  readonly hasCloseUp: boolean;
  /** The poster keeps the footer's space free, so that the map doesn't move when the scene starts. */
  readonly isPoster: boolean;
}

/** Show the story panel during a story, and the player otherwise. */
function Foot({ controls, isFigure, hasCloseUp, isPoster }: FootProps) {
  const page = usePage();
  const isStoryOpen = useStory((state) => state.openStory !== undefined);
  const isTelling = useStory((state) => state.isComing) || isStoryOpen;
  const hasSubtitle = useStory((state) => state.offered !== undefined) || isTelling;
  const hasFailures = controls.includes('failures');
  if (isFigure && !isStoryOpen) return <ComponentsFigure hasFailures={hasFailures} />;

  const { story, yaml, command } = page.address;
  const hasWords = controls.includes('subtitle') || controls.includes('caption');
  const hasStory = hasSubtitle || (isPoster && (story ?? yaml ?? command) !== undefined);
  const time = controls.includes('time') && <TimeControls {...{ controls, hasStory }} />;
  if (hasFailures && (isPoster || !isTelling)) return <FailuresFoot>{time}</FailuresFoot>;

  // The terminal's Explain link opens a story, which needs its words whatever the author chose.
  const hasTools = invitesAction(controls);
  if (hasWords ? !hasStory : !hasTools || isPoster || !isTelling) return time;

  // The failure buttons come back when their story is closed, which takes its buttons.
  const hasButtons = controls.includes('subtitle') || hasFailures;
  const keepsTime = hasTools && !isPoster && !((hasWords || hasFailures) && isTelling);

  return (
    <SceneFoot hasControls={hasButtons}>
      <StoryPanel
        controls={hasButtons ? 'inside' : 'none'}
        isBare
        isSmall={!hasCloseUp}
        atEnd={<StoryEnd />}
      />
      {!isPoster && <SceneCaption />}
      {keepsTime && time}
    </SceneFoot>
  );
}

type TimeProps = Pick<EmbedOptions, 'controls'> & { readonly hasStory: boolean };

function TimeControls({ controls, hasStory }: TimeProps) {
  const { hash, namesScene } = usePage().address;
  // The failure buttons are an invitation already, and have Start over beside them.
  const hasFailures = controls.includes('failures');

  return (
    <footer className={css.time}>
      {hash.startsWith('#run=') && !hasStory && !hasFailures && (
        <Invitation canStep={controls.includes('subtitle')} />
      )}
      <Player isCompact />
      {namesScene && !hasFailures && <StartOver />}
    </footer>
  );
}

function StoryEnd() {
  const page = usePage();
  const say = useSay();
  const story = useStory(({ openStory }) => openStory?.story);
  const remedy = story?.end?.next === undefined ? story?.remedy : undefined;

  return (
    <>
      {remedy !== undefined && (
        <Button onClick={() => page.errors.catch(takeOffer(page, remedy))} data-offer>
          {say(remedy.label)}
        </Button>
      )}
      <StartOver />
    </>
  );
}

/** The failure buttons, below a sentence that says what the last one did. */
function FailuresFoot({ children }: { readonly children: ReactNode }) {
  return (
    <>
      <div className={css.failures}>
        <SceneCaption />
        <FailureButtons />
        <StartOver />
      </div>
      {children}
    </>
  );
}

function StartOver() {
  const page = usePage();
  const say = useSay();

  return (
    <Button
      onClick={() => page.errors.catch(page.part(EmbedStore).restartScene())}
      aria-label={say(uiLabels['embed.again']())}
      data-again
    >
      <RotateCcw size={15} aria-hidden="true" />{' '}
      <span className={css.word}>{say(uiLabels['embed.again']())}</span>
    </Button>
  );
}

/** The URL of the same scene outside the frame. */
function wholePage(): string {
  const url = new URL(location.href);
  for (const name of [
    'embed',
    'controls',
    'start',
    'autoplay',
    'heading',
    'figure',
    'demo',
    'unlisted',
  ])
    url.searchParams.delete(name);
  return url.href;
}
