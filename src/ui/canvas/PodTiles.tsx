// All pods that can be told apart, each a tile in its slot, in one layer above the machines: so a pod that is bound moves to its machine.
import { memo, useDeferredValue, useMemo } from 'react';
import { LazyMotion, useReducedMotion } from 'motion/react';
import * as m from 'motion/react-m';
import { useTranslation } from 'react-i18next';
import { podThing } from '../../scene/story/story.ts';
import type { PodRecord } from '../../scene/records.ts';
import { useScene, type SceneState } from '../store/scene-store.ts';
import { useLight } from '../store/story-store.ts';
import { select, openMenu, useView } from '../store/view-store.ts';
import type { Layout, Rect } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { useMachineLight } from './light.ts';
import { isSystem, ownerOf, podLook, signs } from './looks.ts';
import { isCrowded, isPainted } from './paint-pods.ts';
import { gridFor, shortPodName, slotAt, slotRect, type PodGrid } from './pod-grid.ts';
import { loadMotion } from '../design/motion.ts';
import { selects } from '../../scene/impact.ts';
import css from './pods.module.css';

/** Where the pods of a node stand; '' holds those that wait for one. */
export function podArea(layout: Layout, scene: Pick<SceneState, 'nodes'>, node: string): Rect | undefined {
  return node === '' ? layout.pending : layout.boxes.get(scene.nodes.get(node)?.machine ?? node)?.podArea;
}

/** One more than the highest slot in use on a node, those just left included. */
export function slotsOf(scene: SceneState, node: string): number {
  let count = 0;
  for (const pod of scene.podsByNode.get(node) ?? []) count = Math.max(count, (scene.podSlots.get(pod.id) ?? -1) + 1);
  for (const ghost of scene.ghosts.get(node) ?? []) count = Math.max(count, ghost.slot + 1);
  return count;
}

export const PodTiles = memo(function PodTiles() {
  const layout = useGraphLayout();
  // Deferred, so that React mounts a burst of new tiles in short slices.
  const podsByNode = useDeferredValue(useScene((scene) => scene.podsByNode));
  const ghosts = useDeferredValue(useScene((scene) => scene.ghosts));
  const machines = useScene((scene) => scene.machines);
  const nodes = useScene((scene) => scene.nodes);
  const slots = useDeferredValue(useScene((scene) => scene.podSlots));
  const crowded = useDeferredValue(useScene(isCrowded));
  const areas = useMemo(
    () =>
      [...podsByNode].flatMap(([node, pods]) => {
        const area = podArea(layout, { nodes }, node);
        if (area === undefined || (pods.length === 0 && !ghosts.has(node))) return [];
        let highest = 0;
        for (const pod of pods) highest = Math.max(highest, (slots.get(pod.id) ?? -1) + 1);
        for (const ghost of ghosts.get(node) ?? []) highest = Math.max(highest, ghost.slot + 1);
        return [{ node, pods, area, grid: gridFor(area, highest) }];
      }),
    [podsByNode, ghosts, layout, nodes, slots],
  );
  const place = (area: Rect, grid: PodGrid, slot: number) => {
    const cell = slotRect(grid, slot);
    return { x: area.x + cell.x, y: area.y + cell.y, w: cell.w, h: cell.h };
  };
  const drawn = areas.filter(({ grid }) => !isPainted(crowded, grid));
  return (
    <LazyMotion features={loadMotion} strict>
      <div className={css.pods}>
        {areas
          .filter(({ grid }) => isPainted(crowded, grid))
          .map(({ node, pods, area, grid }) => (
            <PaintedPods key={node} node={node} pods={pods} area={area} grid={grid} slots={slots} />
          ))}
        {drawn.flatMap(({ node, pods, area, grid }) =>
          pods.map((pod) => {
            const { x, y, w, h } = place(area, grid, slots.get(pod.id) ?? 0);
            return <PodTile key={pod.id} pod={pod} x={x} y={y} w={w} h={h} mode={grid.mode} isLost={machines.get(node)?.on === false} />;
          }),
        )}
        {drawn.flatMap(({ node, area, grid }) =>
          (ghosts.get(node) ?? []).map((ghost) => {
            const { x, y, w, h } = place(area, grid, ghost.slot);
            return (
              <s key={ghost.id} className={css.ghost} style={{ left: x, top: y, width: w, height: h }}>
                {grid.mode === 'mark' || grid.mode === 'chip' ? '' : shortPodName(ghost.name)}
              </s>
            );
          }),
        )}
      </div>
    </LazyMotion>
  );
});

