// Draws each pod as a tile in its slot. All tiles share one layer above the machines, so that a pod
// can move to its node when it is bound.
import { memo, useDeferredValue } from 'react';
import { LazyMotion, useReducedMotion } from 'motion/react';
import * as m from 'motion/react-m';
import type { PodRecord } from '#scene/records.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { elementIdOfPod, type PlacedPod, type SceneState } from '../../store/scene-store.ts';
import type { Rect } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { useIsOnWay } from './light.ts';
import { isOld, podLook, signs } from './looks.ts';
import { isCrowded, isPainted } from './paint-pods.ts';
import { shortPod } from '#scene/story/names.ts';
import { fitName, gridOf, podArea, slotAt, slotRect, type PodGrid, ownerOf } from './pod-grid.ts';
import { loadMotion } from '../../store/motion.ts';
import { selects } from '#scene/impact.ts';
import { isSystem } from '../../store/system-pods.ts';
import { useScene, usePage, useView, useLight, useApps } from '../../store/use-page.ts';
import type { Page } from '../../store/page.ts';
import css from './pods.module.css';

export const PodTiles = memo(function PodTiles() {
  // Deferred, so that React mounts a burst of new tiles in short slices.
  const podsByNode = useDeferredValue(useScene((state) => state.podsByNode));
  const ghosts = useDeferredValue(useScene((state) => state.ghosts));
  const crowded = useDeferredValue(useScene(isCrowded));
  return <Tiles podsByNode={podsByNode} ghosts={ghosts} crowded={crowded} />;
});

const Tiles = memo(function Tiles({
  podsByNode,
  ghosts,
  crowded,
}: Pick<SceneState, 'podsByNode' | 'ghosts'> & { readonly crowded: boolean }) {
  const page = usePage();
  const layout = useGraphLayout();
  const machines = useScene((state) => state.machines);
  const areas = [...podsByNode].flatMap(([node, pods]) => {
    const area = podArea(layout, page.scene.state, node);
    if (area === undefined || (pods.length === 0 && !ghosts.has(node))) return [];
    return [{ node, pods, area, grid: gridOf(area, { podsByNode, ghosts }, node) }];
  });
  // Pending pods whose names don't fit are counted instead.
  const queue = areas.find(
    ({ node, grid }) => node === '' && (grid.mode === 'mark' || isPainted(crowded, grid)),
  );
  const drawn = areas.filter((each) => each !== queue && !isPainted(crowded, each.grid));
  return (
    <LazyMotion features={() => loadMotion(page)} strict>
      <div className={css.pods}>
        {queue !== undefined && <WaitingPods pods={queue.pods} area={queue.area} />}
        {areas
          .filter(({ node, grid }) => node !== '' && isPainted(crowded, grid))
          .map(({ node, pods, area }) => (
            <PaintedPods key={node} node={node} pods={pods} area={area} />
          ))}
        {drawn.flatMap(({ node, pods, area, grid }) =>
          pods.map((pod) => (
            <PodTile
              key={pod.id}
              pod={pod}
              {...slotRect(grid, pod.slot, area)}
              mode={grid.mode}
              isLost={machines.get(node)?.on === false}
            />
          )),
        )}
        {drawn.flatMap(({ node, area, grid }) =>
          (ghosts.get(node) ?? []).map((ghost) => {
            const { x, y, w, h } = slotRect(grid, ghost.slot, area);
            return (
              <s
                key={ghost.id}
                className={css.ghost}
                style={{ left: x, top: y, width: w, height: h }}
              >
                {grid.mode === 'mark' || grid.mode === 'chip' ? '' : shortPod(ghost.name)}
              </s>
            );
          }),
        )}
      </div>
    </LazyMotion>
  );
});

interface TileProps extends Rect {
  readonly pod: PodRecord;
  readonly mode: PodGrid['mode'];
  /** Whether its machine is powered off. */
  readonly isLost: boolean;
}

