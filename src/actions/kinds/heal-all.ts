// Removes all network faults.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('heal-all') });

const texts = defineTexts('input', {
  'heal-all': 'You restored all connections.',
});

export const healAll: ActionKind<typeof schema> = {
  schema,
  apply(world) {
    for (const name of [...world.faults.keys()]) world.removeFault(name);
  },
  faults: (_, world) =>
    [...world.faults.keys()].map((name) => ({
      kind: 'network',
      machine: '',
      name,
      isActive: false,
    })),
  describe: () => ({ level: 'good', sentence: texts['heal-all']() }),
};
