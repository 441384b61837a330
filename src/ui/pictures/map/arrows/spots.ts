// Finds a free spot for a number or a label, as near as possible to where it belongs.
import {
  bottom,
  clamp,
  overlap,
  right,
  samplesOf,
  type Line,
  type Point,
  type Rect,
} from '../layout/geometry.ts';
import { hubId, type MapLayout } from '../layout/plan.ts';
import { tilePadding, type Obstacles } from './obstacles.ts';
import type { Stroke } from './strokes.ts';

/** A possible place. Like every cost here, its own is in pixels of distance from the best one. */
export interface Spot extends Rect {
  readonly cost: number;
  /** The point of the line that it's about. No other arrow may be between the two. */
  readonly anchor?: Point;
}

const costs = {
  besideLine: 10,
  padding: 60,
  tip: 50,
  litLine: 36,
  faintLine: 4,
  atSide: 300,
  onRim: 700,
  wire: 24,
  otherMachine: 24,
};
const sampleStep = 3;
/** Farther from its place, a number would seem to belong to another arrow on the same line. */
const maxDistance = 120;
const tipRadius = 5;

const around = ({ x, y }: Point, w: number, h: number): Rect => ({
  x: x - w / 2,
  y: y - h / 2,
  w,
  h,
});

/** A thin rectangle around each straight piece. */
export const rectsAlong = (line: Line): readonly Rect[] =>
  line.slice(1).map((to, at) => {
    const from = line[at] as Point;
    const [x, y] = [Math.min(from.x, to.x) - 1, Math.min(from.y, to.y) - 1];
    return { x, y, w: Math.abs(to.x - from.x) + 2, h: Math.abs(to.y - from.y) + 2 };
  });

/** The points of a stroke near the place for its words. */
function nearWords(stroke: Stroke) {
  const samples = samplesOf(stroke.line, sampleStep);
  return samples
    .map((each) => ({ ...each, cost: Math.abs(each.along - stroke.wordsAt) / 2 }))
    .filter(({ cost }) => cost <= maxDistance);
}

/** For a row of numbers that is `w` wide, and `size` tall. The first or the last is on the line, or else the row is beside it. */
export function spotsForNumbers(stroke: Stroke, w: number, size: number): readonly Spot[] {
  const reach = w / 2 - size / 2;
  const aside = size / 2 + tipRadius + 1;

  return nearWords(stroke).flatMap(({ x, y, cost, isVertical }) => {
    const at = (dx: number, dy: number, more: number) => ({
      ...around({ x: x + dx, y: y + dy }, w, size),
      cost: cost + more,
    });
    if (isVertical)
      return [1, -1].flatMap((side) => [
        at(side * reach, 0, -side),
        at(side * (reach + aside), 0, costs.besideLine - side),
      ]);

    return [
      at(0, 0, 0),
      ...[-1, 1].flatMap((side) =>
        [1, 1.7].map((far) => at(0, side * far * aside, far * costs.besideLine)),
      ),
    ];
  });
}

/** Beside the line, and past a number if there is one. */
export function spotsForLabel(stroke: Stroke, w: number, h: number): readonly Spot[] {
  return nearWords(stroke).flatMap(({ x, y, cost, isVertical }) =>
    [-1, 1].flatMap((side) =>
      (isVertical ? [7, 12, 28, 39, 49] : [0, h / 2 + 3, h / 2 + 12, h / 2 + 20]).map((gap) => {
        const middle = isVertical ? { x: x + side * (gap + w / 2), y } : { x, y: y + side * gap };
        const spot = { ...around(middle, w, h), cost: cost + (gap === 0 ? costs.besideLine : gap) };
        return { ...spot, anchor: { x, y } };
      }),
    ),
  );
}

/** Around a component or a machine, beginning at its top left corner. Under a full tray, a worker has only its sides. */
export function spotsAtCorners(actor: Rect, w: number, size: number): readonly Spot[] {
  const xs = [actor.x - size / 2, right(actor) + size / 2 - w, actor.x, right(actor) - w];
  const ys = [actor.y - size + tilePadding, bottom(actor) - tilePadding, actor.y - size];

  const corners = ys.flatMap((y, row) =>
    xs.map((x, column) => ({ x, y, w, h: size, cost: 30 * row + 10 * column })),
  );

  const ends = [actor.y - size / 2, bottom(actor) - size].map((y) => ({ x: actor.x, y }));
  const sides = samplesOf(ends, sampleStep)
    .filter(({ along }) => along <= maxDistance)
    .flatMap(({ y, along }) =>
      xs.slice(0, 2).map((x) => ({ x, y, w, h: size, cost: costs.atSide + along })),
    );

  // On a small phone, other numbers may have taken all the corners and sides of a folded master.
  const rims = samplesOf(
    [
      { x: actor.x, y: 0 },
      { x: right(actor) - w, y: 0 },
    ],
    sampleStep,
  )
    .filter(({ along }) => along <= maxDistance)
    .flatMap(({ x, along }) => ys.map((y) => ({ x, y, w, h: size, cost: costs.onRim + along })));

  return [...corners, ...sides, ...rims];
}

/** Whether a piece of a line runs down between a spot and the point that it's about. */
function isBetween(piece: Rect, { anchor, x, w }: Spot): boolean {
  if (anchor === undefined || piece.h <= piece.w) return false;

  const nearX = clamp(anchor.x, x, x + w);
  const way = {
    x: Math.min(anchor.x, nearX),
    y: anchor.y - 1,
    w: Math.abs(anchor.x - nearX),
    h: 2,
  };

  return overlap(piece, way) > 0;
}

