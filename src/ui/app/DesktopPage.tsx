// The layout for widths of 900 px and up. The picture fills the window, avoiding the left column
// (the card, the editor or the inspector) and the top problem and tools below it.
import { useLayoutEffect, useState } from 'react';
import { PanelLeftClose, PanelLeftOpen, Power } from 'lucide-react';
import { useTranslation } from '../i18n/translate.ts';
import { Picture } from '../pictures/Picture.tsx';
import { IconButton } from '../design/Button.tsx';
import { useHasThreeColumns } from '../design/wide.ts';
import type { Drawer } from '../store/view-store.ts';
import { Offers } from '../panels/story/Offers.tsx';
import { useNeedsGuide } from '../panels/story/PlayCard.tsx';
import { StoryPanel, usePanelSize, type PanelSize } from '../panels/story/StoryPanel.tsx';
import { MachineStrip } from '../pictures/MachineStrip.tsx';
import type { Edges } from '../pictures/stage.ts';
import { Card, useCardName } from './Card.tsx';
import { Dock, Tool } from './Dock.tsx';
import { Inspector } from './Inspector.tsx';
import { useLessonControls, useLessonTerminalSize } from '../store/lesson-controls.ts';
import { Past } from './Past.tsx';
import { ProblemBar } from './ProblemBar.tsx';
import { Split, type Pane } from './Split.tsx';
import { TimeBar } from './TimeBar.tsx';
import { TopBar } from './TopBar.tsx';
import { isInExam, isWithoutPicture } from '../store/lesson-state.ts';
import { isShop } from '../store/first-visit.ts';
import { useLesson, useRun, useView, useApps, usePage, useTerminal } from '../store/use-page.ts';
import css from './page.module.css';

const cardWidth = 372;
const keepsPixels = { groupResizeBehavior: 'preserve-pixel-size' } as const;
const aside = { minSize: 320, ...keepsPixels };
const inspectorWidth = 434;
/** In a narrower window, the inspector overlays the picture. */
const minPictureWidth = 540;
/** In a narrower pane, a close-up replaces the map instead of appearing beside it. */
const sideBySideWidth = 1080;
/** The height of a story's panel above the sequence diagram. */
const headingHeight = 156;
/** The first-visit hint sits above the map. */
const hintHeight = 44;
/** The zoom factor for projectors. */
const projectorZoom = 1.25;
/** Twelve rows of the terminal, with its tabs and its input line. */
const lessonToolsHeight = 298;
/** Five rows, for a step whose result is in the picture. */
const smallToolsHeight = 168;
/** Enough for the last command and its output. */
const storyToolsHeight = 116;
/** The picture's own tools sit below it. */
const toolsHeight = 46;

/**
 * The picture pane's distance from the window edges, and its width. Until it's measured, the
 * first-visit layout is assumed.
 */
function usePaneBounds(pane: HTMLElement | null) {
  const [room, setRoom] = useState({
    left: cardWidth + 34,
    top: 68,
    bottom: 88,
    width: innerWidth - cardWidth - 54,
  });
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const box = entry?.target.getBoundingClientRect();
      if (box !== undefined)
        setRoom({
          left: box.left,
          top: box.top,
          bottom: innerHeight - box.bottom,
          width: box.width,
        });
    });
    if (pane !== null) observer.observe(pane);
    return () => observer.disconnect();
  }, [pane]);

  return room;
}

type Room = ReturnType<typeof usePaneBounds>;

/** The width of the map beside a close-up. */
const mapWidthOf = ({ width }: Room): number => Math.max(520, Math.round(width * 0.4));

/** The edges that the map leaves free for a story, or else for the inspector and its own tools. */
function clearanceOf(room: Room, panel: PanelSize, makesWay: boolean): Edges {
  const { left, top, bottom, width } = room;
  if (panel === 'small') return { left, top: top + headingHeight + 28, right: 20, bottom };
  if (panel === undefined)
    return {
      left,
      top,
      right: makesWay ? inspectorWidth : 20,
      bottom: bottom + toolsHeight,
      spare: toolsHeight,
    };

  const mapWidth = mapWidthOf(room);
  const closeUp = { left: left + mapWidth + 16, top: top + 24, bottom: innerHeight - 112 };
  // The arrows between etcd members pass above the control plane nodes.
  return { left, top: top + 24, right: width - mapWidth + 20, bottom, closeUp };
}

