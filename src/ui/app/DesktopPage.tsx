// The layout for widths of 900 px and up. The map is always on the right. The left column holds the
// work: one panel, and the terminal below it.
import { Picture } from '../pictures/Picture.tsx';
import { useHasThreeColumns } from '../design/wide.ts';
import type { Drawer } from '../store/view-store.ts';
import { usePanelSize } from '../panels/story/StoryPanel.tsx';
import { nothingCovered } from '../pictures/stage.ts';
import { Caption } from './Caption.tsx';
import { Card, useCardName } from './Card.tsx';
import { Dock, Tool, useShownDrawers } from './Dock.tsx';
import { Inspector } from './Inspector.tsx';
import {
  Fold,
  LeftPanel,
  useLeftContent,
  useStoryInFront,
  type LeftContent,
} from './LeftPanel.tsx';
import { useLessonControls, useLessonTerminalSize } from '../store/lesson-controls.ts';
import { Notices } from './Notices.tsx';
import { ProblemBar } from './ProblemBar.tsx';
import { Split, type Pane } from './Split.tsx';
import { TimeBar } from './TimeBar.tsx';
import { TopBar } from './TopBar.tsx';
import { isInExam, isWithoutPicture } from '../store/lesson-state.ts';
import { useLesson, useView, useApps, usePage, useTerminal } from '../store/use-page.ts';
import css from './page.module.css';

const keepsPixels = { groupResizeBehavior: 'preserve-pixel-size' } as const;
/** The widths of the left column. Each has its own id, so that the device remembers each. */
const widths = {
  card: { id: 'card', defaultSize: 350, minSize: 320, ...keepsPixels },
  tools: { id: 'work', defaultSize: '45%', minSize: 320, ...keepsPixels },
  story: { id: 'story', minSize: 420, ...keepsPixels },
} as const;
/** A close-up is designed for 50em of the smallest text. On a large screen, the map gets the rest. */
const storyWidth = () => Math.min(0.55 * innerWidth, 800);
const stageSize = { id: 'stage', minSize: 380 } as const;
/** In a lesson, the inspector floats on the right, and the map makes way for it if it can. */
const inspectorWidth = 414;
/** The zoom factor for projectors. */
const projectorZoom = 1.25;
/** Twelve rows of the terminal, with its tabs and its input line. */
const lessonToolsHeight = 298;
/** Five rows, for a step whose result is in the picture. */
const smallToolsHeight = 168;
/** Enough for the last command and its output. */
const storyToolsHeight = 116;
/** The buttons of Apps sit below its picture. */
const appsButtonsHeight = 46;

const besideStory = {
  id: 'story-tools',
  defaultSize: storyToolsHeight,
  minSize: 72,
  ...keepsPixels,
};

export function DesktopPage() {
  return useLesson(isWithoutPicture) ? <PlainDesk /> : <Desk />;
}

const plainTools: readonly Drawer[] = ['files', 'terminal'];

const toolPane = (id: Drawer, minSize = 120): Pane => ({
  id,
  minSize,
  content: <Tool name={id} />,
});

/**
 * A close-up needs the left column's full height, so during a story the terminal hangs below the
 * map. It's only moved by its style, and so keeps its focus and whatever is being typed.
 */
function terminalPane(hasStory: boolean, isBelowCard: boolean): Pane {
  const content = (
    <div className={css.terminal} data-below-map={hasStory}>
      <Tool name="terminal" />
    </div>
  );
  const size = hasStory
    ? { id: 'detached', defaultSize: 0, minSize: 0, maxSize: 0 }
    : { id: 'terminal', defaultSize: isBelowCard ? '48%' : '34%', minSize: 120 };

  return { ...size, slot: 'terminal', content };
}

