// Decides which controls the page shows during a lesson.
import { controlsAt, hasTerminalAt } from '#lesson/controls.ts';
import type { LessonControl } from '#lesson/lesson.ts';
import { useLesson, useView } from './use-page.ts';

/**
 * The controls that the open lesson has introduced. Undefined when all controls are shown: in free
 * play, in a task or an incident, and once a lesson is finished.
 */
export function useLessonControls(): ReadonlySet<LessonControl> | undefined {
  const lesson = useLesson((state) => (state.phase === 'finished' ? undefined : state.lesson));
  const index = useLesson((state) => state.stepIndex);
  const isTaught = lesson !== undefined && (lesson.task ?? lesson.incident) === undefined;
  return isTaught ? controlsAt(lesson, index) : undefined;
}

/** False while a lesson has had no use for the terminal. */
export function useNeedsTerminal(): boolean {
  const isUsed = useLesson(({ lesson, stepIndex }) => lesson && hasTerminalAt(lesson, stepIndex));
  return useLessonControls() === undefined || isUsed === true;
}

/** Whether Learn has the whole page. Writing a lesson records the cluster, so that stays in view. */
export function useIsAtLearn(): boolean {
  const isAtShelf = useLesson(({ phase, shelf }) => phase === 'list' && shelf !== 'write');
  return useView(({ mode }) => mode === 'learn') && isAtShelf;
}
