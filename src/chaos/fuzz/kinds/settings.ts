// Fuzzes stored browser settings: other shapes, versions and tabs. Exactly the valid parts must be
// used.
import { isDeepStrictEqual } from 'node:util';
import { PageStorage } from '#ui/storage/page-storage.ts';
import { stored } from '#ui/storage/registry.ts';
import { chance, spoil, spoilText } from '../nasty.ts';
import type { Kind, FuzzProblem } from './kind.ts';

const good = { language: 'ko', theme: 'dark' } as const;

function storageOver(items: Map<string, string>): PageStorage {
  const area = { getItem: (key: string) => items.get(key), setItem: items.set.bind(items) };
  const localStorage = () => area as unknown as Storage;
  return new PageStorage({ localStorage, saveWork: true, savePreferences: true, prefix: '' });
}

export function settings(): Kind {
  return {
    name: 'stored settings',
    perThousand: 250,
    attempt(random, note): FuzzProblem {
      const text = chance(random, 0.7)
        ? JSON.stringify(spoil(random, good))
        : spoilText(random, JSON.stringify(good));
      note(text.slice(0, 1000));

      const items = new Map([[stored.settings.key, text]]);
      const read = storageOver(items).read(stored.settings);
      for (const name of ['language', 'theme'] as const)
        if (read[name] !== undefined && read[name] !== good[name])
          return `${name} is ${String(read[name])}`;
      // A change from another tab must keep the other settings.
      storageOver(items).update(stored.settings, (chosen) => ({
        ...chosen,
        theme: 'dark' as const,
      }));

      const changed = storageOver(items).read(stored.settings);
      return isDeepStrictEqual(changed, { ...read, theme: 'dark' })
        ? undefined
        : `what was read is lost by the next choice: ${JSON.stringify(changed)}`;
    },
  };
}
