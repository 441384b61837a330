// The lines in the picture: connections between machines, and the line marking a cut.
import { center, type Layout, type MachineBox, type Rect } from './layout.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Line {
  readonly from: string;
  readonly to: string;
  /** SVG path data. */
  readonly path: string;
  /** The path that a dot follows along this connection. */
  readonly points: readonly Point[];
  /** Drawn only while it has a fault or is hovered, to reduce clutter. */
  readonly isQuiet?: boolean;
}

const rowsOf = (layout: Layout, row: number) =>
  [...layout.boxes.values()].filter((box) => box.row === row).sort((a, b) => a.x - b.x);
export const toPath = (points: readonly Point[]) =>
  points.map(({ x, y }, at) => `${at === 0 ? 'M' : 'L'}${x} ${y}`).join('');
const straight = (from: string, to: string, ...points: readonly Point[]): Line => ({
  from,
  to,
  points,
  path: toPath(points),
});

/**
 * Every drawn connection, listed once: from the control plane to each node, between control plane
 * nodes, and to external machines.
 */
export function wiresOf(layout: Layout): readonly Line[] {
  const masters = rowsOf(layout, 0);
  // Cells don't have individual connections. A single one leads to the middle of their grid.
  const hasCells = layout.cells.length > 0;
  const workers = rowsOf(layout, 1).filter((_, at, row) => !hasCells || at === row.length >> 1);
  const side = rowsOf(layout, -1);
  const balancer = side.find((box) => box.role === 'load-balancer');
  const lines: Line[] = [];
  const [first] = masters;
  if (first === undefined) return lines;
  if (layout.isPhone) return phoneWires(layout, first);
  if (balancer === undefined) for (const worker of workers) lines.push(curve(first, worker));
  else
    for (const box of [...masters, ...workers].filter(({ role }) => role !== 'etcd'))
      lines.push(curve(balancer, box));
  for (const row of [masters, workers])
    row.forEach((box, at) => {
      const before = row[at - 1];
      const { y } = center(box);
      if (before === undefined) return;

      const line = straight(before.name, box.name, { x: before.x + before.w, y }, { x: box.x, y });
      lines.push({ ...line, isQuiet: before.role !== 'etcd' && box.role !== 'etcd' });
    });
  // Lower rows connect to the row above.
  for (let row = 2; !hasCells && rowsOf(layout, row).length > 0; row += 1)
    for (const box of rowsOf(layout, row))
      lines.push(
        straight(
          first.name,
          box.name,
          { x: center(box).x, y: box.y - 10 },
          { x: center(box).x, y: box.y },
        ),
      );
  const lastRow = Math.max(...[...layout.boxes.values()].map(({ row }) => row));
  const lowest = hasCells ? workers : rowsOf(layout, lastRow);
  for (const box of side.filter((each) => each !== balancer)) {
    // Visitors and images reach the workers directly, never through the control plane.
    if (box.role !== 'client') {
      const isQuiet = box.role === 'registry';
      if (!hasCells) for (const worker of lowest) lines.push({ ...curve(box, worker), isQuiet });
    } else if (balancer !== undefined)
      lines.push(straight(balancer.name, box.name, center(balancer), center(box)));
    else lines.push(curve(first, box));
  }

  return lines;
}

/**
 * On a phone each row connects to a rail at its edge of the lane. A trunk joins them, which leaves
 * the lane free for a pill and pods.
 */
function phoneWires({ boxes, gap, etcd }: Layout, { name }: MachineBox): readonly Line[] {
  const hub = etcd.members > 1 ? 'load-balancer' : name;
  const middle = center(gap);
  const branches = [...boxes.values()].map((box) => {
    if (box.row < 0) return straight(hub, box.name, middle, { x: box.x, y: middle.y });

    const socket = socketOf(box, middle.y);
    const y = socket.y + (box.row === 0 ? 5 : -5);
    return straight(hub, box.name, { x: middle.x, y }, { x: socket.x, y }, socket);
  });

  return [
    straight('', '', { x: middle.x, y: gap.y + 5 }, { x: middle.x, y: gap.y + gap.h - 5 }),
    ...branches,
  ];
}

