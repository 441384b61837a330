// Records for the map's tests, written out instead of simulated.
import { formatText } from '#text/formats.ts';
import type { MachineRecord, ObjectRecord, PodRecord } from '#scene/record/records.ts';
import { noFocus } from '#scene/draw/map/focus.ts';
import type { MapContent } from '../content/content.ts';
import type { Row } from '../content/rows.ts';

export function pod(name: string, node: string, fields: Partial<PodRecord> = {}): PodRecord {
  return {
    table: 'pod',
    id: `pod:${name}`,
    uid: name,
    namespace: 'default',
    name,
    node,
    ip: '',
    phase: 'Running',
    status: 'Running',
    mark: 'ready',
    readyContainers: 1,
    totalContainers: 1,
    restarts: 0,
    containers: [],
    owner: null,
    labels: {},
    isStatic: false,
    createdMs: 0,
    ...fields,
  };
}

export function object(
  kind: string,
  name: string,
  fields: Partial<ObjectRecord> = {},
): ObjectRecord {
  return {
    table: 'object',
    id: `object:${kind}/${name}`,
    apiVersion: 'v1',
    kind,
    resource: '',
    namespace: 'default',
    name,
    uid: `${kind}/${name}`,
    owner: null,
    labels: {},
    selector: null,
    summary: '',
    createdMs: 0,
    ...fields,
  };
}

export const ownedBy = (kind: string, name: string) => ({
  owner: { kind, name, uid: `${kind}/${name}` },
});

/** A Service for the pods labeled `app`, and its EndpointSlice. */
export const service = (name: string, app: string, readyPods: readonly string[]) => [
  object('Service', name, { selector: { app } }),
  object('EndpointSlice', name, { labels: { 'kubernetes.io/service-name': name }, readyPods }),
];

/** A map with nothing open, in English. */
export const content = (
  machines: readonly MachineRecord[],
  rows: readonly Row[],
  fields: Partial<MapContent> = {},
): MapContent => ({
  machines,
  rows,
  focus: noFocus,
  details: undefined,
  involvedMachines: [],
  involvedPods: new Set(),
  namedLoops: [],
  timedPods: new Set(),
  outside: [],
  reservesRow: false,
  hasVisitors: true,
  canAddWorker: false,
  say: ({ text, params }) => formatText(text, params, 'en'),
  ...fields,
});
