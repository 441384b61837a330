// How much of the cluster the map draws. A lesson hides what it hasn't taught yet.
import { detailAt } from '#lesson/controls.ts';
import type { MapDetail } from '#lesson/lesson.ts';
import { useLesson, useStory } from '../../store/use-page.ts';

/** A story may mention any component, so it gets the whole map. */
export function useMapDetail(): MapDetail {
  const isTold = useStory((story) => story.openStory !== undefined);
  const detail = useLesson(({ phase, lesson, stepIndex }) =>
    detailAt(phase === 'list' ? undefined : lesson, phase === 'finished' ? Infinity : stepIndex),
  );

  return isTold ? 'programs' : detail;
}
