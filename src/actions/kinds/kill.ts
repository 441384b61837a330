// Kills a process with SIGKILL.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requireProcess } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('kill'), machine: field.name, process: field.name });

const texts = defineTexts('input', {
  kill: 'You killed {{process}} on {{machine, machine}}.',
});

export const kill: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine, process }) => requireProcess(world, machine, process),
  apply: (world, { machine, process }) => world.machine(machine).kill(process),
  faults: ({ machine, process }) => [{ kind: 'stopped', machine, name: process, isActive: true }],
  describe: ({ machine, process }) => ({
    level: 'bad',
    sentence: texts.kill({ machine, process }),
  }),
};
