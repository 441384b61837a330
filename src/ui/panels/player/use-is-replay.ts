// Whether slow motion shows a noticeably earlier moment than the terminal does.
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
