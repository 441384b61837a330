// The numbers of the chapters so far, each at its actor.
import { useEffect, useState, type RefObject } from 'react';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { ChapterNumber } from '../../../design/ChapterNumber.tsx';
import { useIsWide } from '../../../design/wide.ts';
import type { EventId } from '../../../store/base/types.ts';
import { useLesson, useRun, useStory } from '../../../store/hooks/use-page.ts';
import { useLayout } from '../map-context.ts';
import { placeOfActor } from './routes.ts';
import css from './chapters.module.css';

/** Keeps a number at the top of the map whole, in the layout's pixels. */
const minTop = 10;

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

  const places = new Set(chapters.flatMap((chapter) => placeOfActor(layout, chapter.actor) ?? []));
  return [...places].map((place, at) => (
    <span
      key={at}
      className={css.numbers}
      style={{ left: place.x, top: Math.max(minTop, place.y - 3) }}
      aria-hidden="true"
      data-chapter-numbers
      data-on-machine={layout.boxes.some((box) => box === place)}
    >
      {chapters
        .filter((chapter) => placeOfActor(layout, chapter.actor) === place)
        .map((chapter) => (
          <ChapterNumber key={chapter.number} chapter={chapter} />
        ))}
    </span>
  ));
}
