// Tests who gets the spare height, and that roomy pods keep their size and their Service's line, whatever a rollout or a lost node adds.
import { expect, it } from 'vitest';
import { createTopology } from '#cluster/presets.ts';
import type { MachineRecord } from '#scene/record/records.ts';
import { rowsOf } from '../content/rows.ts';
import { content, object, ownedBy, pod, service } from '../testing/literals.ts';
import { chooseFit, roomIn } from './fit.ts';
import { bottom, overlap } from './geometry.ts';
import { layoutMap } from './layout.ts';
import { viewAt } from './scrolling.ts';
import { measure } from './wrap.ts';

const machines = createTopology('ha', {}).machines.map((plan): MachineRecord => ({
  table: 'machine',
  id: `machine:${plan.name}`,
  zone: 'default',
  on: true,
  images: [],
  ...plan,
}));

const laptop = { width: 798, height: 504 };
const large = { width: 1128, height: 934 };

/** A Deployment with one pod for each of these workers' numbers. */
function hello(workers: readonly number[], wantedPods = 3) {
  const fields = { ...ownedBy('Deployment', 'hello'), labels: { app: 'hello' } };
  const pods = workers.map((worker, at) => pod(`hello-abcd${at}`, `w${worker}-k8s`, fields));
  const names = pods.map(({ name }) => name);
  const objects = [
    object('Deployment', 'hello', { wantedPods }),
    ...service('hello', 'hello', names),
  ];

  return content(machines, rowsOf(pods, objects));
}

function layOut(
  size: typeof laptop,
  workers: readonly number[],
  wantedPods = 3,
  isFreePlay = true,
) {
  const fit = chooseFit(hello([1], wantedPods), size, { isFreePlay });
  const layout = layoutMap(hello(workers, wantedPods), roomIn(size, fit.zoom), fit);
  return { layout, row: layout.rows.at(-1)! };
}

it.each([laptop, large])('$width x $height: a surge and replacements resize nothing', (size) => {
  const { row: settled } = layOut(size, [1, 2, 3]);
  const { w, h } = settled.marks[0]!;

  for (const workers of [[1], [1, 2, 3, 2], [1, 2, 3, 1, 2, 3]]) {
    const { layout, row } = layOut(size, workers);
    expect(row.marks).toMatchObject(workers.map(() => ({ form: 'roomy', w, h })));
    expect([row.h, row.lines[0]?.y]).toEqual([settled.h, settled.lines[0]?.y]);
    expect(bottom(row)).toBeLessThanOrEqual(bottom(layout.window));

    const line = { x: 0, y: row.lines[0]!.y - 2, w: layout.width, h: 4 };
    for (const mark of row.marks)
      expect([line, ...row.marks].filter((each) => overlap(each, mark) > 0)).toEqual([mark]);
  }
});

it('more pods on a node than it has places for all become plain, and the row keeps its height', () => {
  const { row } = layOut(laptop, [1, 2, 2, 2, 3]);
  expect(new Set(row.marks.map(({ form }) => form))).toEqual(new Set(['named']));
  expect(row.h).toBe(layOut(laptop, [1, 2, 3]).row.h);
});

it('many replicas, a phone and a lesson have plain pods', () => {
  const phone = { width: 380, height: 420 };
  for (const { row } of [layOut(laptop, [1], 12), layOut(phone, [1]), layOut(large, [1], 3, false)])
    expect(row.marks[0]?.form).toBe('named');
});

it('spare height goes to the gaps, the tray, the pods, wider gaps and taller pods, in that order', () => {
  const stages = [370, 420, 450, 504, 650, 750].map((height) => {
    const { gap, hasTray = false, roomyHeight } = layOut({ ...laptop, height }, [1]).layout.fit;
    return [gap, hasTray, roomyHeight];
  });

  expect(stages).toEqual([
    [undefined, false, undefined],
    [24, false, undefined],
    [24, true, undefined],
    [24, true, 44],
    [38, true, 64],
    [50, true, 96],
  ]);
});

