// One canvas for the pods and cells of crowded clusters. It's only as large as its content and
// moves with the picture, so panning doesn't repaint until a new part comes into view.
import { useEffect, useRef } from 'react';
import { useStoreApi, type ReactFlowState } from '@xyflow/react';
import type { Rect } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { paintCells } from './paint-cells.ts';
import { gridOf, podArea } from './pod-grid.ts';
import { createPalette, isCrowded, isPainted, paintPods } from './paint-pods.ts';
import type { Page } from '../../store/page.ts';
import { usePage } from '../../store/use-page.ts';
import css from './canvas.module.css';

const paintedTables = ['podsByNode', 'ghosts', 'machines', 'nodes', 'faults'] as const;
/** The canvas extends beyond the window to the next multiple of this many pixels. */
const stride = 256;

/** The bounds of `rects`, clipped to the view, in screen pixels from the picture's origin. */
function frameOf(
  rects: readonly Rect[],
  { transform: [left, top, zoom], width, height }: ReactFlowState,
) {
  const span = (at: 'x' | 'y', size: 'w' | 'h', offset: number, window: number) => {
    const first = Math.floor(zoom * Math.min(...rects.map((rect) => rect[at]))) - 2;
    const last = Math.ceil(zoom * Math.max(...rects.map((rect) => rect[at] + rect[size]))) + 2;
    const from = Math.max(first, stride * Math.floor(-offset / stride));
    return [
      from,
      Math.max(0, Math.min(last, stride * Math.ceil((window - offset) / stride)) - from),
    ] as const;
  };

  return [...span('x', 'w', left, width), ...span('y', 'h', top, height), zoom] as const;
}

const currentPalette = (page: Page) =>
  createPalette(page, page.scene.state, page.view.state.selected, page.story.state.highlighted);

export function PodLayer() {
  const page = usePage();
  const canvas = useRef<HTMLCanvasElement>(null);
  const flow = useStoreApi();
  const layout = useGraphLayout();

  useEffect(() => {
    const element = canvas.current;
    if (element === null) return undefined;

    let palette = currentPalette(page);
    let asked = 0;
    let rects: readonly Rect[] = [];
    let paintedFrame = '';

    const draw = (): void => {
      asked = 0;

      const state = page.scene.state;
      const areas = [...state.podsByNode].flatMap(([node, pods]) => {
        const area = podArea(layout, state, node);
        if (area === undefined || pods.length === 0 || node === '') return [];

        const grid = gridOf(area, state, node);
        return isPainted(isCrowded(state), grid) ? [{ area, pods, grid }] : [];
      });
      rects = [...layout.cells, ...areas.map(({ area }) => area)];
      element.hidden = rects.length === 0;

      const paint = element.hidden ? null : element.getContext('2d');
      if (paint === null) return;

      const frame = frameOf(rects, flow.getState());
      const [x, width, y, height, zoom] = frame;
      const scale = Math.min(2, window.devicePixelRatio);
      paintedFrame = frame.join();
      // Setting the size also clears the canvas.
      Object.assign(element, { width: width * scale, height: height * scale });
      element.style.transform = `scale(${1 / zoom}) translate(${x}px,${y}px) scale(${1 / scale})`;
      paint.scale(scale, scale);
      paintCells(paint, layout.cells, {
        scene: state,
        transform: [-x, -y, zoom],
        width,
        height,
        palette,
      });
      paint.transform(zoom, 0, 0, zoom, -x, -y);
      for (const { area, pods, grid } of areas) paintPods(paint, pods, grid, area, palette);
    };

    const redraw = (): void => {
      asked ||= requestAnimationFrame(draw);
    };

    const recolor = (): void => {
      palette = currentPalette(page);
      redraw();
    };

    redraw();

    const stops = [
      flow.subscribe(
        (view) => rects.length > 0 && frameOf(rects, view).join() !== paintedFrame && redraw(),
      ),
      page.scene.subscribe(
        (now, before) => paintedTables.some((table) => now[table] !== before[table]) && redraw(),
      ),
      page.view.subscribe((now, before) => now.selected !== before.selected && recolor()),
      page.story.subscribe((now, before) => now.highlighted !== before.highlighted && recolor()),
      page.settings.subscribe(recolor),
    ];

    return () => {
      for (const stop of stops) stop();
      cancelAnimationFrame(asked);
    };
  }, [page, flow, layout]);

  return <canvas ref={canvas} className={css.podLayer} hidden aria-hidden="true" />;
}
