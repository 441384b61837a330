import { describe, expect, test } from 'vitest';
import type { MachineRecord } from '#scene/records.ts';
import { endOf, routeOf } from './arrows.ts';
import { designed, fittingZoom, layoutMachines, partRect, parts, type Rect } from './layout.ts';
import { shortPod } from '#scene/story/names.ts';
import { gridFor, slotAt, slotRect } from './pod-grid.ts';
import { along, cutLines, packetLegs, wiresOf } from './routes.ts';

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

  test('in a window of 1440x900 the cluster has its full size, and workers stand below masters', () => {
    const room = { width: 1020, height: 640 };
    expect(fittingZoom(room)).toBe(1);

    const { boxes } = layoutMachines(machines(3, 3), room);
    expect(boxes.get('m2')).toMatchObject({ face: 'quad', x: boxes.get('w2')?.x, y: 0 });
    expect(boxes.get('w2')?.w).toBeGreaterThan(300);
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

  test('parts of a master overlap neither each other nor its pods', () => {
    for (const [masters, members] of [[1], [3], [7], [3, 3]] as const) {
      const layout = layoutMachines(machines(masters, 3, members), designed, {
        hasMasterPods: true,
      });
      const box = layout.boxes.get('m1');
      if (box?.podArea === undefined) throw new Error('no master');

      const pods = { ...box.podArea, x: box.podArea.x - box.x, y: box.podArea.y - box.y };
      const rects = parts.flatMap((part) => partRect(box, part, members !== undefined) ?? []);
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
  test('every node hangs on the network', () => {
    for (const layout of [layoutMachines(machines(1, 3)), ha, layoutMachines(machines(1, 20))]) {
      const ends = new Set(wiresOf(layout).map((line) => line.to));
      for (const box of layout.boxes.values())
        if (box.role === 'worker') expect(ends).toContain(box.name);
    }
  });
  test.each([
    ['part:m1/etcd', 'part:m3/etcd'],
    ['part:m1/kube-scheduler', 'part:m3/kube-apiserver'],
    ['part:m3/kube-apiserver', 'part:w1/kubelet'],
    ['machine:laptop', 'part:m3/kube-apiserver'],
  ])('an arrow from %s to %s crosses no other machine', (...elementIds) => {
    const [from, to] = elementIds.map((elementId) => endOf(ha, elementId, () => undefined));
    if (from === undefined || to === undefined) throw new Error('an end is not drawn');

    const spots = routeOf(ha, from, to).flatMap((leg) =>
      Array.from({ length: 101 }, (_, at) => ({ ...along(leg, at / 100), w: 0, h: 0 })),
    );
    const crossed = [...ha.boxes.values()].filter(
      (box) => box !== from.box && box !== to.box && spots.some((spot) => !apart(spot, box)),
    );
    expect(crossed.map(({ name }) => name)).toEqual([]);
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
    expect(gridFor({ ...area, hasAddresses: true }, 6).mode).toBe('tile');
    expect([3, 6, 11, 60, 280, 500, 5000].map((count) => gridFor(area, count).mode)).toEqual([
      'low',
      'low',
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
