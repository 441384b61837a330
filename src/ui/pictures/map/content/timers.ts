// Decides where the pods' countdowns go: beside each pod, or once on a node that is about to lose them all.
import { memoizeByIdentity } from '#lib/memoize.ts';
import type { WaitRecord } from '#scene/record/records.ts';
import { podElementId } from '#scene/tell/story/story.ts';
import type { SceneState } from '../../../store/mirror/scene-store.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';

/** The pods of one node get their timers a few milliseconds apart. */
export const togetherMs = 1000;

const podOf = (scene: SceneState, { subject }: WaitRecord) =>
  scene.podsByElementId.get(podElementId(subject));

function evictingNodesOf(scene: SceneState): readonly string[] {
  const evictions = [...scene.waits.values()].filter(({ reason }) => reason === 'toleration');
  return [...new Set(evictions.flatMap((wait) => podOf(scene, wait)?.node ?? []))];
}

/** The timers that evict the user's pods from a node, if they all end together. Otherwise none. */
export function sharedEvictions(scene: SceneState, node: string): readonly WaitRecord[] {
  const waits = [...scene.waits.values()].filter((wait) => {
    const pod = wait.reason === 'toleration' ? podOf(scene, wait) : undefined;
    return pod?.node === node && !isSystem(pod);
  });

  const ends = waits.map(({ untilMs }) => untilMs);
  return Math.max(...ends) - Math.min(...ends) < togetherMs ? waits : [];
}

/** The countdowns that a lost worker has as a whole, each with that worker: until NotReady, and until its pods are evicted. */
export const workerWaitsOf = memoizeByIdentity((scene: SceneState) => {
  const waits = [...scene.waits.values()];
  const silent = waits
    .filter(
      ({ reason, subject }) =>
        reason === 'node-heartbeat' && scene.nodes.get(subject)?.ready === 'True',
    )
    .map((wait) => [wait, wait.subject] as const);
  const evicting = evictingNodesOf(scene).flatMap((node) =>
    sharedEvictions(scene, node).map((wait) => [wait, node] as const),
  );

  // A machine that boots has a countdown for that, which ends first.
  const isLostWorker = (node: string) =>
    scene.machines.get(node)?.role === 'worker' &&
    !waits.some(({ reason, subject }) => reason === 'boot' && subject === node);

  return new Map([...silent, ...evicting].filter(([, node]) => isLostWorker(node)));
});

/** The ids of the pods that show a countdown of their own. */
export const timedPodsOf = memoizeByIdentity((scene: SceneState): readonly string[] => {
  const waits = [...scene.waits.values()];
  const shared = new Set(evictingNodesOf(scene).flatMap((node) => sharedEvictions(scene, node)));

  return waits.filter((wait) => !shared.has(wait)).flatMap((wait) => podOf(scene, wait)?.id ?? []);
});
