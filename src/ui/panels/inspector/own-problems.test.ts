import { expect, test } from 'vitest';
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { ownProblems } from './own-problems.ts';

const web = 'Deployment/default/web';
const all = ['Node//w1', 'Node//w2', web];
const problemOf = (object: string, ...affects: readonly string[]) =>
  ({ object, affects }) as Problem;
const problems = [
  problemOf('Node//w1', web),
  problemOf('Node//w2', web),
  problemOf('Node//w3'),
  problemOf(web),
];

test.each([
  ["a pod doesn't show another node's problem", { table: 'pod', node: 'w1' }, ['Node//w1', web]],
  ['a Pending pod shows every node that affects it', { table: 'pod', node: '' }, all],
  ['a workload shows every node that affects it', { table: 'object' }, all],
])('%s', (_, record, shown) => {
  expect(ownProblems(problems, record as SceneRecord, web).map(({ object }) => object)).toEqual(
    shown,
  );
});
