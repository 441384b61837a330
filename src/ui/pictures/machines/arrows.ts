// Routes a message across the map. It leaves its sender at an edge and runs between the machines,
// so that it doesn't cover any names.
import type { ElementId } from '#scene/story/story.ts';
import { center, isPart, partRect, type Layout, type MachineBox, type Rect } from './layout.ts';
import type { Point } from './routes.ts';

/** One unbroken line. A message through the load balancer has two. */
export type Leg = readonly Point[];

/** A sender or receiver: its machine, and its position within that machine, if any. */
export interface End {
  readonly box: MachineBox;
  readonly rect: Rect;
  readonly program: string;
}

/** Where a pod is drawn, by `namespace/name`. */
export type PodPlace = (pod: string) => Rect | undefined;

const isInside = (box: Rect, { x, y }: Point) =>
  x >= box.x && x <= box.x + box.w && y >= box.y && y <= box.y + box.h;

/** Returns undefined for an element that the map does not show. */
export function endOf(layout: Layout, elementId: ElementId, podPlace: PodPlace): End | undefined {
  const [, table = '', name = ''] = /^(\w+):(.*)$/.exec(elementId) ?? [];
  if (table === 'pod') {
    const rect = podPlace(name);
    const box = rect && [...layout.boxes.values()].find((each) => isInside(each, center(rect)));
    return rect && box && { box, rect, program: '' };
  }

  const [machine = '', program = ''] = name.split('/');
  const box = layout.boxes.get(machine);
  if (box === undefined) return undefined;

  const tile = isPart(program) ? partRect(box, program, layout.etcd.isExternal) : undefined;
  if (tile !== undefined)
    return { box, program, rect: { ...tile, x: box.x + tile.x, y: box.y + tile.y } };

  // An active agent is drawn to the right of its machine's name.
  const isAgent = program !== '' && box.role === 'worker' && box.face === 'node';
  return { box, program, rect: isAgent ? { x: box.x + box.w - 84, y: box.y, w: 76, h: 36 } : box };
}

/** The segment from the endpoint's edge to the height `y`, which is outside its machine. */
function stub({ box, rect }: End, y: number): readonly Point[] {
  const middle = center(rect);
  if (y < box.y)
    return [
      { x: middle.x, y: box.y },
      { x: middle.x, y },
    ];

  const isLowest = rect.y + rect.h > box.y + box.h - 64 && box.face !== 'rows';
  if (
    rect === box ||
    box.row !== 0 ||
    box.face === 'wide' ||
    box.face === 'thumb' ||
    (isLowest && rect.y > box.y + box.h / 2.4)
  )
    return [
      { x: middle.x, y: box.row === 0 ? rect.y + rect.h : box.y + box.h },
      { x: middle.x, y },
    ];

  // Other tiles are in the way, so it exits through the nearer side.
  const isRight = middle.x >= center(box).x - 1;
  const side = isRight ? box.x + box.w + 7 : box.x - 7;
  return [
    { x: isRight ? rect.x + rect.w : rect.x, y: middle.y },
    { x: side, y: middle.y },
    { x: side, y },
  ];
}

const join = (from: End, to: End, y: number): Leg => [
  ...stub(from, y),
  ...stub(to, y).toReversed(),
];

