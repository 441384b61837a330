// The parts of the frame that only a lesson has: the terminal below the picture, the tools below the
// card, and the picture's height on a phone.
import { useLayoutEffect, useRef, useState, type CSSProperties, type RefObject } from 'react';
import { X } from 'lucide-react';
import { defineTexts } from '#text/text.ts';
import { manifestHeightAt, pictureHeightAt } from '#lesson/picture-height.ts';
import { IconButton } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { terminalHeight, useZoom } from '../../panels/lesson/steps/use-room.ts';
import { columnTabs, frontOf } from '../../store/workspace/tabs.ts';
import { useLessonControls, useNeedsTerminal } from '../../store/hooks/lesson-controls.ts';
import { useLesson, usePage, useView } from '../../store/hooks/use-page.ts';
import { OtherTab, Pane } from './Pane.tsx';
import { useHasPlayer, useIsExplaining, useTabs } from './use-tabs.ts';
import { deskLabels } from '../../labels/desk.ts';
import { leaveStory } from '../../store/commands/story-navigation.ts';
import css from './lesson-frame.module.css';

const texts = defineTexts('lessonFrame', {
  close: 'Close',
});

/** In pixels. A close-up has no caption, and takes this much of its room. Also in the style sheets. */
const captionShare = 30;
/** The stage's height in the window that `pictureHeightAt` is made for. A taller one scales up. */
const laptopStageHeight = 592;
/** What a picture asks for only this briefly doesn't count. It may still be the previous step's. */
const settlingMs = 120;
const keyStep = 20;

/** Changes with each step. */
const useStepKey = (): string =>
  useLesson(({ lesson, stepIndex, phase }) => `${lesson?.id} ${stepIndex} ${phase === 'finished'}`);

const useExpectedHeight = (): number =>
  useLesson(({ lesson, stepIndex, phase }) =>
    lesson === undefined ? 0 : pictureHeightAt(lesson, phase === 'finished' ? Infinity : stepIndex),
  );

/** The height that the pictures in `stage` ask for with `data-needs-height`; 0 if they all fit. */
function readNeededHeight(stage: Element): number {
  const heights = [...stage.querySelectorAll<HTMLElement>('[data-needs-height]')].map(
    ({ id, dataset }) => Number(dataset['needsHeight']) - (id === 'cluster' ? 0 : captionShare),
  );

  return Math.max(0, ...heights);
}

/**
 * The most that the picture beside `sibling` has asked for since `stepKey` changed, in pixels.
 * It only matters for a picture that outgrows what was expected.
 */
function useNeededHeight(sibling: RefObject<HTMLElement | null>, stepKey: string): number {
  const [needed, setNeeded] = useState({ stepKey, height: 0 });

  useLayoutEffect(() => {
    const ground = sibling.current?.parentElement?.querySelector('[data-ground]');
    if (!ground) return undefined;

    let most = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const read = () => {
      const height = readNeededHeight(ground);
      if (height <= most) return;

      most = height;
      setNeeded({ stepKey, height });
    };

    const readOnceSettled = () => {
      clearTimeout(timer);
      timer = setTimeout(read, settlingMs);
    };

    const observer = new MutationObserver(readOnceSettled);
    observer.observe(ground, { subtree: true, attributeFilter: ['data-needs-height'] });
    readOnceSettled();
    return () => {
      observer.disconnect();
      clearTimeout(timer);
    };
  }, [sibling, stepKey]);

  return needed.stepKey === stepKey ? needed.height : 0;
}

/** The tool that is open below the card, if any. */
function useOpenTool() {
  const tabs = useTabs().filter((tab) => columnTabs.includes(tab));
  const front = useView(({ recent }) => frontOf(recent, tabs));
  return front === 'card' ? undefined : front;
}

/** Details and the other tools open below the instruction, and Explain in its place. */
export function ToolPane() {
  const page = usePage();
  const say = useSay();
  const tool = useOpenTool();
  const isExplaining = useIsExplaining();
  if (tool === undefined) return null;

  const closeButton = (
    <IconButton
      label={say(texts.close())}
      onClick={() =>
        isExplaining ? leaveStory(page) : page.view.report({ type: 'tabChosen', tab: 'card' })
      }
      data-close-tool
    >
      <X size={16} />
    </IconButton>
  );

  return (
    <div className={css.tool} data-whole={isExplaining}>
      <Pane tabs={[tool]} closeButton={closeButton} />
    </div>
  );
}

