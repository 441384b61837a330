// The moment at which a new run is first shown. The build records the default cluster's scene at
// that moment, so that the page's first paint shows a running cluster. The worker catches up while
// the user reads.
import { defaultEpochMs, protocolVersion, type PresetName, type Run } from '#actions/run.ts';
import type { Apps } from '#scene/answer-apps.ts';
import type { Moment } from '#scene/record/moments.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Dot } from '../protocol.ts';
import { snapshotNameOf } from './snapshot-names.ts';

/** The maximum number of workers in a page. */
export const maxPageNodes = 1000;

/** The maximum number of characters that the terminals keep. Older output is dropped. */
export const maxPrintedLength = 2 * 1024 * 1024;

/** A run without inputs. It starts from a boot snapshot if one exists for its settings. */
export function newRun(preset: PresetName, seed = 1, nodes?: number): Run {
  const run: Run = {
    version: protocolVersion,
    preset,
    seed,
    epochMs: defaultEpochMs,
    inputs: [],
    ...(nodes === undefined ? {} : { nodes }),
  };

  return snapshotNameOf({ ...run, start: 'stored' }) === undefined
    ? run
    : { ...run, start: 'stored' };
}

/** Where the first visit's run has the demo shop. */
export const demoNamespace = 'shop';

/** The first visit's run: the demo shop, which has just begun to get visitors. */
export function shopRun(seed = 1): Run {
  const command = {
    do: 'traffic',
    name: 'web.shop',
    target: 'web.shop:80',
    entrance: { through: 'web.shop', port: 80 },
    ratePerSecond: 5,
  } as const;

  return { ...newRun('ha', seed), start: 'shop', inputs: [{ atMs: 56_000, command }] };
}

/**
 * The virtual time at which a new run is first shown. Bare machines have no cluster to wait for.
 */
export function openingMs(preset: PresetName, nodes = 0): number {
  if (preset === 'bare') return 2000;
  // A large cluster is up after 20 s. Most of its workers join after that, while the user watches.
  return nodes > 100 ? 20_000 : 60_000;
}

/** A run's state at its opening moment, which the page can paint before the worker is ready. */
export interface Opening {
  readonly run: Run;
  readonly scene: readonly SceneRecord[];
  readonly apps: Apps;
  readonly moments: readonly Moment[];
  readonly nowMs: number;
  /** The dots of its last seconds, so that the picture moves while the worker starts. */
  readonly dots?: readonly { readonly afterMs: number; readonly dots: readonly Dot[] }[];
}

/** A link's size limits: characters of text, and bytes of inflated JSON. */
export const maxLinkCharacters = 200_000;
export const maxLinkBytes = 4 * 1024 * 1024;
/** The same, as the parameters of a message. */
export const linkLimits = { characters: maxLinkCharacters, megabytes: maxLinkBytes / 2 ** 20 };
