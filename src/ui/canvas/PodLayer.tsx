// One canvas over the graph for the pods and cells of crowded clusters: a thousand marks cost one layer. It follows the view at once and
// the scene some fifteen times a second.
import { useEffect, useRef } from 'react';
import { useStoreApi } from '@xyflow/react';
import { scene } from '../store/scene-store.ts';
import { settingsStore } from '../store/settings.ts';
import { viewStore } from '../store/view-store.ts';
import { useGraphLayout } from './layout-context.ts';
import { paintCells } from './paint-cells.ts';
import { gridFor } from './pod-grid.ts';
import { cssColours, isCrowded, isPainted, paintPods } from './paint-pods.ts';
import { podArea, slotsOf } from './PodTiles.tsx';
import css from './canvas.module.css';

const minGapMs = 66;
const paintedTables = ['podsByNode', 'ghosts', 'machines', 'nodes', 'faults'] as const;

export function PodLayer() {
  const canvas = useRef<HTMLCanvasElement>(null);
  const flow = useStoreApi();
  const layout = useGraphLayout();

  useEffect(() => {
    const element = canvas.current;
    const paint = element?.getContext('2d');
    if (element === null || paint === null || paint === undefined) return undefined;
    const scale = Math.min(2, window.devicePixelRatio || 1);
    let colours = cssColours();
    let width = 0;
    let height = 0;
    let asked = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let lastMs = 0;
    let blank = true;

    const draw = (): void => {
      asked = 0;
      lastMs = performance.now();
      const state = scene.store.getState();
      const crowded = isCrowded(state);
      const areas = [...state.podsByNode].flatMap(([node, pods]) => {
        const area = podArea(layout, state, node);
        if (area === undefined || pods.length === 0) return [];
        const grid = gridFor(area, slotsOf(state, node));
        return isPainted(crowded, grid) ? [{ area, pods, grid }] : [];
      });
      const isEmpty = areas.length === 0 && layout.cells.length === 0;
      if (isEmpty && blank) return;
      blank = isEmpty;
      const [x, y, zoom] = flow.getState().transform;
      paint.setTransform(scale, 0, 0, scale, 0, 0);
      paint.clearRect(0, 0, width, height);
      const { selected } = viewStore.getState();
      paintCells(paint, layout.cells, { scene: state, transform: [x, y, zoom], width, height, selected, colours });
      paint.setTransform(scale * zoom, 0, 0, scale * zoom, scale * x, scale * y);
      for (const { area, pods, grid } of areas) {
        const left = area.x * zoom + x;
        const top = area.y * zoom + y;
        if (left > width || top > height || left + area.w * zoom < 0 || top + area.h * zoom < 0) continue;
        paintPods(paint, pods, (pod) => state.podSlots.get(pod.id), grid, area, selected, colours);
      }
    };
    const soon = (): void => {
      if (asked === 0) asked = requestAnimationFrame(draw);
    };
    const later = (): void => {
      if (asked !== 0 || timer !== undefined) return;
      timer = setTimeout(
        () => {
          timer = undefined;
          soon();
        },
        Math.max(0, minGapMs - (performance.now() - lastMs)),
      );
    };
    const resize = new ResizeObserver(([entry]) => {
      if (entry === undefined) return;
      width = entry.contentRect.width;
      height = entry.contentRect.height;
      element.width = Math.round(width * scale);
      element.height = Math.round(height * scale);
      blank = false;
      draw();
    });
    resize.observe(element);
    const stops = [
      flow.subscribe((now, before) => now.transform !== before.transform && soon()),
      scene.store.subscribe((now, before) => paintedTables.some((table) => now[table] !== before[table]) && later()),
      viewStore.subscribe((now, before) => now.selected !== before.selected && soon()),
      settingsStore.subscribe(() =>
        requestAnimationFrame(() => {
          colours = cssColours();
          soon();
        }),
      ),
    ];
    return () => {
      resize.disconnect();
      for (const stop of stops) stop();
      cancelAnimationFrame(asked);
      clearTimeout(timer);
    };
  }, [flow, layout]);

  return <canvas ref={canvas} className={css.podLayer} aria-hidden="true" />;
}
