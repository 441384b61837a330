// From 900 px: the cluster fills the window. The card or Files stands at its left and the tools
// below it, and they leave it room.
import { useLayoutEffect, useRef, useState } from 'react';
import { PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Picture } from '../pictures/Picture.tsx';
import { IconButton } from '../design/Button.tsx';
import { useHasThreeColumns } from '../design/wide.ts';
import type { Drawer } from '../store/view-store.ts';
import { Subtitle } from '../panels/story/Subtitle.tsx';
import { Card } from './Card.tsx';
import { Dock, Tool } from './Dock.tsx';
import { Inspector } from './Inspector.tsx';
import { Past } from './Past.tsx';
import { Split, type Pane } from './Split.tsx';
import { TimeBar } from './TimeBar.tsx';
import { TopBar } from './TopBar.tsx';
import { isInExam, isWithoutPicture } from '../store/lesson-state.ts';
import { useLesson, useView, useRun, useApps, usePage } from '../store/use-page.ts';
import css from './page.module.css';

const cardWidth = 372;
const aside = { minSize: 320, groupResizeBehavior: 'preserve-pixel-size' } as const;
const inspectorWidth = 384;
/** In a narrower window the inspector lies over the picture. */
const minPictureWidth = 640;
const subtitleHeight = 104;
/** On a projector everything is this much larger, and the subtitle lies over the time bar. */
const projectorZoom = 1.25;
/** The picture's own tools stand below it. */
const toolsHeight = 46;

/**
 * The picture's pane: its distance from the window's edges, and its width. It begins as the first
 * visit has it.
 */
function useRoom(pane: React.RefObject<HTMLElement | null>) {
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
    if (pane.current !== null) observer.observe(pane.current);
    return () => observer.disconnect();
  }, [pane]);
  return room;
}

/**
 * Files takes the card's place, unless the card holds a lesson or an error. Then it opens beside
 * the card, or below the picture.
 */
function useIsCardNeeded(): boolean {
  const isInLesson = useLesson((state) => state.phase !== 'list');
  const isOnShelf = useView((view) => view.card === 'lessons');
  const isBroken = useRun((run) => run.phase === 'crashed' || run.phase === 'unsupported');
  return isInLesson || isOnShelf || isBroken;
}

export function DesktopPage() {
  return useLesson(isWithoutPicture) ? <PlainDesk /> : <Desk />;
}

const plainTools: readonly Drawer[] = ['files', 'terminal'];

/** Only the card, the terminal and the editor. */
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
      <Dock tools={plainTools} />
    </div>
  );
}

function Desk() {
  const folded = useView((view) => view.cardFolded);
  const drawers = useView((view) => view.drawers);
  const isProjector = useView((view) => view.isProjector);
  const isInspecting = useView((view) => view.selected !== undefined);
  const isApps = useApps(({ picture }) => picture === 'apps');
  const isCardNeeded = useIsCardNeeded();
  const hasFilesAside = (useHasThreeColumns() || !isCardNeeded) && drawers.includes('files');
  const hasCard = !folded && (isCardNeeded || !hasFilesAside);
  const tools = drawers.filter((name) => name !== 'files' || !hasFilesAside);
  const hasTools = tools.length > 0;
  const picturePane = useRef<HTMLDivElement>(null);
  const room = useRoom(picturePane);
  const clear = {
    left: room.left,
    top: room.top,
    // Apps pans, so it makes way in any room.
    right:
      isInspecting && (isApps || room.width - inspectorWidth >= minPictureWidth - 20)
        ? inspectorWidth
        : 16,
    // The picture does not move when a story begins: the subtitle's place is kept, unless tools
    // need the room.
    bottom: room.bottom + (isProjector || hasTools ? toolsHeight + 8 : subtitleHeight),
    spare: isProjector || hasTools ? toolsHeight : subtitleHeight - 8,
  };
  const film = (
    <div className={css.film}>
      <Past />
      <Subtitle />
    </div>
  );
  // Tools take much of the picture's room, so the subtitle moves below the card.
  const isFilmAside = (hasTools || hasFilesAside) && hasCard;
  const card = (
    <div className={css.side}>
      <aside className={css.card}>
        <Card />
      </aside>
      <Fold />
      {isFilmAside && film}
    </div>
  );
  const picture = (
    <div className={css.picture} ref={picturePane}>
      {folded && (isCardNeeded || !hasFilesAside) && <Fold />}
      {!isFilmAside && film}
    </div>
  );
  const toolPanes = tools.map((id): Pane => ({ id, minSize: 200, content: <Tool name={id} /> }));
  const stage = [
    { id: 'picture', minSize: 160, content: picture },
    hasTools && {
      id: 'tools',
      defaultSize: '36%',
      minSize: 120,
      content: <Split id="tools" orientation="horizontal" panes={toolPanes} />,
    },
  ];
  const columns = [
    hasCard && { id: 'card', defaultSize: cardWidth, ...aside, content: card },
    hasFilesAside && {
      id: 'files-aside',
      defaultSize: hasCard ? '31%' : '35%',
      ...aside,
      content: <Tool name="files" />,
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
      data-projector={isProjector}
      style={edges as React.CSSProperties}
    >
      <main className={css.ground}>
        <Picture clear={clear} explains={!hasCard} scale={isProjector ? projectorZoom : 1} />
      </main>
      <TopBar />
      <div className={css.desk}>
        <Split id="desk" orientation="horizontal" panes={columns} />
      </div>
      <Inspector />
      <Dock />
      <TimeBar />
    </div>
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
