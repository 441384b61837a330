// The first paint shows a cluster recorded by the build, one minute after it started. The worker
// reaches the same moment a little later (same seed, same history), and user input is queued until
// then.
import { openingMs, type Opening } from '#session/run/opening.ts';
import type { Run } from '#actions/run.ts';
import type { Page } from '../store/page.ts';

const presets = import.meta.glob<Opening>(
  ['../generated/openings/*.json', '!../generated/openings/shop.json'],
  { import: 'default' },
);

/** Undefined if the build hasn't recorded that cluster. */
export const loadOpening = (name: string) => presets[`../generated/openings/${name}.json`]?.();

/** Paints a recorded cluster. Does nothing once a run has started. */
export function showOpening(
  page: Page,
  { run, moments, nowMs, scene: records, apps, dots = [] }: Opening,
): void {
  if (page.run.state.phase !== 'starting') return;
  page.run.restart(run, moments, nowMs, true);
  page.scene.restart(records);
  page.apps.showApps(apps);
  if (hasCoreToSpare()) playDots(page, dots);
}

/** A worker that is starting keeps two cores busy: one runs its code, and the other compiles it. */
export const hasCoreToSpare = (): boolean => navigator.hardwareConcurrency > 2;

/** Drawing them slows the worker's start, so they stop once the user is waiting for it. */
function playDots(page: Page, frames: NonNullable<Opening['dots']>): void {
  const timers = frames.map(({ afterMs, dots }) =>
    setTimeout(() => page.run.state.isRecorded && page.presentation.showDots(dots), afterMs),
  );

  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, () => timers.forEach(clearTimeout), { capture: true, once: true });
}

/**
 * Shows the recorded scene of the cluster that `run` begins with, if there is one and the worker
 * has not started the run yet.
 */
export async function showFirstScene(page: Page, run: Run): Promise<void> {
  const opening = await loadOpening(run.preset);
  if (
    opening !== undefined &&
    run.seed === opening.run.seed &&
    (run.nodes ?? run.shape) === undefined &&
    run.inputs.length === 0
  )
    showOpening(page, opening);
}

/** Likewise for a disaster's run, just before its fault. */
export async function showDisasterScene(page: Page, run: Run): Promise<void> {
  const opening = await loadOpening(`${run.preset}-disaster`);
  if (opening !== undefined) showOpening(page, opening);
}

/** A replay with less virtual time left is about to show the real picture. */
export const nearlyDoneMs = 60_000;
const previewEveryMs = 1000;

/** A cluster that is still booting would look broken. */
function isWorthPreviewing({ run, saver: { place } }: Page): boolean {
  if (place === undefined) return false;

  const reachedMs = (run.state.replayed ?? 0) * place.atMs;
  return (
    reachedMs >= openingMs(place.run.preset, place.run.nodes) &&
    place.atMs - reachedMs > nearlyDoneMs
  );
}

/** Draws the page's first run from time to time during its replay, unless there is a picture already. */
export async function previewReplay(page: Page): Promise<void> {
  const isBlank = () => page.run.state.phase === 'starting';
  while (isBlank()) {
    const records = isWorthPreviewing(page)
      ? await page.session.query({ query: 'records' })
      : undefined;
    if (records !== undefined && isBlank()) page.scene.restart(records);

    await new Promise((resolve) => setTimeout(resolve, previewEveryMs));
  }
}
