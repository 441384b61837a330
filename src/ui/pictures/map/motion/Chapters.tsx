// The numbers of the chapters so far, each at its actors.
import { useEffect, useState, type RefObject } from 'react';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { ChapterNumber } from '../../../design/ChapterNumber.tsx';
import { useIsWide } from '../../../design/wide.ts';
import type { EventId } from '../../../store/base/types.ts';
import { useLesson, useRun, useStory } from '../../../store/hooks/use-page.ts';
import { useLayout } from '../map-context.ts';
import { placeChapters } from './chapter-places.ts';
import css from './chapters.module.css';

interface MapProps {
  readonly map: RefObject<HTMLElement | null>;
}

export function Chapters({ map }: MapProps) {
  const motion = useStory((state) => (state.openStory ? undefined : state.motion));
  const isFreePlay = useLesson(({ phase }) => phase === 'list');
  const isPast = useRun((run) => run.past);
  const isWide = useIsWide();
  if (motion === undefined || !isFreePlay || isPast || !isWide) return null;

  return <Numbers map={map} root={motion.root} chapters={motion.chapters} />;
}

interface NumbersProps extends MapProps {
  readonly root: EventId;
  readonly chapters: readonly Chapter[];
}

/** They stay until the next input, or a click on the map. */
function Numbers({ map, root, chapters }: NumbersProps) {
  const layout = useLayout();
  const [dismissed, setDismissed] = useState<EventId>();
  useEffect(() => {
    const listeners = new AbortController();
    map.current?.addEventListener('click', () => setDismissed(root), { signal: listeners.signal });
    return () => listeners.abort();
  }, [map, root]);
  if (dismissed === root) return null;

  return placeChapters(layout, chapters).map(({ x, y, chapter }, at) => (
    <span
      key={at}
      className={css.number}
      style={{ left: x, top: y }}
      aria-hidden="true"
      data-chapter-numbers
    >
      <ChapterNumber chapter={chapter} />
    </span>
  ));
}
