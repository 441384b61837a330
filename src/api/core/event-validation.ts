// Validation of Events (pkg/apis/core/validation/events.go). Errors use the field names of the core
// form.
import type { Event as EventsEvent } from '../generated/events-v1.ts';
import { sameJson } from '#lib/equality.ts';
import { isQualifiedName } from '../meta/names.ts';
import { checkText, invalid, required, type FieldErrors } from '../validation/field-error.ts';
import { invalidGoStruct } from './go-dump.ts';

/** The parts of an Event that both forms check. */
export type EventReport = Partial<
  Pick<
    EventsEvent,
    'regarding' | 'reportingController' | 'reportingInstance' | 'action' | 'reason' | 'note'
  >
>;

/**
 * An Event about an object without a namespace lives in `default`. One with an eventTime may also
 * live in `kube-system`.
 */
export function validateReport(
  event: EventReport,
  namespace: string | undefined,
  hasEventTime: boolean,
  controllerField: string,
): FieldErrors {
  const errors: FieldErrors = [];
  const about = event.regarding?.namespace ?? '';
  const fits = hasEventTime
    ? about !== '' || namespace === 'default' || namespace === 'kube-system'
    : (about || 'default') === namespace;
  if (!fits)
    errors.push(invalid('involvedObject.namespace', about, 'does not match event.namespace'));
  if (!hasEventTime) return errors;
  if (!event.reportingController) errors.push(required(controllerField));
  checkText(errors, event.reportingController, controllerField, isQualifiedName);
  for (const name of ['reportingInstance', 'action', 'reason'] as const) {
    if (!event[name]) errors.push(required(name));
    else if (event[name].length > 128)
      errors.push(invalid(name, '', 'can have at most 128 characters'));
  }

  if ((event.note ?? '').length > 1024)
    errors.push(invalid('message', '', 'can have at most 1024 characters'));
  return errors;
}

function validateSeries(errors: FieldErrors, { series }: EventsEvent): void {
  if (series === undefined) return;
  if (series.count < 2) errors.push(invalid('series.count', '', 'should be at least 2'));
  if (!series.lastObservedTime) errors.push(required('series.lastObservedTime'));
}

const deprecatedFields = {
  deprecatedFirstTimestamp: 'firstTimestamp',
  deprecatedLastTimestamp: 'lastTimestamp',
  deprecatedCount: 'count',
} as const;

/** Validates a new events.k8s.io Event. */
export function validateNewEvent(event: EventsEvent): FieldErrors {
  const errors = validateReport(
    event,
    event.metadata.namespace,
    Boolean(event.eventTime),
    'reportingController',
  );
  validateSeries(errors, event);
  if (!event.eventTime) errors.push(required('eventTime'));
  if (event.type !== 'Normal' && event.type !== 'Warning')
    errors.push(invalid('type', '', `has invalid value: ${event.type ?? ''}`));
  for (const [name, field] of Object.entries(deprecatedFields))
    if (event[name as keyof EventsEvent]) errors.push(invalid(field, '', 'needs to be unset'));
  if (event.deprecatedSource?.component || event.deprecatedSource?.host)
    errors.push(invalid('source', '', 'needs to be unset'));
  return errors;
}

const immutableFields = {
  reason: 'reason',
  note: 'message',
  ...deprecatedFields,
  type: 'type',
  eventTime: 'eventTime',
  action: 'action',
  reportingController: 'reportingController',
  reportingInstance: 'reportingInstance',
};

/** Through events.k8s.io, only the metadata and the series of an Event may change. */
export function validateEventUpdate(next: EventsEvent, old: EventsEvent): FieldErrors {
  const errors = validateReport(
    next,
    next.metadata.namespace,
    Boolean(next.eventTime),
    'reportingController',
  );
  if (!sameJson(next.series, old.series)) validateSeries(errors, next);
  for (const [name, field] of [
    ['regarding', 'involvedObject'],
    ['related', 'related'],
  ] as const)
    if (!sameJson(next[name], old[name]))
      errors.push(invalidGoStruct(field, 'ObjectReference', next[name], 'field is immutable'));
  for (const [name, field] of Object.entries(immutableFields) as [keyof EventsEvent, string][])
    if ((next[name] || '') !== (old[name] || ''))
      errors.push(invalid(field, next[name] === undefined ? '' : next[name], 'field is immutable'));
  return errors;
}
