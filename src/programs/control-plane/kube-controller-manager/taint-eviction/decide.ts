// Computes how long a pod may stay on a node with NoExecute taints.
import { toleratesTaint } from '#api/core/tolerations.ts';
import type { Taint, Toleration } from '#api/generated/core-v1.ts';

/** Milliseconds until the eviction: 0 for now, Infinity for never. */
export function computeStayMs(
  taints: readonly Taint[],
  tolerations: readonly Toleration[],
): number {
  const used: Toleration[] = [];
  for (const taint of taints) {
    const match = tolerations.find((toleration) => toleratesTaint(toleration, taint));
    if (match === undefined) return 0;
    used.push(match);
  }
  let stay = Infinity;
  for (const { tolerationSeconds } of used)
    if (tolerationSeconds !== undefined)
      stay = Math.min(stay, Math.max(0, tolerationSeconds) * 1000);
  return stay;
}
