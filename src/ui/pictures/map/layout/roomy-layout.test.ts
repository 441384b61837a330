// Tests that roomy pods keep their size and their Service's line, whatever a rollout or a lost node adds.
import { expect, it } from 'vitest';
import { createTopology } from '#cluster/presets.ts';
import type { MachineRecord } from '#scene/record/records.ts';
import { rowsOf } from '../content/rows.ts';
import { placeChapters } from '../motion/chapter-places.ts';
import { content, object, ownedBy, pod, service } from '../testing/literals.ts';
import { chooseFit, roomIn } from './fit.ts';
import { bottom, overlap } from './geometry.ts';
import { layoutMap } from './layout.ts';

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
  const fit = chooseFit(hello([], wantedPods), size, { isFreePlay });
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

it("each kubelet gets its chapter's number, and a tile keeps only its latest", () => {
  const kubelets = [1, 2, 3].map((worker) => `part:w${worker}-k8s/kubelet`);
  const controllers = 'part:m1-k8s/kube-controller-manager';
  const chapters = [
    { number: 1, kind: 'controllers', actor: controllers, acting: [controllers] },
    { number: 2, kind: 'kubelet', actor: kubelets[0], acting: kubelets },
    { number: 3, kind: 'eviction', actor: controllers, acting: [controllers] },
  ];

  const placed = placeChapters(layOut(laptop, [1, 2, 3]).layout, chapters);
  expect(placed.map(({ chapter }) => chapter.number)).toEqual([3, 2, 2, 2]);
});
