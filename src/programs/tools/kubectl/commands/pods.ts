// Finds the pod and container for logs, exec, attach and port-forward.
import { isReady } from '#api/core/pod-state.ts';
import type { LabelSelector } from '#api/generated/meta-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { Container, Pod, ReplicationController, Service } from '#api/generated/core-v1.ts';
import { ascending } from '#lib/order.ts';
import type { Task } from '#kernel/task.ts';
import { CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import { assert } from '#kernel/assert.ts';
import { listObjects } from './targets.ts';
import { selectorText } from '#api/meta/labels.ts';

const defaultContainerAnnotation = 'kubectl.kubernetes.io/default-container';

/**
 * `web`, `pod/web`, `deploy/web`, `svc/web`. Without a pod name, a pod of the workload is chosen:
 * ready and older ones first.
 */
export function* findPod(
  k: Kubectl,
  argument: string,
  options: {
    readonly timeoutMs: number;
    readonly announce?: boolean;
    readonly refusal?: string;
  } = { timeoutMs: 60_000 },
): Task<Pod> {
  const slash = argument.indexOf('/');
  if (slash < 0) return yield* k.call('GET', k.path(mappings.pods, k.namespace, argument));

  const mapping = yield* k.discovery.find(argument.slice(0, slash));
  const name = argument.slice(slash + 1);
  const object: ApiObject = yield* k.call('GET', k.path(mapping, k.namespace, name));
  if (mapping.kind === 'Pod') return object as Pod;

  const selector = selectorOf(object, options.refusal);
  if (selector === undefined)
    throw new CommandError(
      `${options.refusal ?? 'cannot attach to'} *${mapping.version}.${mapping.kind}: selector for *${mapping.version}.${mapping.kind} not implemented`,
    );

  const deadlineMs = k.host.clock.nowMs() + options.timeoutMs;
  for (;;) {
    const pods = yield* listObjects<Pod>(k, mappings.pods, k.namespace, {
      labelSelector: selector,
    });
    const [best] = pods.toSorted(comparePods);
    if (best !== undefined) {
      if (options.announce === true && pods.length > 1)
        k.err(`Found ${pods.length} pods, using pod/${best.metadata.name}`);
      return best;
    }

    if (k.host.clock.nowMs() >= deadlineMs)
      throw new CommandError('timed out waiting for the condition');
    yield* k.host.clock.sleep(1000);
  }
}

export function selectorOf(object: ApiObject, refusal = 'cannot attach to'): string | undefined {
  if (object.kind === 'Service' || object.kind === 'ReplicationController') {
    const selector = (object as Service | ReplicationController).spec?.selector;
    if (selector === undefined || Object.keys(selector).length === 0) {
      if (object.kind === 'Service')
        throw new CommandError(
          `${refusal} *v1.Service: invalid service '${object.metadata.name}': Service is defined without a selector`,
        );
      return undefined;
    }

    return Object.keys(selector)
      .sort()
      .map((key) => `${key}=${selector[key]}`)
      .join(',');
  }

  const selector = (object as { readonly spec?: { readonly selector?: LabelSelector } }).spec
    ?.selector;

  return selector === undefined ? undefined : selectorText(selector);
}

/** podutils' ActivePods order: assigned, running, ready, then the oldest. */
function comparePods(a: Pod, b: Pod): number {
  const rank = (pod: Pod): number => {
    const phaseRanks: Record<string, number> = { Running: 0, Pending: 4 };
    return (
      (pod.spec.nodeName === undefined ? 8 : 0) +
      (phaseRanks[pod.status?.phase ?? ''] ?? 2) +
      (isReady(pod) ? 0 : 1)
    );
  };

  const difference = rank(a) - rank(b);
  if (difference !== 0) return difference;

  const left = a.metadata.creationTimestamp ?? '';
  const right = b.metadata.creationTimestamp ?? '';
  return ascending(left, right) || (a.metadata.name < b.metadata.name ? -1 : 1);
}

export function allContainers(pod: Pod): Container[] {
  return [
    ...(pod.spec.initContainers ?? []),
    ...(pod.spec.containers ?? []),
    ...(pod.spec.ephemeralContainers ?? []),
  ];
}

export function firstContainerName({ spec }: Pod): string {
  assert(spec.containers[0] !== undefined, 'a stored pod has a container');
  return spec.containers[0].name;
}

/** The named or default container. Prints a notice if it chose among several. */
export function chooseContainer(k: Kubectl, pod: Pod, wanted: string, quiet = false): string {
  if (wanted !== '') {
    if (!allContainers(pod).some((each) => each.name === wanted))
      throw new CommandError(
        `container ${wanted} is not valid for pod ${pod.metadata.name} out of: ${containerNames(pod)}`,
      );
    return wanted;
  }

  const annotated = pod.metadata.annotations?.[defaultContainerAnnotation];
  if (annotated !== undefined && allContainers(pod).some((each) => each.name === annotated))
    return annotated;

  const first = firstContainerName(pod);
  if (allContainers(pod).length > 1 && !quiet)
    k.err(`Defaulted container ${JSON.stringify(first)} out of: ${containerNames(pod)}`);
  return first;
}

export function containerNames(pod: Pod): string {
  return [
    ...(pod.spec.containers ?? []).map((each) => each.name),
    ...(pod.spec.ephemeralContainers ?? []).map((each) => `${each.name} (ephem)`),
    ...(pod.spec.initContainers ?? []).map((each) => `${each.name} (init)`),
  ].join(', ');
}
