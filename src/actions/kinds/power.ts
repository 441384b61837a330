// Turns a machine off or on. Powering off kills all its processes and loses unsynced writes.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('power'), machine: field.name, on: v.boolean() });

const texts = defineTexts('input', {
  'power-on': 'You powered on {{machine, machine, and}}.',
  'power-off': 'You powered off {{machine, machine, and}}.',
});

export const power: ActionKind<typeof schema> = {
  schema,
  validate(world, { machine, on }) {
    const target = world.machine(machine);
    if (target.on !== on || target.isRebooting) return undefined;
    return { key: on ? 'on-already' : 'off-already', params: { machine } };
  },
  apply: (world, { machine, on }) =>
    on ? world.machine(machine).powerOn() : world.machine(machine).powerOff(),
  faults: ({ machine, on }) => [{ kind: 'power', machine, isActive: !on }],
  undo: (action) => ({ ...action, on: true }),
  describe: ({ machine, on }) => ({
    level: on ? 'good' : 'bad',
    sentence: (on ? texts['power-on'] : texts['power-off'])({ machine }),
  }),
};