/** `order` numbers the messages of one step, so that their lines don't overlap. */
export function routeOf(layout: Layout, from: End, to: End, order = 0): readonly Leg[] {
  const { gap, boxes } = layout;
  const inset = Math.min(22, gap.h / 5);
  const [upper, lower] = [gap.y + inset, gap.y + gap.h - inset];
  const rows = [from.box.row, to.box.row];
  if (rows.every((row) => row === 0)) {
    const isOfEtcd = from.program === 'etcd' || to.program === 'etcd';
    const isAbove = isOfEtcd && from.box.face !== 'wide' && !layout.isPhone;
    // A short arrow rises higher, so that its label does not cover it.
    const height = from.box === to.box ? 26 : 16 + 7 * Math.min(order, 2);
    return [join(from, to, isAbove ? -height : upper)];
  }

  // Registries and visitors are below the workers.
  const below = [from, to].find(({ box }) => box.y > gap.y + gap.h && box.row < 0);
  if (below !== undefined) return [join(from, to, below.box.y - Math.min(16, inset))];
  if (!rows.includes(0)) return [join(from, to, lower)];

  const [master, other] = from.box.row === 0 ? [from, to] : [to, from];
  const balancer = [...boxes.values()].find(({ role }) => role === 'load-balancer');
  if (
    balancer === undefined ||
    balancer === other.box ||
    layout.isPhone ||
    master.program !== 'kube-apiserver'
  )
    return [join(from, to, other.box.row < 0 ? upper : gap.y + gap.h / 2)];

  const hub: End = { box: balancer, rect: balancer, program: '' };
  const { y } = center(balancer);
  const toHub: Leg =
    other.box.row < 0
      ? [
          { x: other.box.x + other.box.w, y },
          { x: balancer.x, y },
        ]
      : join(other, hub, lower);
  const legs = [toHub, join(hub, master, upper)];
  return master === to ? legs : legs.map((leg) => leg.toReversed()).toReversed();
}

/** An SVG path through the points, with rounded corners. */
export function roundedPath(leg: Leg): string {
  const distance = (a: Point, b: Point) => Math.hypot(b.x - a.x, b.y - a.y);
  const points = leg.filter((point, at) => at === 0 || distance(point, leg[at - 1] ?? point) > 0.5);
  const toward = (from: Point, to: Point) => {
    const share = Math.min(0.5, 12 / distance(from, to));
    return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
  };

  return points
    .map((point, at) => {
      const [before, after] = [points[at - 1], points[at + 1]];
      if (before === undefined) return `M${point.x} ${point.y}`;
      if (after === undefined) return `L${point.x} ${point.y}`;
      return `L${toward(point, before)}Q${point.x} ${point.y} ${toward(point, after)}`;
    })
    .join('');
}

/** The part of a leg up to this fraction of its length. */
export function shorten(leg: Leg, share: number): Leg {
  const lengths = leg
    .slice(1)
    .map(({ x, y }, at) => Math.hypot(x - (leg[at]?.x ?? x), y - (leg[at]?.y ?? y)));
  let left = share * lengths.reduce((sum, length) => sum + length, 0);
  for (const [at, length] of lengths.entries()) {
    const [from, to] = [leg[at], leg[at + 1]];
    if (from !== undefined && to !== undefined && left <= length && length > 0) {
      const part = left / length;
      return [
        ...leg.slice(0, at + 1),
        { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part },
      ];
    }

    left -= length;
  }

  return leg;
}

/** The length of line that must stay visible at each end of a label, in pixels. */
const visibleEnd = 18;

/**
 * The center of a label that is `width` wide. It goes on the longest horizontal segment, or above
 * or next to it if it would hide that segment.
 */
export function labelPlace(
  legs: readonly Leg[],
  width: number,
  mapWidth: number,
): Point | undefined {
  const stretches = legs.flatMap((leg) =>
    leg.slice(1).flatMap((to, at) => {
      const from = leg[at];
      return from?.y === to.y
        ? [{ x: (from.x + to.x) / 2, y: to.y, length: Math.abs(to.x - from.x) }]
        : [];
    }),
  );
  // Ignore the short segment beside a tile, which is inside its machine.
  const outside = stretches.filter(({ length }) => length > 20);
  const stretch = outside.sort((a, b) => b.length - a.length)[0] ?? stretches.at(-1);
  if (stretch === undefined) return undefined;

  const { x, y, length } = stretch;
  const isTight = length < width + 2 * visibleEnd;
  // Put the label above an arrow between two control plane nodes. Beside it, the label would appear
  // to belong to a third.
  if (isTight && y < 0 && y > -20) return { x, y: y - 14 };

  const aside = isTight ? (length + width) / 2 + 10 : 0;
  const wanted = x < mapWidth / 2 ? x + aside : x - aside;
  return { x: Math.min(mapWidth - width / 2, Math.max(width / 2, wanted)), y };
}
