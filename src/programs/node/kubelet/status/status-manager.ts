// Sends pod statuses to the API server, one pod at a time: a GET, then a patch of the differences.
// When a pod that is being deleted has terminated, it removes the pod from the API.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { Pod, PodStatus } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Mailbox, PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { ignoring, isNotFound, isRequestError } from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { assert } from '#kernel/assert.ts';
import { diffStatus } from './status-patch.ts';
import { isStaticPod } from '../types.ts';

/** One pod, keyed by the kubelet's own uid for it. */
interface Entry {
  readonly namespace: string;
  readonly name: string;
  /**
   * The uid in the API. For a static pod it is the mirror pod's, and undefined while there is none.
   */
  apiUid: string | undefined;
  status: PodStatus;
  /**
   * Incremented on each change. The status needs to be sent while this differs from `sentVersion`.
   */
  version: number;
  sentVersion: number;
  /** The pod has terminated and is cleaned up, so it may be deleted from the API. */
  isFinished: boolean;
  isQueued: boolean;
  isRetrying: boolean;
  /** The status last seen in the API, if any. */
  apiStatus: PodStatus | undefined;
  /** Whether a timer is running that will compare `apiStatus` with ours again. */
  isChecking: boolean;
  /** The trace event that caused the latest change. */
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

/** Whether the status in the API differs from ours. */
function differs({ apiStatus, status }: Entry): boolean {
  return (
    apiStatus !== undefined && diffStatus(apiStatus, mergeStatus(apiStatus, status)) !== undefined
  );
}

const hasEnded = ({ phase }: PodStatus): boolean => isTerminalPhase(phase);

export class StatusManager {
  readonly #host: PrivilegedHost;
  /** Undefined for a standalone kubelet, which only keeps the statuses. */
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
        isRetrying: false,
        apiStatus: undefined,
        isChecking: false,
        cause: 0,
      };
      this.#entries.set(uid, entry);
    }

    // Static pods are exempt, because one keeps its uid when its file is restored.
    assert(
      !hasEnded(entry.status) || hasEnded(status) || isStaticPod(pod),
      'a pod that has ended runs again',
    );
    entry.apiUid = apiUid ?? entry.apiUid;
    entry.status = status;
    entry.version++;
    this.#enqueue(uid, entry);
  }

  /** Called when a static pod's mirror pod is created or recreated. */
  setApiUid(uid: string, apiUid: string | undefined): void {
    const entry = this.#entries.get(uid);
    if (entry === undefined || entry.apiUid === apiUid) return;
    entry.apiUid = apiUid;
    entry.sentVersion = 0;
    if (apiUid !== undefined) this.#enqueue(uid, entry);
  }

  /**
   * Records the status seen in the API. Changes by others, e.g. marking a lost node's pods not
   * ready, are corrected after 10 s.
   */
  observe(uid: string, apiStatus: PodStatus | undefined): void {
    const entry = this.#entries.get(uid);
    if (entry === undefined) return;
    entry.apiStatus = apiStatus;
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

  #enqueue(uid: string, entry: Entry, cause = this.#host.trace.cause): void {
    entry.cause = cause;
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
        if (!entry.isRetrying) this.#host.tasks.spawn('status retry', this.#retry(uid, entry));
        entry.isRetrying = true;
      }
    }
  }

  /** Retries after 10 s. A newer status does not wait for that. */
  *#retry(uid: string, entry: Entry): Task<void> {
    yield* this.#host.clock.sleep(syncPeriodMs);
    entry.isRetrying = false;
    if (this.#entries.get(uid) === entry) this.#enqueue(uid, entry, entry.cause);
  }

  *#sync(client: ApiClient, uid: string, entry: Entry, apiUid: string): Task<void> {
    if (entry.version === entry.sentVersion && !entry.isFinished) return;

    let pod = yield* ignoring(isNotFound, client.get<Pod>(refs.pods, entry.namespace, entry.name));
    // The pod worker sees the deletion through the watch.
    if (pod === undefined) return;
    if (pod.metadata.uid !== apiUid) {
      this.#entries.delete(uid);
      return;
    }

    // Include the changes made during the GET.
    const version = entry.version;
    const wanted = mergeStatus(pod.status, entry.status);
    const patch = diffStatus(pod.status, wanted);
    if (patch !== undefined && version !== entry.sentVersion) {
      const body = { metadata: { uid: apiUid }, status: patch };
      pod = yield* client.patch<Pod>(refs.pods, entry.namespace, entry.name, strategicPatch, body, {
        subresource: 'status',
      });
    }

    entry.sentVersion = version;
    if (
      !entry.isFinished ||
      pod.metadata.deletionTimestamp === undefined ||
      entry.version !== version
    )
      return;
    yield* client.delete(refs.pods, entry.namespace, entry.name, {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      gracePeriodSeconds: 0,
      preconditions: { uid: apiUid },
    });
    this.#entries.delete(uid);
  }
}

/**
 * Controllers take a terminal phase to mean that the pod's resources are free, so the API gets it
 * only once no container runs (`mergePodStatus`).
 */
function withoutEarlyEnd(server: PodStatus | undefined, status: PodStatus): PodStatus {
  if (!hasEnded(status) || isTerminalPhase(server?.phase) || !hasRunningContainer(status))
    return status;

  const hasStarted = status.containerStatuses?.every(
    ({ containerID }) => containerID !== undefined,
  );
  const { reason: _reason, message: _message, conditions = [], ...rest } = status;
  return {
    ...rest,
    phase: hasStarted ? 'Running' : (server?.phase ?? 'Pending'),
    conditions: conditions.filter(({ reason }) => reason !== 'TerminationByKubelet'),
  };
}

const hasRunningContainer = ({
  initContainerStatuses = [],
  containerStatuses = [],
}: PodStatus): boolean =>
  [...initContainerStatuses, ...containerStatuses].some(({ state }) => state.running !== undefined);

/**
 * Our status, plus the conditions that others own. An unchanged condition keeps its transition
 * time.
 */
function mergeStatus(server: PodStatus | undefined, status: PodStatus): PodStatus {
  const ours = withoutEarlyEnd(server, status);
  const isEvicted =
    ours.conditions?.some(({ reason }) => reason === 'TerminationByKubelet') === true;
  const isOurs = (type: string): boolean =>
    ownConditions.has(type) || (isEvicted && type === 'DisruptionTarget');
  const own = (ours.conditions ?? []).filter(({ type }) => isOurs(type));
  const others = (server?.conditions ?? []).filter(({ type }) => !isOurs(type));
  const conditions = own.map((condition) => {
    const before = server?.conditions?.find((each) => each.type === condition.type);
    // Avoid a copy if the time is the same anyway.
    if (before?.lastTransitionTime === condition.lastTransitionTime) return condition;
    return before?.lastTransitionTime !== undefined && before.status === condition.status
      ? { ...condition, lastTransitionTime: before.lastTransitionTime }
      : condition;
  });
  const { nominatedNodeName, resourceClaimStatuses } = server ?? {};
  return {
    ...ours,
    ...definedFields({ nominatedNodeName, resourceClaimStatuses }),
    conditions: conditions.concat(others),
  };
}
