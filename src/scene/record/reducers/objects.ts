// Builds the records for stored Nodes and all other objects except Pods.
import { isConditionTrue } from '#api/meta/conditions.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { parseTime } from '#lib/time.ts';
import type { NodeRecord, ObjectRecord } from '../records.ts';
import { resourcesOf } from './pods.ts';
import { ownerOf, type KeyParts, type Stored } from './stored-object.ts';
import {
  readyPodsOf,
  revisionOf,
  routesOf,
  selectorOf,
  summaryOf,
  tcpPortsOf,
  wantedPodsOf,
} from './summary.ts';
import type { CronJobSpec, JobSpec } from '#api/generated/batch-v1.ts';

const noLabels: Readonly<Record<string, string>> = {};

function imageOf(object: Stored): string | undefined {
  const { spec } = object as { readonly spec?: Partial<CronJobSpec & JobSpec> };
  return (spec?.jobTemplate?.spec ?? spec)?.template?.spec?.containers?.[0]?.image;
}

/**
 * The record of a stored object. `epochMs` is the date at virtual time 0, in milliseconds since
 * 1970.
 */
export function objectRecord(
  id: string,
  { resource, namespace, name }: Omit<KeyParts, 'group'>,
  object: Stored,
  epochMs: number,
): ObjectRecord {
  const meta = object.metadata ?? {};

  return {
    table: 'object',
    id,
    apiVersion: object.apiVersion ?? '',
    kind: object.kind ?? '',
    resource,
    namespace,
    name,
    uid: meta.uid ?? '',
    owner: ownerOf(meta),
    labels: meta.labels ?? noLabels,
    selector: selectorOf(object),
    summary: summaryOf(object),
    wantedPods: wantedPodsOf(object),
    image: imageOf(object),
    revision: revisionOf(object),
    readyPods: readyPodsOf(object),
    tcpPorts: tcpPortsOf(object),
    routes: routesOf(object),
    createdMs: (parseTime(meta.creationTimestamp) ?? epochMs) - epochMs,
  };
}

export const pressureOf = (node: Node): NodeRecord['pressure'] =>
  (['DiskPressure', 'MemoryPressure'] as const).find((type) =>
    isConditionTrue(node.status?.conditions, type),
  );

/** The record of a Node. `requested` isn't part of the object, so the caller supplies it. */
export function nodeRecord(
  name: string,
  node: Node,
  requested = { cpuMilli: 0, memoryBytes: 0, pods: 0 },
): NodeRecord {
  const conditions = node.status?.conditions ?? [];
  const ready = conditions.find((condition) => condition.type === 'Ready')?.status;
  const pressure = pressureOf(node);
  return {
    table: 'node',
    id: `node:${name}`,
    name,
    machine: name,
    ready: ready === 'True' || ready === 'Unknown' ? ready : 'False',
    waitsForNetwork: conditions.some(
      ({ message }) => message?.includes('NetworkPluginNotReady') === true,
    ),
    ...(pressure === undefined ? {} : { pressure }),
    unschedulable: node.spec?.unschedulable === true,
    taints: (node.spec?.taints ?? []).map(
      (taint) =>
        `${taint.key}${taint.value === undefined || taint.value === '' ? '' : `=${taint.value}`}:${taint.effect}`,
    ),
    conditions: conditions.map(({ type, status }) => ({ type, status })),
    capacity: resourcesOf(node.status?.allocatable ?? node.status?.capacity),
    requested: { ...requested },
  };
}
