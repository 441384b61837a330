// The sizes of cards and pills, and the positions of a card's contents. A card's size depends on
// its spec, never on its pods.
import type { Card, Chip, Pill, PodMark, PodSet } from '#scene/model/apps/graph.ts';
import type { Size } from '../../design/size.ts';
import type { Measure } from '../measure.ts';
import { badgeWord, chipWord, dataWords, pillWords, visitorWord } from './words.ts';
import { appsLabels } from '../../labels/apps.ts';
import type { Say } from '../../i18n/say.ts';

export type Detail = 'full' | 'compact';
export interface Typesetting {
  readonly say: Say;
  readonly measure: Measure;
}

export const pad = 13;
export const tile = { width: 82, least: 56, height: 52, gap: 7 };
export const mark = { size: 18, gap: 4 };
export const chipRow = 33;
const pillHeight = 38;
/**
 * The distance between a card and its NetworkPolicy fence. The fence's label takes a row below it.
 */
export const fenceGap = { side: 8, foot: 28 };
/** A full card's pods go below its name. */
const podsTop = 46;
/** A set's bar is below its pods, clear of their outlines. */
export const barTop = podsTop + tile.height + 4;
/** A Service's line runs between the name and the pods. */
export const busTop = 37;
/** Tiles get wider for their pods' names only while their row stays within this. */
const mostNamedWidth = 480;
const mostTiles = 5;
const tagWidth = 92;

/** The width of a tile with a name of this many characters. Pods come and go, so names aren't measured. */
export const namedWidth = (length: number): number => Math.ceil(7.5 * length) + 26;

function tileWidthOf({ kind, name, places }: Card): number {
  const ending = { Pod: '', StatefulSet: '-0' }[kind as string] ?? '-abcde';
  const width = Math.max(tile.width, namedWidth(name.length + ending.length));
  return Math.max(1, places) * (width + tile.gap) <= mostNamedWidth ? width : tile.width;
}

export const fitting = (
  words: readonly string[],
  width: number,
  measure: (text: string) => number,
): string => words.find((text) => measure(text) <= width) ?? '';

