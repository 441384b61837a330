// Divides a machine's area among its pods. As their number grows, they go from tiles to chips with
// the owner's name, then marks, and finally a dense grid.
import { memoizeByIdentity } from '#api/meta/memoize.ts';
import type { PodRecord } from '#scene/records.ts';
import { shortPod } from '#scene/story/names.ts';
import type { SceneState } from '../../store/scene-store.ts';
import type { Layout, PodArea, Rect } from './layout.ts';
import { isSystem } from '../../store/system-pods.ts';

export type PodMode = 'tile' | 'low' | 'chip' | 'mark' | 'dot' | 'field';
export interface PodGrid {
  readonly mode: PodMode;
  readonly columns: number;
  /** The distance from the start of one cell to the start of the next, including the gap. */
  readonly cellWidth: number;
  readonly cellHeight: number;
  readonly space: number;
  readonly capacity: number;
}

const modes: readonly {
  readonly mode: PodMode;
  readonly width: number;
  readonly height: number;
  readonly space: number;
}[] = [
  { mode: 'low', width: 118, height: 38, space: 6 },
  { mode: 'low', width: 97, height: 30, space: 4 },
  { mode: 'chip', width: 97, height: 26, space: 4 },
  // For narrow workers on a phone: large enough to tap, if there is space.
  { mode: 'chip', width: 52, height: 48, space: 4 },
  { mode: 'chip', width: 52, height: 36, space: 4 },
  { mode: 'chip', width: 52, height: 26, space: 4 },
  { mode: 'mark', width: 26, height: 26, space: 4 },
  { mode: 'dot', width: 13, height: 13, space: 2 },
  { mode: 'dot', width: 9.5, height: 9.5, space: 1.5 },
  { mode: 'field', width: 6.5, height: 6.5, space: 1 },
];

/** A pod with its address on a second line. */
const tile = { mode: 'tile', width: 118, height: 50, space: 6 } as const;
const thinChip = { mode: 'chip', width: 97, height: 23, space: 2 } as const;

/**
 * The largest grid that fits this many slots. Cells are at least `nameWidth` wide if there is
 * space.
 */
export function gridFor(area: Omit<PodArea, 'x' | 'y'>, slots: number, nameWidth = 0): PodGrid {
  const roomy = area.hasAddresses === true ? [tile, ...modes] : modes;
  const wide =
    nameWidth === 0
      ? []
      : [...roomy.filter(({ width }) => width >= 97), thinChip].map((each) => ({
          ...each,
          width: Math.min(nameWidth, area.w) + each.space,
        }));

  for (const { mode, width, height, space } of [
    ...wide.filter((each) => each.width > 118),
    ...roomy,
  ]) {
    const columns = Math.max(1, Math.floor((area.w + space) / width));
    const capacity = columns * Math.floor((area.h + space) / height);
    // Tiles share the spare width, because their names need it.
    const cellWidth =
      mode === 'tile' || mode === 'low' || mode === 'chip'
        ? Math.min(Math.max(170, width), Math.floor((area.w + space) / columns))
        : width;
    if (area.w + space < width && mode !== 'field') continue;
    if ((slots <= capacity && capacity > 0) || mode === 'field')
      return {
        mode,
        columns,
        cellWidth,
        cellHeight: height,
        space,
        capacity: Math.max(columns, capacity),
      };
  }

  throw new Error('unreachable: the last mode takes any number');
}

/** A control plane node has only a strip of at most this height for its pods. */
const stripHeight = 60;

/**
 * The grid for a node, or for unscheduled pods if the name is ''. All workers use the grid that the
 * fullest one needs, so that pods have the same shape everywhere.
 */
