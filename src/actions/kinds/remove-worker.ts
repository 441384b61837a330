// Permanently removes a worker machine. Its Node remains until it's deleted.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('remove-worker'), machine: field.name });

const texts = defineTexts('input', {
  'remove-worker': 'You removed the worker {{machine, machine}}.',
});

export const removeWorker: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine }) =>
    world.isRemovable(machine) ? undefined : { key: 'not-removable', params: { machine } },
  apply: (world, { machine }) => world.removeMachine(machine),
  faults: ({ machine }) => [{ kind: 'power', machine, isActive: true }],
  describe: ({ machine }) => ({ level: 'bad', sentence: texts['remove-worker']({ machine }) }),
};
