import { expect, it } from 'vitest';
import { kinds } from '#api/registry.ts';
import { objectOfKey } from './describe-event.ts';

it('names the kind of every stored resource', () => {
  const stored = kinds.filter(
    ({ verbs, storagePrefix }) =>
      verbs.includes('list') && verbs.includes('create') && storagePrefix !== 'componentstatuses',
  );
  expect(stored.length).toBeGreaterThan(50);
  for (const { kind, storagePrefix, namespaced } of stored)
    expect(
      objectOfKey(`/registry/${storagePrefix}/${namespaced ? 'default/' : ''}web`),
    ).toMatchObject({
      kind,
      name: namespaced ? 'default/web' : 'web',
    });
});
