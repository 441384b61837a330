// Chooses the card's content: a crash, a lesson, a link that is opening, the welcome, or the free
// play card.
import { lazy } from 'react';
import { CourseLoading } from '../panels/lesson/CourseLoading.tsx';
import { isShop, shop } from '../store/first-visit.ts';
import { PlayCard, useHasPlayCard } from '../panels/story/PlayCard.tsx';
import { OpeningLink, Welcome } from '../panels/story/Welcome.tsx';
import { Problem } from './Problem.tsx';
import { useRun, useLesson, useStory, useSaved, useView, usePage } from '../store/use-page.ts';
import { useIsWide } from '../design/wide.ts';
import { Part } from '../design/Part.tsx';

const LessonPanel = lazy(() =>
  import('../panels/lesson/LessonPanel.tsx').then((module) => ({ default: module.LessonPanel })),
);

type CardName = 'crash' | 'lesson' | 'link' | 'welcome' | 'play';

/** Undefined if there is nothing to show. Stories have their own panel. */
export function useCardName(): CardName | undefined {
  const page = usePage();
  const phase = useRun((run) => run.phase);
  const isInLesson = useLesson((state) => state.phase !== 'list');
  const hasStory = useStory((state) => state.openStory !== undefined || state.isComing);
  const isBare = useRun((run) => run.run?.preset === 'bare');
  const isUntouched = useRun(
    ({ inputs, run }) => inputs === (isShop(run) ? shop.run.inputs.length : 0),
  );
  const hasWayBack = useSaved((saved) => saved.returnTo !== undefined);
  const card = useView((view) => view.card);
  const isWide = useIsWide();
  const hasPlayCard = useHasPlayCard();
  if (phase === 'crashed' || phase === 'unsupported') return 'crash';
  if (isInLesson || (card === 'lessons' && !hasStory)) return 'lesson';
  if (phase === 'starting' && page.address.hash.startsWith('#run=')) return 'link';
  if (hasStory) return undefined;
  if (card === 'welcome' && isUntouched && !isBare && !hasWayBack) return 'welcome';
  // On a desktop the card stays even when it's empty, so that the map never changes its place.
  return hasPlayCard || isWide ? 'play' : undefined;
}

export function Card() {
  switch (useCardName()) {
    case 'crash':
      return <Problem />;
    case 'lesson':
      return (
        <Part name="lesson" loading={<CourseLoading />}>
          <LessonPanel />
        </Part>
      );
    case 'link':
      return <OpeningLink />;
    case 'welcome':
      return <Welcome />;
    case 'play':
      return <PlayCard />;
    default:
      return null;
  }
}
