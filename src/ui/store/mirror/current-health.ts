// The diagnosis arrives a little after the frame that it describes. Until then, its all-clear must not
// stand beside a row that already lacks a pod.
import { defineText } from '#text/text.ts';
import type { ClusterHealth } from '#scene/judge/diagnosis/health.ts';
import { countReady } from '#scene/model/facts/verdicts.ts';
import { sumOf } from '#scene/record/request-counts.ts';
import type { SceneState } from './scene-store.ts';

const checking = defineText('health.checking', 'Checking…');

/** Whether the drawn workloads want more pods than are ready. */
export function lacksPods({ objects, pods }: Pick<SceneState, 'objects' | 'pods'>): boolean {
  const workloads = [...objects.values()].filter(({ owner }) => owner === null);
  const replicas = [...pods.values()].filter(({ owner, isStatic }) => owner !== null && !isStatic);
  return countReady(replicas) < sumOf(workloads, ({ wantedPods = 0 }) => wantedPods);
}

export const withoutAllClear = (health: ClusterHealth): ClusterHealth => ({
  ...health,
  state: 'looking',
  line: [checking()],
});
