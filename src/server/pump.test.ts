import { afterEach, describe, expect, it, vi } from 'vitest';
import type { RecordedRun } from '#session/recorded-run.ts';
import { Pump } from './pump.ts';

afterEach(() => void vi.unstubAllGlobals());

/**
 * A world whose events come every 10 ms and cost `costMs` of real time each, on a clock and an
 * event loop of its own.
 */
function bench(speed: number) {
  let realMs = 0;
  let next: { readonly work: () => void; readonly atMs: number } | undefined;
  const plan = (work: () => void, delayMs = 0) => (next = { work, atMs: realMs + delayMs });
  vi.stubGlobal('performance', { now: () => realMs });
  vi.stubGlobal('setTimeout', plan);
  vi.stubGlobal('setImmediate', (work: () => void) => plan(work));
  vi.stubGlobal('clearTimeout', () => undefined);
  const world = {
    nowMs: 0,
    costMs: 0,
    get nextEventMs() {
      return (Math.floor(this.nowMs / 10) + 1) * 10;
    },
    run(untilMs: number, stop: () => boolean) {
      while (this.nextEventMs <= untilMs) {
        this.nowMs = this.nextEventMs;
        realMs += this.costMs;
        for (let index = 0; index < 128; index++) if (stop()) return;
      }
      this.nowMs = untilMs;
    },
  };
  new Pump({ world } as unknown as RecordedRun, speed, (error) => {
    throw error;
  }).start();
  const until = (endMs: number): void => {
    while (next !== undefined && next.atMs <= endMs) {
      realMs = Math.max(realMs, next.atMs);
      next.work();
    }
    realMs = Math.max(realMs, endMs);
  };
  return { world, until };
}

describe('the clock of a served cluster', () => {
  it.each([1, 10])('follows the real one, at speed %d', (speed) => {
    const { world, until } = bench(speed);
    until(5000);
    expect(world.nowMs).toBeGreaterThan(4700 * speed);
    expect(world.nowMs).toBeLessThanOrEqual(5000 * speed);
  });

  it('is late while there is too much to do, and goes twice as fast afterwards until it is right', () => {
    const { world, until } = bench(1);
    world.costMs = 20;
    until(60_000);
    expect(world.nowMs).toBeLessThan(31_000);
    world.costMs = 0;
    until(70_000);
    expect(world.nowMs).toBeGreaterThan(48_000);
    expect(world.nowMs).toBeLessThan(53_000);
    until(100_000);
    expect(world.nowMs).toBeGreaterThan(99_700);
    expect(world.nowMs).toBeLessThanOrEqual(100_000);
  });
});
