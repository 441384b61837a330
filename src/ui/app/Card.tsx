// Chooses the card's content: a lesson, else the current story, else the ways to begin.
import { lazy } from 'react';
import { useTranslation } from 'react-i18next';
import { isShop, shop } from '../store/first-visit.ts';
import { PlayCard } from '../panels/story/PlayCard.tsx';
import { StoryCard } from '../panels/story/StoryCard.tsx';
import { OpeningLink, Welcome } from '../panels/story/Welcome.tsx';
import { Problem } from './Problem.tsx';
import { useRun, useLesson, useStory, useKept, useView, usePage } from '../store/use-page.ts';
import { Part } from '../design/Part.tsx';

const LessonPanel = lazy(() =>
  import('../panels/lesson/LessonPanel.tsx').then((module) => ({ default: module.LessonPanel })),
);

export function Card() {
  const page = usePage();
  const { t } = useTranslation('page');
  const phase = useRun((run) => run.phase);
  const lesson = useLesson((state) => state.phase);
  const told = useStory((state) => state.told);
  const isBare = useRun((run) => run.run?.preset === 'bare');
  const isUntouched = useRun(
    ({ inputs, run }) => inputs === (isShop(run) ? shop.run.inputs.length : 0),
  );
  const hasWayBack = useKept((kept) => kept.wayBack !== undefined);
  const card = useView((view) => view.card);
  if (phase === 'crashed' || phase === 'unsupported') return <Problem />;
  if (lesson !== 'list' || (card === 'lessons' && told === undefined))
    return (
      <Part name="lesson" loading={<p role="status">{t('phase.starting')}</p>}>
        <LessonPanel />
      </Part>
    );
  if (phase === 'starting' && page.address.hash.startsWith('#run=')) return <OpeningLink />;
  if (told !== undefined) return <StoryCard told={told} />;
  return card === 'welcome' && isUntouched && !isBare && !hasWayBack ? <Welcome /> : <PlayCard />;
}
