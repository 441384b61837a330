// One invisible button for each cell in a large cluster, for pointer, keyboard and screen reader
// access. PodLayer paints the cells.
import { memo } from 'react';
import { useTranslation } from '../../i18n/translate.ts';
import type { MachineBox } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { useLitMachines } from './light.ts';
import { nodeState, type NodeState } from './looks.ts';
import { cellGrid, detailedHeight } from './paint-cells.ts';
import { slotAt, slotsOf } from './pod-grid.ts';
import { podHandlers } from './PodTiles.tsx';
import { useScene, useView, usePage } from '../../store/use-page.ts';
import type { Page } from '../../store/page.ts';
import css from './pods.module.css';

export const NodeCells = memo(function NodeCells() {
  const { t } = useTranslation();
  const { cells } = useGraphLayout();
  // Strings compare by value, so the thousand buttons re-render only when one of them changes.
  const states = useScene(({ machines, nodes }) =>
    cells
      .map(({ name }) => machines.get(name))
      .map((machine) =>
        machine === undefined ? 'noNode' : nodeState(machine, nodes.get(machine.name)),
      )
      .join(' '),
  ).split(' ') as NodeState[];
  const spoken = useLitMachines((names) => names.join(' '));
  const marked = new Set([...spoken.split(' '), ...useView((view) => view.chosenMachines)]);
  const selected = useView((view) => view.selected);
  const zoom = useView((view) => view.camera?.zoom ?? 1);
  const words = new Map([...new Set(states)].map((state) => [state, t(`machine.${state}`)]));
  return (
    <div className={css.pods} style={{ '--zoom': zoom } as React.CSSProperties}>
      {cells.map((box, at) => (
        <Cell
          key={box.name}
          box={box}
          state={words.get(states[at] ?? 'noNode') ?? ''}
          isMarked={marked.has(box.name) || selected === `machine:${box.name}`}
        />
      ))}
    </div>
  );
});

const Cell = memo(function Cell({
  box,
  state,
  isMarked,
}: {
  readonly box: MachineBox;
  readonly state: string;
  readonly isMarked: boolean;
}) {
  const page = usePage();
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.cell}
      style={{ left: box.x, top: box.y, width: box.w, height: box.h }}
      data-thing={`machine:${box.name}`}
      data-chosen={isMarked}
      aria-label={`${box.name}: ${state}`}
      {...podHandlers(page, (event) => podAt(page, event, box.name))}
    />
  );
});

/** The pod under the pointer, if the cell is large enough to show pods. */
function podAt(page: Page, { currentTarget, clientX, clientY }: React.MouseEvent, node: string) {
  const { x, y, width, height } = currentTarget.getBoundingClientRect();
  if (height < detailedHeight) return undefined;

  const state = page.scene.state;
  const { area, grid } = cellGrid({ x, y, w: width, h: height }, slotsOf(state, node));
  const slot = slotAt(grid, clientX - area.x, clientY - area.y);
  return state.podsByNode.get(node)?.find((pod) => pod.slot === slot);
}
