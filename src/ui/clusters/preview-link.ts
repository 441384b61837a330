// While a long link loads, the map shows the cluster that its run begins with, if the build recorded it.
import type { Run } from '#actions/run.ts';
import { openingMs, type Opening } from '#session/run/opening.ts';
import { loadOpening, nearlyDoneMs } from './first-scene.ts';
import { isShop, shop } from './first-visit.ts';
import type { Page } from '../store/page.ts';

/** Draws only on a blank page. `previewReplay` takes over once the worker has got that far. */
export async function previewLink(page: Page, run: Run, untilMs: number): Promise<void> {
  const hasOwnMachines = (run.nodes ?? run.shape) !== undefined;
  if (hasOwnMachines || untilMs - openingMs(run.preset) <= nearlyDoneMs) return;

  const opening: Opening | undefined = isShop(run) ? shop : await loadOpening(run.preset);
  const isBlank = page.run.state.phase === 'starting' && page.scene.state.machines.size === 0;
  if (isBlank && opening?.run.seed === run.seed) page.scene.restart(opening.scene);
}
