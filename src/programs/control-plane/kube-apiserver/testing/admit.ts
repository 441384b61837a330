// Runs one admission plugin on a handwritten request, without a server or etcd.
import { ApiError } from '#client/api-error.ts';
import type { Task } from '#kernel/task.ts';
import type { AdmissionContext, AdmissionPlugin, AdmissionRequest } from '../admission/plugin.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { authorizerOf, cachesWith, user, type State } from './literal-state.ts';

export const admitted = 'admitted';

/** Runs a task that never has to wait. */
export function finish<T>(task: Task<T>): T {
  const step = task.next();
  if (step.done !== true) throw new Error('the task waits');
  return step.value;
}

/** Returns `admitted`, or the message of the ApiError that `decide` throws. */
export function verdictOf(decide: () => void): string {
  try {
    decide();
    return admitted;
  } catch (error) {
    if (error instanceof ApiError) return error.message;
    throw error;
  }
}

/** An etcd that holds `state`, and that only collects what is written to it. */
export function storageWith(state: State, written: StoredObject[] = []) {
  const immediately = <T>(value: T) => ({
    [Symbol.iterator]: () => ({ next: () => ({ done: true, value }) }),
  });

  return {
    get: (key: string) => immediately(state[key.replace('/registry/', '')]),
    write: (_: string, object: StoredObject) => immediately({ ok: written.push(object) > 0 }),
  } as unknown as AdmissionContext['storage'];
}

/**
 * By default, the user `ada` creates a pod in the namespace `shop`. Returns the verdict, the object
 * after mutation, and everything else that the plugin produced.
 */
export function runPlugin(plugin: AdmissionPlugin, fields: object, state: State = {}) {
  let request = {
    user: user('ada'),
    operation: 'CREATE',
    group: '',
    resource: 'pods',
    subresource: '',
    namespace: 'shop',
    name: '',
    ...fields,
  } as AdmissionRequest;
  const warnings: string[] = [];
  const annotations: Record<string, string> = {};
  const written: StoredObject[] = [];
  let changes: readonly string[] = [];
  const watchCaches = cachesWith(state);
  const context = {
    watchCaches,
    authorizer: authorizerOf(watchCaches),
    storage: storageWith(state, written),
    host: { clock: { wallMs: () => 0 }, randomFor: () => ({ below: () => 0 }) },
    config: { defaultNotReadyTolerationSeconds: 60, defaultUnreachableTolerationSeconds: 90 },
    warn: (text: string) => warnings.push(text),
    annotate: (key: string, value: string) => (annotations[key] = value),
  } as unknown as AdmissionContext;
  const verdict = verdictOf(() => {
    if (!plugin.handles(request)) return;

    const mutation = plugin.mutate?.(request, context);
    if (mutation !== undefined) request = { ...request, object: mutation.object };
    changes = mutation?.changes ?? [];
    plugin.validate?.(request, context);
    if (plugin.validateSlowly !== undefined) finish(plugin.validateSlowly(request, context));
  });

  return { verdict, object: request.object, changes, warnings, annotations, written };
}

/** Returns `admitted` or the rejection message. */
export const admit = (plugin: AdmissionPlugin, fields: object, state: State = {}): string =>
  runPlugin(plugin, fields, state).verdict;

/** An object named `web`. */
export const web = (spec: object = {}, metadata: object = {}) => ({
  metadata: { name: 'web', ...metadata },
  spec,
});

/** The message for a rejected pod named `web`; `admitted` stays as it is. */
export const forbiddenPod = (reason: string): string =>
  reason === admitted ? admitted : `pods "web" is forbidden: ${reason}`;
