// The first paint: a cluster as the build recorded it, a minute after its start. The worker reaches
// the same moment a little later (same seed, same history), and what was pressed until then waits
// for it.
import type { Opening } from '#session/opening.ts';
import type { Run } from '#actions/run.ts';
import { showApps } from './apps-store.ts';
import { restartRun, runStore } from './run-store.ts';
import { scene } from './scene-store.ts';

const presets = import.meta.glob<Opening>(
  ['../generated/openings/*.json', '!../generated/openings/shop.json'],
  { import: 'default' },
);

export function showOpening({ run, moments, nowMs, scene: records, apps }: Opening): void {
  if (runStore.getState().phase !== 'starting') return;
  restartRun(run, moments, nowMs, true);
  scene.restart(records);
  showApps(apps);
}

/**
 * Shows the recorded scene of the cluster that `run` begins with, if there is one and the worker is
 * not there before it.
 */
export async function showFirstScene(run: Run): Promise<void> {
  const opening = await presets[`../generated/openings/${run.preset}.json`]?.();
  if (
    opening !== undefined &&
    run.seed === opening.run.seed &&
    (run.nodes ?? run.shape) === undefined &&
    run.inputs.length === 0
  )
    showOpening(opening);
}

let resolvePainted: () => void;
/** Resolves after the first picture was painted, or after a second: a hidden tab paints nothing. */
export const firstPaint = new Promise<void>((resolve) => {
  resolvePainted = resolve;
  setTimeout(resolve, 1000);
});

/** bench/start.ts reads the first of these marks. */
export function markFirstPicture(): void {
  performance.mark('first-node');
  requestAnimationFrame(() => setTimeout(resolvePainted));
}
