// Records Kubernetes Events in the background. Like client-go, it counts repeated events and drops
// floods.
import { definedFields } from '#lib/defined-fields.ts';
import { formatMicroTime, formatTime } from '#lib/time.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Host, Mailbox } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { ApiError, isAlreadyExists, isNotFound } from './api-error.ts';
import type { ApiClient, ResourceRef } from './contract.ts';
import { refs, strategicPatch } from './resources.ts';

export interface EventRecorder {
  /** `object` needs apiVersion, kind and metadata (name, namespace, uid, resourceVersion). */
  event(
    object: ApiObject,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    options?: EventOptions,
  ): void;
}

interface EventOptions {
  /** e.g. `spec.containers{web}` */
  readonly fieldPath?: string;
  /** events.k8s.io only: the action, e.g. `Binding`. */
  readonly action?: string;
  readonly related?: ApiObject;
  readonly annotations?: Readonly<Record<string, string>>;
}

export interface EventRecorderOptions {
  /** e.g. `kubelet`, `deployment-controller`, `default-scheduler`. */
  readonly component: string;
  /**
   * The source host. Kubelets pass the node name; other components omit it. For events.k8s.io:
   * `component-hostname`.
   */
  readonly instance?: string;
  /** `core` (default) or the newer `events.k8s.io/v1` form (the scheduler's). */
  readonly form?: 'core' | 'events.k8s.io';
}

const newEvents: ResourceRef = { group: 'events.k8s.io', version: 'v1', resource: 'events' };

export function createEventRecorder(
  host: Host,
  client: ApiClient,
  options: EventRecorderOptions,
): EventRecorder {
  const queue = host.tasks.mailbox<Recorded>();
  const broadcaster = new Broadcaster(host, client, options);
  host.tasks.spawn('events', broadcaster.run(queue));
  return {
    event: (object, type, reason, message, extra = {}) => {
      // client-go's channel holds 1000 events and drops any overflow.
      if (queue.size < 1000)
        queue.put({ object, type, reason, message, extra, wallMs: host.clock.wallMs() });
    },
  };
}

interface Recorded {
  readonly object: ApiObject;
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly extra: EventOptions;
  readonly wallMs: number;
}
interface SentEvent {
  name: string;
  /**
   * Distinguishes the events in one group: the message, '' for the combined event, or the object's
   * resourceVersion in a series.
   */
  readonly message: string;
  readonly firstMs: number;
  count: number;
}
/** The events of one object that differ only in their message. */
interface SimilarEvents {
  readonly type: string;
  readonly reason: string;
  /** The field path or, for events.k8s.io, the action and the related object. */
  readonly detail: string;
  messages: readonly string[];
  sent: readonly SentEvent[];
  lastMs: number;
}
/** The recorder's state for one object and type: the spam filter's bucket, and its events. */
interface ObjectHistory {
  tokens: number;
  filledMs: number;
  groups: readonly SimilarEvents[];
}

const maxObjects = 4096;
const maxSentPerGroup = 64;
const spamBurst = 25;
const spamPerMs = 1 / 300_000;
const aggregateAfter = 10;
const aggregateWindowMs = 600_000;
const seriesGapMs = 360_000;

class Broadcaster {
  private readonly host: Host;
  private readonly client: ApiClient;
  private readonly options: EventRecorderOptions;
  private readonly histories = new Map<string, ObjectHistory>();
  private readonly source: object;
  private serial = 0;

  constructor(host: Host, client: ApiClient, options: EventRecorderOptions) {
    this.host = host;
    this.client = client;
    this.options = options;
    this.source = definedFields({ component: options.component, host: options.instance });
  }

  *run(queue: Mailbox<Recorded>): Task<void> {
    for (;;) {
      const recorded = yield* queue.take();
      if (recorded === undefined) return;

      const history = this.historyOf(recorded);
      if (this.options.form === 'events.k8s.io') yield* this.sendNew(recorded, history);
      else if (takeToken(history, recorded.wallMs)) yield* this.sendCore(recorded, history);
    }
  }

