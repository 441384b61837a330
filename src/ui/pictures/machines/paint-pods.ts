// Paints the pods of a crowded node, each in its slot. They're tinted by owner, and remain
// distinguishable without color down to a few pixels.
import { memoize, memoizeByIdentity } from '#api/meta/memoize.ts';
import type { PodRecord } from '#scene/records.ts';
import { selects } from '#scene/impact.ts';
import type { ElementId } from '#scene/story/story.ts';
import { elementIdOfPod, type PlacedPod, type SceneState } from '../../store/scene-store.ts';
import type { Rect } from './layout.ts';
import { podLook, signs, type PodLook } from './looks.ts';
import { slotRect, type PodGrid } from './pod-grid.ts';
import type { Page } from '../../store/page.ts';

/**
 * Above this many pods in the cluster, marks and chips are painted instead of rendered as elements.
 * Full tiles are always elements, because only a few fit.
 */
const maxElements = 80;
export function isCrowded(scene: SceneState): boolean {
  return scene.pods.size > maxElements;
}

export function isPainted(crowded: boolean, grid: PodGrid): boolean {
  return (
    grid.mode === 'dot' ||
    grid.mode === 'field' ||
    (crowded && (grid.mode === 'mark' || grid.mode === 'chip'))
  );
}

export type Palette = ReturnType<typeof createPalette>;

/**
 * Pod styles for one theme, selection and story step. Pods that are selected or mentioned use the
 * accent color.
 */
export function createPalette(
  page: Page,
  scene: SceneState,
  selected: string | undefined,
  lit: ReadonlySet<ElementId> | undefined,
) {
  const object = scene.objects.get(selected ?? '');
  const lookOf = (pod: PodRecord): PodLook => {
    const isLit =
      pod.id === selected ||
      (object !== undefined && selects(object, pod)) ||
      lit?.has(elementIdOfPod(pod)) === true;

    // A failing pod stays red among its highlighted siblings.
    return isLit && (pod.mark !== 'failing' || pod.id === selected)
      ? { ...podLook(page, pod), color: 'accent' }
      : podLook(page, pod);
  };

  return {
    lookOf,
    /** The value of a token in design/tokens.css. */
    token: memoize((name: string) =>
      getComputedStyle(document.documentElement).getPropertyValue(`--${name}`),
    ),
    /** Counts one node's pods by appearance. */
    barOf: memoizeByIdentity((pods: readonly PodRecord[]) => {
      const parts: { readonly color: string; readonly isFilled: boolean; count: number }[] = [];
      for (const { color, isFilled } of pods.map(lookOf)) {
        const part = parts.find((each) => each.color === color && each.isFilled === isFilled);
        if (part === undefined) parts.push({ color, isFilled, count: 1 });
        else part.count++;
      }

      return parts;
    }),
  };
}

/** Paints the marks of one area, in picture coordinates. */
export function paintPods(
  paint: CanvasRenderingContext2D,
  pods: readonly PlacedPod[],
  grid: PodGrid,
  area: Rect,
  palette: Palette,
): void {
  for (const pod of pods)
    paintMark(paint, palette.lookOf(pod), slotRect(grid, pod.slot, area), palette);
}

function paintMark(
  paint: CanvasRenderingContext2D,
  { color, isFilled, sign }: PodLook,
  { x, y, w, h }: Rect,
  { token }: Palette,
): void {
  const size = Math.min(w, h, 24);
  const hasSign = sign !== undefined && size >= 16;
  paint.fillStyle = paint.strokeStyle = token(color);
  paint.lineWidth = color === 'accent' && hasSign ? 2.5 : 1;
  if (!isFilled || hasSign) paint.strokeRect(x + 0.5, y + 0.5, size - 1, size - 1);
  paint.globalAlpha = hasSign ? 0.15 : 0.75;
  if (isFilled) paint.fillRect(x, y, size, size);
  paint.globalAlpha = 1;
  if (!hasSign) return;
  paint.save();
  paint.translate(x + (size - 14) / 2, y + (size - 14) / 2);
  paint.strokeStyle = token(signs[sign].color);
  paint.lineWidth = 1.8;
  paint.stroke(new Path2D(signs[sign].path));
  paint.restore();
}
