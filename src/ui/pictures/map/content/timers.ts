// Decides where the pods' countdowns go: beside each pod, or once on a node that is about to lose them all.
import type { WaitRecord } from '#scene/record/records.ts';
import { podElementId } from '#scene/tell/story/story.ts';
import type { SceneState } from '../../../store/mirror/scene-store.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';

/** The pods of one node get their timers a few milliseconds apart. */
export const togetherMs = 1000;

const podOf = (scene: SceneState, { subject }: WaitRecord) =>
  scene.podsByElementId.get(podElementId(subject));

/** The timers that evict the user's pods from a node, if they all end together. Otherwise none. */
export function sharedEvictions(scene: SceneState, node: string): readonly WaitRecord[] {
  const waits = [...scene.waits.values()].filter((wait) => {
    const pod = wait.reason === 'toleration' ? podOf(scene, wait) : undefined;
    return pod?.node === node && !isSystem(pod);
  });

  const ends = waits.map(({ untilMs }) => untilMs);
  return Math.max(...ends) - Math.min(...ends) < togetherMs ? waits : [];
}

/** The ids of the pods that show a countdown of their own. */
export function timedPodsOf(scene: SceneState): readonly string[] {
  const waits = [...scene.waits.values()];
  const evictions = waits.filter(({ reason }) => reason === 'toleration');
  const nodes = new Set(evictions.flatMap((wait) => podOf(scene, wait)?.node ?? []));
  const shared = new Set([...nodes].flatMap((node) => sharedEvictions(scene, node)));

  return waits.filter((wait) => !shared.has(wait)).flatMap((wait) => podOf(scene, wait)?.id ?? []);
}
