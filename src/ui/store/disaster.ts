// Starts a ready disaster: its cluster is replayed to the moment before, then the fault is made and
// told. The reader's own cluster waits.
import type { Disaster } from '#scene/story/disasters.ts';
import { startRun } from './boot.ts';
import { keeper } from './kept/this-tab.ts';
import { scene } from './scene-store.ts';
import { session } from './session-client.ts';
import { awaitStory } from './story-store.ts';
import { tell } from './telling.ts';
import { closeDialog, revealCard, setCard } from './view-store.ts';

export async function startDisaster(disaster: Disaster): Promise<void> {
  closeDialog();
  setCard('play');
  revealCard();
  await playDisaster(disaster);
}

/** Replaces the current cluster with the disaster's and opens its story. */
export async function playDisaster(disaster: Disaster): Promise<void> {
  awaitStory();
  const isThere = nextRestart();
  startRun(disaster.run, { untilMs: disaster.atMs, playing: false }, 'practice');
  await isThere;
  const roots: number[] = [];
  const faults = disaster.faults(scene.records());
  keeper.expectScripted(faults.length);
  for (const command of faults) roots.push((await session.command(command)).event);
  const root = roots[disaster.tells];
  if (root !== undefined) tell(root);
}

function nextRestart(): Promise<void> {
  return new Promise((resolve) => {
    const stop = session.onRestart(() => {
      stop();
      resolve();
    });
  });
}
