// Makes a registry return 429 for every anonymous pull, as Docker Hub does when an IP address hits
// its pull limit.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { requirePower } from '../checks.ts';
import * as field from '../fields.ts';
import { defineTexts } from '../text.ts';

const schema = v.strictObject({
  do: v.literal('limit-pulls'),
  machine: field.name,
  on: v.boolean(),
});

const texts = defineTexts('input', {
  'limit-pulls': {
    en: '{{machine}} has reached its rate limit and is rejecting anonymous pulls.',
    ko: '{{machine}}의 요청 한도에 도달했어요. 로그인하지 않으면 이미지를 받을 수 없어요.',
  },
  'allow-pulls': {
    en: '{{machine}} allows pulls again.',
    ko: '{{machine}}에서 이미지를 다시 받을 수 있어요.',
  },
});

const labels = defineTexts('registry', {
  limit: { en: 'Use up the rate limit', ko: '요청 한도 소진하기' },
  allow: { en: 'Lift the rate limit', ko: '요청 한도 풀기' },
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
