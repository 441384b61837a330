// The attached page's cluster and its open dialog.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { AttachedSession } from '#attach/attached-session.ts';
import { ClusterCache } from '#attach/cache.ts';
import type { Change } from '#attach/changes.ts';
import type { AttachSettings } from '#attach/settings.ts';
import { attachTag } from '../../store/attach-mode.ts';

export const settings = JSON.parse(decodeURIComponent(attachTag?.content ?? '')) as AttachSettings;
export const apiBase = new URL('./cluster', location.href).href;
export const cache = new ClusterCache(() => performance.now());
export const attached = new AttachedSession(cache);

type Dialog = 'copy' | 'apply' | Change | undefined;
export const attachStore = createStore<{ readonly version: number; readonly dialog: Dialog }>(
  () => ({
    version: 0,
    dialog: undefined,
  }),
);
export const openDialog = (dialog: Dialog): void => attachStore.setState({ dialog });
export const closeDialog = (): void => openDialog(undefined);

/** Brings the picture and the lists up to date with the cache. */
export function refresh(): void {
  attached.tick();
  attachStore.setState({ version: cache.version });
}

/** Renders the component again when `cache` or `attached` has changed. */
export function useCluster(): void {
  useStore(attachStore, ({ version }) => version);
}