/** The midpoint of the machine's edge that faces the height `y`. */
const socketOf = (box: Rect, y: number): Point => ({
  x: center(box).x,
  y: box.y > y ? box.y : box.y + box.h,
});

/** A line from one machine to another along the height `y`. */
function elbow(from: MachineBox, to: MachineBox, y: number): Line {
  const [a, b] = [socketOf(from, y), socketOf(to, y)];
  return straight(from.name, to.name, a, { x: a.x, y }, { x: b.x, y }, b);
}

/** A packet's path through these machines: one leg from edge to edge for each change of machine. */
export function packetLegs({ boxes, gap }: Layout, machines: readonly string[]): readonly Line[] {
  const stops = machines.flatMap((name) => boxes.get(name) ?? []);
  return stops.flatMap((to, at) => {
    const from = stops[at - 1] ?? to;
    return from === to ? [] : elbow(from, to, gap.y + 18);
  });
}

function curve(from: MachineBox, to: MachineBox): Line {
  const [a, b] = [socketOf(from, to.y + 1), socketOf(to, from.y)];
  const high = b.y - a.y;
  const [c, d] = [
    { x: a.x, y: a.y + high * 0.6 },
    { x: b.x, y: a.y + high * 0.38 },
  ];
  const points = Array.from({ length: 13 }, (_, at) => {
    const t = at / 12;
    const s = 1 - t;
    const mix = (one: number, two: number, three: number, four: number) =>
      s * s * s * one + 3 * s * s * t * two + 3 * s * t * t * three + t * t * t * four;

    return { x: mix(a.x, c.x, d.x, b.x), y: mix(a.y, c.y, d.y, b.y) };
  });

  return {
    from: from.name,
    to: to.name,
    points,
    path: `M${a.x} ${a.y}C${c.x} ${c.y} ${d.x} ${d.y} ${b.x} ${b.y}`,
  };
}

/** The dividing line of a partition, with one segment wherever neighbors are on different sides. */
export function cutLines(
  layout: Layout,
  side: readonly string[],
): readonly (readonly [Point, Point])[] {
  const isIn = (box: MachineBox) => side.includes(box.name);
  const lines: (readonly [Point, Point])[] = [];
  const last = Math.max(...[...layout.boxes.values()].map((box) => box.row), 0);
  for (let row = 0; row <= last; row += 1) {
    const boxes = rowsOf(layout, row);
    const rowAbove = rowsOf(layout, row - 1);
    boxes.forEach((box, at) => {
      const before = boxes[at - 1];
      if (before !== undefined && isIn(before) !== isIn(box)) {
        const x = (before.x + before.w + box.x) / 2;
        lines.push([
          { x, y: box.y - 4 },
          { x, y: box.y + box.h + 4 },
        ]);
      }

      const above = rowAbove
        .filter((other) => row > 0 && other.row >= 0)
        .sort(
          (one, two) =>
            Math.abs(center(one).x - center(box).x) - Math.abs(center(two).x - center(box).x),
        )[0];
      if (above === undefined || isIn(above) === isIn(box)) return;

      const { x, w } = isIn(above) ? above : box;
      const y = isIn(above) ? above.y + above.h + 4 : box.y - 4;
      if (lines.some(([start]) => start.x === x - 4 && start.y === y)) return;
      lines.push([
        { x: x - 4, y },
        { x: x + w + 4, y },
      ]);
    });
  }

  return lines;
}

/** The point at the fraction `part` (0 to 1) of a path's length. */
export function along(points: readonly Point[], part: number): Point {
  const first = points[0] ?? { x: 0, y: 0 };
  const lengths = points.map((point, at) =>
    Math.hypot(point.x - (points[at - 1] ?? point).x, point.y - (points[at - 1] ?? point).y),
  );
  let left = part * lengths.reduce((sum, length) => sum + length, 0);
  for (let at = 1; at < points.length; at += 1) {
    const length = lengths[at] ?? 0;
    const [from, to] = [points[at - 1] ?? first, points[at] ?? first];
    if (left <= length)
      return {
        x: from.x + ((to.x - from.x) * left) / (length || 1),
        y: from.y + ((to.y - from.y) * left) / (length || 1),
      };
    left -= length;
  }

  return points.at(-1) ?? first;
}
