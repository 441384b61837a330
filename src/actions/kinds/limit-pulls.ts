// Makes a registry return 429 for every anonymous pull, as Docker Hub does when an IP address hits
// its pull limit.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requirePower } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({
  do: v.literal('limit-pulls'),
  machine: field.name,
  on: v.boolean(),
});

const texts = defineTexts('input', {
  'limit-pulls': '{{machine}} has reached its rate limit and is rejecting anonymous pulls.',
  'allow-pulls': 'You lifted the rate limit on {{machine}}.',
});

const labels = defineTexts('registry', {
  limit: 'Use up the rate limit',
  allow: 'Lift the rate limit',
});

/** programs/registry reads this file. */
const path = '/etc/registry/pull-limit';

export const limitPulls: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine }) => requirePower(world, machine),
  apply(world, { machine, on }) {
    world.spawn(machine, {
      program: 'sh',
      args: ['-c', on ? `echo 0 > ${path}` : `rm -f ${path}`],
      privileged: true,
    });
  },
  faults: ({ machine, on }) => [{ kind: 'pull-limit', machine, isActive: on }],
  undo: (action) => ({ ...action, on: false }),
  describe: ({ machine, on }) => ({
    level: on ? 'bad' : 'good',
    sentence: (on ? texts['limit-pulls'] : texts['allow-pulls'])({ machine }),
  }),
  menu: ({ machine }) => [
    {
      submenu: 'registry',
      label: labels.limit(),
      actions: [{ do: 'limit-pulls', machine, on: true }],
    },
    {
      submenu: 'registry',
      label: labels.allow(),
      isRepair: true,
      actions: [{ do: 'limit-pulls', machine, on: false }],
    },
  ],
};
