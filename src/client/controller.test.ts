// Retries and concurrency of the shared worker loop.
import { expect, it } from 'vitest';
import type { Task } from '#kernel/task.ts';
import { RetryError, runController } from './controller.ts';
import type { RunningInformer } from './informer.ts';
import { runTask } from './testing/run-task.ts';
import { createWorkQueue } from './work-queue.ts';

it('retries a failing key with doubling delays, and drops it after maxRetries', () =>
  runTask(function* (host) {
    const queue = createWorkQueue(host, 'test');
    const startMs = host.clock.nowMs();
    const times: number[] = [];

    function* reconcile(): Task<void> {
      times.push(Math.round(host.clock.nowMs() - startMs));
      throw new RetryError('not yet');
    }

    yield* runController(host, { name: 'test', watches: [], queue, maxRetries: 3, reconcile });
    queue.add('a');
    yield* host.clock.sleep(60_000);
    expect(times).toEqual([0, 5, 15, 35]);
    expect(queue.retries('a')).toBe(0);
  }));

it('reconciles different keys side by side, but never one key twice at a time', () =>
  runTask(function* (host) {
    const queue = createWorkQueue(host, 'test');
    const log: string[] = [];

    function* reconcile(key: string): Task<void> {
      log.push(`+${key}`);
      yield* host.clock.sleep(100);
      log.push(`-${key}`);
    }

    yield* runController(host, { name: 'test', watches: [], queue, workers: 3, reconcile });
    for (const key of 'aba') {
      queue.add(key);
      yield* host.clock.sleep(10);
    }

    yield* host.clock.sleep(1000);
    expect(log.join(' ')).toBe('+a +b -a +a -b -a');
  }));

it('without a queue: waits for its informer, handles a burst of changes in one pass, and retries when asked to', () =>
  runTask(function* (host) {
    let notify = (): void => undefined;
    const informer = {
      waitForSync: () => host.clock.sleep(100),
      onChange: (handler: () => void) => (notify = handler),
    };
    const startMs = host.clock.nowMs();
    const times: number[] = [];

    function* reconcile(): Task<number | undefined> {
      times.push(Math.round(host.clock.nowMs() - startMs));
      return times.length === 2 ? 50 : undefined;
    }

    host.tasks.spawn(
      'test',
      runController(host, {
        name: 'test',
        watches: [informer as unknown as RunningInformer],
        reconcile,
      }),
    );
    yield* host.clock.sleep(1000);
    for (let i = 0; i < 3; i++) notify();
    yield* host.clock.sleep(60_000);
    expect(times).toEqual([100, 1000, 1050]);
  }));
