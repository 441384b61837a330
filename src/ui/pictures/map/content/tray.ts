// Which pods are in the tray "No node yet": the newest that lack a node, and those that the playback
// hasn't placed yet.
import { memoizeByIdentity } from '#lib/memoize.ts';
import type { PodRecord } from '#scene/record/records.ts';
import { jobOf } from '#scene/record/well-known.ts';
import type { ElementId } from '#scene/tell/story/story.ts';
import type { SceneState } from '../../../store/mirror/scene-store.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import type { Row } from './rows.ts';

/** More than these wait in their rows' tags. */
export const maxTrayPods = 8;

const beforeBinding = memoizeByIdentity((pod: PodRecord): PodRecord => ({
  ...pod,
  node: '',
  ip: '',
  phase: 'Pending',
  status: 'Pending',
  mark: 'pending',
  actual: 'unscheduled',
  readyContainers: 0,
}));

/** The pods as they are drawn. Those with one of these ids look as they did before they got their node. */
export const withHeld = (
  pods: readonly PodRecord[],
  ids: readonly string[],
): readonly PodRecord[] =>
  ids.length === 0
    ? pods
    : pods.map((pod) => (pod.node !== '' && ids.includes(pod.id) ? beforeBinding(pod) : pod));

/** The ids of the tray's pods. `sinceMs` is when the latest input, or the open step, began. */
export function trayPodsOf(
  rows: readonly Row[],
  heldIds: readonly string[],
  sinceMs: number,
): readonly string[] {
  // A creation timestamp has whole seconds.
  const isNew = ({ createdMs }: PodRecord) => createdMs > sinceMs - 1000;
  const belongs = (pod: PodRecord) => heldIds.includes(pod.id) || isNew(pod);
  const pods = rows
    .filter((row) => !isSystem(row))
    .flatMap((row) => row.pods.filter((pod) => pod.mark === 'pending' && belongs(pod)));

  if (pods.length > maxTrayPods) return [];

  return pods.map(({ id }) => id).sort((a, b) => heldIds.indexOf(a) - heldIds.indexOf(b));
}

/** Whether the load balancer is off, or among the `mentioned` elements. The tray then doesn't cover it. */
export const isBalancerOfNote = (
  { machines }: SceneState,
  mentioned: readonly ElementId[],
): boolean =>
  [...machines.values()].some(
    (each) => jobOf(each) === 'load-balancer' && (!each.on || mentioned.includes(each.id)),
  );
