// Adds a worker machine. It boots and registers its node, unless the cluster is of bare machines,
// where a person runs `kubeadm join`.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';

const schema = v.strictObject({
  do: v.literal('add-worker'),
  name: v.exactOptional(field.worker.name),
  cores: v.exactOptional(field.worker.cores),
  memoryBytes: v.exactOptional(field.worker.memoryBytes),
});

const texts = {
  'input.add-worker': {
    en: 'You added the worker {{machine}}.',
    ko: '워커 {{machine, 을}} 추가했어요.',
  },
  'machine.add-worker': { en: 'Add a worker', ko: '워커 추가하기' },
};

export const addWorker: ActionKind<typeof schema, typeof texts> = {
  schema,
  texts,
  validate(world, { name }) {
    if (world.spareName === undefined) return { key: 'no-spare', params: {} };
    const twin = world.machines.find((each) => each.name === name);
    return twin === undefined ? undefined : { key: 'name-taken', params: { machine: twin.name } };
  },
  apply: (world, { do: _, ...wanted }) => world.addSpare(wanted).powerOn(),
  describe: ({ name }, world) => ({
    level: 'info',
    key: 'input.add-worker',
    params: { machine: name ?? world.spareName ?? '' },
  }),
  menu: () => [{ label: 'machine.add-worker', isRepair: true, actions: [{ do: 'add-worker' }] }],
};