interface TileProps {
  readonly pod: PodRecord;
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
  readonly mode: PodGrid['mode'];
  /** Its machine has no power. */
  readonly isLost: boolean;
}

const PodTile = memo(function PodTile({ pod, x, y, w, h, mode, isLost }: TileProps) {
  const { t } = useTranslation();
  const { t: word } = useTranslation('picture');
  const selected = useView((view) => view.selected);
  const isOfSelected = useScene((scene) => selects(scene.objects.get(selected ?? ''), pod));
  const own = useLight(podThing(`${pod.namespace}/${pod.name}`));
  const machine = useMachineLight(pod.node);
  const isCalm = useReducedMotion() === true || mode === 'mark';
  const { colour, isFilled, sign } = podLook(pod);
  const hasName = mode !== 'mark' && !(mode === 'chip' && sign === 'cross');
  const hasRoomForSign = !hasName || h > 60 || w > 104;
  const stateWord = (): string => {
    if (isLost) return word(pod.mark === 'terminating' ? 'pod.lostDeleted' : 'pod.lost');
    if (pod.node === '') return word('pod.waiting');
    if (pod.mark === 'failing' && h < 60) return word(/Image/.test(pod.status) ? 'pod.noImage' : 'pod.failing');
    if (pod.mark === 'ready' && pod.ip !== '') return pod.ip;
    // Long reasons break where their words do: `CrashLoop|BackOff`.
    return pod.mark === 'failing' ? pod.status.replace(/([a-z])([A-Z])/g, '$1\u200b$2') : word(`pod.${pod.mark}`);
  };
  return (
    <m.button
      type="button"
      tabIndex={-1}
      className={css.pod}
      data-mode={mode}
      data-short={h < 60}
      data-mark={pod.mark}
      data-node={pod.node}
      data-hollow={isLost || !isFilled}
      data-light={own === 'dim' && machine === 'lit' ? undefined : own}
      data-chosen={selected === pod.id || isOfSelected}
      data-thing={pod.id}
      initial={{ x, y, scale: 0.9 }}
      animate={{ x, y, scale: 1 }}
      transition={isCalm ? { duration: 0 } : { duration: 0.38, ease: [0.3, 0.8, 0.3, 1] }}
      style={{ width: w, height: h, '--owner': `var(--${colour})` } as { width: number; height: number }}
      aria-label={t('pod.label', { name: `${pod.namespace}/${pod.name}`, status: pod.status })}
    >
      {hasName && <b>{isSystem(pod) || mode === 'chip' ? ownerOf(pod) : shortPodName(pod.name)}</b>}
      {mode === 'tile' && <span>{stateWord()}</span>}
      {sign !== undefined && hasRoomForSign && !isLost && (
        <svg viewBox="0 0 14 14" aria-hidden="true" stroke={`var(--${signs[sign].colour})`}>
          <path d={signs[sign].path} />
        </svg>
      )}
    </m.button>
  );
});

interface PaintedProps {
  readonly node: string;
  readonly pods: readonly PodRecord[];
  readonly area: Rect;
  readonly grid: PodGrid;
  readonly slots: ReadonlyMap<string, number>;
}

/** PodLayer paints the marks. This component adds their labels and click handling. */
const PaintedPods = memo(function PaintedPods({ node, pods, area, grid, slots }: PaintedProps) {
  const { t } = useTranslation();
  const marks = new Map<PodRecord['mark'], number>();
  for (const { mark } of pods) marks.set(mark, (marks.get(mark) ?? 0) + 1);
  const summary = [...marks].map(([mark, count]) => `${count} ${t(`pod.mark.${mark}`)}`).join(', ');
  const podAt = (event: React.MouseEvent<HTMLElement>): PodRecord | undefined => {
    const bounds = event.currentTarget.getBoundingClientRect();
    const scale = area.w / bounds.width;
    const slot = slotAt(grid, (event.clientX - bounds.left) * scale, (event.clientY - bounds.top) * scale);
    return pods.find((pod) => (slots.get(pod.id) ?? -1) % grid.capacity === slot);
  };
  return (
    <div
      className={css.painted}
      style={{ left: area.x, top: area.y, width: area.w, height: area.h }}
      role="img"
      aria-label={t('pod.field', { count: pods.length, summary })}
      data-pods={pods.length}
      data-node={node}
      onClick={(event) => {
        const pod = podAt(event);
        if (pod === undefined) return;
        event.stopPropagation();
        select(pod.id);
      }}
      onContextMenu={(event) => {
        const pod = podAt(event);
        if (pod === undefined) return;
        event.preventDefault();
        event.stopPropagation();
        openMenu(pod.id, event.clientX, event.clientY);
      }}
    />
  );
});
