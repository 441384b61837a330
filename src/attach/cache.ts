// The page's cache of a real cluster. Pods and events are stored in a compact form, because there
// may be tens of thousands.
import type {
  DaemonSetStatus,
  DeploymentSpec,
  DeploymentStatus,
  StatefulSetSpec,
} from '#api/generated/apps-v1.ts';
import type { Event, Node, Pod } from '#api/generated/core-v1.ts';
import type { LeaseSpec } from '#api/generated/coordination-v1.ts';
import { objectRecord } from '#scene/record/reducers/objects.ts';
import { podRecord, requestsOf, type Requests } from '#scene/record/reducers/pods.ts';
import type { Stored } from '#scene/record/reducers/stored-object.ts';
import type { ObjectRecord, PodRecord } from '#scene/record/records.ts';
import type { Connection, Sink } from './reflector.ts';
import { resources, type ApiObject, type Kind } from './resources.ts';

export const workloadKinds: readonly Kind[] = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job'];
/** Only the application's picture reads these. */
const surroundingKinds: readonly Kind[] = [
  'CronJob',
  'EndpointSlice',
  'Ingress',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'PodDisruptionBudget',
  'HorizontalPodAutoscaler',
];
export const watchedKinds: readonly Kind[] = [
  'Node',
  'Pod',
  'Lease',
  ...workloadKinds,
  'ReplicaSet',
  'Service',
  'Event',
  ...surroundingKinds,
];
/** The Apps picture needs full pod objects. This is the maximum number that are kept in full. */
export const maxWholePods = 3000;

/** The fields that we read from any watched object. */
export interface Workload extends ApiObject {
  readonly spec?: Partial<DeploymentSpec & StatefulSetSpec & LeaseSpec>;
  readonly status?: Partial<DeploymentStatus & DaemonSetStatus>;
}
export interface CachedObject {
  readonly record: ObjectRecord;
  readonly object: Workload;
  /** The page's time when this version was received. */
  readonly seenMs: number;
}
export interface CachedPod {
  readonly record: PodRecord;
  readonly requests: Requests;
  /** Undefined in a cluster with more than `maxWholePods`. */
  readonly object: ApiObject | undefined;
  /** The page's time when a watch first reported the pod; -Infinity if it came from a list. */
  readonly appearedMs: number;
}
export interface CachedEvent {
  readonly uid: string;
  readonly about: { readonly uid: string; readonly kind: string; readonly name: string };
  readonly isWarning: boolean;
  readonly reason: string;
  readonly message: string;
  readonly reporter: string;
  /** Milliseconds since 1970, by the reporter's clock. */
  readonly atMs: number;
  /** The page's time when a watch last reported the event; -Infinity if it came from a list. */
  readonly receivedMs: number;
}

/** Stores items by uid, and indexes each one under the groups that `groupsOf` returns. */
class Table<T> {
  readonly items = new Map<string, T>();
  private readonly groups = new Map<string, Map<string, T>>();
  private readonly groupsOf: (item: T) => readonly string[];

  constructor(groupsOf: (item: T) => readonly string[]) {
    this.groupsOf = groupsOf;
  }
  put(uid: string, item: T): void {
    this.remove(uid);
    this.items.set(uid, item);
    for (const key of this.groupsOf(item))
      this.groups.set(key, (this.groups.get(key) ?? new Map<string, T>()).set(uid, item));
  }
  remove(uid: string): void {
    const item = this.items.get(uid);
    if (item === undefined) return;
    this.items.delete(uid);
    for (const key of this.groupsOf(item)) {
      const group = this.groups.get(key);
      if (group?.delete(uid) === true && group.size === 0) this.groups.delete(key);
    }
  }
  group(key: string): T[] {
    return [...(this.groups.get(key)?.values() ?? [])];
  }
}

