// Shared code for controllers that talk to both the API server and the cloud: credentials, leader
// election and retries.
import type { ApiObject } from '#api/meta/object.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { CloudClient, CloudError } from '#wire/cloud.ts';
import { isRequestError } from './api-error.ts';
import type { ApiClient, ResourceRef, WorkQueue } from './contract.ts';
import { RetryError, startWorkers } from './controller.ts';
import { parseFlags, type Flags } from './flags.ts';
import { keyOf, type RunningInformer } from './informer.ts';
import { loadInClusterConfig, loadKubeconfig } from './kubeconfig.ts';
import { electionFromFlags, runLeaderElection } from './leader-election.ts';
import { mergePatch, refs, strategicPatch } from './resources.ts';
import { createApiClient } from './rest-client.ts';
import { createWorkQueue } from './work-queue.ts';
import type { Node, Taint } from '#api/generated/core-v1.ts';

export interface CloudContext {
  readonly host: Host;
  readonly flags: Flags;
  readonly client: ApiClient;
  readonly cloud: CloudClient;
}

/**
 * Connects with `--kubeconfig`, or else with the pod's service account. `--server` overrides the
 * address.
 */
export function connect(host: Host, flags: Flags, userAgent: string): ApiClient {
  const path = flags.get('kubeconfig');
  const { server, tls, tokenFile } =
    path === undefined ? loadInClusterConfig(host) : loadKubeconfig(host, path);

  return createApiClient(host, {
    server: flags.get('server') ?? server,
    tls,
    userAgent,
    ...(tokenFile === undefined ? {} : { tokenFile }),
  });
}

/**
 * A program that calls `start` once it holds the lease named after it, and exits when it loses the
 * lease.
 */
export function cloudController(
  name: string,
  start: (context: CloudContext) => Task<void>,
): Program {
  return {
    name,
    *main(host, args) {
      const flags = parseFlags(args);
      const client = connect(host, flags, name);
      host.usage.memoryBytes = 40 << 20;
      yield* runLeaderElection(host, client, {
        ...electionFromFlags(host, flags, name),
        *run() {
          yield* start({ host, flags, client, cloud: new CloudClient(host) });
          yield* host.tasks.latch().wait();
        },
      });
      host.output.error('"leaderelection lost"\n');
      return 1;
    },
  };
}

/**
 * Runs `task`. Returns the message of an API server, cloud or network error, or undefined on
 * success.
 */
export function* attempt(task: Task<unknown>): Task<string | undefined> {
  try {
    yield* task;
    return undefined;
  } catch (error) {
    if (isRequestError(error) || error instanceof CloudError) return error.message;
    throw error;
  }
}

/** Runs `task`, and logs a request error instead of throwing it. */
export function* logRefusal(host: Host, task: Task<void>): Task<void> {
  const problem = yield* attempt(task);
  if (problem !== undefined) host.output.error(`${problem}\n`);
}

/**
 * Reconciles every object in the single watched informer, now and after each change. Retries after
 * `retryMs`, doubling up to 5 minutes.
 */
export function reconcileEach<T extends ApiObject>(
  host: Host,
  options: {
    name: string;
    watches: readonly [RunningInformer<T>];
    retryMs: number;
    reconcile(object: T): Task<void>;
    onFailure?(object: T, message: string): void;
  },
): WorkQueue {
  const [informer] = options.watches;
  const queue = createWorkQueue(host, options.name, {
    baseDelayMs: options.retryMs,
    maxDelayMs: 300_000,
  });
  for (const object of informer.list()) queue.add(keyOf(object));
  informer.onChange(({ object }) => queue.add(keyOf(object)));
  startWorkers(host, {
    watches: options.watches,
    name: options.name,
    queue,
    workers: 4,
    *reconcile(key) {
      const object = informer.get(key);
      if (object === undefined) return;

      const problem = yield* attempt(options.reconcile(object));
      if (problem === undefined) return;
      options.onFailure?.(object, problem);
      throw new RetryError(problem);
    },
  });

  return queue;
}

/** Adds or removes one finalizer, unless the object is already in that state. */
export function* setFinalizer(
  client: ApiClient,
  ref: ResourceRef,
  { metadata }: ApiObject,
  finalizer: string,
  isWanted: boolean,
): Task<void> {
  if ((metadata.finalizers ?? []).includes(finalizer) === isWanted) return;

  const patch = {
    metadata: { [isWanted ? 'finalizers' : '$deleteFromPrimitiveList/finalizers']: [finalizer] },
  };
  yield* client.patch(ref, metadata.namespace ?? '', metadata.name, strategicPatch, patch);
}

export const hasTaint = (node: Node, key: string): boolean =>
  node.spec?.taints?.some((taint) => taint.key === key) === true;

/**
 * Adds or removes one taint, unless the node is already in that state. Throws a conflict if `node`
 * is stale.
 */
export function* setTaint(
  client: ApiClient,
  node: Node,
  taint: Taint,
  isWanted: boolean,
): Task<void> {
  if (hasTaint(node, taint.key) === isWanted) return;

  const others = (node.spec?.taints ?? []).filter(({ key }) => key !== taint.key);
  const { name, resourceVersion } = node.metadata;
  const patch = {
    metadata: { resourceVersion },
    spec: { taints: isWanted ? [...others, taint] : others },
  };
  yield* client.patch(refs.nodes, '', name, mergePatch, patch);
}
