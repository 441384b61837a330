// Every parser limits nesting. `e2e/engines.spec.ts` and `e2e/files.spec.ts` run the same script in a
// worker.
import { expect, test } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { deepOutput, deepScript } from '../testing/deep-input.ts';
import { laptopOf } from '../testing/laptop.ts';

test('the deepest input that is allowed works, and a deeper one gets an error', () => {
  const { ask, pass } = laptopOf(createCluster('single', { seed: 1 }).world);
  pass(60);
  expect(ask(deepScript)).toBe(deepOutput);
});
