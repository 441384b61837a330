// Matches tolerations against a taint. Source: k8s.io/api/core/v1/toleration.go.
import type { Taint, Toleration } from '../generated/core-v1.ts';

/** An empty key or effect matches every key or effect. */
export function toleratesTaint(toleration: Toleration, taint: Taint): boolean {
  const { key = '', effect = '', operator = 'Equal', value = '' } = toleration;
  if (effect !== '' && effect !== taint.effect) return false;
  if (key !== '' && key !== taint.key) return false;
  if (operator === 'Exists') return true;
  return (operator === 'Equal' || operator === '') && value === (taint.value ?? '');
}

/** Whether any of the tolerations matches the taint. */
export const tolerates = (tolerations: readonly Toleration[] | undefined, taint: Taint): boolean =>
  tolerations?.some((toleration) => toleratesTaint(toleration, taint)) === true;

/** Milliseconds until NoExecute taints evict a pod: 0 for now, Infinity for never. */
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
