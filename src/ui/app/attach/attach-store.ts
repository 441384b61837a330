// The attached page's cluster and its open dialog.
import { AttachedSession } from '#attach/attached-session.ts';
import { ClusterCache } from '#attach/cache.ts';
import type { Change } from '#attach/changes.ts';
import type { AttachSettings } from '#attach/settings.ts';
import type { Page } from '../../store/page.ts';
import { Store, useStoreState } from '../../store/base/store.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { findAttachTag } from './attach-tag.ts';

type Dialog = 'copy' | 'apply' | Change | undefined;

interface AttachState {
  /** The version of the cache at the last refresh. */
  readonly version: number;
  readonly dialog: Dialog;
}

/** A page's real cluster. Use with `page.part(AttachStore)`. */
export class AttachStore extends Store<AttachState> {
  readonly settings = JSON.parse(
    decodeURIComponent(findAttachTag()?.content ?? ''),
  ) as AttachSettings;
  readonly apiBase: string;
  readonly cache = new ClusterCache(() => performance.now());
  /** The page connects to this session instead of a worker. */
  readonly session = new AttachedSession(this.cache);

  constructor({ address }: Page) {
    super({ version: 0, dialog: undefined });
    this.apiBase = new URL('./cluster', address.pageUrl).href;
  }

  openDialog(dialog: Dialog): void {
    this.setState({ dialog });
  }

  closeDialog(): void {
    this.openDialog(undefined);
  }

  /** Syncs the picture and the lists with the cache. */
  refresh(): void {
    this.session.tick();
    this.setState({ version: this.cache.version });
  }
}

/** Re-renders the component when the cache or the session has changed. */
export function useCluster(): void {
  useStoreState(usePage().part(AttachStore), ({ version }) => version);
}
