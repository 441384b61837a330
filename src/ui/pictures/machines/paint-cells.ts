// Paints the workers of a large cluster as cells. Zoomed out, a cell shows its state and a bar for
// its pods. Zoomed in, it shows its name and each pod.
import { shortMachine } from '#scene/story/names.ts';
import type { SceneState } from '../../store/scene-store.ts';
import type { MachineBox, Rect } from './layout.ts';
import { nodeState, sideOf, type NodeState } from './looks.ts';
import type { Palette } from './paint-pods.ts';
import { slotRect, slotsOf, type PodGrid } from './pod-grid.ts';

/** The minimum on-screen height, in px, at which a cell has room for its name. */
export const detailedHeight = 40;
/** The fraction of a cell's height taken up by its name. */
const nameShare = 0.34;
const grounds: Readonly<Record<NodeState, string>> = {
  ready: 'good-soft',
  notReady: 'bad',
  off: 'text-soft',
  noNode: 'line',
};

/** The area of a cell's pods, and a grid of squares with room for `slots`. */
export function cellGrid(
  { x, y, w, h }: Rect,
  slots: number,
): { readonly area: Rect; readonly grid: PodGrid } {
  const inset = h * 0.06;
  const area = {
    x: x + inset,
    y: y + h * nameShare,
    w: w - 2 * inset,
    h: h * (1 - nameShare) - inset,
  };

  for (let rows = 2; ; rows = Math.ceil(rows * 1.3)) {
    const side = area.h / rows;
    const columns = Math.max(1, Math.floor(area.w / side));
    if (rows * columns >= slots)
      return {
        area,
        grid: {
          mode: 'field',
          columns,
          cellWidth: side,
          cellHeight: side,
          space: side / 6,
          capacity: rows * columns,
        },
      };
  }
}

export interface CellView {
  readonly scene: SceneState;
  /** The offset and zoom that map the picture to the canvas. */
  readonly transform: readonly [number, number, number];
  readonly width: number;
  readonly height: number;
  readonly palette: Palette;
}

/** Paints the visible cells, in screen pixels. */
export function paintCells(
  paint: CanvasRenderingContext2D,
  cells: readonly MachineBox[],
  view: CellView,
): void {
  const { scene } = view;
  const { token, lookOf, barOf } = view.palette;
  const [left, top, zoom] = view.transform;
  const fullBar = cells.reduce(
    (most, { name }) => Math.max(most, scene.podsByNode.get(name)?.length ?? 0),
    8,
  );
  let present = '';
  const fill = (color: string, { x, y, w, h }: Rect, isFilled = true): void => {
    if (color !== present) paint.fillStyle = token((present = color));
    paint.globalAlpha = isFilled ? 1 : 0.3;
    paint.fillRect(
      Math.round(x),
      Math.round(y),
      Math.max(1, Math.round(w)),
      Math.max(1, Math.round(h)),
    );
  };

  paint.font = `600 13px ${token('sans')}`;
  for (const box of cells) {
    const rect = {
      x: box.x * zoom + left,
      y: box.y * zoom + top,
      w: box.w * zoom,
      h: box.h * zoom,
    };
    const { x, y, w, h } = rect;
    const machine = scene.machines.get(box.name);
    if (machine === undefined || x > view.width || y > view.height || x + w < 0 || y + h < 0)
      continue;

    const node = scene.nodes.get(box.name);
    const state = nodeState(machine, node);
    const isInDoubt =
      state === 'ready'
        ? sideOf(scene.faults.values(), box.name) === 'small'
        : state === 'notReady' && node?.waitsForNetwork === true;
    const ground = isInDoubt ? 'warn-soft' : grounds[state];
    fill('line-strong', rect);
    fill(ground, { x: x + 1, y: y + 1, w: w - 2, h: h - 2 });

    const pods = scene.podsByNode.get(box.name) ?? [];
    if (h < detailedHeight) {
      let from = x + 2;
      // In a very short cell the bar takes the whole height.
      const bar =
        h < 10
          ? { top: y, height: h }
          : { top: y + h * nameShare, height: h * (1 - nameShare) - 2 };

      for (const { color, isFilled, count } of pods.length === 0 ? [] : barOf(pods)) {
        const length = ((w - 4) * count) / fullBar;
        fill(color, { x: from, y: bar.top, w: length, h: bar.height }, isFilled && machine.on);
        from += length;
      }

      continue;
    }

    present = ground === 'bad' || ground === 'text-soft' ? 'raised' : 'text';
    paint.fillStyle = token(present);
    paint.fillText(shortMachine(box.name), x + h * 0.06, y + (h * nameShare) / 2 + 5, w - h * 0.12);

    const { area, grid } = cellGrid(rect, slotsOf(scene, box.name));
    for (const pod of pods) {
      const { color, isFilled } = lookOf(pod);
      fill(color, slotRect(grid, pod.slot, area), isFilled && machine.on);
    }
  }

  paint.globalAlpha = 1;
}