/** The terminal, with the height that the picture doesn't need. Its row also opens the other tools. */
export function Dock() {
  const dock = useRef<HTMLDivElement>(null);
  const stepKey = useStepKey();
  const zoom = useZoom();
  const expected = useExpectedHeight() * zoom;
  const needed = useNeededHeight(dock, stepKey);
  const [dragged, setDragged] = useState<{ stepKey: string; height: number }>();

  const enlarged = useView((view) => view.enlarged);
  const openTool = useOpenTool();
  const tools = useTabs().filter((tab) => !['card', 'terminal', openTool, enlarged].includes(tab));

  // Until a lesson has a use for the terminal, only its tab opens it.
  const isAskedFor = useView(({ recent }) => frontOf(recent, ['card', 'terminal']) === 'terminal');
  const isFolded = !useNeedsTerminal() && !isAskedFor && enlarged !== 'terminal';

  // A step's subject is never cropped for the terminal. In a task or a repair, the picture can scroll.
  const isTaught = useLessonControls() !== undefined;
  const isQuestion = useLesson(({ step }) => step?.step.ask !== undefined);
  const leastLines = (isTaught || isQuestion) && enlarged === undefined ? 1 : 5;

  const scaled = `${(100 * expected) / zoom / laptopStageHeight}%`;
  const style = {
    '--picture': enlarged === 'files' ? '70%' : `max(${expected}px, ${scaled}, ${needed}px)`,
    '--least': `${terminalHeight(leastLines) * zoom}px`,
    '--dragged': dragged?.stepKey === stepKey ? `${dragged.height}px` : undefined,
  };

  return (
    <>
      {enlarged === 'files' && (
        <div className={css.files}>
          <Pane tabs={['files']} isEnlarged />
        </div>
      )}
      <div
        ref={dock}
        className={css.dock}
        style={style as CSSProperties}
        data-folded={isFolded}
        data-whole={enlarged === 'terminal'}
        data-has-player={useHasPlayer()}
        data-dock
      >
        {!isFolded && enlarged !== 'terminal' && (
          <Border dock={dock} onResize={(height) => setDragged({ stepKey, height })} />
        )}
        <Pane tabs={['terminal']} isFolded={isFolded} isEnlarged={enlarged === 'terminal'}>
          {tools.map((tab) => (
            <OtherTab key={tab} tab={tab} />
          ))}
        </Pane>
      </div>
    </>
  );
}

interface BorderProps {
  readonly dock: RefObject<HTMLElement | null>;
  /** Gets the dock's new height, in pixels. */
  readonly onResize: (height: number) => void;
}

/** The dock's upper edge. `Split` can't be used, because its sizes don't follow their content. */
function Border({ dock, onResize }: BorderProps) {
  const say = useSay();
  const [percent, setPercent] = useState(50);
  const measure = () => dock.current?.getBoundingClientRect() ?? new DOMRect();
  const resize = (height: number) => {
    onResize(height);
    setPercent(Math.round((100 * height) / innerHeight));
  };

  return (
    <div
      role="separator"
      tabIndex={0}
      className={css.border}
      aria-label={say(deskLabels.resize())}
      aria-valuenow={percent}
      onFocus={() => setPercent(Math.round((100 * measure().height) / innerHeight))}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={({ currentTarget, pointerId, clientY }) => {
        if (currentTarget.hasPointerCapture(pointerId)) resize(measure().bottom - clientY);
      }}
      onKeyDown={({ key }) => {
        const by = { ArrowUp: keyStep, ArrowDown: -keyStep }[key];
        if (by !== undefined) resize(measure().height + by);
      }}
    />
  );
}

/** Tells the phone's style sheet how tall the step's picture is. It goes beside the picture. */
export function PhonePictureHeight() {
  const marker = useRef<HTMLSpanElement>(null);
  const usual = useExpectedHeight();
  const ofManifest = useLesson(({ lesson, stepIndex, step }) =>
    lesson && step?.done === false && step.checks.length > 0
      ? manifestHeightAt(lesson, stepIndex)
      : undefined,
  );
  const expected = ofManifest ?? usual;
  // The card needs its room back for the outcome, and the picture has calmed down by then.
  const isDone = useLesson(({ step }) => step?.done === true && step.checks.length > 0);
  const needed = useNeededHeight(marker, `${useStepKey()} ${isDone}`);

  useLayoutEffect(() => {
    const style = marker.current?.parentElement?.style;
    // A step about the terminal still has the map here. The picture has a small margin on top.
    if (expected > 0) style?.setProperty('--expected', `${expected}px`);
    style?.setProperty('--needed', `${needed + 2}px`);
    return () => ['--expected', '--needed'].forEach((name) => style?.removeProperty(name));
  }, [expected, needed]);

  return <span ref={marker} hidden />;
}