export class ClusterCache {
  /** Grouped by name. */
  readonly nodes = new Table<Node>((node) => [node.metadata?.name ?? '']);
  /** Grouped by `node:<name>` and by the owner's uid. */
  readonly pods = new Table<CachedPod>(({ record }) => [
    `node:${record.node}`,
    record.owner?.uid ?? '',
  ]);
  /** Grouped by kind and by the owner's uid. */
  readonly objects = new Table<CachedObject>(({ record }) => [
    record.kind,
    record.owner?.uid ?? '',
  ]);
  /** Grouped by the uid of the involved object. */
  readonly events = new Table<CachedEvent>((event) => [event.about.uid]);
  readonly connections = new Map<Kind, Connection>();
  /** Incremented on every change. */
  version = 0;
  /** Called when a watch reports a new pod, or a new or changed entry of `objects`. */
  onWatched: ((after: Workload, before: Workload | undefined) => void) | undefined;
  readonly nowMs: () => number;

  constructor(nowMs: () => number) {
    this.nowMs = nowMs;
  }

  get hasWholePods(): boolean {
    return [...this.pods.items.values()].every(({ object }) => object !== undefined);
  }

  /** The pods that an object owns, directly or through ReplicaSets. */
  podsOf(uid: string): CachedPod[] {
    return [uid, ...this.objects.group(uid).map(({ record }) => record.uid)].flatMap((owner) =>
      this.pods.group(owner),
    );
  }

  sink(kind: Kind): Sink {
    const own =
      kind === 'Node' || kind === 'Pod' || kind === 'Event'
        ? { Node: this.nodes, Pod: this.pods, Event: this.events }[kind]
        : undefined;

    const remove = (uid: string): void => {
      (own ?? this.objects).remove(uid);
      this.version++;
    };

    return {
      put: (object, isWatched) => this.put(kind, object, isWatched),
      remove,
      keepOnly: (uids) => {
        for (const uid of own?.items.keys() ??
          this.objects.group(kind).map(({ record }) => record.uid))
          if (!uids.has(uid)) remove(uid);
      },
      report: (connection) => {
        this.connections.set(kind, connection);
        this.version++;
      },
    };
  }

  private put(kind: Kind, object: ApiObject, isWatched: boolean): void {
    const { uid = '', namespace = '', name = '' } = object.metadata ?? {};
    const receivedMs = isWatched ? this.nowMs() : -Infinity;
    this.version++;
    if (kind === 'Node') return this.nodes.put(uid, object as Node);
    if (kind === 'Event') return this.events.put(uid, shortEvent(uid, object as Event, receivedMs));
    if (kind === 'Pod') {
      const [pod, before] = [object as Pod, this.pods.items.get(uid)];
      this.pods.put(uid, {
        record: podRecord(pod, uid, 0),
        requests: requestsOf(pod),
        object: this.pods.items.size < maxWholePods ? object : undefined,
        appearedMs: before?.appearedMs ?? receivedMs,
      });
      if (isWatched && before === undefined) this.onWatched?.(object, undefined);
      return;
    }

    const before = this.objects.items.get(uid);
    const record = objectRecord(
      `object:${uid}`,
      { resource: resources[kind][1], namespace, name },
      object as Stored,
      0,
    );
    this.objects.put(uid, { record, object, seenMs: this.nowMs() });
    if (isWatched && !surroundingKinds.includes(kind)) this.onWatched?.(object, before?.object);
  }
}

function shortEvent(uid: string, event: Event, receivedMs: number): CachedEvent {
  const { involvedObject: about } = event;
  return {
    uid,
    about: { uid: about?.uid ?? '', kind: about?.kind ?? '', name: about?.name ?? '' },
    isWarning: event.type === 'Warning',
    reason: event.reason ?? '',
    message: event.message ?? '',
    reporter: event.reportingComponent || event.source?.component || '?',
    atMs: Date.parse(
      event.series?.lastObservedTime ??
        event.lastTimestamp ??
        event.eventTime ??
        event.metadata?.creationTimestamp ??
        '',
    ),
    receivedMs,
  };
}