/** Each layout has its own id, so that the device remembers a height for each. */
function toolsPaneOf(
  isInStory: boolean,
  isInLesson: boolean,
  isSmall: boolean,
): Omit<Pane, 'content'> {
  if (isInStory)
    return { id: 'story-tools', defaultSize: storyToolsHeight, minSize: 72, ...keepsPixels };
  if (!isInLesson) return { id: 'tools', defaultSize: '36%', minSize: 120 };
  if (isSmall)
    return { id: 'small-tools', defaultSize: smallToolsHeight, minSize: 120, ...keepsPixels };
  return { id: 'lesson-tools', defaultSize: lessonToolsHeight, minSize: 120, ...keepsPixels };
}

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

/** Shows only the card, the terminal and the editor. */
function PlainDesk() {
  const drawers = useView((view) => view.drawers);
  const isExam = useLesson(isInExam);
  const tools = plainTools
    .filter((name) => drawers.includes(name))
    .map((id): Pane => ({ id, minSize: 200, content: <Tool name={id} /> }));
  const card = (
    <div className={css.side}>
      <main className={css.card}>
        <Card />
      </main>
    </div>
  );
  const columns = [
    { id: 'card', defaultSize: cardWidth, ...aside, content: card },
    {
      id: 'stage',
      minSize: 420,
      content: <Split id="tools" orientation="horizontal" panes={tools} />,
    },
  ];

  return (
    <div
      className={css.desktop}
      style={{ '--stage-left': `${cardWidth + 34}px` } as React.CSSProperties}
    >
      <TopBar />
      <div className={css.desk}>
        <Split id="desk" orientation="horizontal" panes={columns} />
      </div>
      {!isExam && <Inspector />}
      <div className={css.bar} data-short>
        <Dock tools={plainTools} />
      </div>
    </div>
  );
}

