// What a page may do and show. An embed and a page for a real cluster each lack
// some of these. Their layouts are in their own folders of app/.
import type { Address } from './address.ts';

export interface Capabilities {
  /** Store clusters and lesson progress on this device. */
  readonly saveWork: boolean;
  /** Store the theme, the language and pane sizes. */
  readonly savePreferences: boolean;
  /** Leave this cluster for another one. An embed keeps its author's. */
  readonly switchClusters: boolean;
  /** Start a new history at a past moment. */
  readonly forkHistory: boolean;
  /** Use the mouse wheel for the picture. Otherwise it scrolls the surrounding article. */
  readonly captureWheel: boolean;
  /** Listen for keyboard shortcuts. */
  readonly captureKeys: boolean;
  /** Fetch the URLs in a typed command from the real internet, if the user agrees. */
  readonly fetchFromInternet: boolean;
  /** Let the worker keep a second world, which makes Undo instant but doubles memory use. */
  readonly keepSpareWorld: boolean;
  /** Offer shell commands, faults and repairs. */
  readonly runCommands: boolean;
  /** Try a problem's repair on a copy of the cluster. */
  readonly tryRepairs: boolean;
  /** List each input in Activity. Otherwise, the caption offers the latest one's story. */
  readonly showActivity: boolean;
  /** Show data that only a simulation has: messages, connections, probes and node agents. */
  readonly showInternals: boolean;
}

/** `isRealCluster`: `terrarium attach` serves the page. */
export function decideCapabilities({ embed }: Address, isRealCluster: boolean): Capabilities {
  const ownsWindow = embed === undefined;
  return {
    saveWork: ownsWindow && !isRealCluster,
    savePreferences: ownsWindow,
    switchClusters: ownsWindow,
    forkHistory: ownsWindow && !isRealCluster,
    captureWheel: ownsWindow,
    captureKeys: ownsWindow,
    fetchFromInternet: ownsWindow || embed.servesBlocks,
    keepSpareWorld: ownsWindow,
    runCommands: !isRealCluster,
    tryRepairs: ownsWindow && !isRealCluster,
    showActivity: ownsWindow && !isRealCluster,
    showInternals: !isRealCluster,
  };
}
