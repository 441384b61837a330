import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Frame, ShownStory } from '#session/protocol.ts';
import type { Page } from '../page.ts';
import { fakePage } from '../testing/fake-page.ts';

const tab = { hidden: false };
let page: Page;
beforeEach(() => {
  tab.hidden = false;
  vi.useFakeTimers();
  vi.stubGlobal('document', tab);
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.stubGlobal('requestAnimationFrame', (paint: (nowMs: number) => void) =>
    setTimeout(() => paint(performance.now()), 16),
  );
  page = fakePage().page;
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function frame(nowMs: number): Frame {
  const diff = { added: [], updated: [], removed: [] };
  return {
    seq: nowMs,
    nowMs,
    endMs: nowMs,
    playing: true,
    speed: 1,
    actualSpeed: 1,
    playhead: { kind: 'live' },
    diff,
    dots: [],
    moments: [],
  };
}

/** The frame for a story's nth step, which happens at n seconds. */
function step(n: number): Frame {
  const steps = Array.from({ length: n }, (_, event) => ({ event, lit: [], arrows: [] }));
  return {
    ...frame(n * 1000),
    story: { story: { steps }, isAtEnd: false } as unknown as ShownStory,
  };
}

function shownAfter(ms: number): number {
  vi.advanceTimersByTime(ms);
  return page.run.state.nowMs;
}

test('frames wait for the next paint, except in a hidden tab', () => {
  page.presentation.receiveFrame(frame(1));
  page.presentation.receiveFrame(frame(2));
  expect([shownAfter(0), shownAfter(20)]).toEqual([0, 2]);
  tab.hidden = true;
  page.presentation.receiveFrame(frame(3));
  expect(shownAfter(0)).toBe(3);
});

test("a step's sentence and its scene appear together, without waiting for a paint", () => {
  page.presentation.receiveFrame(step(2));
  expect([page.story.state.openStory?.story.steps.length, shownAfter(0)]).toEqual([2, 2000]);
  page.presentation.receiveFrame({ ...frame(3000), story: null });
  expect([page.story.state.openStory, shownAfter(0)]).toEqual([undefined, 3000]);
});

test('an old frame does not undo a change of speed', () => {
  page.presentation.receiveFrame(frame(1));
  page.run.showPace({ speed: 5 });
  expect([shownAfter(20), page.run.state.speed]).toEqual([1, 5]);
});
