// The endpoints controller, kept for old clients. Newer ones read EndpointSlices.
import { sameJson } from '#lib/equality.ts';
import type { Endpoints } from '#api/generated/core-v1.ts';
import { matchesMap } from '#api/meta/labels.ts';
import { headlessLabel } from '#api/meta/well-known.ts';
import {
  ignoring,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
} from '#client/api-error.ts';
import { RetryError } from '#client/controller.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { splitKey } from '../shared/objects.ts';
import { selectsPods, TriggerTimes, watchPods } from '../shared/service-pods.ts';
import { computeSubsets, truncateSubsets } from './decide.ts';

const overCapacity = 'endpoints.kubernetes.io/over-capacity';
const managedBy = 'endpoints.kubernetes.io/managed-by';

export function startEndpointsController(context: ControllerContext): void {
  const client = context.client('endpoint-controller');
  const services = context.informer(refs.services);
  const pods = context.informer(refs.pods);
  const endpoints = context.informer(refs.endpoints);
  const queue = context.queue('endpoint');
  const times = new TriggerTimes();
  services.onChange(({ object }) => queue.add(keyOf(object)));
  watchPods(pods, services, queue);
  endpoints.onChange(({ type, object }) => {
    if (type === 'delete') queue.add(keyOf(object));
  });

  function* reconcile(key: string): Task<void> {
    yield* context.workOn(times.podCount(key));

    const { namespace, name } = splitKey(key);
    const service = services.get(key);
    const existing = endpoints.get(key);
    if (service === undefined) {
      times.forget(key);
      // The Service is gone. Delete its Endpoints only if this controller created them.
      if (existing === undefined || existing.metadata.labels?.[managedBy] === undefined) return;
      yield* ignoring(isNotFound, client.delete(refs.endpoints, namespace, name));
      return;
    }

    if (!selectsPods(service) || service.spec.type === 'ExternalName') return;

    const mine = pods
      .list(namespace)
      .filter((pod) => matchesMap(service.spec.selector, pod.metadata.labels));
    const all = computeSubsets(service, mine);
    const subsets = truncateSubsets(all);
    const { [overCapacity]: oldMark, ...annotations }: Record<string, string> =
      existing?.metadata.annotations ?? {};
    if (subsets !== all) annotations[overCapacity] = 'truncated';

    const annotate = times.annotate(key, service, mine);
    const labels: Record<string, string> = {
      ...service.metadata.labels,
      [managedBy]: 'endpoint-controller',
    };
    if (service.spec.clusterIP === 'None') labels[headlessLabel] = '';
    else delete labels[headlessLabel];
    if (
      existing !== undefined &&
      oldMark === annotations[overCapacity] &&
      sameJson(existing.subsets ?? [], subsets) &&
      sameJson(existing.metadata.labels ?? {}, labels)
    )
      return;

    const wanted: Endpoints = {
      ...existing,
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: {
        ...existing?.metadata,
        name,
        namespace,
        labels,
        annotations: annotate(annotations),
      },
      subsets,
    };

    try {
      if (existing === undefined) yield* client.create(refs.endpoints, namespace, wanted);
      else yield* client.update(refs.endpoints, namespace, wanted);
    } catch (error) {
      if (isNamespaceTerminating(error)) return;
      if (isAlreadyExists(error)) throw new RetryError('the cache is behind');
      throw error;
    }
  }

  context.start({
    name: 'endpoint',
    queue,
    workers: context.flags.number('concurrent-endpoint-syncs', 5),
    maxRetries: 15,
    watches: [services, pods, endpoints],
    reconcile,
  });
}
