// Runs one reconcile of one controller on literal objects, without a server or a clock.
import { formatTime } from '#lib/time.ts';
import { parseFlags } from '#client/flags.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import type { AnyObject } from './fake-cluster.ts';

/**
 * `objects` are listed by resource. All are in the namespace `default`. `answers` adds methods to
 * the client.
 */
export function reconcileOnce(
  startController: (context: ControllerContext) => void,
  name: string,
  objects: Readonly<Record<string, readonly AnyObject[]>>,
  wallMs: number,
  answers: Readonly<Record<string, (...args: AnyObject[]) => unknown>> = {},
) {
  const done = {
    created: [] as AnyObject[],
    deleted: [] as string[],
    reasons: [] as string[],
    status: undefined as AnyObject,
    requeuedInMs: undefined as number | undefined,
  };

  const informer = ({ resource }: { resource: string }) => {
    const all = objects[resource] ?? [];
    return {
      onChange: () => undefined,
      get: (key: string) => all.find(({ metadata }) => key === `default/${metadata.name}`),
      list: () => all,
      byIndex: () => all,
    };
  };

  const asTask = (answer: (...args: AnyObject[]) => unknown) =>
    function* (...args: unknown[]) {
      yield* [];
      return answer(...args);
    };

  const client = {
    create: asTask((_ref, _namespace, object) => done.created[done.created.push(object) - 1]),
    delete: asTask((_ref, _namespace, deleted) => done.deleted.push(deleted)),
    updateStatus: asTask((_ref, _namespace, { status }) => (done.status = status)),
    ...Object.fromEntries(
      Object.entries(answers).map(([method, answer]) => [method, asTask(answer)]),
    ),
  };

  startController({
    informer,
    client: () => client,
    recorder: () => ({
      event: (_: unknown, _type: string, reason: string) => done.reasons.push(reason),
    }),
    queue: () => ({
      addAfter: (_key: string, ms: number) => (done.requeuedInMs = ms),
      addRateLimited: () => undefined,
    }),
    kinds: { findInGroup: asTask(() => ({})) },
    flags: parseFlags([]),
    nowMs: () => wallMs,
    wallMs: () => wallMs,
    now: () => formatTime(wallMs),
    workOn: () => [],
    decided: () => undefined,
    start: ({ reconcile }: { reconcile: (key: string) => Task<void> }) =>
      Array.from(reconcile(`default/${name}`)),
  } as unknown as ControllerContext);

  return done;
}
