// Tests that the story of each fault in the Break menu reaches a conclusion.
import { expect, test } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { newRun } from '#session/run/opening.ts';
import { ownFaults } from './own-faults.ts';

test.each([
  ['ha', 'leader', 'raft.wins', 'outage.power'],
  ['ha', 'cut', 'raft.isolated', 'outage.cutOff'],
  ['ha', 'majority', 'faults.quorumLost', 'etcd-without-majority'],
  ['ha', 'freeze', 'failover.acquires', 'outage.frozen'],
  ['default', 'master', 'faults.onlyMemberLost', 'etcd-without-majority'],
] as const)('%s: %s', (preset, id, step, problem) => {
  const bench = new Workbench(newRun(preset));
  const fault = ownFaults([...bench.live.scene.store.records()]).find((each) => each.id === id);
  const root = fault?.commands.map((command) => bench.live.perform(command).event).at(-1);
  const story = bench.story(root ?? 0);
  expect(story?.steps.map(({ sentence }) => sentence.key)).toContain(`explain.${step}`);
  expect(story?.end?.summary?.problems[0]?.key).toContain(problem);
  expect(story?.end?.next).toBeDefined();
});
