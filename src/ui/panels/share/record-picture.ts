// Records the Share dialog's preview, which shows the same scene as the main page.
import { copyStyles } from './copy-styles.ts';
import type { Film, Frame, Shape } from '../../pictures/image/film.ts';
import { hexColor, traceShapes } from '../../pictures/image/trace.ts';

/** The longest transition in the picture: a deleted pod fades out. */
const settleMs = 700;

function rootOf(preview: Document): Element {
  const root = preview.querySelector('[data-close-up]');
  if (root === null) throw new Error('the preview was closed');
  return root;
}

/** Waits until the preview has been repainted, at least `ms` from now. */
async function painted(ms: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
}

function filmOf(preview: Document, frames: readonly Frame[]): Film {
  const root = rootOf(preview);
  const background = hexColor(getComputedStyle(root).backgroundColor);
  return {
    title: root.querySelector('h1')?.textContent ?? '',
    width: root.clientWidth,
    height: root.clientHeight,
    background,
    frames,
  };
}

async function settledShapes(preview: Document): Promise<readonly Shape[]> {
  // The first close-up has to be loaded.
  do await painted(50);
  while (rootOf(preview).querySelector('[data-size="large"] > [tabindex]:empty') !== null);
  await copyStyles(preview);
  await preview.fonts.ready;
  await painted(settleMs);
  return [...rootOf(preview).querySelectorAll(':scope > :is(header, main, footer)')].flatMap(
    (part) => traceShapes(part),
  );
}

/**
 * How many more pixels the preview needs to show the whole Apps picture. The Machines picture
 * always fits.
 */
export async function lackOf(preview: Document, side: 'width' | 'height'): Promise<number> {
  await painted(100);

  const name = `data-lacks-${side}`;
  const lack = Number(rootOf(preview).querySelector(`[${name}]`)?.getAttribute(name) ?? 0);
  // The legend and the margins need some extra space.
  return lack === 0 ? 0 : lack + 48;
}

/** Records a single-frame film of the current preview. */
export async function recordMoment(preview: Document): Promise<Film> {
  return filmOf(preview, [{ shapes: await settledShapes(preview), durationMs: 0 }]);
}
