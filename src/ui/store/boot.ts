// Starting a run. Every run begins at a moment at which its cluster is up: the worker replays it to
// there in a fraction of the time.
import type { PresetName, Run } from '#actions/run.ts';
import { openingMs } from '#session/opening.ts';
import type { Landmark } from '#session/protocol.ts';
import { isWide } from '../design/wide.ts';
import { embedOptions } from './embed-options.ts';
import { awaitLink, type LinkSource } from './link-notice.ts';
import { withdrawCopyOffer } from './kept/copy-offer.ts';
import { pinnedPicture, showPicture } from './apps-store.ts';
import type { Purpose } from './kept/keeper.ts';
import { keeper } from './kept/this-tab.ts';
import { newRun, session } from './session-client.ts';
import { runStore } from './run-store.ts';
import { offerStory } from './story-store.ts';
import { viewStore, setCamera } from './view-store.ts';

export interface StartOptions {
  readonly untilMs?: number;
  readonly playing?: boolean;
  readonly speed?: number;
  /** The story to open, and the digest that the replay is compared with. */
  readonly landmark?: Landmark | undefined;
  readonly link?: LinkSource;
}

/** Larger clusters, phones and embeds go without the second world that makes Undo instant. */
const maxNodesWithSpare = 20;

/** Starts a cluster that nobody has worked on yet. The one that was shown stays in its record. */
export function startRun(run: Run, options: StartOptions = {}, purpose: Purpose = 'own'): void {
  const untilMs = options.untilMs ?? run.inputs.at(-1)?.atMs ?? openingMs(run.preset, run.nodes);
  // Lessons and ready disasters are about the machines.
  if (purpose !== 'own') showPicture(pinnedPicture ?? 'machines');
  keeper.begin({ run, atMs: untilMs, landmark: options.landmark }, purpose);
  playRun(run, { ...options, untilMs });
}

/** Has the worker play a run that the keeper knows of. */
export function playRun(run: Run, options: StartOptions & { readonly untilMs: number }): void {
  // Another cluster is seen as a whole; a link brings its own view.
  if (run.inputs.length === 0) setCamera(undefined);
  offerStory(undefined);
  awaitLink(options.link);
  withdrawCopyOffer();
  session.control({
    control: 'start',
    run,
    playing: options.playing ?? true,
    speed: options.speed ?? 1,
    landmark: options.landmark,
    keepsSpare:
      isWide() &&
      embedOptions === undefined &&
      (run.nodes ?? run.shape?.workers ?? 0) <= maxNodesWithSpare,
    untilMs: options.untilMs,
  });
  session.control({ control: 'fold-idle', on: runStore.getState().foldIdle });
  session.control({ control: 'families', show: viewStore.getState().families });
}

export function startPreset(preset: PresetName, seed?: number): void {
  startRun(newRun(preset, seed));
}