/** Shows only the card, the terminal and the editor. */
function PlainDesk() {
  const drawers = useView((view) => view.drawers);
  const isExam = useLesson(isInExam);
  const tools = plainTools.filter((name) => drawers.includes(name)).map((id) => toolPane(id, 200));
  const card = (
    <div className={css.side}>
      <main className={css.card}>
        <Card />
      </main>
    </div>
  );
  const columns = [
    { ...widths.card, content: card },
    { ...stageSize, content: <Split id="tools" orientation="horizontal" panes={tools} /> },
  ];

  return (
    <div className={css.desktop} data-lesson>
      <TopBar />
      <div className={css.desk}>
        <Split id="desk" orientation="horizontal" panes={columns} />
      </div>
      {!isExam && <Inspector />}
      <div className={css.bar} data-short>
        <Dock tools={plainTools} />
      </div>
      <DeskNotices />
    </div>
  );
}

/** Where a lesson's open tools go. Otherwise, they're all in the left column. */
interface Places {
  /** In a column between a task's card and the map. */
  readonly middle: readonly Drawer[];
  /** Side by side below the map. */
  readonly below: readonly Drawer[];
  /** A lesson's editor replaces the picture, so that the terminal keeps its rows. */
  readonly isEditing: boolean;
}

function useToolPlaces(isInLesson: boolean): Places {
  const drawers = useShownDrawers();
  const isTaught = useLessonControls() !== undefined;
  const hasThreeColumns = useHasThreeColumns();
  const only = (...names: readonly Drawer[]) => names.filter((name) => drawers.includes(name));
  if (!isInLesson) return { middle: [], below: [], isEditing: false };

  const isEditing = isTaught && drawers.includes('files');
  const middle =
    !isTaught && hasThreeColumns && drawers.includes('files') ? only('files', 'terminal') : [];
  const below = drawers.filter(
    (name) => !middle.includes(name) && !(isEditing && name === 'files'),
  );

  return { middle, below, isEditing };
}

/** The left column, or false if it has nothing to show. */
function useLeftColumn(content: LeftContent | undefined, isInLesson: boolean): Pane | false {
  const hasStory = usePanelSize() !== undefined;
  const drawers = useView((view) => view.drawers);
  const shownDrawers = useShownDrawers();
  const hasTerminal = !isInLesson && drawers.includes('terminal');
  if (content === undefined && !hasTerminal) return false;

  const panes = [
    content !== undefined && {
      id: content === 'card' ? 'lead' : 'panel',
      slot: 'panel',
      minSize: 140,
      content: <LeftPanel content={content} />,
    },
    hasTerminal && terminalPane(hasStory, content === 'card'),
  ];
  const usualWidth = !isInLesson && shownDrawers.length > 0 ? widths.tools : widths.card;

  return {
    ...(hasStory ? { ...widths.story, defaultSize: storyWidth() } : usualWidth),
    slot: 'left',
    content: <Split id="work" orientation="vertical" panes={panes} />,
  };
}

function Desk() {
  const isProjector = useView((view) => view.isProjector);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const isInspecting = useView((view) => view.selected !== undefined);
  const hasStory = usePanelSize() !== undefined;
  const cardName = useCardName();
  const controls = useLessonControls();
  const places = useToolPlaces(isInLesson);
  const left = useLeftContent();
  const leftColumn = useLeftColumn(left, isInLesson);
  useStoryInFront();

  const isInspectorFloating = isInspecting && left !== 'inspector';
  const columns = [
    leftColumn,
    places.middle.length > 0 && {
      ...widths.tools,
      id: 'files-aside',
      defaultSize: '31%',
      content: (
        <Split
          id="input"
          orientation="vertical"
          panes={places.middle.map((name) => toolPane(name))}
        />
      ),
    },
    {
      ...stageSize,
      content: <Stage places={places} left={left} makesWay={isInspectorFloating} />,
    },
  ];

  // A story's controls also appear in the bar.
  const hasBar = controls === undefined || controls.has('time') || hasStory;
  return (
    <div
      className={css.desktop}
      data-lesson={isInLesson || undefined}
      data-card={cardName}
      data-bar={hasBar}
      data-projector={isProjector}
    >
      <TopBar />
      <div className={css.desk}>
        <Split id="desk" orientation="horizontal" panes={columns} />
      </div>
      {isInspectorFloating && <Inspector />}
      {hasBar && (
        <div className={css.bar}>
          {controls === undefined && <Dock tools={hasStory ? plainTools : undefined} />}
          {!hasStory && <TimeBar />}
        </div>
      )}
    </div>
  );
}

