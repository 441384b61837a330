// The one panel of the left column. What it replaces stays mounted, and so keeps its text, its
// cursor and its position.
import { useLayoutEffect, useState } from 'react';
import { PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import { IconButton } from '../design/Button.tsx';
import { useTranslation } from '../i18n/translate.ts';
import { useNeedsGuide } from '../panels/story/PlayCard.tsx';
import { StoryPanel, usePanelSize } from '../panels/story/StoryPanel.tsx';
import { useApps, useLesson, usePage, useView } from '../store/use-page.ts';
import type { Drawer } from '../store/view-store.ts';
import { Card, useCardName } from './Card.tsx';
import { Tool, useShownDrawers } from './Dock.tsx';
import { Inspector } from './Inspector.tsx';
import { ProblemBar } from './ProblemBar.tsx';
import css from './page.module.css';

export type LeftContent = 'inspector' | 'tool' | 'story' | 'card';

const isPanel = (drawer: Drawer): boolean => drawer !== 'terminal';

/** What the panel shows. Undefined if the column has only the terminal, or nothing. */
export function useLeftContent(): LeftContent | undefined {
  const hasStory = usePanelSize() !== undefined;
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const isInspecting = useView((view) => view.selected !== undefined);
  const hasTool = useShownDrawers().some(isPanel);
  const isFolded = useView((view) => view.cardFolded);
  const wasAskedFor = useView((view) => view.isProblemListOpen);
  const isApps = useApps(({ picture }) => picture === 'apps');
  const cardName = useCardName();
  const needsGuide = useNeedsGuide();

  // Only a story replaces a lesson's card. Its tools and its inspector go beside the map.
  if (isInspecting && (hasStory || !isInLesson) && cardName !== 'crash') return 'inspector';
  if (hasTool && !isInLesson) return 'tool';
  if (hasStory) return 'story';
  if (isFolded || cardName === undefined) return undefined;

  // Apps can use the full width.
  return cardName === 'play' && isApps && !needsGuide && !wasAskedFor ? undefined : 'card';
}

/** Each step of a story comes to the front, also if the user has opened a tool meanwhile. */
export function useStoryInFront(): void {
  const { view, story } = usePage();
  const hasStory = usePanelSize() !== undefined;

  // A subscription, because a hook would render the whole desk again at each step.
  useLayoutEffect(() => {
    if (!hasStory) return undefined;

    view.showStory();
    return story.subscribe((now, before) => {
      const count = now.openStory?.story.steps.length;
      if (count !== undefined && count !== before.openStory?.story.steps.length) view.showStory();
    });
  }, [view, story, hasStory]);
}

export function LeftPanel({ content }: { readonly content: LeftContent }) {
  const cardName = useCardName();
  const hasStory = usePanelSize() !== undefined;
  const isInLesson = useLesson(({ phase }) => phase !== 'list');

  return (
    <div className={css.side}>
      {(content === 'card' || cardName === 'lesson') && (
        <aside className={css.card} data-card={cardName} hidden={content !== 'card'}>
          <Card />
        </aside>
      )}
      {content === 'card' && cardName !== 'welcome' && <Fold />}
      {hasStory && (
        <div className={css.story} data-covered={content !== 'story'}>
          <StoryPanel controls="bar" />
        </div>
      )}
      {!isInLesson && <Tools isCovered={content !== 'tool'} />}
      {content === 'inspector' && <Inspector isDocked />}
    </div>
  );
}

/** The open tool below the top problem, and behind it the tools that it has replaced. */
function Tools({ isCovered }: { readonly isCovered: boolean }) {
  const open = useView((view) => view.drawers.find(isPanel));
  const [mounted, setMounted] = useState<readonly Drawer[]>([]);
  if (open === undefined) {
    if (mounted.length > 0) setMounted([]);
    return null;
  }

  if (!mounted.includes(open)) setMounted([...mounted, open]);
  return (
    <div className={css.tools} inert={isCovered}>
      {!isCovered && <ProblemBar />}
      <div className={css.stack}>
        {mounted.map((name) => (
          <div key={name} className={css.editor} inert={name !== open}>
            <Tool name={name} />
          </div>
        ))}
      </div>
    </div>
  );
}

export function Fold() {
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
