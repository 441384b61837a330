// In-place resize: compares the containers' actual resources with the spec and decides how to apply
// the difference.
import { podQosClass } from '#api/core/pod-qos.ts';
import { amountOf, requestedAmounts } from '#api/core/pod-resources.ts';
import type { Container, Pod, PodCondition } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { milliValue, wholeValue } from '#api/meta/quantity.ts';
import type { ContainerResources } from '#wire/node/cri.ts';
import { sameJson } from '#lib/equality.ts';

type Resources = NonNullable<Container['resources']>;

/** `restart`: the container's resizePolicy requires a restart for this change. */
export interface ContainerResize {
  readonly container: Container;
  readonly restart: boolean;
}

export type ResizeDecision =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'carry-out'; readonly pod: Pod; readonly resizes: readonly ContainerResize[] }
  | {
      readonly kind: 'pending';
      readonly reason: 'Infeasible' | 'Deferred';
      readonly message: string;
    };

/** The actual resources of one pod's containers. */
export class PodResources {
  readonly #actual = new Map<string, Resources | undefined>();
  /** The pod's own `spec.resources`. A resize can't add them. */
  #ofPod: Resources | undefined;
  /** Conditions that the status shows in the meantime. */
  condition: Pick<PodCondition, 'type' | 'reason' | 'message'> | undefined;

  /**
   * The pod with its containers' actual resources, which differ from the spec while a resize is
   * pending.
   */
  actual(pod: Pod): Pod {
    // Compare by value, because every API response contains new objects.
    for (const { name, resources } of pod.spec.containers) {
      if (
        !this.#actual.has(name) ||
        (this.#actual.get(name) !== resources && sameJson(this.#actual.get(name), resources))
      )
        this.#actual.set(name, resources);
    }

    if (this.#ofPod === undefined || sameJson(this.#ofPod, pod.spec.resources))
      this.#ofPod = pod.spec.resources;
    if (
      this.#ofPod === pod.spec.resources &&
      pod.spec.containers.every(({ name, resources }) => this.#actual.get(name) === resources)
    )
      return pod;
    return {
      ...pod,
      spec: {
        ...pod.spec,
        ...definedFields({ resources: this.#ofPod }),
        containers: pod.spec.containers.map((container) =>
          withResources(container, this.#actual.get(container.name)),
        ),
      },
    };
  }

  recordApplied(container: Container): void {
    this.#actual.set(container.name, container.resources);
  }

  recordAppliedToPod({ spec }: Pod): void {
    this.#ofPod = spec.resources;
  }
}

/** A container without its own limit inherits the pod's. */
function effectiveResources({ spec }: Pod, { resources }: Container) {
  return {
    requests: resources?.requests,
    limits: { ...spec.resources?.limits, ...resources?.limits },
  };
}

function withResources(container: Container, resources: Resources | undefined): Container {
  const { resources: _asked, ...rest } = container;
  return resources === undefined ? rest : { ...rest, resources };
}

export function decideResize(
  actual: Pod,
  pod: Pod,
  allocatable: Readonly<Record<string, string>>,
  others: () => readonly Pod[],
): ResizeDecision {
  if (actual === pod) return { kind: 'nothing' };

  const resizes: ContainerResize[] = [];
  pod.spec.containers.forEach((container, index) => {
    const before = actual.spec.containers[index];
    if (before === undefined) return;
    if (before.resources === container.resources && actual.spec.resources === pod.spec.resources)
      return;

    const [from, to] = [effectiveResources(actual, before), effectiveResources(pod, container)];
    const changed = (['cpu', 'memory'] as const).filter((name) =>
      (['requests', 'limits'] as const).some(
        (list) => amountIn(name, from[list]) !== amountIn(name, to[list]),
      ),
    );
    resizes.push({
      container,
      restart: changed.some(
        (name) =>
          container.resizePolicy?.some(
            (policy) => policy.resourceName === name && policy.restartPolicy === 'RestartContainer',
          ) === true,
      ),
    });
  });

  const wanted = requestedAmounts(pod.spec);
  for (const resource of ['cpu', 'memory']) {
    const capacity = amountOf(resource, allocatable[resource] ?? '0');
    const asked = wanted[resource] ?? 0;
    if (asked > capacity)
      return {
        kind: 'pending',
        reason: 'Infeasible',
        message: `Node didn't have enough capacity: ${resource}, requested: ${asked}, capacity: ${capacity}`,
      };
    if (asked <= (requestedAmounts(actual.spec)[resource] ?? 0)) continue;

    const used = others().reduce(
      (sum, other) => sum + (requestedAmounts(other.spec)[resource] ?? 0),
      0,
    );
    if (asked + used > capacity)
      return {
        kind: 'pending',
        reason: 'Deferred',
        message: `Node didn't have enough resource: ${resource}, requested: ${asked}, used: ${used}, capacity: ${capacity}`,
      };
  }

  return { kind: 'carry-out', pod, resizes };
}

/** The message of a resize event: the resources that the pod's spec requests, as JSON. */
export function resizeText(stage: string, { metadata, spec }: Pod, error?: string): string {
  const summary = ({ name, resources }: Container) => ({
    name,
    resources: { limits: resources?.limits, requests: resources?.requests },
  });
  const containers = {
    initContainers: spec.initContainers?.map(summary),
    containers: spec.containers.map(summary),
  };

  return `Pod resize ${stage}: ${JSON.stringify({ ...containers, generation: metadata.generation ?? 0, error })}`;
}

const amountIn = (
  name: 'cpu' | 'memory',
  list: Readonly<Record<string, string>> | undefined,
): number => {
  if (list?.[name] === undefined) return 0;
  return name === 'cpu' ? milliValue(list[name]) : wholeValue(list[name]);
};

/**
 * A container's cgroup settings for the runtime; undefined if the pod has no requests or limits.
 */
export function runtimeResources(
  pod: Pod,
  container: Container,
  memoryCapacityBytes: number,
): ContainerResources | undefined {
  if (
    [pod.spec, ...pod.spec.containers].every(
      ({ resources }) => resources?.requests === undefined && resources?.limits === undefined,
    )
  )
    return undefined;

  const { requests, limits } = effectiveResources(pod, container);
  const cpuLimit = amountIn('cpu', limits);
  const cpuRequest = amountIn('cpu', requests) || cpuLimit;
  return {
    // As in the kubelet's cm: at least 2 shares, and a quota of at least a millisecond per 100 ms.
    cpuShares: Math.max(2, Math.floor((cpuRequest * 1024) / 1000)),
    cpuQuotaUs: cpuLimit === 0 ? -1 : Math.max(1000, cpuLimit * 100),
    memoryLimitBytes: amountIn('memory', limits),
    ...definedFields({
      podMemoryLimitBytes: amountIn('memory', pod.spec.resources?.limits) || undefined,
    }),
    oomScoreAdj: oomScore(pod, amountIn('memory', requests), memoryCapacityBytes),
  };
}

function oomScore(pod: Pod, memoryRequest: number, capacityBytes: number): number {
  const qos = podQosClass(pod.spec);
  if (qos === 'Guaranteed') return -997;
  if (qos === 'BestEffort') return 1000;

  const score = 1000 - Math.floor((1000 * memoryRequest) / capacityBytes);
  if (score < 3) return 3;
  return score === 1000 ? 999 : score;
}