const PodTile = memo(function PodTile({ pod, x, y, w, h, mode, isLost }: TileProps) {
  const page = usePage();
  const { t } = useTranslation();
  const { t: word } = useTranslation('picture');
  const selected = useView((view) => view.selected);
  const isOfSelected = useScene((scene) => selects(scene.objects.get(selected ?? ''), pod));
  const isOnWay = useIsOnWay(pod.node, pod.name);
  const own = useLight(elementIdOfPod(pod));
  const isCalm = useReducedMotion() === true || mode === 'mark';
  // Subscribe, so that the tile changes color when its ReplicaSet becomes an old one.
  useApps(({ spaces }) => isOld(pod, spaces));

  const { color, isFilled, sign } = podLook(page, pod);
  const hasName = mode !== 'mark';
  const isOneLine = mode === 'low' || (mode === 'chip' && h < 30);
  const names =
    isSystem(pod) || mode === 'chip' ? [ownerOf(pod)] : [shortPod(pod.name), ownerOf(pod)];
  const hasRoomForSign = !hasName || w > 104 || sign === 'cross';
  const name = isOneLine ? fitName(names, hasRoomForSign ? w - 16 : w) : names[0];
  const hasReason = isOneLine && pod.mark === 'failing' && w > (name?.length ?? 0) * 7.4 + 80;
  const stateWord = (): string => {
    if (isLost) return word(pod.mark === 'terminating' ? 'pod.lostDeleted' : 'pod.lost');
    if (pod.node === '') return word('pod.waiting');
    if (pod.mark === 'failing')
      return word(/Image/.test(pod.status) ? 'pod.noImage' : 'pod.failing');
    if (pod.mark === 'ready' && pod.ip !== '') return pod.ip;
    return word(`pod.${pod.mark}`);
  };

  return (
    <m.button
      type="button"
      tabIndex={-1}
      className={css.pod}
      data-mode={mode}
      data-one-line={isOneLine}
      data-mark={pod.mark}
      data-node={pod.node}
      data-lost={isLost}
      data-hollow={isLost || !isFilled}
      data-light={own}
      data-chosen={selected === pod.id || isOfSelected || isOnWay}
      data-thing={pod.id}
      initial={{ x, y, scale: 0.9 }}
      animate={{ x, y, scale: 1 }}
      transition={isCalm ? { duration: 0 } : { duration: 0.38, ease: [0.3, 0.8, 0.3, 1] }}
      style={
        { width: w, height: h, '--owner': `var(--${color})` } as { width: number; height: number }
      }
      aria-label={t('pod.label', { name: `${pod.namespace}/${pod.name}`, status: pod.status })}
    >
      {hasName && <b>{name}</b>}
      {(mode === 'tile' || hasReason) && <span>{stateWord()}</span>}
      {sign !== undefined && hasRoomForSign && !hasReason && !isLost && (
        <svg
          viewBox="0 0 14 14"
          aria-hidden="true"
          stroke={sign === 'cross' ? 'var(--raised)' : `var(--${signs[sign].color})`}
        >
          <path d={signs[sign].path} />
        </svg>
      )}
    </m.button>
  );
});

interface PaintedProps {
  readonly node: string;
  readonly pods: readonly PlacedPod[];
  readonly area: Rect;
}

/** Shows the number of unscheduled pods. Clicking it opens one of them. */
function WaitingPods({ pods, area }: Omit<PaintedProps, 'node'>) {
  const page = usePage();
  const { t } = useTranslation('picture');
  const count = pods.length;
  if (count === 0) return null;
  return (
    <button
      type="button"
      className={css.waiting}
      style={{ left: area.x, top: area.y, maxWidth: area.w }}
      data-pods={count}
      {...podHandlers(page, () => pods[0])}
    >
      {area.w < 200 ? t('waitingShort', { pods: count }) : t('waiting', { count })}
    </button>
  );
}

/** PodLayer paints the marks. This component adds their labels and click handling. */
const PaintedPods = memo(function PaintedPods({ node, pods, area }: PaintedProps) {
  const page = usePage();
  const { t } = useTranslation();
  const marks = new Map<PodRecord['mark'], number>();
  for (const { mark } of pods) marks.set(mark, (marks.get(mark) ?? 0) + 1);
  const summary = [...marks].map(([mark, count]) => `${count} ${t(`pod.mark.${mark}`)}`).join(', ');
  const podAt = (event: React.MouseEvent): PodRecord | undefined => {
    const grid = gridOf(area, page.scene.state, node);
    const bounds = event.currentTarget.getBoundingClientRect();
    const scale = area.w / bounds.width;
    const slot = slotAt(
      grid,
      (event.clientX - bounds.left) * scale,
      (event.clientY - bounds.top) * scale,
    );

    return pods.find((pod) => pod.slot % grid.capacity === slot);
  };

  return (
    <div
      style={{ left: area.x, top: area.y, width: area.w, height: area.h }}
      role="img"
      aria-label={t('pod.field', { count: pods.length, summary })}
      data-pods={pods.length}
      data-node={node}
      {...podHandlers(page, podAt)}
    />
  );
});

/** Selects a painted pod or opens its menu. Events that miss a pod propagate to the canvas. */
export function podHandlers(page: Page, podAt: (event: React.MouseEvent) => PodRecord | undefined) {
  const handle = (event: React.MouseEvent): void => {
    const pod = podAt(event);
    if (pod === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.type === 'click') page.view.select(pod.id);
    else page.view.openMenu(pod.id, event.clientX, event.clientY);
  };

  return { onClick: handle, onContextMenu: handle };
}
