import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import type { Frame, ShownStory } from '#session/protocol.ts';
import { clearPresentation, letterMs, receiveFrame } from './presentation.ts';
import { runStore } from './run-store.ts';
import { storyStore } from './story-store.ts';

const page = vi.hoisted(() => {
  const document = { hidden: false };
  vi.useFakeTimers();
  vi.stubGlobal('document', document);
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.stubGlobal('requestAnimationFrame', (paint: (nowMs: number) => void) =>
    setTimeout(() => paint(performance.now()), 16),
  );
  return document;
});
beforeEach(() => {
  page.hidden = false;
  clearPresentation();
  runStore.setState({ nowMs: 0 });
});
afterAll(() => {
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
    diff,
    flights: [],
    moments: [],
  };
}
/** The frame of a story's nth step, which happens at n seconds and sends one letter. */
function step(n: number): Frame {
  const steps = Array.from({ length: n }, (_, event) => ({ event, lit: [], letters: [{}] }));
  return {
    ...frame(n * 1000),
    story: { story: { steps }, isAtEnd: false } as unknown as ShownStory,
  };
}
function shownAfter(ms: number): number {
  vi.advanceTimersByTime(ms);
  return runStore.getState().nowMs;
}

test('frames wait for the next paint, except in a hidden tab', () => {
  receiveFrame(frame(1));
  receiveFrame(frame(2));
  expect([shownAfter(0), shownAfter(20)]).toEqual([0, 2]);
  page.hidden = true;
  receiveFrame(frame(3));
  expect(shownAfter(0)).toBe(3);
});

test("a step's sentence appears at once, and its effect when the letter arrives", () => {
  receiveFrame(step(1));
  expect(storyStore.getState().told?.story.steps).toHaveLength(1);
  expect([shownAfter(letterMs - 50), shownAfter(100)]).toEqual([0, 1000]);
});

test('a quick Next shows the effect of the previous step first', () => {
  receiveFrame(step(1));
  receiveFrame(step(2));
  expect(shownAfter(20)).toBe(1000);
});

test.each([
  ['going back', step(1)],
  ['leaving the story', { ...frame(1000), story: null }],
])('%s does not wait for a letter', (_, next) => {
  receiveFrame(step(2));
  receiveFrame(next);
  expect(shownAfter(20)).toBe(1000);
  expect(storyStore.getState().letters).toEqual([]);
});

test('an old frame does not undo a change of speed', () => {
  receiveFrame(frame(1));
  runStore.setState({ speed: 5 });
  expect([shownAfter(20), runStore.getState().speed]).toEqual([1, 5]);
});
