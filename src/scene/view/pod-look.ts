// How every picture draws a pod, and so which pods a row counts. ui/design/pods.css has the styles.
import type { PodRecord } from '../history/records.ts';

/** `running` is a pod that runs but isn't Ready. */
export type PodLook = PodRecord['mark'] | 'down';

/** What the API reports, corrected where the pod's containers are really doing worse. */
export function podLook({ mark, actual }: Pick<PodRecord, 'mark' | 'actual'>): PodLook {
  if (actual === 'down' && mark !== 'done') return 'down';
  if (mark === 'ready' && (actual ?? 'running') !== 'running') return 'running';
  return mark;
}

/** The pods that really run and are Ready. */
export const countReady = (pods: readonly PodRecord[]): number =>
  pods.filter((pod) => podLook(pod) === 'ready').length;
