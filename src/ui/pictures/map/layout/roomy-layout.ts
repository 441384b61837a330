// Places a closed row's pods in free play, while there is room to show what is in each of them. The row
// keeps a place for every pod that a rollout or a lost node may add, so that nothing resizes then.
import type { PodRecord } from '#scene/record/records.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import type { Row } from '../content/rows.ts';
import { markOf, type Area } from './cell-layout.ts';
import type { PodMark } from './plan.ts';

/** From the tallest. The last has no room for the containers. */
export const roomyHeights = [96, 80, 64, 44] as const;
/** Holds an address beside a small count. */
const minWidth = 144;
const maxWidth = 260;
const maxTiers = 3;
const gap = 6;

export interface RoomyShape {
  readonly perTier: number;
  readonly tiers: number;
  readonly h: number;
}

/** The most pods that one node gets if they're spread evenly: during a rollout, or in place of a lost node's. */
function placesPerNode({ kind, object, desired, pods }: Row, nodes: number, nodesOn: number) {
  if (kind === 'unowned') return Math.ceil(pods.length / nodes);
  // Its spec isn't on the map yet.
  if (kind === 'coming') return 2;
  if (desired === undefined) return Infinity;
  if (object?.kind === 'DaemonSet') return 1;

  const surge = Number(object?.kind === 'Deployment');
  const survivors = Math.max(1, Math.min(nodesOn, nodes - 1));
  return Math.max(1, Math.ceil(desired / nodes) + surge, Math.ceil(desired / survivors));
}

/** Undefined if the row keeps its plain pods. `widths` are those of the nodes, of which `nodesOn` have power. */
export function roomyShapeOf(
  row: Row,
  widths: readonly number[],
  nodesOn: number,
  h: number | undefined,
): RoomyShape | undefined {
  const fitting = Math.floor((Math.min(...widths) + gap) / (minWidth + gap));
  if (h === undefined || widths.length === 0 || fitting === 0 || isSystem(row)) return undefined;

  const places = placesPerNode(row, widths.length, nodesOn);
  const perTier = Math.min(fitting, places);
  const tiers = Math.ceil(places / perTier);
  return tiers <= maxTiers ? { perTier, tiers, h } : undefined;
}

/** The height of this many tiers, with the gap after each. */
export const heightOfTiers = (count: number, { h }: RoomyShape): number => count * (h + gap);

/** One node's pods, from the top of `area`. */
export function placeRoomy(
  row: Row,
  pods: readonly PodRecord[],
  area: Area,
  shape: RoomyShape,
): readonly PodMark[] {
  const { perTier, h } = shape;
  const w = Math.min(maxWidth, (area.w + gap) / perTier - gap);

  return pods.map((pod, at) => {
    const x = area.x + (at % perTier) * (w + gap);
    const y = area.y + heightOfTiers(Math.floor(at / perTier), shape);
    return markOf(pod, row, 'roomy', { x, y, w, h });
  });
}
