// Records the preview of the Share dialog: an embedded page, driven through the same messages that
// an article uses.
import type { SceneCommand, SceneEvent } from '#ui/store/embed-messages.ts';
import { readingMs } from '../../story/reading-time.ts';
import type { Film, Frame } from './film.ts';
import { hexColour, traceShapes } from './trace.ts';

/** The longest transition in the picture: a deleted pod fades out. */
const settleMs = 700;

function rootOf(preview: HTMLIFrameElement): Element {
  const root = preview.contentDocument?.querySelector('[data-embed-phase="running"]');
  if (root === null || root === undefined) throw new Error('the preview was closed');
  return root;
}

/** Waits until the preview has been painted again, at least `ms` from now. */
async function painted(ms: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
}

/**
 * Resolves once the command has taken effect: commands run in order, so `state` is answered after
 * it.
 */
function send(preview: HTMLIFrameElement, command: SceneCommand): Promise<void> {
  return new Promise((resolve, reject) => {
    const receive = ({ source, data }: MessageEvent<SceneEvent>): void => {
      if (source !== preview.contentWindow) return;
      if (data.event === 'error') reject(new Error(data.message));
      else if (data.event === 'state' && data.requested === true) resolve();
      else return;
      removeEventListener('message', receive);
    };
    addEventListener('message', receive);
    for (const each of [command, { command: 'state' }])
      preview.contentWindow?.postMessage({ terrarium: 1, ...each }, location.origin);
  });
}

function filmOf(root: Element, frames: readonly Frame[]): Film {
  const background = hexColour(getComputedStyle(root).backgroundColor);
  return {
    title: root.querySelector('h1')?.textContent ?? '',
    width: root.clientWidth,
    height: root.clientHeight,
    background,
    frames,
  };
}

async function settledShapes(preview: HTMLIFrameElement): Promise<readonly string[]> {
  // The first close-up has to be loaded.
  do await painted(50);
  while (rootOf(preview).querySelector('[data-size="large"] > [tabindex]:empty') !== null);
  await preview.contentDocument?.fonts.ready;
  await painted(settleMs);
  return [...rootOf(preview).querySelectorAll(':scope > :is(header, main, footer)')].flatMap(
    traceShapes,
  );
}

/** The pixels that the preview lacks to show a whole application. The machines always fit. */
export async function lackOf(
  preview: HTMLIFrameElement,
  side: 'width' | 'height',
): Promise<number> {
  await painted(100);
  const name = `data-lacks-${side}`;
  const lack = Number(rootOf(preview).querySelector(`[${name}]`)?.getAttribute(name) ?? 0);
  // The legend and the margins need some more.
  return lack === 0 ? 0 : lack + 48;
}

/** A film of one frame: the preview as it stands. */
export async function recordMoment(preview: HTMLIFrameElement): Promise<Film> {
  return filmOf(rootOf(preview), [{ shapes: await settledShapes(preview), durationMs: 0 }]);
}

/**
 * Plays the preview's story from its first step to its end, then goes back to `returnTo`. Takes
 * about a second a step.
 */
export async function recordStory(
  preview: HTMLIFrameElement,
  returnTo: number,
  onStep: (step: number) => void,
): Promise<Film> {
  const frames: Frame[] = [];
  const root = rootOf(preview);
  for (let step = 1, isOver = false; !isOver; step++) {
    onStep(step);
    await send(preview, step === 1 ? { command: 'goto', step } : { command: 'next' });
    const shapes = await settledShapes(preview);
    isOver = root.querySelector('[data-subtitle]:not([data-at="end"])') === null;
    const sentence = root.querySelector('[data-sentence]')?.textContent ?? '';
    frames.push({ shapes, durationMs: readingMs(sentence) });
  }
  await send(preview, { command: 'goto', step: returnTo });
  return filmOf(root, frames);
}