function Desk() {
  const folded = useView((view) => view.cardFolded);
  const drawers = useView((view) => view.drawers);
  const isProjector = useView((view) => view.isProjector);
  const isInspecting = useView((view) => view.selected !== undefined);
  const isApps = useApps(({ picture }) => picture === 'apps');
  const cardName = useCardName();
  const isFirstVisit = useRun(({ run }) => isShop(run)) && cardName === 'welcome';
  const needsGuide = useNeedsGuide();
  const panel = usePanelSize();
  useRoomForStory(panel !== undefined);

  const controls = useLessonControls();
  // In a lesson, the editor replaces the picture, so that the terminal keeps its rows.
  const isEditing = controls !== undefined && drawers.includes('files');
  // Outside a lesson, the editor replaces the card. If the card shows the course or an error, the
  // editor opens beside it or below the picture instead.
  const isCardNeeded = cardName === 'lesson' || cardName === 'crash';
  const hasFilesAside =
    (useHasThreeColumns() || !isCardNeeded) && drawers.includes('files') && !isEditing;
  // Input stays in one column, editor above terminal, so that the picture has the full height.
  const hasTerminalAside = hasFilesAside && drawers.includes('terminal');
  const isElsewhere = (name: Drawer) =>
    name === 'files' ? hasFilesAside || isEditing : name === 'terminal' && hasTerminalAside;
  const tools = drawers.filter((name) => !isElsewhere(name));
  const hasTools = tools.length > 0;
  // A lesson or a story needs the left side of the window, so the inspector opens on the right
  // instead.
  const isWorkspace = !isCardNeeded && panel === undefined;
  const isInspectorDocked = isInspecting && isWorkspace;
  // Hide the problem list to give the Apps picture the full width, unless a tool is open.
  const yieldsToApps = cardName === 'play' && !needsGuide && isApps && !hasTools;
  const isCardReplaced = hasFilesAside || isInspectorDocked || yieldsToApps;
  const mayHaveCard = cardName !== undefined && (isCardNeeded || !isCardReplaced);
  const hasCard = mayHaveCard && !folded;
  // A story's controls also appear in the bar.
  const hasBar = controls === undefined || controls.has('time') || panel !== undefined;
  const [picturePane, setPicturePane] = useState<HTMLDivElement | null>(null);
  const room = usePaneBounds(picturePane);
  // The Apps view can be panned, so it makes room for the inspector at any width.
  const makesWay =
    isInspecting &&
    !isInspectorDocked &&
    (isApps || room.width - inspectorWidth >= minPictureWidth);
  const isCovered = panel === 'large' && room.width < sideBySideWidth;
  const hasHint = isFirstVisit && !isApps;
  // In a lesson, the map has little height, so its buttons go in the corner beside the visitors.
  const isLow = controls !== undefined && !isApps && panel === undefined;
  const below = { ...room, top: room.top + (hasHint ? hintHeight : 0) };
  const usual = clearanceOf(below, isCovered ? undefined : panel, makesWay);
  const clear = isLow ? { ...usual, bottom: room.bottom, spare: 0 } : usual;
  const card = (
    <div className={css.side}>
      <aside className={css.card} data-card={cardName}>
        <Card />
      </aside>
      {!isFirstVisit && <Fold />}
    </div>
  );
  // A story beside the map gets the full height, and the tools stay below the map.
  const isBeside = panel === 'large' && !isCovered;
  const storyLeft = isBeside ? mapWidthOf(room) + 16 : 0;
  const picture = (
    <div className={css.picture} ref={setPicturePane}>
      {folded && mayHaveCard && <Fold />}
      {isCovered && <MachineStrip />}
      {hasHint && <PlugHint />}
      <div className={css.story} data-beside={isBeside} style={{ marginLeft: storyLeft }}>
        <StoryPanel controls="bar" />
      </div>
      {isEditing && (
        <div className={css.editor}>
          <Tool name="files" />
        </div>
      )}
      <div className={css.film}>
        <Past />
        <Offers />
      </div>
    </div>
  );
  const toolPanes = tools.map((id): Pane => ({ id, minSize: 200, content: <Tool name={id} /> }));
  const terminalSize = useLessonTerminalSize();
  const isTerminalOnly =
    terminalSize === 'full' && hasTools && hasCard && !isEditing && panel === undefined;
  // vi and `kubectl edit` open inside the terminal.
  const hasTerminalEditor = useTerminal(({ edits, active }) => edits[active] !== undefined);
  const isSmall = terminalSize === 'small' && tools.join() === 'terminal' && !hasTerminalEditor;
  const stage = [
    !isTerminalOnly && {
      id: 'picture',
      minSize: 160,
      content: (
        <div className={css.pictureAndProblems}>
          {picture}
          {isWorkspace && <ProblemBar isListedElsewhere={hasCard} />}
        </div>
      ),
    },
    hasTools && {
      ...toolsPaneOf(
        panel !== undefined && tools.join() === 'terminal',
        controls !== undefined,
        isSmall,
      ),
      content: (
        <div style={{ height: '100%', width: isBeside ? mapWidthOf(room) : undefined }}>
          <Split id="tools" orientation="horizontal" panes={toolPanes} />
        </div>
      ),
    },
  ];
  const input = [
    { id: 'editor', minSize: 200, content: <EditorPane isCovered={isInspectorDocked} /> },
    hasTerminalAside && {
      id: 'editor-terminal',
      defaultSize: '36%',
      minSize: 120,
      content: <Tool name="terminal" />,
    },
  ];
  const columns = [
    // The inspector shares the card's pane, so that the picture stays still under the pointer.
    (hasCard || (isInspectorDocked && !hasFilesAside)) && {
      id: 'card',
      defaultSize: cardWidth,
      ...aside,
      content: hasCard ? card : <Inspector isDocked />,
    },
    hasFilesAside && {
      id: 'files-aside',
      defaultSize: hasCard ? '31%' : '35%',
      ...aside,
      content: <Split id="input" orientation="vertical" panes={input} />,
    },
    {
      id: 'stage',
      minSize: 420,
      content: <Split id="stage" orientation="vertical" panes={stage} />,
    },
  ];
  const edges = {
    '--stage-left': `${hasCard === hasFilesAside ? cardWidth + 34 : room.left}px`,
    '--picture-bottom': `${room.bottom}px`,
  };

  return (
    <div
      className={css.desktop}
      data-tools={hasTools}
      data-bar={hasBar}
      data-projector={isProjector}
      style={edges as React.CSSProperties}
    >
      <main className={css.ground} data-covered={isCovered || isEditing || isTerminalOnly}>
        <Picture
          insets={clear}
          explains={!isWorkspace && !hasCard && panel === undefined}
          fitsRoom={isWorkspace}
          scale={isProjector ? projectorZoom : 1}
        />
      </main>
      <TopBar />
      <div className={css.desk}>
        <Split id="desk" orientation="horizontal" panes={columns} />
      </div>
      {!isInspectorDocked && <Inspector />}
      {hasBar && (
        <div className={css.bar}>
          {controls === undefined && <Dock tools={panel === undefined ? undefined : plainTools} />}
          {panel === undefined && <TimeBar />}
        </div>
      )}
    </div>
  );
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

function PlugHint() {
  const { t } = useTranslation('page');
  return (
    <p className={css.plugHint}>
      <Power size={15} aria-hidden="true" /> <b>{t('welcome.plug')}</b> {t('welcome.undo')}
    </p>
  );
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
