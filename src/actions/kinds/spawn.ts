// Starts a program without a shell. The simulator starts its clients this way.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requirePower } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({
  do: v.literal('spawn'),
  machine: field.name,
  program: field.name,
  args: v.pipe(v.array(field.text), v.maxLength(1000), v.readonly()),
});

const texts = defineTexts('input', {
  spawn: 'You started {{program}} on {{machine, machine}}.',
});

/**
 * The programs that simulated seeds use, plus the shell that runs a lesson's setup without a
 * terminal.
 */
const allowedPrograms = new Set(['bash', 'checker-client', 'kubectl', 'member-replacer']);

export const spawn: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine, program }) =>
    allowedPrograms.has(program)
      ? requirePower(world, machine)
      : { key: 'shell-only', params: { program } },
  apply(world, { machine, program, args }) {
    world.spawn(machine, { program, args, privileged: true });
  },
  describe: ({ machine, program }) => ({
    level: 'info',
    sentence: texts.spawn({ machine, program }),
  }),
};
