import { afterEach, describe, expect, it, vi } from 'vitest';
import type { RecordedRun } from '#session/run/recorded-run.ts';
import { Pump } from './pump.ts';

afterEach(() => void vi.unstubAllGlobals());

/**
 * A world with its own clock and event loop, whose events occur every 10 ms and each take `costMs`
 * of real time.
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
  const performed: { id: number; lagMs: number }[] = [];
  const perform = ({ id }: { id: number }) => performed.push({ id, lagMs: realMs - world.nowMs });
  const run = { world, perform, checkSize: () => undefined };
  const pump = new Pump(run as unknown as RecordedRun, speed, (error) => {
    throw error;
  });
  pump.start();

  const send = (id: number) => pump.performOnTime({ do: 'request-end', id });
  const until = (endMs: number): void => {
    while (next !== undefined && next.atMs <= endMs) {
      realMs = Math.max(realMs, next.atMs);
      next.work();
    }

    realMs = Math.max(realMs, endMs);
  };

  return { world, until, send, performed };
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

  it('reaches the real one before it takes requests, and keeps their order', () => {
    const { world, until, send, performed } = bench(1);
    world.costMs = 40;
    until(60_000);
    world.costMs = 0.5;
    send(1);
    send(2);
    expect(performed).toEqual([]);
    until(64_000);
    expect(performed.map(({ id }) => id)).toEqual([1, 2]);
    expect(performed[0]?.lagMs).toBeLessThanOrEqual(1000);
    send(3);
    expect(performed).toHaveLength(3);
  });

  it('takes a request after ten seconds if it cannot catch up', () => {
    const { world, until, send, performed } = bench(1);
    world.costMs = 20;
    until(20_000);
    send(1);
    until(29_000);
    expect(performed).toHaveLength(0);
    until(31_000);
    expect(performed).toHaveLength(1);
  });
});
