// Where the rows may stop when they scroll, so that none is cut through its text. All values are
// distances from the top of the first row.
import type { PodRecord } from '#scene/record/records.ts';
import { bottom } from './geometry.ts';
import type { MapLayout, PlacedRow } from './plan.ts';

type Rows = Pick<MapLayout, 'rows' | 'window'>;

/** The least scrolling that shows everything up to `end`. Only a row taller than the window is cut. */
export function stopFor({ rows, window }: Rows, end: number): number {
  const least = end - window.h;
  const stop = rows.map(({ y }) => y - window.y).find((top) => top >= least && top < end);
  return stop ?? Math.max(0, least);
}

/** The height of the whole rows in view, and the rows that are out of view. */
export function viewAt({ rows, window }: Rows, scrollY: number) {
  // Browsers round the position.
  const [top, end] = [window.y + scrollY + 1, bottom(window) + scrollY + 1];
  const cut = rows.find((row) => row.y > top && row.y < end && bottom(row) > end);
  const shownEnd = cut !== undefined && cut.h <= window.h ? cut.y : end - 1;

  return {
    height: shownEnd - window.y - scrollY,
    above: rows.filter((row) => bottom(row) <= top),
    below: rows.filter((row) => bottom(row) > end),
  };
}

/** The first row with pods, if it's out of view until the rows scroll, which leaves the nodes looking empty. */
export function hiddenFirstPods(layout: Rows): PlacedRow | undefined {
  const first = layout.rows.find(({ marks }) => marks.length > 0);
  const shownEnd = layout.window.y + viewAt(layout, 0).height;
  return first !== undefined && first.y >= shownEnd ? first : undefined;
}

/** Whether the row of one of these pods is out of view. */
export function isScrolledAway(
  layout: Rows,
  scrollY: number,
  pods: readonly (PodRecord | undefined)[],
): boolean {
  const { height, above, below } = viewAt(layout, scrollY);
  // A row that is taller than the window is partly in view.
  const hidden = [...above, ...below.filter(({ y }) => y >= layout.window.y + scrollY + height)];
  return hidden.some(({ row }) => row.pods.some(({ id }) => pods.some((pod) => pod?.id === id)));
}
