// Installs the service worker that keeps the whole build on this device, and reports when a newer
// build is waiting.
import { createStore } from 'zustand/vanilla';
import { isPinned } from './pinned.ts';
import { runStore } from './run-store.ts';
import { waitFor } from './wait-for.ts';

export interface OfflineState {
  /** Every file is cached: the page works without a network. */
  readonly isReady: boolean;
  /** Switches to the waiting build and reloads. undefined while none is waiting. */
  readonly update: (() => void) | undefined;
}

export const offlineStore = createStore<OfflineState>(() => ({
  isReady: false,
  update: undefined,
}));

export function postponeUpdate(): void {
  offlineStore.setState({ update: undefined });
}

/**
 * On a first visit the download waits this long after the cluster runs, so that the first command
 * has the network to itself.
 */
const headStartMs = 8000;

export async function keepOffline(): Promise<void> {
  try {
    if (import.meta.env.DEV || isPinned) return;
    if (navigator.serviceWorker.controller === null) {
      await waitFor(runStore, ({ phase, isRecorded }) => phase === 'live' && !isRecorded);
      await new Promise((resolve) => setTimeout(resolve, headStartMs));
    }
    const { Workbox } = await import('workbox-window');
    const workbox = new Workbox('./sw.js');
    workbox.addEventListener('waiting', () => {
      // Every open tab reloads, because the old build's lazy chunks are deleted.
      workbox.addEventListener('controlling', () => location.reload());
      offlineStore.setState({ update: () => workbox.messageSkipWaiting() });
    });
    await workbox.register();
    await navigator.serviceWorker.ready;
    offlineStore.setState({ isReady: true });
  } catch {
    // Plain HTTP and some private windows have no service workers. The page then works online only.
  }
}
