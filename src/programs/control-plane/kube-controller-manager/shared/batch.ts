// Sends many requests concurrently, as Go's controllers do with goroutines.
import { isRequestError } from '#client/api-error.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';

/** Runs all of them in parallel; returns the errors of those that failed. */
export function* runConcurrently(
  host: Host,
  name: string,
  tasks: readonly Task<void>[],
): Task<readonly Error[]> {
  const errors: Error[] = [];
  const handles = tasks.map((task) => host.tasks.spawn(name, guarded(task, errors)));
  for (const handle of handles) yield* handle.join();
  return errors;
}

function* guarded(task: Task<void>, errors: Error[]): Task<void> {
  try {
    yield* task;
  } catch (error) {
    if (!isRequestError(error)) throw error;
    errors.push(error);
  }
}

/**
 * Sends requests in batches of 1, 2, 4, 8..., so that an error common to all of them surfaces after
 * only a few.
 */
export function* slowStart(
  host: Host,
  name: string,
  count: number,
  make: (index: number) => Task<void>,
): Task<{ readonly done: number; readonly error: Error | undefined }> {
  let done = 0;
  for (let size = 1; done < count; size *= 2) {
    const batch = Math.min(size, count - done);
    const errors = yield* runConcurrently(
      host,
      name,
      Array.from({ length: batch }, (_, index) => make(done + index)),
    );
    done += batch - errors.length;
    if (errors.length > 0) return { done, error: errors[0] };
  }

  return { done, error: undefined };
}
