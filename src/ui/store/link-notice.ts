// The warning that an opened link does not show what its author saw, or may not.
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { release as ownRelease } from '#session/release.ts';
import { findRelease } from './releases.ts';

/** Where a run came from. */
export interface LinkSource {
  /** The link's fragment, with its `#`. */
  readonly hash: string;
  readonly release: string | undefined;
  readonly hasDigest: boolean;
}

export interface LinkNotice {
  /**
   * `unchecked`: the link has no digest. Its release proves nothing, because a host may serve many
   * builds under one number.
   */
  readonly kind: 'differs' | 'unchecked';
  /** The same link in the release that made it, if this host has that release. */
  readonly original?: { readonly release: string; readonly url: string };
}

const noticeStore = createStore<{ readonly notice: LinkNotice | undefined }>(() => ({
  notice: undefined,
}));
let awaited: LinkSource | undefined;

export const useLinkNotice = (): LinkNotice | undefined =>
  useStore(noticeStore, (state) => state.notice);
export const dismissLinkNotice = (): void => noticeStore.setState({ notice: undefined });

/** Another run starts, from a link or not. */
export function awaitLink(source: LinkSource | undefined): void {
  awaited = source;
  dismissLinkNotice();
}

/** The replay has reached the link's moment. */
export async function judgeLink(differs: boolean): Promise<void> {
  if (awaited === undefined) return;
  const { hash, release, hasDigest } = awaited;
  if (!differs && hasDigest) return;
  const notice: LinkNotice = { kind: hasDigest ? 'differs' : 'unchecked' };
  noticeStore.setState({ notice });
  if (release === undefined || release === ownRelease) return;
  const folder = await findRelease(release);
  if (folder === undefined || noticeStore.getState().notice !== notice) return;
  noticeStore.setState({
    notice: { ...notice, original: { release, url: `${folder}${location.search}${hash}` } },
  });
}
