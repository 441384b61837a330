// Tells the session where the user will probably skip to, so that it can get there first.
import { useEffect } from 'react';
import type { WaitRecord } from '#scene/record/records.ts';
import { leadMs } from '../../store/commands/skip-wait.ts';
import type { SceneState } from '../../store/mirror/scene-store.ts';
import { isSystem } from '../../store/mirror/system-pods.ts';
import { usePage, useScene } from '../../store/hooks/use-page.ts';

/** A pod's default. It's only a guess, which the pod's own countdown corrects. */
const tolerationMs = 300_000;

/** When a lost node's countdowns end. Other timers are too short to be worth running ahead. */
function findEndMs({ reason, subject, untilMs }: WaitRecord, scene: SceneState) {
  if (reason === 'toleration') return untilMs;
  if (reason !== 'node-heartbeat') return undefined;

  const willEvict = scene.podsByNode.get(subject)?.some((pod) => !isSystem(pod)) === true;
  return willEvict ? untilMs + tolerationMs : undefined;
}

/** `wait` is the countdown that the jump button offers to skip. */
export function useExpectedSkip(wait: WaitRecord | undefined): void {
  const { session } = usePage();
  const endMs = useScene((scene) => wait && findEndMs(wait, scene));

  useEffect(() => {
    if (endMs === undefined) return;

    session.control({ control: 'expect-skip', atMs: endMs - leadMs });
    return () => session.control({ control: 'expect-skip', atMs: undefined });
  }, [session, endMs]);
}
