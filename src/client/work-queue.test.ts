import { describe, expect, it } from 'vitest';
import { runTask } from './testing/run-task.ts';
import { createWorkQueue } from './work-queue.ts';

describe('work queue', () => {
  it('handles a key once however often it is added, and again when it was added meanwhile', () => {
    expect(
      runTask(function* (host) {
        const queue = createWorkQueue(host, 'q');
        queue.add('a');
        queue.add('a');
        queue.add('b');

        const taken = [yield* queue.take()];
        queue.add('a');
        taken.push(yield* queue.take());

        const before = queue.length;
        queue.done('a');

        const after = queue.length;
        taken.push(yield* queue.take());
        return [taken, before, after];
      }),
    ).toEqual([['a', 'b', 'a'], 0, 1]);
  });
  it('delays, the earliest first, and keeps the earlier of two delays', () => {
    expect(
      runTask(function* (host) {
        const queue = createWorkQueue(host, 'q');
        queue.addAfter('late', 500);
        queue.addAfter('soon', 100);
        queue.addAfter('late', 200);
        queue.addAfter('late', 900);

        const seen: string[] = [];
        for (let i = 0; i < 2; i++) {
          const key = (yield* queue.take()) as string;
          seen.push(`${key}@${Math.round(host.clock.nowMs())}`);
          queue.done(key);
        }

        return seen;
      }),
    ).toEqual(['soon@100', 'late@200']);
  });
  it('lets time pass for even the smallest delay', () => {
    expect(
      runTask(function* (host) {
        const queue = createWorkQueue(host, 'q');
        const beganMs = host.clock.nowMs();
        queue.addAfter('a', 1e-9);
        yield* queue.take();
        return host.clock.nowMs() - beganMs;
      }),
    ).toBeGreaterThan(0);
  });
  it('backs off per key', () => {
    expect(
      runTask(function* (host) {
        const queue = createWorkQueue(host, 'q');
        const at: number[] = [];
        for (let i = 0; i < 5; i++) {
          queue.addRateLimited('a');

          const key = (yield* queue.take()) as string;
          at.push(Math.round(host.clock.nowMs()));
          queue.done(key);
        }

        const retries = queue.retries('a');
        queue.forget('a');
        return [at, retries, queue.retries('a')];
      }),
    ).toEqual([[5, 15, 35, 75, 155], 5, 0]);
  });
});