/** The height of the tools below the picture. Each has its own id, so that the device remembers each. */
function useToolsSize(tools: readonly Drawer[]): Omit<Pane, 'content'> {
  const hasStory = usePanelSize() !== undefined;
  const terminalSize = useLessonTerminalSize();
  // vi and `kubectl edit` open inside the terminal.
  const hasTerminalEditor = useTerminal(({ edits, active }) => edits[active] !== undefined);
  const isOnlyTerminal = tools.join() === 'terminal';

  if (hasStory && isOnlyTerminal) return besideStory;
  if (terminalSize === undefined) return { id: 'tools', defaultSize: '36%', minSize: 120 };
  if (terminalSize === 'small' && isOnlyTerminal && !hasTerminalEditor)
    return { id: 'small-tools', defaultSize: smallToolsHeight, minSize: 120, ...keepsPixels };
  return { id: 'lesson-tools', defaultSize: lessonToolsHeight, minSize: 120, ...keepsPixels };
}

interface StageProps {
  readonly places: Places;
  readonly left: LeftContent | undefined;
  /** Whether the inspector floats over the right edge. */
  readonly makesWay: boolean;
}

/** The picture with its caption, above the tools that aren't on the left. */
function Stage({ places: { below, isEditing }, left, makesWay }: StageProps) {
  const isProjector = useView((view) => view.isProjector);
  const isFolded = useView((view) => view.cardFolded);
  const isApps = useApps(({ picture }) => picture === 'apps');
  const hasThreeColumns = useHasThreeColumns();
  const hasStory = usePanelSize() !== undefined;
  const cardName = useCardName();
  const toolsSize = useToolsSize(below);

  const hasCard = left === 'card';
  const isWorkspace = cardName !== 'lesson' && cardName !== 'crash' && !hasStory;
  const spare = isApps ? appsButtonsHeight : 0;
  const right = makesWay && (isApps || hasThreeColumns) ? inspectorWidth : 0;
  const picture = (
    <div className={css.pictureAndProblems}>
      <div className={css.picture}>
        <main className={css.ground} data-covered={isEditing}>
          <Picture
            insets={{ ...nothingCovered, right, bottom: spare, spare }}
            explains={!isWorkspace && !hasCard && !hasStory}
            fitsRoom={isWorkspace}
            scale={isProjector ? projectorZoom : 1}
          />
        </main>
        {isFolded && !hasStory && <Fold />}
        {isEditing && (
          <div className={css.editor}>
            <Tool name="files" />
          </div>
        )}
      </div>
      {isWorkspace && isApps && !hasCard && left !== 'tool' && <ProblemBar />}
      <Caption hasLog={hasCard && cardName === 'play'} notices={<DeskNotices isInCaption />} />
    </div>
  );

  const tools = (
    <Split id="tools" orientation="horizontal" panes={below.map((name) => toolPane(name, 200))} />
  );
  const panes = [
    { id: 'picture', minSize: 200, content: picture },
    below.length > 0 && { ...toolsSize, slot: 'tools', content: tools },
  ];

  return <Split id="stage" orientation="vertical" panes={panes} />;
}

/** An embedded lesson uses this layout too, and `App` shows an embed's notices. */
function DeskNotices({ isInCaption = false }: { readonly isInCaption?: boolean }) {
  return usePage().address.embed === undefined && <Notices isInCaption={isInCaption} />;
}
