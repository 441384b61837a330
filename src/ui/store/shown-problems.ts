// The problems that the reader may see. Where a lesson leaves the diagnosis to the learner, none
// are shown.
import type { Problem } from '#scene/apps/problem.ts';
import { useLesson, useApps } from './use-page.ts';

const none: readonly Problem[] = [];

/** The application's problems, or none while a lesson hides them. */
export function useShownProblems(): readonly Problem[] {
  const isHidden = useLesson(
    ({ phase, step }) =>
      (phase === 'preparing' || phase === 'running') && step?.step.staging.showsProblems !== true,
  );
  return useApps(({ problems }) => (isHidden ? none : problems));
}
