// Sends pod statuses to the API server, one pod at a time: a GET, then a patch of the differences. Deletes pods that have terminated.
import type { Pod, PodStatus } from '../../api/generated/core-v1.ts';
import { refs, strategicPatch } from '../../client/resources.ts';
import type { Mailbox, PrivilegedHost } from '../../kernel/host.ts';
import type { Task } from '../../kernel/task.ts';
import { isNotFound, isRequestError } from '../../client/api-error.ts';
import type { ApiClient } from '../../client/contract.ts';
import { diffStatus } from './status-patch.ts';

interface Entry {
  readonly namespace: string;
  readonly name: string;
  apiUid: string | undefined;
  status: PodStatus;
  version: number;
  sentVersion: number;
  /** The pod has ended here, nothing of it is left: it may be deleted from the API. */
  isFinished: boolean;
  isQueued: boolean;
  /** The status last seen in the API, if any. */
  served: PodStatus | undefined;
  isChecking: boolean;
  cause: number;
}

const syncPeriodMs = 10_000;
const ownConditions = new Set([
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
  'PodResizePending',
  'PodResizeInProgress',
]);

/** Whether the API has another status than we last worked out. */
function differs({ served, status }: Entry): boolean {
  return served !== undefined && diffStatus(served, mergeStatus(served, status)) !== undefined;
}

export class StatusManager {
  readonly #host: PrivilegedHost;
  readonly #client: ApiClient | undefined;
  readonly #entries = new Map<string, Entry>();
  readonly #queue: Mailbox<string>;

  constructor(host: PrivilegedHost, client: ApiClient | undefined) {
    this.#host = host;
    this.#client = client;
    this.#queue = host.tasks.mailbox<string>();
  }

  get(uid: string): PodStatus | undefined {
    return this.#entries.get(uid)?.status;
  }

  /** Queues a changed status. */
  set(pod: Pod, uid: string, apiUid: string | undefined, status: PodStatus): void {
    let entry = this.#entries.get(uid);
    if (entry === undefined) {
      entry = {
        namespace: pod.metadata.namespace ?? 'default',
        name: pod.metadata.name,
        apiUid,
        status,
        version: 0,
        sentVersion: 0,
        isFinished: false,
        isQueued: false,
        served: undefined,
        isChecking: false,
        cause: 0,
      };
      this.#entries.set(uid, entry);
    }
    entry.apiUid = apiUid ?? entry.apiUid;
    entry.status = status;
    entry.version++;
    this.#enqueue(uid, entry);
  }

  /** Static pods: their mirror pod came, or came again. */
  setApiUid(uid: string, apiUid: string | undefined): void {
    const entry = this.#entries.get(uid);
    if (entry === undefined || entry.apiUid === apiUid) return;
    entry.apiUid = apiUid;
    entry.sentVersion = 0;
    if (apiUid !== undefined) this.#enqueue(uid, entry);
  }

  /** Notes the status in the API. Changes by others, e.g. marking a lost node's pods not ready, are corrected in the next round. */
  observe(uid: string, served: PodStatus | undefined): void {
    const entry = this.#entries.get(uid);
    if (entry === undefined) return;
    entry.served = served;
    if (entry.isChecking || this.#client === undefined || !differs(entry)) return;
    entry.isChecking = true;
    this.#host.tasks.spawn('status check', this.#check(uid, entry));
  }

  *#check(uid: string, entry: Entry): Task<void> {
    yield* this.#host.clock.sleep(syncPeriodMs);
    entry.isChecking = false;
    if (this.#entries.get(uid) !== entry || !differs(entry)) return;
    entry.version++;
    this.#enqueue(uid, entry);
  }

  finish(uid: string): void {
    const entry = this.#entries.get(uid);
    if (entry === undefined) return;
    entry.isFinished = true;
    this.#enqueue(uid, entry);
  }

  forget(uid: string): void {
    this.#entries.delete(uid);
  }

  #enqueue(uid: string, entry: Entry): void {
    entry.cause = this.#host.trace.cause;
    if (entry.isQueued || this.#client === undefined) return;
    entry.isQueued = true;
    this.#queue.put(uid);
  }

  *run(): Task<void> {
    const client = this.#client;
    if (client === undefined) return;
    for (;;) {
      const uid = yield* this.#queue.take();
      if (uid === undefined) return;
      const entry = this.#entries.get(uid);
      if (entry === undefined) continue;
      entry.isQueued = false;
      if (entry.apiUid === undefined) continue;
      this.#host.trace.follow(entry.cause);
      try {
        yield* this.#sync(client, uid, entry, entry.apiUid);
      } catch (error) {
        if (!isRequestError(error)) throw error;
        this.#retryLater(uid, entry);
      }
    }
  }

  /** Like upstream, retries an unsent status after 10 s. */
  #retryLater(uid: string, entry: Entry): void {
    if (entry.isQueued) return;
    entry.isQueued = true;
    const { clock } = this.#host;
    const queue = this.#queue;
    this.#host.tasks.spawn(
      'status retry',
      (function* (): Task<void> {
        yield* clock.sleep(syncPeriodMs);
        queue.put(uid);
      })(),
    );
  }

  *#sync(client: ApiClient, uid: string, entry: Entry, apiUid: string): Task<void> {
    if (entry.version === entry.sentVersion && !entry.isFinished) return;
    let pod: Pod;
    try {
      pod = yield* client.get<Pod>(refs.pods, entry.namespace, entry.name);
    } catch (error) {
      if (!isNotFound(error)) throw error;
      // The pod is deleted. The pod worker learns that from the watch.
      return;
    }
    if (pod.metadata.uid !== apiUid) {
      this.#entries.delete(uid);
      return;
    }
    // Include the changes made during the GET.
    const version = entry.version;
    const wanted = mergeStatus(pod.status, entry.status);
    const patch = diffStatus(pod.status, wanted);
    if (patch !== undefined && version !== entry.sentVersion) {
      pod = yield* client.patch<Pod>(
        refs.pods,
        entry.namespace,
        entry.name,
        strategicPatch,
        { metadata: { uid: apiUid }, status: patch },
        { subresource: 'status' },
      );
    }
    entry.sentVersion = version;
    if (!entry.isFinished || pod.metadata.deletionTimestamp === undefined || entry.version !== version) return;
    yield* client.delete(refs.pods, entry.namespace, entry.name, {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      gracePeriodSeconds: 0,
      preconditions: { uid: apiUid },
    });
    this.#entries.delete(uid);
  }
}

/** Ours over the server's; conditions of others are kept as the server has them now. */
function mergeStatus(server: PodStatus | undefined, ours: PodStatus): PodStatus {
  const isEvicted = ours.conditions?.some(({ reason }) => reason === 'TerminationByKubelet') === true;
  const isOurs = (type: string): boolean => ownConditions.has(type) || (isEvicted && type === 'DisruptionTarget');
  const own = (ours.conditions ?? []).filter(({ type }) => isOurs(type));
  const others = (server?.conditions ?? []).filter(({ type }) => !isOurs(type));
  const conditions = own.map((condition) => {
    const before = server?.conditions?.find((each) => each.type === condition.type);
    if (before?.lastTransitionTime === condition.lastTransitionTime) return condition;
    return before?.lastTransitionTime !== undefined && before.status === condition.status
      ? { ...condition, lastTransitionTime: before.lastTransitionTime }
      : condition;
  });
  const { nominatedNodeName } = server ?? {};
  return { ...ours, ...(nominatedNodeName === undefined ? {} : { nominatedNodeName }), conditions: conditions.concat(others) };
}
