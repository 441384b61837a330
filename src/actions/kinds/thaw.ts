// Resumes a frozen process, as SIGCONT does.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { processState, requireProcess } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('thaw'), machine: field.name, process: field.name });

const texts = defineTexts('input', {
  thaw: 'You unfroze {{process}} on {{machine, machine}}.',
});

export const thaw: ActionKind<typeof schema> = {
  schema,
  validate(world, { machine, process }) {
    if (processState(world, machine, process) === 'frozen') return undefined;
    return requireProcess(world, machine, process) ?? { key: 'not-frozen', params: { process } };
  },
  apply: (world, { machine, process }) => world.machine(machine).thaw(process),
  faults: ({ machine, process }) => [{ kind: 'frozen', machine, name: process, isActive: false }],
  describe: ({ machine, process }) => ({
    level: 'good',
    sentence: texts.thaw({ machine, process }),
  }),
};
