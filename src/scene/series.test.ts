import { expect, it } from 'vitest';
import type { PodRecord } from './records.ts';
import { SceneStore } from './scene-store.ts';
import { computeSeries, diffSeries, findPeriods, type Series } from './series.ts';

type Row = readonly [atMs: number, hash: string, mark: PodRecord['mark'] | 'deleted'];

/** One pod for each ReplicaSet of the Deployment `web`. */
function seriesOf(rows: readonly Row[]): readonly Series[] {
  const store = new SceneStore();
  for (const [atMs, id, mark] of rows) {
    const owned = {
      owner: { kind: 'ReplicaSet', name: `web-${id}` },
      labels: { 'pod-template-hash': id },
    };
    if (mark === 'deleted') store.remove(id, atMs, 0);
    else
      store.put(
        {
          table: 'pod',
          id,
          namespace: 'default',
          node: '',
          restarts: 0,
          mark,
          ...owned,
        } as unknown as PodRecord,
        atMs,
        0,
      );
  }

  return computeSeries(store.history());
}

const rollout: readonly Row[] = [
  [1, 'a', 'pending'],
  [2, 'a', 'ready'],
  [5, 'a', 'deleted'],
  [5, 'b', 'ready'],
];
const outage: readonly Row[] = [...rollout, [7, 'b', 'failing'], [9, 'b', 'deleted']];

it('finds the periods without a ready pod; a swap within one instant is none', () => {
  const [ready] = seriesOf(outage) as [Series];
  expect(ready.id).toBe('readyPods web');
  expect(findPeriods(ready, (value) => value === 0)).toEqual([
    { fromMs: 1, toMs: 2 },
    { fromMs: 7 },
  ]);
});

it.each([
  ['itself', outage, []],
  ['a run without the outage', rollout, ['7 readyPods web', '9 pods web']],
  ['a run without the workload', [], ['1 pods web', '2 readyPods web']],
])('compares a run with %s', (_name, other, expected) => {
  expect(
    diffSeries(seriesOf(outage), seriesOf(other)).map(({ atMs, actual }) => `${atMs} ${actual.id}`),
  ).toEqual(expected);
});
