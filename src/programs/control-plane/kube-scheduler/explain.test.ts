import { expect, test } from 'vitest';
import { explainFilters, explainScores } from './explain.ts';
import { NodeInfo } from './node-info.ts';

const nodes = Array.from(
  { length: 500 },
  (_, at) =>
    new NodeInfo({ apiVersion: 'v1', kind: 'Node', metadata: { name: `w${at}` }, spec: {} }),
);

test('of many scored nodes it keeps the chosen one, a tie and the runner-up', () => {
  const sums = nodes.map((_, at) => at % 100);
  const totals = { w299: 99, w99: 99, w98: 98 };
  expect(
    explainScores({ nodes, sums, scores: new Map([['Fit', sums]]), best: [] }, 'w299'),
  ).toEqual({ totals, scores: { Fit: totals } });
});

test('a pod that is pinned to one node counts all other nodes, and lists a few', () => {
  const preFilterRefusal = { plugin: 'NodeAffinity', reasons: [], unresolvable: true };
  const { filters, ...counts } = explainFilters(
    { feasible: nodes.slice(0, 1), refused: new Map(), preFilterRefusal, filters: [], looked: 1 },
    nodes,
  );
  expect(counts).toEqual({ feasibleCount: 1, refusedCount: 499 });
  expect(Object.keys(filters)).toEqual(nodes.slice(1, 25).map(({ name }) => name));
});
