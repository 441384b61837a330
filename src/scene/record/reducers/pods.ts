// Builds the display record for a stored Pod. STATUS is computed the same way as in `kubectl get
// pods`.
import { isReady } from '#api/core/pod-state.ts';
import { isSidecar, requestedAmounts } from '#api/core/pod-resources.ts';
import { podStatusText } from '#api/core/pod-row.ts';
import type { ContainerStatus, Pod } from '#api/generated/core-v1.ts';
import type { ObjectMeta } from '#api/meta/object.ts';
import { parseTime } from '#lib/time.ts';
import { milliValue, wholeValue } from '#api/meta/quantity.ts';
import type { PodRecord } from '../records.ts';
import { ownerOf } from './stored-object.ts';
import { definedFields } from '#lib/defined-fields.ts';

export interface Requests {
  readonly cpuMilli: number;
  readonly memoryBytes: number;
}

/** Parses `cpu` and `memory` from a resource list. A missing value counts as 0. */
export function resourcesOf(list: Readonly<Record<string, string>> | undefined): Requests {
  return { cpuMilli: milliValue(list?.['cpu']), memoryBytes: wholeValue(list?.['memory']) };
}

/** A pod's resource requests, as the scheduler computes them. */
export function requestsOf(pod: Pod): Requests {
  // etcdctl can store any value under a pod's key.
  const { cpu = 0, memory = 0 } = requestedAmounts(pod.spec ?? {});
  return { cpuMilli: cpu, memoryBytes: memory };
}

const healthyStatuses = new Set([
  'Running',
  'Pending',
  'ContainerCreating',
  'PodInitializing',
  'Completed',
  'Succeeded',
  'SchedulingGated',
  'NotReady',
]);

function markOf(pod: Pod, status: string, ready: boolean): PodRecord['mark'] {
  const phase = pod.status?.phase;
  if (pod.metadata?.deletionTimestamp !== undefined) return 'terminating';
  if (phase === 'Succeeded' || status === 'Completed') return 'done';
  if (phase === 'Failed') return 'failing';
  if (!healthyStatuses.has(status) && !/^Init:\d/.test(status)) return 'failing';
  if ((pod.spec?.nodeName ?? '') === '') return 'pending';
  if (ready) return 'ready';
  return phase === 'Running' ? 'running' : 'creating';
}

function stateOf(status: ContainerStatus | undefined): {
  readonly state: string;
  readonly reason: string;
} {
  const state = status?.state;
  if (state?.running !== undefined) return { state: 'running', reason: '' };
  if (state?.terminated !== undefined)
    return { state: 'terminated', reason: state.terminated.reason ?? '' };
  return { state: 'waiting', reason: state?.waiting?.reason ?? '' };
}

const noLabels: Readonly<Record<string, string>> = {};

/** Counts containers as `kubectl get pods` does: with sidecars, but without other init containers. */
function containerFieldsOf({
  spec,
  status,
}: Pod): Pick<PodRecord, 'containers' | 'readyContainers' | 'totalContainers' | 'restarts'> {
  const sidecars = (spec?.initContainers ?? []).filter(isSidecar);
  const containers = [...(spec?.containers ?? []), ...sidecars];

  const sidecarStatuses = (status?.initContainerStatuses ?? []).filter(({ name }) =>
    sidecars.some((sidecar) => sidecar.name === name),
  );
  const statuses = [...(status?.containerStatuses ?? []), ...sidecarStatuses];
  const statusOf = (name: string) => statuses.find((each) => each.name === name);

  return {
    readyContainers: containers.filter(({ name }) => statusOf(name)?.ready === true).length,
    totalContainers: containers.length,
    restarts: statuses.reduce((sum, { restartCount }) => sum + (restartCount ?? 0), 0),
    containers: containers.map(({ name, image }) => ({
      name,
      image: image ?? '',
      ...stateOf(statusOf(name)),
    })),
  };
}

function statusTextOf(pod: Pod): string {
  if (pod.status?.reason === 'Evicted') return 'Evicted';
  return podStatusText(pod) || 'Unknown';
}

/** From `0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu. preemption: …`. */
function reasonsToWait({ status }: Pod): string | undefined {
  const { message } = status?.conditions?.find(({ reason }) => reason === 'Unschedulable') ?? {};
  const reasons = message
    ?.replace(/^0\/\d+ nodes are available: |\.?\s*(no new claims|preemption:).*|\.$/g, '')
    .split(/, (?=\d)/);

  // Taints keep nearly every pod off the control plane, so any other reason says more.
  const isTaint = (reason: string) => Number(reason.includes('untolerated taint'));
  return reasons?.toSorted((a, b) => isTaint(a) - isTaint(b)).join(', ');
}

/** The record of a Pod. `epochMs` is the date at virtual time 0, and affects only `createdMs`. */
export function podRecord(pod: Pod, uid: string, epochMs: number): PodRecord {
  // etcdctl can store any value under a pod's key.
  const meta: Partial<ObjectMeta> = pod.metadata ?? {};
  const status = statusTextOf(pod);
  const isStatic = meta.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  const isDeletedFor = (wanted: string) =>
    meta.deletionTimestamp !== undefined &&
    pod.status?.conditions?.some(({ reason }) => reason === wanted);
  const isInteractive = pod.spec?.containers?.some(({ stdin }) => stdin);

  return {
    table: 'pod',
    id: `pod:${uid}`,
    uid,
    namespace: meta.namespace ?? '',
    name: meta.name ?? '',
    node: pod.spec?.nodeName ?? '',
    ip: pod.status?.podIP ?? '',
    phase: (pod.status?.phase ?? 'Pending') as PodRecord['phase'],
    status,
    mark: markOf(pod, status, isReady(pod)),
    ...containerFieldsOf(pod),
    // A static pod's Node is listed as its owner, but doesn't manage it.
    owner: isStatic ? null : ownerOf(meta),
    labels: meta.labels ?? noLabels,
    isStatic,
    ...definedFields({
      unschedulable: reasonsToWait(pod),
      isPreempted: isDeletedFor('PreemptionByScheduler') || undefined,
      isEvicted: isDeletedFor('DeletionByTaintManager') || undefined,
      isInteractive: isInteractive || undefined,
    }),
    createdMs: (parseTime(meta.creationTimestamp) ?? epochMs) - epochMs,
  };
}
