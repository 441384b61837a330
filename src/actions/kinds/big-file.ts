// Creates or removes a file so large that the kubelet reports DiskPressure. Unlike `fill-disk`, it
// leaves space for writes.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requirePower } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({
  do: v.literal('big-file'),
  machine: field.name,
  exists: v.boolean(),
});

const texts = defineTexts('input', {
  'big-file': 'You nearly filled the disk on {{machine, machine}} with a 50 GB file.',
  'no-big-file': 'You deleted the big file on {{machine, machine}}.',
});

const labels = defineTexts('disk', {
  'big-file': 'Nearly fill it with a big file',
  'no-big-file': 'Delete the big file',
});

const path = '/big';
const lineFor = (exists: boolean): string =>
  exists ? `fallocate -l 50G ${path}` : `rm -f ${path}`;

export const bigFile: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine }) => requirePower(world, machine),
  apply(world, { machine, exists }) {
    world.spawn(machine, { program: 'sh', args: ['-c', lineFor(exists)], privileged: true });
  },
  faults: ({ machine, exists }) => [{ kind: 'big-file', machine, name: path, isActive: exists }],
  undo: (action) => ({ ...action, exists: false }),
  describe: ({ machine, exists }) => ({
    level: exists ? 'bad' : 'good',
    sentence: (exists ? texts['big-file'] : texts['no-big-file'])({ machine }),
  }),
  menu: ({ machine, on }) =>
    (on ? [true, false] : []).map((exists) => ({
      submenu: 'disk',
      label: exists ? labels['big-file']() : labels['no-big-file'](),
      isRepair: !exists,
      shellLine: `ssh ${machine} ${lineFor(exists)}`,
      actions: [{ do: 'big-file', machine, exists }],
    })),
};
