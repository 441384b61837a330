// Hooks for stored data. A component re-renders when any tab changes the value.
import { useCallback, useSyncExternalStore } from 'react';
import * as v from 'valibot';
import type { Kind } from '../../storage/kind.ts';
import type { PageStorage } from '../../storage/page-storage.ts';
import { stored } from '../../storage/registry.ts';
import { usePage } from './use-page.ts';

export function useStorage<T>(select: (storage: PageStorage) => T): T {
  const { storage } = usePage();
  const subscribe = useCallback((listener: () => void) => storage.subscribe(listener), [storage]);
  const read = () => select(storage);
  return useSyncExternalStore(subscribe, read, read);
}

export const useStored = <T>(kind: Kind<T>): T => useStorage((storage) => storage.read(kind));

/**
 * Like `useState`, for what the user has typed or chosen in a form. It survives closing the form and
 * a reload. Set it to undefined once the form is submitted.
 */
export function useFormState<T>(
  name: string,
  schema: v.GenericSchema<T>,
): readonly [T | undefined, (value: T | undefined) => void] {
  const { storage } = usePage();
  const value = useStorage(() => storage.read(stored.forms)[name]);
  const set = (next: T | undefined): void =>
    storage.update(stored.forms, (forms) => ({ ...forms, [name]: next }));

  return [v.is(schema, value) ? value : undefined, set];
}
