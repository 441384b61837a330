// A test's project is determined by its imports.
import { expect, it } from 'vitest';
import { findTests, needsOf } from './sort-tests.ts';

it.each([
  ['src/raft/raft-script.test.ts', 'nothing'],
  // It imports the session protocol's types, which transitively depend on the cluster.
  ['src/ui/store/mirror/scene-store.test.ts', 'nothing'],
  ['test/cluster/boot.test.ts', 'cluster'],
  ['src/scene/tell/story/truth.test.ts', 'cluster'],
  ['test/seeds.test.ts', 'child-process'],
])('%s needs: %s', (file, needs) => {
  expect(findTests()).toContain(file);
  expect(needsOf(file)).toBe(needs);
});
