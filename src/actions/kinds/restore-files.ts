// Restores the files from a copy of a cluster onto a machine.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const count = v.exactOptional(v.pipe(v.number(), v.safeInteger(), v.minValue(0)));
const attributes = v.strictObject({
  mode: count,
  uid: count,
  gid: count,
  medium: v.exactOptional(v.literal('tmpfs')),
  sizeBytes: count,
  isBlockDevice: v.exactOptional(v.literal(true)),
  linkTo: v.exactOptional(field.text),
  allocatedBytes: count,
});
const file = v.strictObject({
  path: v.pipe(field.text, v.startsWith('/')),
  value: v.exactOptional(v.unknown()),
  records: v.exactOptional(v.pipe(v.array(v.unknown()), v.readonly())),
  attributes: v.exactOptional(attributes),
});
const schema = v.strictObject({
  do: v.literal('restore-files'),
  machine: field.name,
  files: v.array(file),
});

const texts = defineTexts('input', {
  'restore-files': 'The copied files were restored to {{machine, machine}}.',
});

export const restoreFiles: ActionKind<typeof schema> = {
  schema,
  apply: (world, { machine, files }) => world.machine(machine).restoreFiles(files),
  describe: ({ machine }) => ({ level: 'info', sentence: texts['restore-files']({ machine }) }),
};
