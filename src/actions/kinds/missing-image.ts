// Marks an image as missing from every registry, so that pulling it fails. A name without a tag
// matches the whole repository.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({ do: v.literal('missing-image'), image: field.name });

const texts = defineTexts('input', {
  'missing-image': 'No registry has the image {{image}}.',
});

/** programs/outside/registry reads this file. */
const path = '/etc/registry/missing';

export const missingImage: ActionKind<typeof schema> = {
  schema,
  apply(world, { image }) {
    for (const machine of world.machines.filter((each) =>
      each.units().some(({ name }) => name === 'registry'),
    )) {
      const before = machine.readFile(path);
      machine.writeFile(path, `${typeof before === 'string' ? before : ''}${image}\n`);
    }
  },
  describe: ({ image }) => ({ level: 'info', sentence: texts['missing-image']({ image }) }),
};
