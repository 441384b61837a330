// Tests that a standby world is only used for its own cluster, and gives the same history as a new one.
import { expect, it } from 'vitest';
import type { Run } from '#actions/run.ts';
import { LiveRun } from './live-run.ts';
import { openCluster } from './open-cluster.ts';
import { newRun } from './opening.ts';
import { Standby } from './standby.ts';

const empty = newRun('default');
const command = { do: 'run', machine: 'laptop', line: 'kubectl run web --image=nginx' } as const;
const withInputAt = (atMs: number): Run => ({ ...empty, inputs: [{ atMs, command }] });

it('continues as a replay would, and is refused for any other cluster or past', () => {
  const standby = new Standby(openCluster, empty, 35_000);
  expect(standby.worldFor(empty, 40_000), 'before any work').toBeUndefined();
  while (standby.hasWork) standby.work(() => false);

  expect(standby.worldFor(newRun('default', 2), 40_000)).toBeUndefined();
  expect(standby.worldFor(newRun('ha'), 40_000)).toBeUndefined();
  expect(standby.worldFor(empty, 34_000)).toBeUndefined();
  expect(standby.worldFor(withInputAt(34_000), 40_000)).toBeUndefined();

  const run = withInputAt(36_000);
  const worlds = [standby.worldFor(run, 40_000), new LiveRun(openCluster, run)];
  for (const world of worlds) world?.advance(40_000);

  const [adopted, replayed] = worlds.map((world) => world?.scene.store.shownRecords());
  expect(adopted).toEqual(replayed);
});
