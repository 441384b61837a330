// A time axis that is linear except for its folds, and the placing of labels along it. Lengths are in em.
import { scaleLinear, scaleUtc } from 'd3-scale';
import { lengthOf, sumOf, type Interval } from '#scene/record/request-counts.ts';
import { measure } from '../map/layout/wrap.ts';

export interface Axis extends Interval {
  readonly width: number;
  readonly folds: readonly Interval[];
  /** From 0 at the left end to 1 at the right. */
  shareOf(atMs: number): number;
  timeAt(share: number): number;
}

const foldWidth = 2.4;
/** On a phone, several folds would otherwise take half of the axis. */
const maxFoldedShare = 0.25;
const tickSpacing = 7.5;

export function createAxis(
  { fromMs, toMs }: Interval,
  width: number,
  folds: readonly Interval[] = [],
): Axis {
  const foldShare = Math.min(foldWidth / width, maxFoldedShare / folds.length);
  const sharePerMs = (1 - foldShare * folds.length) / (toMs - fromMs - sumOf(folds, lengthOf) || 1);

  const [times, shares] = [[fromMs], [0]];
  for (const fold of folds) {
    const start = (shares.at(-1) ?? 0) + (fold.fromMs - (times.at(-1) ?? 0)) * sharePerMs;
    times.push(fold.fromMs, fold.toMs);
    shares.push(start, start + foldShare);
  }

  const scale = scaleLinear([...times, toMs], [...shares, 1]).clamp(true);
  return { fromMs, toMs, width, folds, shareOf: scale, timeAt: scale.invert };
}

/** Round times outside the folds, counted from `zeroMs`. */
export function ticksOf({ fromMs, toMs, width, folds }: Axis, zeroMs = 0): readonly number[] {
  const shownMs = toMs - fromMs - sumOf(folds, lengthOf);
  const stepMs = Math.max(1000, (shownMs * tickSpacing) / width);
  const starts = [fromMs, ...folds.map((fold) => fold.toMs)];

  return starts.flatMap((startMs, at) => {
    const endMs = folds[at]?.fromMs ?? toMs;
    return scaleUtc([startMs - zeroMs, endMs - zeroMs], [0, 1])
      .ticks((endMs - startMs) / stepMs)
      .map((date) => date.getTime() + zeroMs);
  });
}

/** A label's width with a little room around it. The map measures text of 12.5 pixels. */
export const widthOf = (text: string): number => measure(text, true) / 12.5 + 0.2;

export interface Label {
  readonly atMs: number;
  /** From the fullest to the shortest. */
  readonly texts: readonly string[];
}

export interface Placement {
  readonly text: string;
  readonly left: number;
  readonly width: number;
  readonly row: number;
}

interface StackOptions {
  readonly maxRows?: number;
  /** Otherwise a label begins at its time. */
  readonly isCentered?: boolean;
  readonly padding?: number;
}

/**
 * Puts each label on the first row where it covers no other, in the order given. It uses shorter
 * texts if it has to, and in the end leaves out the labels that have no room.
 */
export function stackLabels<T extends Label>(
  axis: Axis,
  labels: readonly T[],
  { maxRows = Infinity, isCentered = false, padding = 0 }: StackOptions = {},
): readonly (T & Placement)[] {
  const variants = Math.max(1, ...labels.map(({ texts }) => texts.length));
  let placed: (T & Placement)[] = [];
  for (let variant = 0; variant < variants && placed.length < labels.length; variant++) {
    placed = [];
    for (const label of labels) {
      const text = label.texts[variant] ?? label.texts.at(-1) ?? '';
      const width = widthOf(text) + padding;
      const wanted = axis.shareOf(label.atMs) * axis.width - (isCentered ? width / 2 : 0);
      const left = Math.max(0, Math.min(wanted, axis.width - width));
      const taken = placed
        .filter((each) => each.left < left + width && left < each.left + each.width)
        .map((each) => each.row);

      let row = 0;
      while (taken.includes(row)) row++;
      if (row < maxRows && width <= axis.width) placed.push({ ...label, text, left, width, row });
    }
  }

  return placed;
}

export const rowsOf = (placed: readonly Placement[]): number =>
  Math.max(0, ...placed.map(({ row }) => row + 1));
