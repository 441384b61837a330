// Stops a process like SIGSTOP: its connections stay open, but it doesn't respond.
import * as v from 'valibot';
import type { ActionKind, ActionOf } from '../action-kind.ts';
import { processState, requireProcess } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';
import type { thaw } from './thaw.ts';

const schema = v.strictObject({
  do: v.literal('freeze'),
  machine: field.name,
  process: field.name,
});

const texts = defineTexts('input', {
  freeze: 'You froze {{process}} on {{machine, machine}}.',
});

export const freeze: ActionKind<typeof schema, ActionOf<typeof thaw>> = {
  schema,
  validate(world, { machine, process }) {
    if (processState(world, machine, process) === 'frozen')
      return { key: 'frozen-already', params: { process } };
    return requireProcess(world, machine, process);
  },
  apply: (world, { machine, process }) => world.machine(machine).freeze(process),
  faults: ({ machine, process }) => [{ kind: 'frozen', machine, name: process, isActive: true }],
  undo: (action) => ({ ...action, do: 'thaw' }),
  describe: ({ machine, process }) => ({
    level: 'bad',
    sentence: texts.freeze({ machine, process }),
  }),
};
