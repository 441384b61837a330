import { describe, expect, test } from 'vitest';
import type { MachineRecord } from '#scene/records.ts';
import {
  designed,
  fittingZoom,
  layoutMachines,
  partRect,
  parts,
  type Layout,
  type Rect,
} from './layout.ts';
import { shortPod } from '#scene/story/names.ts';
import { gridFor, slotAt, slotRect } from './pod-grid.ts';
import { along, cutLines, letterWay, packetLegs, portOf, wiresOf } from './routes.ts';

const one = (name: string, role: MachineRecord['role'], slot: number): MachineRecord => ({
  table: 'machine',
  id: `machine:${name}`,
  name,
  role,
  address: '',
  zone: '',
  on: true,
  slot,
  images: [],
});
function machines(masters: number, workers: number, members = 0): MachineRecord[] {
  const many = (count: number, letter: string, role: MachineRecord['role']) =>
    Array.from({ length: count }, (_, slot) => one(`${letter}${slot + 1}`, role, slot));
  return [
    one('laptop', 'client', 0),
    one('traffic', 'traffic', 0),
    ...['docker.io', 'quay.io', 'registry.k8s.io'].map((name, slot) => one(name, 'registry', slot)),
    ...(masters > 1 ? [one('lb', 'load-balancer', 0)] : []),
    ...many(masters, 'm', 'master'),
    ...many(members, 'e', 'etcd'),
    ...many(workers, 'w', 'worker'),
  ];
}
const apart = (a: Rect, b: Rect) =>
  a.x + a.w <= b.x + 0.01 ||
  b.x + b.w <= a.x + 0.01 ||
  a.y + a.h <= b.y + 0.01 ||
  b.y + b.h <= a.y + 0.01;
const everybody = { outside: new Set(['traffic', 'docker.io', 'quay.io', 'registry.k8s.io']) };

describe('places of machines', () => {
  const clusters = [
    [1, 3],
    [3, 3],
    [5, 3],
    [7, 3],
    [3, 3, 3],
    [1, 0],
    [1, 20],
    [3, 100],
    [0, 3],
  ] as const;
  const rooms = {
    window: { width: 1016, height: 630 },
    drawer: { width: 1016, height: 460 },
    projector: { width: 856, height: 450 },
    phone: { width: 366, height: 272 },
  };
  for (const [masters, workers, members] of clusters)
    for (const [place, room] of Object.entries(rooms))
      test(`${masters} masters, ${workers} workers${members === undefined ? '' : ', etcd apart'}, ${place}: fits without overlap`, () => {
        const layout = layoutMachines(machines(masters, workers, members), room, everybody);
        const boxes = [...layout.boxes.values()];
        expect(layout.height).toBeLessThanOrEqual(Math.max(room.height, 380) + 0.01);
        for (const [at, box] of boxes.entries()) {
          expect(box.x).toBeGreaterThanOrEqual(-0.01);
          expect(box.x + box.w).toBeLessThanOrEqual(layout.width + 0.01);
          expect(box.y + box.h).toBeLessThanOrEqual(layout.height + 0.01);
          for (const other of boxes.slice(at + 1))
            expect(apart(box, other), `${box.name} and ${other.name}`).toBe(true);
        }
      });

  test('in a window of 1440x900, three workers stand as they were drawn, at their full size', () => {
    const room = { width: 1016, height: 630 };
    expect(fittingZoom(room)).toBe(1);
    for (const masters of [1, 3]) {
      const { boxes, width, height } = layoutMachines(machines(masters, 3), room);
      expect({ width, height: Math.round(height) }).toEqual({
        width: designed.width,
        height: expect.closeTo(designed.height, -1) as number,
      });
      expect(boxes.get('w2')).toMatchObject({ w: 318 });
      expect(boxes.get('m1')).toMatchObject({ w: masters === 1 ? 698 : 318, y: 0 });
    }
  });

  test('a machine stands where it stood when another loses power or a registry takes part', () => {
    const before = layoutMachines(machines(1, 3)).boxes.get('w2');
    const off = machines(1, 3).map((machine) =>
      machine.name === 'w1' ? { ...machine, on: false } : machine,
    );
    expect(layoutMachines(off, designed, everybody).boxes.get('w2')).toEqual(before);
  });

  test('a phone shows three machines of each row, around the most wanted one, and only that worker is wide', () => {
    const { boxes } = layoutMachines(
      machines(5, 20),
      { width: 362, height: 384 },
      { focus: ['w9', 'm5', 'w2'] },
    );
    expect([...boxes.keys()]).toEqual(['m3', 'm4', 'm5', 'w8', 'w9', 'w10']);
    expect([...boxes.values()].filter((box) => box.face === 'node').map((box) => box.name)).toEqual(
      ['w9'],
    );
  });

  for (const isGrown of [false, true])
    test(`parts of a master overlap neither each other nor its pods${isGrown ? ', also when etcd has grown' : ''}`, () => {
      for (const [masters, members] of [[1], [3], [7], [3, 3]] as const) {
        const box = layoutMachines(machines(masters, 3, members)).boxes.get('m1');
        if (box?.podArea === undefined) throw new Error('no master');
        const pods = { ...box.podArea, x: box.podArea.x - box.x, y: box.podArea.y - box.y };
        const rects = parts.flatMap(
          (part) => partRect(box, part, isGrown && masters > 1, members === undefined) ?? [],
        );
        expect(rects.length).toBe(members === undefined ? 4 : 3);
        for (const [at, rect] of rects.entries()) {
          expect(apart(rect, pods)).toBe(true);
          expect(rect.h).toBeGreaterThan(24);
          for (const other of rects.slice(at + 1)) expect(apart(rect, other)).toBe(true);
        }
      }
    });
});

