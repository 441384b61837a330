// Makes a registry answer 429 to every pull without a password, as Docker Hub does when an address
// has used up its pulls.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requirePower } from '../checks.ts';
import * as field from '../fields.ts';

const schema = v.strictObject({
  do: v.literal('limit-pulls'),
  machine: field.name,
  on: v.boolean(),
});

const texts = {
  'input.limit-pulls': {
    en: '{{machine}} refuses pulls without a password: the rate limit is reached.',
    ko: '{{machine}}의 요청 한도가 찼어요. 로그인하지 않으면 이미지를 받을 수 없어요.',
  },
  'input.allow-pulls': {
    en: '{{machine}} allows pulls again.',
    ko: '{{machine}}에서 이미지를 다시 받을 수 있어요.',
  },
  'registry.limit': { en: 'Use up the rate limit', ko: '요청 한도 채우기' },
  'registry.allow': { en: 'Lift the rate limit', ko: '요청 한도 풀기' },
};

/** programs/registry reads this file. */
const path = '/etc/registry/pull-limit';

export const limitPulls: ActionKind<typeof schema, typeof texts> = {
  schema,
  texts,
  validate: (world, { machine }) => requirePower(world, machine),
  apply(world, { machine, on }) {
    world.spawn(machine, {
      program: 'sh',
      args: ['-c', on ? `echo 0 > ${path}` : `rm -f ${path}`],
      privileged: true,
    });
  },
  undo: (action) => ({ ...action, on: false }),
  describe: ({ machine, on }) => ({
    level: on ? 'bad' : 'good',
    key: on ? 'input.limit-pulls' : 'input.allow-pulls',
    params: { machine },
  }),
  menu: ({ machine }) => [
    {
      submenu: 'registry',
      label: 'registry.limit',
      actions: [{ do: 'limit-pulls', machine, on: true }],
    },
    {
      submenu: 'registry',
      label: 'registry.allow',
      isRepair: true,
      actions: [{ do: 'limit-pulls', machine, on: false }],
    },
  ],
};