  private historyOf({ object, type, wallMs }: Recorded): ObjectHistory {
    // As in upstream's getSpamKey, Normal events don't use up the budget for warnings.
    const key = `${identityOf(object)} ${type}`;
    let history = this.histories.get(key);
    if (history === undefined)
      this.histories.set(key, (history = { tokens: spamBurst, filledMs: wallMs, groups: [] }));
    if (this.histories.size > maxObjects)
      this.histories.delete(this.histories.keys().next().value as string);
    return history;
  }

  private *sendCore(recorded: Recorded, history: ObjectHistory): Task<void> {
    const { object } = recorded;
    const namespace = object.metadata.namespace || 'default';
    const group = groupOf(history, recorded, recorded.extra.fieldPath ?? '');
    const message = aggregate(group, recorded);
    const ownMessage = message === recorded.message ? message : '';
    const known = group.sent.findLast((each) => each.message === ownMessage);
    const lastTimestamp = formatTime(recorded.wallMs);
    if (known !== undefined) {
      known.count++;

      const patch = { count: known.count, lastTimestamp, message };
      const gone = yield* this.retrying(() =>
        this.client.patch(refs.events, namespace, known.name, strategicPatch, patch),
      );
      if (!gone) return;
    }

    const name = this.eventName(object, recorded.wallMs);
    const { component, instance } = this.options;
    const event: ApiObject & Record<string, unknown> = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata:
        recorded.extra.annotations === undefined
          ? { name, namespace }
          : { name, namespace, annotations: recorded.extra.annotations },
      involvedObject: referenceOf(object, recorded.extra.fieldPath),
      reason: recorded.reason,
      message,
      source: this.source,
      firstTimestamp: lastTimestamp,
      lastTimestamp,
      count: 1,
      type: recorded.type,
      eventTime: null,
      reportingComponent: component,
      reportingInstance: instance ?? '',
    };
    const sent = { name, message: ownMessage, firstMs: recorded.wallMs, count: 1 };
    group.sent = group.sent.slice(1 - maxSentPerGroup).concat(sent);
    yield* this.retrying((isRetry) => this.create(refs.events, event, object, sent, isRetry));
  }

  private *sendNew(recorded: Recorded, history: ObjectHistory): Task<void> {
    const { object, extra } = recorded;
    const namespace = object.metadata.namespace || 'default';
    const group = groupOf(
      history,
      recorded,
      (extra.action ?? '') + (extra.related === undefined ? '' : identityOf(extra.related)),
    );
    // As upstream, a changed object starts a new series. Otherwise its events would keep their
    // first message.
    const version = object.metadata.resourceVersion ?? '';
    const known =
      recorded.wallMs - group.lastMs < seriesGapMs && group.sent[0]?.message === version
        ? group.sent[0]
        : undefined;
    group.lastMs = recorded.wallMs;
    if (known !== undefined) {
      known.count++;
      // Isomorphic events become a series. Only the first repeat is written immediately; later ones
      // wait for the next refresh.
      if (known.count > 2 && recorded.wallMs - known.firstMs < seriesGapMs) return;

      const patch = {
        series: { count: known.count, lastObservedTime: formatMicroTime(recorded.wallMs) },
      };
      const gone = yield* this.retrying(() =>
        this.client.patch(newEvents, namespace, known.name, strategicPatch, patch),
      );
      if (!gone) return;
    }

    const name = this.eventName(object, recorded.wallMs);
    const event: ApiObject & Record<string, unknown> = {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { name, namespace },
      eventTime: formatMicroTime(recorded.wallMs),
      reportingController: this.options.component,
      reportingInstance: this.options.instance ?? `${this.options.component}-${this.host.hostname}`,
      action: extra.action ?? recorded.reason,
      reason: recorded.reason,
      regarding: referenceOf(object, extra.fieldPath),
      ...(extra.related === undefined ? {} : { related: referenceOf(extra.related, undefined) }),
      // The API server rejects a longer note.
      note:
        recorded.message.length > 1024
          ? `${recorded.message.slice(0, 1020)} ...`
          : recorded.message,
      type: recorded.type,
    };
    const sent = { name, message: version, firstMs: recorded.wallMs, count: 1 };
    group.sent = [sent];
    yield* this.retrying((isRetry) => this.create(newEvents, event, object, sent, isRetry));
  }

  /**
   * In simulated time, two components can name an event in the same nanosecond, so a taken name is
   * replaced. On a retry, the existing event is probably our own.
   */
  private *create(
    ref: ResourceRef,
    event: ApiObject,
    about: ApiObject,
    sent: SentEvent,
    isRetry: boolean,
  ): Task<void> {
    const metadata = { ...event.metadata, name: sent.name };
    try {
      yield* this.client.create(ref, metadata.namespace ?? '', { ...event, metadata });
    } catch (error) {
      if (isRetry || !isAlreadyExists(error)) throw error;

      sent.name = this.eventName(about, sent.firstMs);
      yield* this.create(ref, event, about, sent, true);
    }
  }

  /**
   * The object's name, a dot, and the time in nanoseconds as hex. A serial number distinguishes
   * simultaneous events.
   */
  private eventName(object: ApiObject, wallMs: number): string {
    this.serial++;

    const nanos = BigInt(Math.floor(wallMs * 1000)) * 1000n + BigInt(this.serial % 1000);
    return `${object.metadata.name}.${nanos.toString(16)}`;
  }

  /** Tries 12 times, 10 s apart. Returns true if the event to patch no longer exists. */
  private *retrying(request: (isRetry: boolean) => Task<unknown>): Task<boolean> {
    for (let attempt = 0; attempt < 12; attempt++) {
      try {
        yield* request(attempt > 0);
        return false;
      } catch (error) {
        if (isNotFound(error)) return true;
        if (error instanceof ApiError) return false;
        if (!(error instanceof NetworkError)) throw error;
        yield* this.host.clock.sleep(attempt === 0 ? 10_000 * this.host.random.next() : 10_000);
      }
    }

    return false;
  }
}

