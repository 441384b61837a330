// Sets how many milliseconds a disk sync takes on a machine.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('fsync'), machine: field.name, ms: field.ms });

const texts = defineTexts('input', {
  'slow-disk': 'A disk sync on {{machine, machine}} now takes {{ms}} ms.',
});

const labels = defineTexts('disk', {
  slow: 'Slow it down (a sync takes 500 ms)',
  fast: 'Restore normal speed',
});

const normalMs = 1;
const harmlessMs = 10;
const choices = [
  { label: labels.slow(), ms: 500 },
  { label: labels.fast(), ms: normalMs },
] as const;

export const fsync: ActionKind<typeof schema> = {
  schema,
  apply: (world, { machine, ms }) => world.machine(machine).setFsync(ms),
  faults: ({ machine, ms }) => [{ kind: 'slow-disk', machine, isActive: ms > harmlessMs }],
  undo: (action) => ({ ...action, ms: normalMs }),
  describe: ({ machine, ms }) => ({
    level: ms > harmlessMs ? 'bad' : 'good',
    sentence: texts['slow-disk']({ machine, ms }),
  }),
  menu: ({ machine }) =>
    choices.map(({ label, ms }) => ({
      submenu: 'disk',
      label,
      isRepair: ms === normalMs,
      actions: [{ do: 'fsync', machine, ms }],
    })),
};
