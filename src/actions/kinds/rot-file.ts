// Flips one bit of a file.
import * as v from 'valibot';
import type { ActionKind, ActionOf } from '../action-kind.ts';
import { etcdDataFolder, restartEtcd } from '../etcd-member.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';
import type { kill } from './kill.ts';

const schema = v.strictObject({
  do: v.literal('rot-file'),
  machine: field.name,
  /** For a folder, its last file is used. */
  path: v.pipe(v.string(), v.maxLength(4096)),
  /** For a log, the zero-based index of the record to corrupt. The default, -1, is the last one. */
  record: v.optional(v.pipe(v.number(), v.safeInteger())),
});

const texts = defineTexts('input', {
  'rot-file': 'You flipped one bit of {{path}} on {{machine, machine}}.',
});

const labels = defineTexts('disk', {
  rot: "Flip a bit in etcd's log",
});

export const rotFile: ActionKind<typeof schema, ActionOf<typeof kill>> = {
  schema,
  validate(world, { machine, path }) {
    const disk = world.machine(machine);
    const exists = disk.readFile(path) !== undefined || disk.listFiles(path).length > 0;
    return exists ? undefined : { key: 'no-file', params: { path, machine } };
  },
  apply(world, { machine, path, record }) {
    const disk = world.machine(machine);
    const file = disk.readFile(path) === undefined ? disk.listFiles(path).at(-1) : path;
    disk.rotFile(file ?? path, record);
  },
  faults: ({ machine }) => [{ kind: 'damaged-data', machine, isActive: true }],
  describe: ({ machine, path }) => ({
    level: 'bad',
    sentence: texts['rot-file']({ machine, path }),
  }),
  menu(target) {
    const { machine, etcd } = target;
    if (etcd === undefined) return [];

    const path = `${etcdDataFolder}/member/wal`;
    return [
      {
        submenu: 'disk',
        label: labels.rot(),
        actions: [{ do: 'rot-file', machine, path, record: 1 }, ...restartEtcd(target)],
      },
    ];
  },
};
