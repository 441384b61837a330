// Deletes a folder on a machine (default: the whole disk).
import * as v from 'valibot';
import type { ActionKind, ActionOf } from '../action-kind.ts';
import { etcdDataFolder, restartEtcd } from '../etcd-member.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';
import type { kill } from './kill.ts';

const schema = v.strictObject({
  do: v.literal('wipe-disk'),
  machine: field.name,
  folder: v.optional(field.name),
});

const texts = defineTexts('input', {
  'wipe-disk': 'You deleted {{folder}} on {{machine, machine}}.',
});

const labels = defineTexts('disk', {
  loseEtcd: "Delete etcd's data",
});

export const wipeDisk: ActionKind<typeof schema, ActionOf<typeof kill>> = {
  schema,
  apply: (world, { machine, folder }) => world.machine(machine).wipeDisk(folder),
  faults: ({ machine }) => [{ kind: 'damaged-data', machine, isActive: true }],
  describe: ({ machine, folder = '/' }) => ({
    level: 'bad',
    sentence: texts['wipe-disk']({ machine, folder }),
  }),
  menu(target) {
    const { machine, etcd } = target;
    if (etcd === undefined) return [];
    return [
      {
        submenu: 'disk',
        label: labels.loseEtcd(),
        shellLine: `ssh ${machine} rm -rf ${etcdDataFolder}`,
        actions: [{ do: 'wipe-disk', machine, folder: etcdDataFolder }, ...restartEtcd(target)],
      },
    ];
  },
};
