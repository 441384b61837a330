// Makes every write under a folder fail (default: the whole disk), until the action is repeated
// with `full: false`.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { etcdDataFolder } from '../etcd-member.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({
  do: v.literal('fill-disk'),
  machine: field.name,
  folder: v.optional(field.name),
  full: v.boolean(),
});

const texts = defineTexts('input', {
  'fill-disk': 'You filled the disk that holds {{folder}} on {{machine, machine}}.',
  'free-disk': 'You freed up space for {{folder}} on {{machine, machine}}.',
});

const labels = defineTexts('disk', {
  fill: "Fill etcd's disk",
  empty: 'Free up disk space',
});

export const fillDisk: ActionKind<typeof schema> = {
  schema,
  apply: (world, { machine, folder = '/', full }) => world.machine(machine).fillDisk(folder, full),
  faults: ({ machine, folder = '/', full }) => [
    { kind: 'full-disk', machine, name: folder, isActive: full },
  ],
  undo: (action) => ({ ...action, full: false }),
  describe: ({ machine, folder = '/', full }) => ({
    level: full ? 'bad' : 'good',
    sentence: (full ? texts['fill-disk'] : texts['free-disk'])({ machine, folder }),
  }),
  menu({ machine, etcd }) {
    if (etcd === undefined) return [];

    const fill = { do: 'fill-disk', machine, folder: etcdDataFolder, full: true } as const;
    return [
      { submenu: 'disk', label: labels.fill(), actions: [fill] },
      {
        submenu: 'disk',
        label: labels.empty(),
        isRepair: true,
        actions: [{ ...fill, full: false }],
      },
    ];
  },
};
