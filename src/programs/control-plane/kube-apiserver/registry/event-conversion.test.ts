import { expect, test } from 'vitest';
import { eventFromStorage, eventToStorage } from './event-conversion.ts';

const about = { metadata: { name: 'e', namespace: 'default' }, reason: 'r' };

test('an event of events.k8s.io is stored as a core event, with its empty fields', () => {
  const stored = eventToStorage({
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    ...about,
    note: 'n',
  });
  expect(stored).toEqual({
    apiVersion: 'v1',
    kind: 'Event',
    ...about,
    message: 'n',
    source: {},
    reportingComponent: '',
    reportingInstance: '',
  });
});

test('only one of the two forms keeps a series count of zero', () => {
  const series = { count: 0, lastObservedTime: '2026-01-01T00:00:00.000000Z' };
  const stored = eventToStorage({
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    ...about,
    series,
  });
  expect(stored['series']).toEqual({ lastObservedTime: series.lastObservedTime });
  expect(eventFromStorage(stored)['series']).toEqual(series);
});

test('empty fields are dropped on the way back, also for events written as core events', () => {
  const served = {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    ...about,
    note: 'n',
    deprecatedSource: {},
  };
  expect(eventFromStorage(eventToStorage(served))).toEqual(served);
  expect(
    eventFromStorage({
      apiVersion: 'v1',
      kind: 'Event',
      ...about,
      message: 'n',
      source: {},
      reportingComponent: 'c',
      reportingInstance: '',
    }),
  ).toEqual({ ...served, reportingController: 'c' });
});