type Covers = (rect: Rect | undefined) => boolean;

/** Hands out spots, so that none covers a word or another one. */
export class SpotFinder {
  private readonly layout: MapLayout;
  private readonly tiles: readonly Rect[];
  private readonly taken: Rect[];
  /** Where the edges run sideways. A label that lies along one would seem to be its end. */
  private readonly wires: readonly Rect[];
  /** The straight pieces of the edges that lead to machines. */
  private readonly links: readonly Rect[];
  private readonly lines: readonly {
    stroke: Stroke;
    rects: readonly Rect[];
    tip: Rect | undefined;
  }[];

  constructor(layout: MapLayout, { words, tiles }: Obstacles, strokes: readonly Stroke[]) {
    this.layout = layout;
    this.tiles = tiles;
    this.taken = [...words];
    this.wires = layout.edges
      .filter(({ kind, to }) => kind === 'standing' && to.id === hubId)
      .flatMap(({ from, line }) => (from.box ? rectsAlong(line) : []))
      .filter(({ w, h }) => w > 4 * h);
    this.links = layout.edges
      .filter(({ kind, from, to }) => ['standing', 'merged'].includes(kind) && from.box !== to.box)
      .flatMap(({ line }) => rectsAlong(line));
    this.lines = strokes.map((stroke) => {
      const { line, look, hasTip } = stroke;
      const tip = hasTip ? around(line.at(-1) as Point, 2 * tipRadius, 2 * tipRadius) : undefined;
      return { stroke, rects: look === 'silence' ? [] : rectsAlong(line), tip };
    });
  }

  /** A number is about the strokes in `own`. It can't be left out, so it covers a line or a tile's padding if it must. */
  findForNumber(spots: readonly Spot[], own: readonly Stroke[]): Spot | undefined {
    return this.findBest(
      spots,
      (_, covers) => (this.tiles.some(covers) ? costs.padding : 0) + this.costOfLines(covers, own),
    );
  }

  /** A label would hide much of a short arrow, so the only lit line that it may cover is its own solid one. */
  findForLabel<T extends Spot>(spots: readonly T[], own: readonly Stroke[]): T | undefined {
    const mayCover = ({ key, look }: Stroke) =>
      look !== 'watch' && own.some((each) => each.key === key);

    // On or behind a connection that works, "no heartbeat" would blame that one.
    const silent = own.flatMap(({ look, line }) => (look === 'silence' ? rectsAlong(line) : []));
    const innocent = this.links.filter(
      (link) => silent.length > 0 && !silent.some((each) => overlap(each, link) > 0),
    );

    return this.findBest(spots, (spot, covers) => {
      if (innocent.some((link) => covers(link) || isBetween(link, spot))) return Infinity;

      const hidesArrow = this.lines.some(
        ({ stroke, rects, tip }) =>
          !stroke.isFaint && (covers(tip) || (!mayCover(stroke) && rects.some(covers))),
      );
      if (hidesArrow || this.tiles.some(covers) || this.isCutOff(spot, own)) return Infinity;

      return (
        this.costOfLines(covers, own) +
        (this.wires.some(covers) ? costs.wire : 0) +
        (this.isOnOtherMachine(spot, covers) ? costs.otherMachine : 0)
      );
    });
  }

  take(rect: Rect): void {
    this.taken.push(rect);
  }

  /** The cheapest that is free. `costOf` adds to a spot's own cost. */
  private findBest<T extends Spot>(
    spots: readonly T[],
    costOf: (spot: T, covers: Covers) => number,
  ): T | undefined {
    const { width, height } = this.layout;
    let best: T | undefined;

    for (const wanted of spots.toSorted((a, b) => a.cost - b.cost)) {
      if (best !== undefined && wanted.cost >= best.cost) break;

      const x = clamp(wanted.x, 0, width - wanted.w);
      const spot = { ...wanted, x, y: clamp(wanted.y, 0, height - wanted.h) };
      const covers: Covers = (rect) => rect !== undefined && overlap(rect, spot) > 0.5;
      if (this.taken.some(covers)) continue;

      const cost = spot.cost + costOf(spot, covers);
      if (cost < (best?.cost ?? Infinity)) best = { ...spot, cost };
    }

    return best;
  }

  /** Whether it's about a point inside one machine, and reaches into another. */
  private isOnOtherMachine({ anchor }: Spot, covers: Covers): boolean {
    const { boxes } = this.layout;
    const home = anchor && boxes.find((box) => overlap(box, around(anchor, 1, 1)) > 0);
    return home !== undefined && boxes.some((box) => box !== home && covers(box));
  }

  private isCutOff(spot: Spot, own: readonly Stroke[]): boolean {
    return this.lines.some(
      ({ stroke, rects }) =>
        !stroke.isFaint &&
        !own.some(({ key }) => key === stroke.key) &&
        rects.some((rect) => isBetween(rect, spot)),
    );
  }

  private costOfLines(covers: Covers, own: readonly Stroke[]): number {
    return this.lines.reduce((sum, { stroke, rects, tip }) => {
      const isOther = !own.some(({ key }) => key === stroke.key);
      if (stroke.isFaint) return sum + (rects.some(covers) ? costs.faintLine : 0);

      return (
        sum + (covers(tip) ? costs.tip : 0) + (isOther && rects.some(covers) ? costs.litLine : 0)
      );
    }, 0);
  }
}
