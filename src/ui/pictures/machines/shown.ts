// The optional layers that the reader has turned on. They last until the page is reloaded.
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';

export interface Shown {
  readonly messages: boolean;
  readonly addresses: boolean;
  /** Registries, the client that sends traffic, the provider. */
  readonly outside: boolean;
}
export const shownStore = createStore<Shown>(() => ({
  messages: false,
  addresses: false,
  outside: false,
}));
export const useShown = <T>(select: (shown: Shown) => T): T => useStore(shownStore, select);
export const toggleShown = (kind: keyof Shown): void =>
  shownStore.setState((shown) => ({ [kind]: !shown[kind] }));
