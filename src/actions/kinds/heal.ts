// Removes one network fault by name.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts, withDetails } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('heal'), name: field.name });

const texts = defineTexts('input', {
  heal: 'You restored the connection.',
});

export const heal: ActionKind<typeof schema> = {
  schema,
  validate: (world, { name }) =>
    world.faults.has(name) ? undefined : { key: 'no-fault', params: { name } },
  apply: (world, { name }) => world.removeFault(name),
  faults: ({ name }) => [{ kind: 'network', machine: '', name, isActive: false }],
  describe: ({ name }) => ({ level: 'good', sentence: withDetails(texts.heal(), { name }) }),
};
