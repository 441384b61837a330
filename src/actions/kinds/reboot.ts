// Presses a machine's reset button: all processes are killed, unsynced writes are lost, and the
// machine is back 30 seconds later.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requirePower } from '../checks.ts';
import * as field from '../fields.ts';
import { defineText, defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('reboot'), machine: field.name });

export const rebootSentence = defineText('input.reboot', 'You rebooted {{machine, machine, and}}.');

const labels = defineTexts('machine', {
  reboot: 'Force a reboot',
});

export const reboot: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine }) => requirePower(world, machine),
  apply: (world, { machine }) => world.machine(machine).reboot(),
  faults: ({ machine }) => [{ kind: 'power', machine, isActive: true, isReboot: true }],
  describe: ({ machine }) => ({ level: 'bad', sentence: rebootSentence({ machine }) }),
  menu({ machine, on }) {
    if (!on) return [];
    return [
      {
        label: labels.reboot(),
        shellLine: `ssh ${machine} reboot -f`,
        actions: [{ do: 'reboot', machine }],
      },
    ];
  },
};
