// Shared by Endpoints and EndpointSlices: which pods back a Service, on which ports, and in what
// state.
import { isSidecar } from '#api/core/pod-resources.ts';
import { isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import { sameJson } from '#lib/equality.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { matchesMap } from '#api/meta/labels.ts';
import type { Informer, WorkQueue } from '#client/contract.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { keyOf } from '#client/informer.ts';

export function selectsPods(service: Service): boolean {
  return Object.keys(service.spec.selector ?? {}).length > 0;
}

/**
 * The port number that a Service port targets on this pod; undefined when the pod has no port of
 * that name.
 */
export function findPort(
  pod: Pod,
  port: NonNullable<Service['spec']['ports']>[number],
): number | undefined {
  const target = port.targetPort ?? port.port;
  if (typeof target === 'number') return target;
  if (/^\d+$/.test(target)) return Number(target);

  const sidecars = (pod.spec.initContainers ?? []).filter(isSidecar);
  for (const container of [...pod.spec.containers, ...sidecars]) {
    for (const each of container.ports ?? [])
      if (each.name === target && (each.protocol ?? 'TCP') === (port.protocol ?? 'TCP'))
        return each.containerPort;
  }

  return undefined;
}

export function addressOf(pod: Pod, family: string): string | undefined {
  const addresses =
    pod.status?.podIPs?.map(({ ip }) => ip) ??
    (pod.status?.podIP === undefined ? [] : [pod.status.podIP]);

  return addresses.find(
    (address) => address !== '' && address.includes(':') === (family === 'IPv6'),
  );
}

/** Whether a pod can be an endpoint: it has an address and hasn't finished. */
export function canBeEndpoint(pod: Pod): boolean {
  return !isTerminal(pod) && (pod.status?.podIP ?? '') !== '';
}

/**
 * When a pod change affects an endpoint, queues the Services in its namespace that select the pod.
 */
export function watchPods(
  pods: Informer<Pod>,
  services: Informer<Service>,
  queue: WorkQueue,
): void {
  const wake = (pod: Pod): void => {
    for (const service of services.list(pod.metadata.namespace))
      if (selectsPods(service) && matchesMap(service.spec.selector, pod.metadata.labels))
        queue.add(keyOf(service));
  };

  pods.onChange(({ object, old }) => {
    if (old === undefined) return wake(object);

    const labels =
      old.metadata.labels !== object.metadata.labels &&
      !sameJson(old.metadata.labels ?? {}, object.metadata.labels ?? {});
    if (!labels && !changesEndpoint(old, object)) return;
    wake(object);
    if (labels) wake(old);
  });
}

function changesEndpoint(old: Pod, pod: Pod): boolean {
  return (
    isReady(old) !== isReady(pod) ||
    isTerminating(old) !== isTerminating(pod) ||
    isTerminal(old) !== isTerminal(pod) ||
    old.status?.podIP !== pod.status?.podIP ||
    old.spec.nodeName !== pod.spec.nodeName ||
    old.spec.hostname !== pod.spec.hostname ||
    old.spec.subdomain !== pod.spec.subdomain
  );
}

const triggerTime = 'endpoints.kubernetes.io/last-change-trigger-time';

/**
 * Tracks the last-change-trigger-time: the earliest pod readiness change or Service creation not
 * seen before.
 */
export class TriggerTimes {
  private readonly seen = new Map<string, ReadonlyMap<string, string>>();

  /**
   * Sets the trigger time annotation, or removes it if there is no trigger. Deleted pods are not
   * triggers.
   */
  annotate(
    key: string,
    service: Service,
    pods: readonly Pod[],
  ): (
    annotations: Readonly<Record<string, string>> | undefined,
  ) => Readonly<Record<string, string>> {
    const before = this.seen.get(key);
    const now = new Map([['', service.metadata.creationTimestamp ?? '']]);
    for (const { metadata, status } of pods)
      now.set(metadata.name, findCondition(status?.conditions, 'Ready')?.lastTransitionTime ?? '');
    this.seen.set(key, now);

    // Timestamps in the same format can be sorted as strings.
    const [first] =
      before === undefined
        ? [now.get('')]
        : [...now]
            .filter(([name, time]) => time > (before.get(name) ?? ''))
            .map(([, time]) => time)
            .sort();

    return ({ [triggerTime]: _old, ...rest } = {}) =>
      first === undefined ? rest : { ...rest, [triggerTime]: first };
  }

  /** How many pods the Service had at its last sync. */
  podCount(key: string): number {
    return (this.seen.get(key)?.size ?? 1) - 1;
  }

  forget(key: string): void {
    this.seen.delete(key);
  }
}