const identityOf = ({ kind, metadata }: ApiObject): string =>
  metadata.uid || `${kind}/${metadata.namespace ?? ''}/${metadata.name}`;

/** The spam filter: whether the object may have one more event now. */
function takeToken(history: ObjectHistory, wallMs: number): boolean {
  history.tokens = Math.min(spamBurst, history.tokens + (wallMs - history.filledMs) * spamPerMs);
  history.filledMs = wallMs;
  if (history.tokens < 1) return false;
  history.tokens -= 1;
  return true;
}

function groupOf(
  history: ObjectHistory,
  { type, reason, wallMs }: Recorded,
  detail: string,
): SimilarEvents {
  const known = history.groups.find(
    (each) => each.reason === reason && each.type === type && each.detail === detail,
  );
  if (known !== undefined) return known;

  const group = { type, reason, detail, messages: [], sent: [], lastMs: wallMs };
  history.groups = history.groups.concat(group);
  return group;
}

/**
 * Ten or more different messages with the same reason in ten minutes are combined into one event.
 * Returns the message to send.
 */
function aggregate(group: SimilarEvents, { message, wallMs }: Recorded): string {
  if (wallMs - group.lastMs > aggregateWindowMs) group.messages = [];
  if (group.messages.length < aggregateAfter && !group.messages.includes(message))
    group.messages = group.messages.concat(message);
  group.lastMs = wallMs;
  return group.messages.length < aggregateAfter
    ? message
    : `(combined from similar events): ${message}`;
}

function referenceOf(
  { kind, apiVersion, metadata }: ApiObject,
  fieldPath: string | undefined,
): object {
  const { namespace, name, uid, resourceVersion } = metadata;
  return definedFields({ kind, namespace, name, uid, apiVersion, resourceVersion, fieldPath });
}
