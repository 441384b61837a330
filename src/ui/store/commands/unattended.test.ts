// Tests which dots an untouched page draws.
import { afterEach, expect, test, vi } from 'vitest';
import type { Dot } from '#session/protocol.ts';
import { fakePage } from '../testing/fake-page.ts';
import { restDotsWhenUntouched } from './unattended.ts';

const dots = [{ kind: 'message' }, { kind: 'call', failure: { kind: 'http' } }] as Dot[];

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  ['', [2, 1, 2]],
  ['?projector', [2, 2, 2]],
])('at "%s", dots before three minutes, after them, and after a movement', (address, expected) => {
  const { page } = fakePage(address);
  const window = new EventTarget();
  vi.useFakeTimers();
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  vi.stubGlobal('document', { hidden: false });

  const counts: number[] = [];
  page.presentation.onDots(({ length }) => counts.push(length));
  restDotsWhenUntouched(page);
  for (const ms of [179_000, 1000]) {
    vi.advanceTimersByTime(ms);
    page.presentation.showDots(dots);
  }

  window.dispatchEvent(new Event('pointermove'));
  page.presentation.showDots(dots);
  expect(counts).toEqual(expected);
});