it('the gaps and the tray stay while a story plays, and the pods give way', () => {
  const tall = { ...laptop, height: 680 };
  const settled = chooseFit(hello([1]), tall, { isFreePlay: true });
  const larger = hello([1], 6);
  const options = { isFreePlay: true, current: settled, settled };

  expect(chooseFit(larger, tall, options).gap).toBeLessThan(settled.gap!);
  expect(chooseFit(larger, tall, { ...options, isPlaying: true }).gap).toBe(settled.gap);
});

it.each([3, 5, 400])(
  '%i waiting pods are named or counted, oldest first, between the edges',
  (count) => {
    const pods = Array.from({ length: count }, (_, at) =>
      pod(`cache-${at}`, '', ownedBy('StatefulSet', 'cache')),
    );
    const drawn = content(machines, rowsOf(pods, [object('StatefulSet', 'cache')]), {
      waitingPods: pods,
    });
    const { tray, edges } = layoutMap(drawn, roomIn(laptop, 1), chooseFit(drawn, laptop));
    const marks = tray?.marks ?? [];
    const crossings = edges
      .filter(({ to }) => to.id === 'hub')
      .flatMap(({ from, line }) => (from.box ? line[0]!.x : []));

    expect(marks.flatMap((mark) => mark.pods)).toEqual(pods);
    expect(marks[0]?.name).toBe('cache-0');
    expect(marks.at(-1)?.name).toBe(
      count > 5 ? `+${count - marks.length + 1}` : `cache-${count - 1}`,
    );
    expect(marks.filter(({ x, w }) => crossings.some((each) => each > x && each < x + w))).toEqual(
      [],
    );
  },
);

it.each([laptop, large])('$width x $height: no waiting pod has less room than its name', (size) => {
  const pods = [
    pod('cache-0', '', ownedBy('StatefulSet', 'cache')),
    ...['frontend-llcgf', 'frontend-g6dpj', 'frontend-qdwpz', 'api-sp4hl', 'api-sc6d5'].map(
      (name) => pod(name, '', ownedBy('Deployment', name.slice(0, -6))),
    ),
  ];
  const drawn = content(machines, rowsOf(pods, []), { waitingPods: pods });
  const fit = chooseFit(drawn, { ...size, height: 934 });
  const { marks = [] } =
    layoutMap(drawn, { ...roomIn(size, fit.zoom), height: 934 }, fit).tray ?? {};

  expect(marks.flatMap((mark) => mark.pods)).toEqual(pods);
  expect(marks[0]?.name).toBe('cache-0');
  for (const { name, w } of marks) {
    expect(name).toMatch(/^(…|\+|\w+-)/);
    expect(w, name).toBeGreaterThanOrEqual(measure(name, true) + 12);
  }
});

it("without the height for a tray, only kubectl's edge meets the load balancer's side", () => {
  const { fit, edges, tiles } = layOut({ ...laptop, height: 420 }, [1]).layout;
  const hub = tiles.find(({ id }) => id === 'hub')!;
  const atSide = edges.filter(({ line }) =>
    line.some(({ x, y }) => x === hub.x && y > hub.y && y < bottom(hub)),
  );

  expect(fit.hasTray).toBeUndefined();
  expect(atSide.map(({ from }) => from.machine)).toEqual(['laptop']);
});

const sidewaysPhone = { width: 446, height: 306 };

it("keeps the lane for a first app's arrows on a sideways phone, and gives it up for more rows", () => {
  const first = hello([1, 2, 3]);
  const more = { ...first, rows: [...first.rows, ...rowsOf([pod('debug', 'w1-k8s')], [])] };
  const current = chooseFit(more, sidewaysPhone, { isFreePlay: true });

  expect(chooseFit(first, sidewaysPhone, { isFreePlay: true }).omits).toBeUndefined();
  expect(current.omits).toBe('lane');
  // A step may show a moment with fewer rows, which mustn't move the machines.
  expect(chooseFit(first, sidewaysPhone, { isFreePlay: true, current }).omits).toBe('lane');
});

it('cuts a row rather than show only its heading', () => {
  const { layout, row } = layOut(sidewaysPhone, [1, 1, 2, 2, 3], 5);
  const window = { ...layout.window, h: row.h + 4 };

  expect(bottom(row)).toBeGreaterThan(bottom(window));
  expect(viewAt({ ...layout, window }, 0)).toMatchObject({ height: window.h, below: [row] });
});
