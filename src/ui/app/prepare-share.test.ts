// Tests when a worker is started for Share ahead of time, and that there is never more than one.
import { afterEach, expect, test, vi } from 'vitest';
import { newRun } from '#session/run/opening.ts';
import { fakePage } from '../store/testing/fake-page.ts';
import { NextRecorder } from '../store/commands/next-recorder.ts';
import { prepareShareAfterInputs } from './prepare-share.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function openPage({ isWide = true } = {}) {
  const running = new Set<FakeWorker>();

  class FakeWorker extends EventTarget {
    seed: number | undefined;

    postMessage({ run }: { readonly run?: { readonly seed: number } }): void {
      this.seed = run?.seed;
      running.add(this);
    }

    terminate(): void {
      running.delete(this);
    }
  }

  const { page } = fakePage();
  vi.useFakeTimers();
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('matchMedia', () => ({ matches: isWide }));

  const recorder = page.part(NextRecorder);
  prepareShareAfterInputs(page);
  page.run.restart(newRun('default', 1), [], 45_000);

  const actAndRead = () => {
    page.run.countInput();
    vi.advanceTimersByTime(5000);
  };

  return { page, recorder, actAndRead, seeds: () => [...running].map(({ seed }) => seed) };
}

test('one worker is prepared for any number of inputs, and Share gets that one', () => {
  const { recorder, actAndRead, seeds } = openPage();
  vi.advanceTimersByTime(60_000);
  expect(seeds()).toEqual([]);

  actAndRead();
  actAndRead();
  expect(seeds()).toEqual([1]);

  recorder.take().terminate();
  expect(seeds()).toEqual([]);
});

test('another cluster replaces the worker once the user has worked on it', () => {
  const { page, actAndRead, seeds } = openPage();
  const command = { do: 'run', machine: 'laptop', line: 'ls' } as const;
  const inputs = [46_000, 47_000].map((atMs) => ({ atMs, command }));
  actAndRead();

  page.run.restart({ ...newRun('default', 2), inputs }, [], 50_000);
  vi.advanceTimersByTime(5000);
  expect(seeds()).toEqual([1]);

  actAndRead();
  expect(seeds()).toEqual([2]);
});

test('a worker ends five minutes after the last input', () => {
  const { actAndRead, seeds } = openPage();
  actAndRead();
  vi.advanceTimersByTime(299_000);
  actAndRead();
  vi.advanceTimersByTime(299_000);
  expect(seeds()).toEqual([1]);

  vi.advanceTimersByTime(1000);
  expect(seeds()).toEqual([]);
});

test('a phone prepares no worker', () => {
  const { actAndRead, seeds } = openPage({ isWide: false });
  actAndRead();
  expect(seeds()).toEqual([]);
});
