// Adds a worker machine. It boots and registers its node, except on bare machines, where a user
// runs `kubeadm join`.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({
  do: v.literal('add-worker'),
  name: v.exactOptional(field.worker.name),
  cores: v.exactOptional(field.worker.cores),
  memoryBytes: v.exactOptional(field.worker.memoryBytes),
});

const texts = defineTexts('input', {
  'add-worker': 'You added the worker {{machine, machine}}.',
});

const labels = defineTexts('machine', {
  'add-worker': 'Add a worker',
});

export const addWorker: ActionKind<typeof schema> = {
  schema,
  validate(world, { name }) {
    if (world.spareName === undefined) return { key: 'no-spare', params: {} };

    const twin = world.machines.find((each) => each.name === name);
    return twin === undefined ? undefined : { key: 'name-taken', params: { machine: twin.name } };
  },
  apply: (world, { do: _, ...wanted }) => world.addSpare(wanted).powerOn(),
  describe: ({ name }, world) => ({
    // Like a repair, it adds capacity and gets a story.
    level: 'good',
    sentence: texts['add-worker']({ machine: name ?? world?.spareName ?? '' }),
  }),
  menu: () => [{ label: labels['add-worker'](), isRepair: true, actions: [{ do: 'add-worker' }] }],
};
