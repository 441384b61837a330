// Tests which inputs one Undo takes back together.
import { expect, it } from 'vitest';
import { markAutomatic } from './automatic-line.ts';
import type { Command } from './command.ts';
import { startsUndoStep } from './undo-step.ts';

const run = (line: string): Command => ({ do: 'run', machine: 'laptop', line });
const visitors = { do: 'traffic', name: 'a', target: 'a.default', ratePerSecond: 5 } as const;

it("takes an Apply with its add-ons and its visitors, but not with the user's own", () => {
  const commands = [
    run('kubectl apply -f a.yaml'),
    run(markAutomatic('kubectl apply -f add-ons.yaml')),
    { ...visitors, isAutomatic: true } as const,
    { ...visitors, ratePerSecond: 0 },
  ];
  const inputs = commands.map((command, at) => ({ atMs: at * 1000, command }));

  expect(inputs.map(startsUndoStep)).toEqual([true, false, false, true]);
});