export function gridOf(
  area: Omit<PodArea, 'x' | 'y'>,
  state: Pick<SceneState, 'podsByNode' | 'ghosts'>,
  node: string,
): PodGrid {
  const slots = slotsOf(state, node);
  if (node === '') return gridFor(area, slots);
  // Narrow workers, on a phone or in a large cluster, use whatever space they have.
  if (area.h <= stripHeight || area.w < 120)
    return gridFor(area, slots, nameWidthOf(state.podsByNode.get(node) ?? noPods));

  const most = mostNeededOf(state.podsByNode);
  return gridFor(area, Math.max(slots, most.slots), most.nameWidth);
}

const mostNeededOf = memoizeByIdentity((podsByNode: SceneState['podsByNode']) => {
  const lists = [...podsByNode].filter(([node]) => node !== '').map(([, pods]) => pods);
  return {
    slots: Math.max(0, ...lists.map(slotsUsed)),
    nameWidth: Math.max(0, ...lists.map(nameWidthOf)),
  };
});

/**
 * A pod's owner name: the Deployment's name for pods of its ReplicaSets, and otherwise the direct
 * owner's name.
 */
export function ownerOf(pod: PodRecord): string {
  if (pod.owner === null) return pod.name;
  return pod.owner.kind === 'ReplicaSet'
    ? pod.owner.name.replace(/-[a-z0-9]+$/, '')
    : pod.owner.name;
}

const noPods: readonly PodRecord[] = [];
/** The number of characters per line in a standard tile. */
const lettersPerLine = 11;
/** The width in pixels of the longest name that a standard tile would wrap; 0 if there is none. */
const nameWidthOf = memoizeByIdentity((pods: readonly PodRecord[]): number => {
  const names = pods.map((pod) => (isSystem(pod) ? ownerOf(pod) : shortPod(pod.name)));
  const long = names.filter((name) => name.length > lettersPerLine);
  return Math.max(0, ...long.map((name) => Math.ceil(name.length * 7.4) + 40));
});

/**
 * The first name that fits on one line of a tile, or else the last name with its leading words
 * removed.
 */
export function fitName(names: readonly string[], width: number): string {
  const words = names.at(-1)?.split('-') ?? [];
  const endings = words.slice(1).map((_, at) => `…${words.slice(at + 1).join('-')}`);
  const whole = words.join('-');
  const fits = (margins: number) => (name: string) => name.length * 7 + margins <= width;
  // A tight fit is more useful than a truncated name such as "…1".
  return names.find(fits(16)) ?? [whole].find(fits(6)) ?? endings.find(fits(16)) ?? whole;
}

/** The area for a node's pods, or for unscheduled pods if the name is ''. */
export function podArea(layout: Layout, scene: SceneState, node: string): PodArea | undefined {
  return node === ''
    ? layout.pending
    : layout.boxes.get(scene.nodes.get(node)?.machine ?? node)?.podArea;
}

/** One more than the highest slot in use on a node, including slots that were just vacated. */
export function slotsOf(
  { podsByNode, ghosts }: Pick<SceneState, 'podsByNode' | 'ghosts'>,
  node: string,
): number {
  return Math.max(slotsUsed(podsByNode.get(node) ?? none), slotsUsed(ghosts.get(node) ?? none));
}

const none: readonly { readonly slot: number }[] = [];
const slotsUsed = memoizeByIdentity((list: typeof none) =>
  list.reduce((count, { slot }) => Math.max(count, slot + 1), 0),
);

/**
 * The position of a slot in an area that starts at `origin`. Slots beyond the capacity wrap around
 * to the first positions.
 */
export function slotRect(grid: PodGrid, slot: number, origin = { x: 0, y: 0 }): Rect {
  const at = slot % grid.capacity;
  return {
    x: origin.x + (at % grid.columns) * grid.cellWidth,
    y: origin.y + Math.floor(at / grid.columns) * grid.cellHeight,
    w: grid.cellWidth - grid.space,
    h: grid.cellHeight - grid.space,
  };
}

export function slotAt(grid: PodGrid, x: number, y: number): number {
  const column = Math.floor(x / grid.cellWidth);
  if (column < 0 || column >= grid.columns || y < 0) return -1;
  return Math.floor(y / grid.cellHeight) * grid.columns + column;
}
