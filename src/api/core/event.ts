// Event: a component's report about an object. Served in two forms (core and events.k8s.io), and
// stored in the core form.
import type { Event } from '../generated/core-v1.ts';
import type { Event as EventsEvent } from '../generated/events-v1.ts';
import { columns, declareKind, fill } from '../kind.ts';
import { translateTimestampSince } from '#lib/time.ts';
import type { Json } from '../meta/object.ts';
import { validateEventUpdate, validateNewEvent, validateReport } from './event-validation.ts';

const eventColumns = columns('Last_Seen Type Reason Object', 'Subobject Source').concat(
  columns('Message', 'First_Seen Count# Name'),
);

interface EventLine {
  readonly name: string;
  readonly type: string | undefined;
  readonly reason: string | undefined;
  readonly message: string | undefined;
  readonly kind: string | undefined;
  readonly objectName: string | undefined;
  readonly fieldPath: string | undefined;
  readonly component: string | undefined;
  readonly host: string | undefined;
  readonly first: string | undefined;
  readonly last: string | undefined;
  readonly eventTime: string | undefined;
  readonly count: number | undefined;
  readonly series: { readonly count?: number; readonly lastObservedTime?: string } | undefined;
}

function line(event: EventLine, nowMs: number): readonly Json[] {
  const first = translateTimestampSince(event.first ?? event.eventTime, nowMs);
  const last = lastSeenText(event, first, nowMs);
  const count = event.series === undefined ? event.count || 1 : (event.series.count ?? 0);
  const kind = (event.kind ?? '').toLowerCase();
  return [
    last,
    event.type ?? '',
    event.reason ?? '',
    event.objectName ? `${kind}/${event.objectName}` : kind,
    event.fieldPath ?? '',
    [event.component ?? '', ...(event.host ? [event.host] : [])].join(', '),
    (event.message ?? '').trim(),
    first,
    count,
    event.name,
  ];
}

/** The selectable fields of an Event. Some have different names in events.k8s.io. */
function selectable(
  words: { readonly of: string; readonly reporting: string; readonly hasSource: boolean },
  event: EventLine & {
    readonly namespace?: string | undefined;
    readonly uid?: string | undefined;
    readonly apiVersion?: string | undefined;
    readonly resourceVersion?: string | undefined;
    readonly reporting?: string | undefined;
  },
): Readonly<Record<string, string>> {
  return {
    [`${words.of}.kind`]: event.kind ?? '',
    [`${words.of}.namespace`]: event.namespace ?? '',
    [`${words.of}.name`]: event.objectName ?? '',
    [`${words.of}.uid`]: event.uid ?? '',
    [`${words.of}.apiVersion`]: event.apiVersion ?? '',
    [`${words.of}.resourceVersion`]: event.resourceVersion ?? '',
    [`${words.of}.fieldPath`]: event.fieldPath ?? '',
    reason: event.reason ?? '',
    [words.reporting]: event.reporting ?? '',
    ...(words.hasSource ? { source: event.component ?? '' } : {}),
    type: event.type ?? '',
  };
}

function fromCore(event: Event): EventLine {
  const { involvedObject: of, source } = event;
  return {
    name: event.metadata.name,
    type: event.type,
    reason: event.reason,
    message: event.message,
    kind: of?.kind,
    objectName: of?.name,
    fieldPath: of?.fieldPath,
    component: source?.component || event.reportingComponent,
    host: source?.host || event.reportingInstance,
    first: event.firstTimestamp ?? undefined,
    last: event.lastTimestamp ?? undefined,
    eventTime: event.eventTime ?? undefined,
    count: event.count,
    series: event.series,
  };
}

function fromEvents(event: EventsEvent): EventLine {
  const { regarding: of, deprecatedSource: source } = event;
  return {
    name: event.metadata.name,
    type: event.type,
    reason: event.reason,
    message: event.note,
    kind: of?.kind,
    objectName: of?.name,
    fieldPath: of?.fieldPath,
    component: source?.component || event.reportingController,
    host: source?.host || event.reportingInstance,
    first: event.deprecatedFirstTimestamp,
    last: event.deprecatedLastTimestamp ?? undefined,
    eventTime: event.eventTime,
    count: event.deprecatedCount,
    series: event.series,
  };
}

export const eventKind = declareKind<Event>({
  kind: 'Event',
  resource: 'events',
  shortNames: ['ev'],
  storagePrefix: 'events',
  definition: 'io.k8s.api.core.v1.Event',
  nameRule: 'path-segment',
  defaults: (event) => fill(event, { reportingComponent: '', reportingInstance: '' }),
  validate: (event) => {
    const {
      involvedObject: regarding,
      reportingComponent: reportingController = '',
      message: note = '',
    } = event;

    return validateReport(
      { ...event, regarding, reportingController, note },
      event.metadata.namespace,
      Boolean(event.eventTime),
      'reportingComponent',
    );
  },
  columns: eventColumns,
  row: (event, nowMs) => line(fromCore(event), nowMs),
  selectableFields: (event) => {
    const of = event.involvedObject;
    return selectable(
      { of: 'involvedObject', reporting: 'reportingComponent', hasSource: true },
      {
        ...fromCore(event),
        namespace: of?.namespace,
        uid: of?.uid,
        apiVersion: of?.apiVersion,
        resourceVersion: of?.resourceVersion,
        reporting: event.reportingComponent,
      },
    );
  },
});

export const eventsEventKind = declareKind<EventsEvent>({
  group: 'events.k8s.io',
  kind: 'Event',
  resource: 'events',
  shortNames: ['ev'],
  storagePrefix: 'events',
  definition: 'io.k8s.api.events.v1.Event',
  validate: validateNewEvent,
  validateUpdate: validateEventUpdate,
  columns: eventColumns,
  row: (event, nowMs) => line(fromEvents(event), nowMs),
  selectableFields: (event) => {
    const of = event.regarding;
    return selectable(
      { of: 'regarding', reporting: 'reportingController', hasSource: false },
      {
        ...fromEvents(event),
        namespace: of?.namespace,
        uid: of?.uid,
        apiVersion: of?.apiVersion,
        resourceVersion: of?.resourceVersion,
        reporting: event.reportingController,
      },
    );
  },
});

function lastSeenText(event: EventLine, first: string, nowMs: number): string {
  if (event.series !== undefined)
    return translateTimestampSince(event.series.lastObservedTime, nowMs);
  if (event.last === undefined) return first;
  return translateTimestampSince(event.last, nowMs);
}
