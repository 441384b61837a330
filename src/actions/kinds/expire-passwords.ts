// Expires the passwords of everyone who has logged in to a registry. Pull secrets that contain them
// stop working.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requirePower } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('expire-passwords'), machine: field.name });

const texts = defineTexts('input', {
  'expire-passwords':
    'The passwords for {{machine}} have expired. Run docker login to set a new one.',
});

const labels = defineTexts('registry', {
  expire: 'Expire all passwords',
});

export const expirePasswords: ActionKind<typeof schema> = {
  schema,
  validate: (world, { machine }) => requirePower(world, machine),
  apply(world, { machine }) {
    // programs/outside/registry/accounts.ts reads these folders.
    world.spawn(machine, {
      program: 'sh',
      args: ['-c', 'cd /etc/registry; mkdir -p expired; mv accounts/* expired'],
      privileged: true,
    });
  },
  faults: ({ machine }) => [{ kind: 'expired-passwords', machine, isActive: true }],
  describe: ({ machine }) => ({ level: 'bad', sentence: texts['expire-passwords']({ machine }) }),
  menu: ({ machine }) => [
    {
      submenu: 'registry',
      label: labels.expire(),
      actions: [{ do: 'expire-passwords', machine }],
    },
  ],
};
