// Terminates a process with an exit code, as if its program had exited. Tests use this to complete
// or crash a container.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requireProcess } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({
  do: v.literal('exit'),
  machine: field.name,
  process: field.name,
  code: field.exitCode,
});

const texts = defineTexts('input', {
  exit: 'You made {{process}} on {{machine, machine}} exit with code {{code}}.',
});

export const exit: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine, process }) => requireProcess(world, machine, process),
  apply: (world, { machine, process, code }) => world.machine(machine).exit(process, code),
  faults: ({ machine, process }) => [{ kind: 'stopped', machine, name: process, isActive: true }],
  describe: ({ machine, process, code }) => ({
    level: code === 0 ? 'info' : 'bad',
    sentence: texts.exit({ machine, process, code }),
  }),
};
