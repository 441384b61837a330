// Paints the pods of a crowded node, each in its slot: tinted by owner, and told apart without colour down to a few pixels.
import type { PodRecord } from '../../scene/records.ts';
import type { SceneState } from '../store/scene-store.ts';
import type { Rect } from './layout.ts';
import { podLook, signs } from './looks.ts';
import { slotRect, type PodGrid } from './pod-grid.ts';

/**
 * Above this many pods in the cluster, marks are painted instead of being elements. Pods with names always are elements: there is no room
 * for many.
 */
const maxElements = 80;
export function isCrowded(scene: SceneState): boolean {
  return scene.pods.size > maxElements;
}
export function isPainted(crowded: boolean, grid: PodGrid): boolean {
  return grid.mode === 'dot' || grid.mode === 'field' || (crowded && (grid.mode === 'mark' || grid.mode === 'chip'));
}

const names = [
  'good',
  'bad',
  'cold',
  'accent',
  'raised',
  'text-soft',
  'text',
  'warn',
  'line',
  'line-strong',
  'sans',
  'owner-system',
  ...Array.from({ length: 6 }, (_, at) => `owner-${at}`),
];
export type Colours = Readonly<Record<string, string>>;
export function cssColours(): Colours {
  const style = getComputedStyle(document.documentElement);
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(`--${name}`).trim()]));
}

/** Paints all marks of one area, in the coordinates of the picture. */
export function paintPods(
  paint: CanvasRenderingContext2D,
  pods: readonly PodRecord[],
  slotOf: (pod: PodRecord) => number | undefined,
  grid: PodGrid,
  area: Rect,
  selected: string | undefined,
  colours: Colours,
): void {
  for (const pod of pods) {
    const slot = slotOf(pod);
    if (slot === undefined) continue;
    const { x, y, w, h } = slotRect(grid, slot);
    const size = Math.min(w, h, 24);
    paintMark(paint, pod, area.x + x, area.y + y, size, colours);
    if (pod.id !== selected) continue;
    paint.strokeStyle = colours['accent'] ?? '';
    paint.lineWidth = 2;
    paint.strokeRect(area.x + x - 1.5, area.y + y - 1.5, size + 3, size + 3);
  }
}

function paintMark(paint: CanvasRenderingContext2D, pod: PodRecord, x: number, y: number, size: number, colours: Colours): void {
  const { colour, isFilled, sign } = podLook(pod);
  const hasSign = sign !== undefined && size >= 16;
  paint.fillStyle = paint.strokeStyle = colours[colour] ?? '';
  paint.lineWidth = 1;
  if (!isFilled || hasSign) paint.strokeRect(x + 0.5, y + 0.5, size - 1, size - 1);
  paint.globalAlpha = hasSign ? 0.15 : 0.75;
  if (isFilled) paint.fillRect(x, y, size, size);
  paint.globalAlpha = 1;
  if (!hasSign) return;
  paint.save();
  paint.translate(x + (size - 14) / 2, y + (size - 14) / 2);
  paint.strokeStyle = colours[signs[sign].colour] ?? '';
  paint.lineWidth = 1.8;
  paint.stroke(new Path2D(signs[sign].path));
  paint.restore();
}