/** Numbers in a chip change, so they are measured at their widest. */
export const chipWidth = ({ say, measure }: Typesetting, chip: Chip): number =>
  measure(chip.name, 'chip') +
  measure(chipWord(say, chip).replace(/(\d+|\?)\//, '000/'), 'small') +
  50;

/** The number of rows needed to fit these widths side by side. */
export function countRows(widths: readonly number[], room: number): number {
  let [rows, used] = [0, Infinity];
  for (const width of widths)
    [rows, used] = used + 6 + width > room ? [rows + 1, width] : [rows, used + 6 + width];
  return rows;
}

export function pillSize(type: Typesetting, pill: Pill): Size {
  const { title, detail } = pillWords(type.say, pill);
  const details =
    pill.role === 'visitors'
      ? [0, 90, 100].map((percent) => visitorWord(type.say, pill, percent))
      : [detail];
  const width =
    type.measure(title, 'title') +
    Math.max(...details.map((text) => type.measure(text, 'small'))) +
    (title === '' ? 58 : 66);

  return { width, height: pillHeight };
}

export const compactMarks = ({ places, kind, maxMarks = 5 }: Card): number =>
  kind === 'CronJob' ? 5 : Math.max(1, Math.min(places, maxMarks));

/** The height of the row above a card that holds its own Services. */
export const badgeRow = 26;
const badgesWidth = (measure: Measure, card: Card, badges: readonly Pill[]): number =>
  badges.reduce((sum, service) => sum + measure(badgeWord(service, card, badges), 'tag') + 21, 0);

/**
 * The size of a compact card without its fence. The first line has its name, and the second its
 * pods, a few words and its kind.
 */
export function compactSize(
  { say, measure }: Typesetting,
  card: Card,
  badges: readonly Pill[],
  callers: number | undefined,
): Size {
  const note =
    callers === undefined ? dataWords(say, card).at(-1) : say(appsLabels.hub({ count: callers }));
  // Always leave space for the count of ready pods.
  const words = Math.max(36, measure(note ?? '', 'small') + 6);
  const inner = Math.max(
    26 + measure(card.name, 'title'),
    compactMarks(card) * (mark.size + mark.gap) + words + measure(card.kind, 'small') + mark.gap,
    badgesWidth(measure, card, badges),
  );

  return { width: 2 * pad + 3 + inner, height: 58 };
}

/** The first line of a full card, up to its health. */
export const titleWidth = (measure: Measure, card: Card): number =>
  26 + measure(card.name, 'name') + measure(card.kind, 'small') + 16;

/** Where a line can cross a full card's first line, from its left edge. An unhealthy card has a longer tag. */
export function inletOf(measure: Measure, card: Card, width: number) {
  const from = pad + titleWidth(measure, card) + 2;
  const isPlain = card.health === 'ready' && card.planned === undefined;
  return { from, to: isPlain ? Math.max(from, width - pad - tagWidth) : from };
}

/**
 * The size of a full card without its fence. It is wider than `most` only if its text requires it.
 */
export function fullSize(
  type: Typesetting,
  card: Card,
  badges: readonly Pill[],
  most: number,
): Size {
  const { measure } = type;
  const tiles = Math.max(1, Math.min(mostTiles, card.places));
  const chips = card.chips.map((chip) => chipWidth(type, chip));
  const title = Math.max(titleWidth(measure, card) + tagWidth, badgesWidth(measure, card, badges));
  const wished = Math.max(
    tiles * (tileWidthOf(card) + tile.gap) - tile.gap,
    Math.min(380, chips.reduce((sum, width) => sum + width + 6, -6) / 2),
  );
  const inner = Math.ceil(
    Math.max(Math.min(wished, Math.floor(most) - 2 * pad - 3), title, ...chips),
  );

  return {
    width: inner + 2 * pad + 3,
    height: podsTop + tile.height + 33 + countRows(chips, inner) * chipRow,
  };
}

/** A pod, or a placeholder for one that an edit would add. `x` and `y` are relative to the card. */
interface Slot {
  readonly pod: PodMark | undefined;
  readonly set: PodSet;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

export interface Seating {
  readonly isTiles: boolean;
  readonly slots: readonly Slot[];
  readonly bars: readonly {
    readonly set: PodSet;
    readonly x: number;
    readonly width: number;
    readonly hidden: number;
  }[];
}

const seatsOf = ({ pods, planned }: PodSet): readonly (PodMark | undefined)[] => [
  ...pods,
  ...Array<undefined>(Math.min(planned, 48)).fill(undefined),
];
const countOf = ({ pods, planned, more }: PodSet): number => pods.length + planned + more;

/**
 * Places a full card's pods: as tiles if their names fit, and otherwise as two rows of marks, with
 * a count of the rest.
 */
export function seatPods(card: Card, width: number): Seating {
  const { sets } = card;
  const inner = width - 2 * pad - 3;
  const setGap = 14;
  const counts = sets.map((set) => Math.max(1, countOf(set)));
  const total = counts.reduce((sum, count) => sum + count, 0);
  const free = inner - setGap * (sets.length - 1);
  const tileWidth = Math.min(
    tileWidthOf(card),
    Math.floor((free - tile.gap * (total - sets.length)) / total),
  );
  const isTiles = tileWidth >= tile.least;
  const step = isTiles ? tileWidth + tile.gap : mark.size + mark.gap;
  const slots: Slot[] = [];
  let x = pad;
  const bars = sets.map((set, index) => {
    const count = counts[index] ?? 1;
    const least = Math.min(2 * step, free / sets.length);
    const share = isTiles
      ? count * step - tile.gap
      : least + ((free - least * sets.length) * count) / total;
    const columns = isTiles ? count : Math.max(1, Math.floor((share + mark.gap) / step));
    const seats = seatsOf(set).slice(0, isTiles ? count : 2 * columns);
    for (const [at, pod] of seats.entries())
      slots.push({
        pod,
        set,
        x: x + (at % columns) * step,
        y: podsTop + (isTiles ? 0 : 6) + Math.floor(at / columns) * step,
        width: isTiles ? tileWidth : mark.size,
      });
    const bar = {
      set,
      x,
      width: sets.length === 1 ? inner : share,
      hidden: countOf(set) - seats.length,
    };
    x += share + setGap;
    return bar;
  });

  return { isTiles, slots, bars };
}
