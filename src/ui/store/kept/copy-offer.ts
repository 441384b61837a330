// The offer to continue from a saved cluster's last objects and files, when its replay is slow,
// different or impossible.
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { OwnCopy } from '#session/own-copy.ts';
import { shelf } from './shelf.ts';
import { keeper } from './this-tab.ts';

export interface CopyOffer {
  readonly why: 'long' | 'differs' | 'stopped';
  /** Undefined if the cluster has none. That it differs is still worth saying. */
  readonly copy: OwnCopy | undefined;
}

const store = createStore<{ readonly offer: CopyOffer | undefined }>(() => ({ offer: undefined }));

export const useCopyOffer = (): CopyOffer | undefined => useStore(store, (state) => state.offer);
export const withdrawCopyOffer = (): void => store.setState({ offer: undefined });

/** Does nothing unless the shown cluster comes from a record. */
export async function offerCopy(why: CopyOffer['why']): Promise<void> {
  const id = keeper.record;
  if (id === undefined) return;
  const copy = (await shelf.readSnapshot(id))?.copy;
  if (id === keeper.record && (copy !== undefined || why === 'differs'))
    store.setState({ offer: { why, copy } });
}
