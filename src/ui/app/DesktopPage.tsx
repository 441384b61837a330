// The layout for widths of 900 px and up. The map is always on the right. The left column holds the
// work: the welcome, the log, the editor and the terminal, the inspector, or a story's step.
import { useLayoutEffect } from 'react';
import { PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import { useTranslation } from '../i18n/translate.ts';
import { Picture } from '../pictures/Picture.tsx';
import { IconButton } from '../design/Button.tsx';
import { useHasThreeColumns } from '../design/wide.ts';
import type { Drawer } from '../store/view-store.ts';
import { useNeedsGuide } from '../panels/story/PlayCard.tsx';
import { StoryPanel, usePanelSize } from '../panels/story/StoryPanel.tsx';
import { nothingCovered } from '../pictures/stage.ts';
import { Caption } from './Caption.tsx';
import { Card, useCardName } from './Card.tsx';
import { Dock, Tool } from './Dock.tsx';
import { Inspector } from './Inspector.tsx';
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

/** A story needs the editor's column, so the editor is closed until the story closes. */
function useRoomForStory(hasStory: boolean): void {
  const { view } = usePage();
  useLayoutEffect(() => {
    if (!hasStory || !view.state.drawers.includes('files')) return undefined;
    view.closeDrawer('files');
    return () => view.openDrawer('files');
  }, [view, hasStory]);
}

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
function terminalPane(hasStory: boolean, isCrowded: boolean): Pane {
  const content = (
    <div className={css.terminal} data-below-map={hasStory}>
      <Tool name="terminal" />
    </div>
  );
  const size = hasStory
    ? { id: 'detached', defaultSize: 0, minSize: 0, maxSize: 0 }
    : { id: 'terminal', defaultSize: isCrowded ? '36%' : '58%', minSize: 120 };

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

/** Where each open tool goes. */
interface Places {
  /** In the left column, from the top. */
  readonly left: readonly Drawer[];
  /** In a column between a task's card and the map. */
  readonly middle: readonly Drawer[];
  /** Side by side below the map. */
  readonly below: readonly Drawer[];
  /** A lesson's editor replaces the picture, so that the terminal keeps its rows. */
  readonly isEditing: boolean;
}

function useToolPlaces(isInLesson: boolean): Places {
  const drawers = useView((view) => view.drawers);
  const isTaught = useLessonControls() !== undefined;
  const hasThreeColumns = useHasThreeColumns();
  const only = (...names: readonly Drawer[]) => names.filter((name) => drawers.includes(name));
  const nowhere = { left: [], middle: [], below: [], isEditing: false };

  // The terminal comes last, so that it stays mounted whatever opens above it.
  if (!isInLesson)
    return { ...nowhere, left: only('files', 'browser', 'etcd', 'terminal'), below: only('time') };

  const isEditing = isTaught && drawers.includes('files');
  const middle =
    !isTaught && hasThreeColumns && drawers.includes('files') ? only('files', 'terminal') : [];
  const below = drawers.filter(
    (name) => !middle.includes(name) && !(isEditing && name === 'files'),
  );

  return { ...nowhere, middle, below, isEditing };
}

/** What the top of the left column shows. Undefined if the tools take all of it. */
function useLead(
  isInLesson: boolean,
  tools: readonly Drawer[],
): 'story' | 'inspector' | 'card' | undefined {
  const hasStory = usePanelSize() !== undefined;
  const isInspecting = useView((view) => view.selected !== undefined);
  const isFolded = useView((view) => view.cardFolded);
  const isApps = useApps(({ picture }) => picture === 'apps');
  const cardName = useCardName();
  const needsGuide = useNeedsGuide();
  const isCardNeeded = cardName === 'lesson' || cardName === 'crash';

  if (hasStory) return 'story';
  // The editor stays mounted below the inspector, so it shows that itself.
  if (isInspecting && !isInLesson && !isCardNeeded)
    return tools.includes('files') ? undefined : 'inspector';
  if (isFolded || cardName === undefined) return undefined;
  if (isCardNeeded) return 'card';

  // Only the terminal shares its column with the log, and Apps can use the full width.
  const hasLargeTool = tools.some((name) => name !== 'terminal');
  const isUnwanted = cardName === 'play' && isApps && !needsGuide;
  return hasLargeTool || isUnwanted ? undefined : 'card';
}

function Desk() {
  const isProjector = useView((view) => view.isProjector);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const isInspecting = useView((view) => view.selected !== undefined);
  const cardName = useCardName();
  const controls = useLessonControls();
  const places = useToolPlaces(isInLesson);
  const lead = useLead(isInLesson, places.left);
  const hasStory = lead === 'story';
  useRoomForStory(hasStory);

  const isInspectorFloating = isInspecting && (isInLesson || hasStory || lead === 'card');
  const leadPane = lead !== undefined && {
    id: 'lead',
    minSize: 140,
    content: <Lead lead={lead} />,
  };
  const leftTools = places.left.map((name): Pane => {
    if (name === 'files')
      return {
        id: name,
        minSize: 160,
        content: <EditorPane isCovered={isInspecting && !isInspectorFloating} />,
      };
    if (name !== 'terminal') return toolPane(name);

    return terminalPane(hasStory, places.left.length > 1);
  });

  const usualWidth = leftTools.length > 0 ? widths.tools : widths.card;
  const hasLeft = leadPane !== false || leftTools.length > 0;
  const columns = [
    hasLeft && {
      ...(hasStory ? { ...widths.story, defaultSize: storyWidth() } : usualWidth),
      slot: 'left',
      content: <Split id="work" orientation="vertical" panes={[leadPane, ...leftTools]} />,
    },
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
      content: <Stage places={places} hasCard={lead === 'card'} makesWay={isInspectorFloating} />,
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

function Lead({ lead }: { readonly lead: 'story' | 'inspector' | 'card' }) {
  const cardName = useCardName();
  if (lead === 'inspector') return <Inspector isDocked />;
  return (
    <div className={css.side}>
      {/* A lesson stays mounted while a story is open, so that it keeps its position. */}
      <aside className={css.card} data-card={cardName} hidden={lead === 'story'}>
        <Card />
      </aside>
      {lead === 'card' && cardName !== 'welcome' && <Fold />}
      {lead === 'story' && (
        <div className={css.story}>
          <StoryPanel controls="bar" />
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
  readonly hasCard: boolean;
  /** Whether the inspector floats over the right edge. */
  readonly makesWay: boolean;
}

/** The picture with its caption, above the tools that aren't on the left. */
function Stage({ places: { below, isEditing }, hasCard, makesWay }: StageProps) {
  const isProjector = useView((view) => view.isProjector);
  const isFolded = useView((view) => view.cardFolded);
  const isApps = useApps(({ picture }) => picture === 'apps');
  const hasThreeColumns = useHasThreeColumns();
  const hasStory = usePanelSize() !== undefined;
  const cardName = useCardName();
  const toolsSize = useToolsSize(below);

  const isWorkspace = cardName !== 'lesson' && cardName !== 'crash' && !hasStory;
  const spare = isApps ? appsButtonsHeight : 0;
  const right = makesWay && !hasStory && (isApps || hasThreeColumns) ? inspectorWidth : 0;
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
      {isWorkspace && <ProblemBar isListedElsewhere={hasCard} />}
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

/** The editor stays mounted under the inspector, to preserve its cursor and undo history. */
function EditorPane({ isCovered }: { readonly isCovered: boolean }) {
  return (
    <div className={css.side}>
      <div className={css.editor} inert={isCovered}>
        <Tool name="files" />
      </div>
      {isCovered && <Inspector isDocked />}
    </div>
  );
}

/** An embedded lesson uses this layout too, and `App` shows an embed's notices. */
function DeskNotices({ isInCaption = false }: { readonly isInCaption?: boolean }) {
  return usePage().address.embed === undefined && <Notices isInCaption={isInCaption} />;
}

function Fold() {
  const page = usePage();
  const { t } = useTranslation('page');
  const folded = useView((view) => view.cardFolded);
  return (
    <IconButton
      className={css.fold}
      label={t(folded ? 'card.open' : 'card.fold')}
      onClick={() => page.view.toggleCard()}
      data-fold-card={folded ? 'folded' : 'open'}
    >
      {folded ? <PanelLeftOpen size={16} /> : <PanelLeftClose size={16} />}
    </IconButton>
  );
}
