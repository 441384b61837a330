// Every predefined disaster runs as written, and its story is narrated to the end.
import { expect, test } from 'vitest';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { disasters } from './disasters.ts';
import { say } from './testing/words.ts';

const longestMs = 600_000;

test.each(disasters)('$id', ({ title, run, atMs, faults, tells }) => {
  const live = new LiveRun(openCluster, run);
  live.advance(atMs);

  const { scene } = live;
  const roots = faults(scene.store.records()).map((command) => live.perform(command).event);
  const root = roots[tells] as number;
  live.advance(atMs + longestMs, () => scene.story(root)?.isOver === true);
  expect(scene.story(root)).toMatchObject({ root, isOver: true, end: { next: { command: {} } } });
  expect(say('ko', title)).toMatch(/[가-힣]/);
});
