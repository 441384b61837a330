// Each fault that "Break" offers for the reader's own cluster is told to a real conclusion.
import { expect, test } from 'vitest';
import { Workbench } from '#scene/apps/testing/workbench.ts';
import { newRun } from '#session/opening.ts';
import { ownFaults } from './own-faults.ts';

test.each([
  ['ha', 'leader', 'end.member-lost'],
  ['ha', 'cut', 'end.member-cut'],
  ['ha', 'majority', 'end.quorum'],
  ['ha', 'freeze', 'end.lease'],
  ['default', 'master', 'end.masters'],
] as const)('%s: %s', (preset, id, ending) => {
  const bench = new Workbench(newRun(preset));
  const fault = ownFaults([...bench.live.scene.store.records()]).find((each) => each.id === id);
  const root = fault?.commands.map((command) => bench.live.perform(command).event).at(-1);
  expect(bench.story(root ?? 0)?.end?.sentence.key).toContain(ending);
});
