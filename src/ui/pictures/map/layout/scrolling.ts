// Where the rows may stop when they scroll, so that none is cut through its text. All values are
// distances from the top of the first row.
import type { PodRecord } from '#scene/record/records.ts';
import { bottom } from './geometry.ts';
import type { MapLayout } from './plan.ts';

type Rows = Pick<MapLayout, 'rows' | 'window'>;

/** The least scrolling that shows everything up to `end`. It cuts only a row that is taller than the window. */
export function stopFor({ rows, window }: Rows, end: number): number {
  const least = end - window.h;
  const stop = rows.map(({ y }) => y - window.y).find((top) => top >= least && top < end);
  return stop ?? Math.max(0, least);
}

/**
 * The height of the rows in view, and the rows that aren't wholly in view. A row that would be cut is
 * left out, unless that would leave only headings, above nodes that look empty.
 */
export function viewAt({ rows, window }: Rows, scrollY: number) {
  // Browsers round the position.
  const [top, end] = [window.y + scrollY + 1, bottom(window) + scrollY + 1];
  const cut = rows.find((row) => row.y > top && row.y < end && bottom(row) > end);
  const hasOtherRow = rows.some((row) => !row.heading && bottom(row) > top && bottom(row) <= end);
  const shownEnd = cut !== undefined && cut.h <= window.h && hasOtherRow ? cut.y : end - 1;

  return {
    height: shownEnd - window.y - scrollY,
    above: rows.filter((row) => bottom(row) <= top),
    below: rows.filter((row) => bottom(row) > end),
  };
}

/** Whether the row of one of these pods is out of view. */
export function isScrolledAway(
  layout: Rows,
  scrollY: number,
  pods: readonly (PodRecord | undefined)[],
): boolean {
  const { height, above, below } = viewAt(layout, scrollY);
  // A row that is cut is partly in view.
  const hidden = [...above, ...below.filter(({ y }) => y >= layout.window.y + scrollY + height)];
  return hidden.some(({ row }) => row.pods.some(({ id }) => pods.some((pod) => pod?.id === id)));
}