describe('lines', () => {
  const ha = layoutMachines(machines(3, 3));
  const port = (layout: Layout, thing: string) => {
    const found = portOf(layout, thing, () => undefined);
    if (found === undefined) throw new Error(`no port of ${thing}`);
    return found;
  };
  test('every node hangs on the network', () => {
    for (const layout of [layoutMachines(machines(1, 3)), ha, layoutMachines(machines(1, 20))]) {
      const ends = new Set(wiresOf(layout).map((line) => line.to));
      for (const box of layout.boxes.values())
        if (box.role === 'worker') expect(ends).toContain(box.name);
    }
  });
  test('letters between masters travel below their tiles, and cross no machine', () => {
    const way = letterWay(ha, port(ha, 'part:m1/etcd'), port(ha, 'part:m3/etcd'));
    for (const { x, y } of way)
      for (const box of ha.boxes.values())
        expect(apart({ x, y, w: 0, h: 0 }, box), `${x} ${y} in ${box.name}`).toBe(true);
  });
  test('a packet goes from the edge of one machine to the edge of the next', () => {
    const [w1, m3] = [ha.boxes.get('w1'), ha.boxes.get('m3')] as [Rect, Rect];
    const legs = packetLegs(ha, ['w1', 'w1', 'm3', 'm3']);
    expect(legs.map(({ points }) => [points[0]?.y, points.at(-1)?.y])).toEqual([
      [w1.y, m3.y + m3.h],
    ]);
  });
  test('on a phone no wire passes under the pill', () => {
    const layout = layoutMachines(machines(3, 3), { width: 366, height: 384 }, everybody);
    const spots = wiresOf(layout).flatMap(({ points }) =>
      Array.from({ length: 50 }, (_, at) => along(points, at / 50)),
    );
    expect(
      spots.filter((spot) => !apart({ ...spot, w: 0, h: 0 }, layout.boxes.get('traffic') as Rect)),
    ).toEqual([]);
  });
  test('a cut runs between its two sides', () => {
    const [first, ...others] = cutLines(ha, ['m3', 'w3']);
    const [m2, m3] = [ha.boxes.get('m2'), ha.boxes.get('m3')] as [Rect, Rect];
    expect(first?.[0].x).toBeGreaterThan(m2.x + m2.w);
    expect(first?.[0].x).toBeLessThan(m3.x);
    expect(others).toHaveLength(1);
    expect(cutLines(ha, [])).toEqual([]);
  });
});

describe('places of pods', () => {
  test('more pods, smaller marks, and never less than fit', () => {
    const area = { w: 282, h: 184 };
    expect([3, 6, 11, 60, 280, 500, 5000].map((count) => gridFor(area, count).mode)).toEqual([
      'tile',
      'tile',
      'low',
      'mark',
      'dot',
      'dot',
      'field',
    ]);
  });
  test('a slot is found again where it is drawn', () => {
    const grid = gridFor({ w: 282, h: 184 }, 40);
    for (let slot = 0; slot < 40; slot += 1) {
      const rect = slotRect(grid, slot);
      expect(slotAt(grid, rect.x + rect.w / 2, rect.y + rect.h / 2)).toBe(slot);
    }
  });
  test('names lose what all siblings share', () => {
    expect(shortPod('nginx-5c7588df-b228f')).toBe('nginx-b228f');
    expect(shortPod('web-0')).toBe('web-0');
  });
});

test('a thousand workers are cells that fit the room and do not overlap', () => {
  const layout = layoutMachines(machines(1, 1000));
  expect(layout.cells).toHaveLength(1000);
  expect(layout.height).toBeLessThan(designed.height + 1);
  expect(Math.min(...layout.cells.map(({ w, h }) => Math.min(w, h)))).toBeGreaterThan(10);
  const overlaps = (a: Rect, b: Rect) =>
    a !== b && Math.abs(a.x - b.x) < a.w && Math.abs(a.y - b.y) < a.h;
  expect(layout.cells.filter((a) => layout.cells.some((b) => overlaps(a, b)))).toEqual([]);
  expect(wiresOf(layout).length).toBeLessThan(10);
  expect(layoutMachines(machines(1, 60)).cells).toEqual([]);
});
