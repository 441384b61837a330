// The part of the diagnosis that the user may see. It's hidden when a lesson leaves the diagnosis
// to the learner.
import { controlsAt } from '#lesson/controls.ts';
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import type { ClusterHealth } from '#scene/judge/diagnosis/health.ts';
import { isWithoutPicture, type LessonState } from '../lesson/lesson-store.ts';
import { lacksPods, withoutAllClear } from '../mirror/current-health.ts';
import { useLesson, useApps, useScene } from './use-page.ts';

const none: readonly Problem[] = [];

const isTaking = ({ phase }: LessonState): boolean => phase === 'preparing' || phase === 'running';

/** Whether a lesson leaves the diagnosis to the learner. */
export const useHidesProblems = (): boolean =>
  useLesson(
    (state) =>
      isWithoutPicture(state) ||
      (isTaking(state) && state.step?.step.staging.showsProblems !== true),
  );

/** The problems, or none while a lesson hides them. */
export function useShownProblems(): readonly Problem[] {
  const isHidden = useHidesProblems();
  return useApps(({ problems }) => (isHidden ? none : problems));
}

/** Undefined until the first diagnosis, and in a lesson whose step doesn't request it. */
export function useShownHealth(): ClusterHealth | undefined {
  const isHidden = useLesson(
    (state) =>
      isWithoutPicture(state) ||
      (state.phase !== 'list' && !controlsAt(state.lesson, state.stepIndex).has('health')),
  );

  const health = useApps((state) => (isHidden ? undefined : state.health));
  const isOutdated = useScene((scene) => health?.state === 'well' && lacksPods(scene));

  return health && isOutdated ? withoutAllClear(health) : health;
}
