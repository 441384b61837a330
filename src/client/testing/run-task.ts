// Runs client code as the only process of a world.
import { createWorld } from '#kernel/create-world.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';

/**
 * Returns the task's result. Rethrows its error, so `expect` works inside it. Throws if it hasn't
 * finished after 10,000 virtual seconds.
 */
export function runTask<T>(task: (host: Host) => Task<T>): T {
  let outcome: { value: T } | { error: unknown } = { error: new Error('the task did not end') };

  function* main(host: Host): Task<number> {
    try {
      outcome = { value: yield* task(host) };
    } catch (error) {
      outcome = { error };
    }

    return 0;
  }

  const world = createWorld({ seed: 1, programs: [{ name: 'test', main }] });
  world.addMachine({ name: 'a', address: '10.0.0.1' }).powerOn();
  world.spawn('a', { program: 'test' });
  world.run(10_000_000);
  if ('value' in outcome) return outcome.value as T;
  throw outcome.error;
}
