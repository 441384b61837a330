// The keeper of this tab. An embed and a page that shows a real cluster store nothing. A pinned
// release does not remember where it was.
import { useStore } from 'zustand';
import { isAttached } from '../attach-mode.ts';
import { drafts } from '../drafts.ts';
import { embedOptions } from '../embed-options.ts';
import { isPinned } from '../pinned.ts';
import { Keeper, type KeptState } from './keeper.ts';
import { WebStorage } from './web-storage.ts';

const mayStore = embedOptions === undefined && !isAttached && !isPinned;

export const device = new WebStorage(() => (mayStore ? localStorage : undefined));

export const keeper = new Keeper({
  locks: navigator.locks,
  device,
  tab: new WebStorage(() => (mayStore ? sessionStorage : undefined)),
  showDrafts: drafts.replace,
});

export function useKept<T>(select: (state: KeptState) => T): T {
  return useStore(keeper.store, select);
}

/** The text of the button that leads to the cluster that was left, if there is one. */
export function wayBackText({
  wayBack,
  purpose,
}: KeptState): 'top.back' | 'top.previous' | undefined {
  if (wayBack === undefined) return undefined;
  return purpose === 'own' ? 'top.previous' : 'top.back';
}
