// Keeps the open step, or the end of the open entry, in view until the user scrolls elsewhere.
import { useLayoutEffect, useRef } from 'react';
import type { EventId } from '../../store/base/types.ts';
import { useStory } from '../../store/hooks/use-page.ts';
import { shortHeight } from '../../design/wide.ts';

/** In pixels. */
const minLogHeight = 44;
const minStepHeight = 100;

/** A close-up that is too tall takes its room from the spacing. */
function fit(step: HTMLElement, height: number): void {
  step.dataset['fit'] = 'normal';
  if (step.offsetHeight > height) step.dataset['fit'] = 'tight';
}

/** Moves a step's links below the pane's edge, if that would slice them. */
function keepLinksWhole(box: HTMLElement): void {
  const links = box.querySelector<HTMLElement>('[data-story-tools]');
  if (links === null) return;

  links.style.marginTop = '';

  const [{ top, bottom }, edge] = [
    links.getBoundingClientRect(),
    box.getBoundingClientRect().bottom,
  ];
  if (top < edge && bottom > edge + 1) links.style.marginTop = `${edge - top}px`;
}

/** Scrolls as little as shows the target, and then on to where no line is cut in half at the top. */
function reveal(box: HTMLElement): void {
  const entry = box.querySelector<HTMLElement>('[data-expanded="true"]');
  if (entry === null) return;

  const step = entry.querySelector<HTMLElement>('[data-story]');
  // The open entry's heading sticks to the top, above its lines, unless the screen or a step needs its room.
  const ownHeight = entry.firstElementChild?.clientHeight ?? 0;
  const isShort =
    innerHeight < shortHeight || (step !== null && ownHeight + minStepHeight > box.clientHeight);
  const headHeight = isShort ? 0 : ownHeight;
  box.style.setProperty('--head-height', `${headHeight}px`);
  if (step !== null) fit(step, box.clientHeight - headHeight);

  // Where its heading leaves no room for two lines, the whole entry scrolls, from its outcome down.
  const isOnlyVoice = entry.querySelector('[data-is-only-voice="true"]') !== null;
  const isCramped =
    step === null && (isShort || isOnlyVoice || headHeight + minLogHeight > box.clientHeight);
  // A short phone's card would slice a line, so the chapters begin below its edge.
  const restHeight = isOnlyVoice && !isShort ? Math.max(0, box.clientHeight - headHeight) : 0;
  box.style.setProperty('--rest-height', `${restHeight}px`);
  entry.dataset['isCramped'] = String(isCramped || isShort);

  const target = step ?? entry;
  const leastTop = target.offsetTop + target.offsetHeight - box.clientHeight;
  const entries = [...box.querySelectorAll<HTMLElement>('[data-entry]')];
  const starts = [0, ...entries.slice(0, entries.indexOf(entry) + 1).map((each) => each.offsetTop)];
  if (isCramped) return scrollTo(box, starts.find((start) => start >= leastTop) ?? entry.offsetTop);

  const topOfLine = (line: HTMLElement) => line.offsetTop - headHeight;
  // If only one fits, the last sentence matters more than the links below it.
  const lines = [
    ...entry.querySelectorAll<HTMLElement>(':scope > ol > li:not([data-entry-links])'),
  ];

  const at = step === null ? -1 : lines.indexOf(step);
  const stops =
    step === null
      ? [...starts, ...lines.map(topOfLine)]
      : lines.slice(Math.max(0, at - 1), at + 1).map(topOfLine);
  scrollTo(box, stops.find((stop) => stop >= leastTop) ?? stops.at(-1) ?? 0);
}

/** A log keeps growing, which mustn't scroll its entry's buttons from under the pointer. */
function wouldMoveAim(box: HTMLElement): boolean {
  const aimedAt = box.querySelector<HTMLElement>(
    '[data-entry]:has([data-remedy]:hover, [data-watch-story]:hover)',
  );

  return (
    aimedAt !== null && box.scrollTop < aimedAt.offsetTop && matchMedia('(hover: hover)').matches
  );
}

function scrollTo(box: HTMLElement, top: number): void {
  // The list may be too short to scroll that far. A rounded height mustn't add a scrollbar.
  box.style.setProperty('--least-height', `${top + box.clientHeight - (top === 0 ? 1 : 0)}px`);
  box.scrollTop = top;
}

/** Returns the ref for the element that scrolls. Its first child holds the list. */
export function useFollowOpenEntry(open: EventId | undefined) {
  const ref = useRef<HTMLDivElement>(null);
  const told = useStory((state) => state.openStory);

  useLayoutEffect(() => {
    const box = ref.current;
    if (box?.firstElementChild == null) return undefined;

    // An observer also reports the first size, before the paint.
    let isFirst = true;
    const observer = new ResizeObserver(() => {
      if (isFirst || !wouldMoveAim(box)) reveal(box);
      keepLinksWhole(box);
      isFirst = false;
    });
    observer.observe(box, { box: 'border-box' });
    observer.observe(box.firstElementChild);

    const listeners = new AbortController();
    for (const type of ['wheel', 'touchmove'])
      box.addEventListener(type, () => observer.disconnect(), {
        passive: true,
        signal: listeners.signal,
      });

    return () => {
      observer.disconnect();
      listeners.abort();
    };
  }, [open, told]);

  return ref;
}
