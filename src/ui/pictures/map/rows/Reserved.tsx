// The empty slot for the user's first app. The page says what is in it.
import { createContext, use, type ReactNode } from 'react';
import { useScene } from '../../../store/hooks/use-page.ts';
import { bottom, clamp, right, styleOf } from '../layout/geometry.ts';
import type { Column } from '../layout/plan.ts';
import { useLayout } from '../map-context.ts';
import css from './rows.module.css';

export const SlotContent = createContext<ReactNode>(null);

const margin = 6;
const [minHeight, maxHeight] = [30, 100];

/** The longest run of neighbors that all pass. */
function longestRun(columns: readonly Column[], passes: (column: Column) => boolean) {
  const runs = columns.map((_, from) => {
    const end = columns.findIndex((column, at) => at >= from && !passes(column));
    return columns.slice(from, end < 0 ? undefined : end);
  });

  return runs.toSorted((a, b) => b.length - a.length)[0] ?? [];
}

/** It lies above the requests' dots, which would cross its words. */
export function Reserved({ y }: { readonly y: number }) {
  const content = use(SlotContent);
  const { columns, window } = useLayout();
  const machines = useScene((scene) => scene.machines);
  // It would cut a bright band through a machine without power.
  const lit = longestRun(columns, (column) =>
    column.machines.some((name) => machines.get(name)?.on),
  );
  if (content === null || lit.length === 0) return null;

  const x = Math.min(...lit.map(({ well }) => well.x)) + margin;
  const w = Math.max(...lit.map(({ well }) => right(well))) - margin - x;
  const h = clamp(bottom(window) - y - margin, minHeight, maxHeight);

  return (
    <div className={css.reserved} style={styleOf({ x, y, w, h })} data-slot>
      {content}
    </div>
  );
}
