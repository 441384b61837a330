// Whether slow motion shows a noticeably earlier moment than the terminal does.
import { isAtStep } from '#session/playback/playhead.ts';
import { useRun, useStory } from '../../store/hooks/use-page.ts';

/** The map also waits for up to a second whenever a step may be coming. That's no replay. */
const minBehindMs = 1100;

export function useIsReplay(): boolean {
  const hasHop = useStory(({ motion }) => motion?.hop !== undefined);
  return useRun(
    ({ playhead, nowMs }) =>
      playhead.kind === 'trailing' && (hasHop || nowMs - playhead.atMs > minBehindMs),
  );
}

/** Whether the user has left the present, for a step or a past moment. */
export const useIsAway = (): boolean =>
  useRun(({ playhead }) => ['past', 'review'].includes(playhead.kind) || isAtStep(playhead));
