// Mirrors the manually managed Endpoints of a Service without a selector into EndpointSlices, which
// kube-proxy reads.
import type { EndpointAddress } from '#api/generated/core-v1.ts';
import type { Endpoint, EndpointSlice } from '#api/generated/discovery-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { canonicalText } from '#lib/hash.ts';
import { serviceNameLabel, sliceManagerLabel } from '#api/meta/well-known.ts';
import {
  ignoring,
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
} from '#client/api-error.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { splitKey } from '../shared/objects.ts';
import { selectsPods } from '../shared/service-pods.ts';

const manager = 'endpointslicemirroring-controller.k8s.io';
const skipMirror = 'endpointslice.kubernetes.io/skip-mirror';

export function startEndpointSliceMirroringController(context: ControllerContext): void {
  const client = context.client('endpointslicemirroring-controller');
  const endpoints = context.informer(refs.endpoints);
  const services = context.informer(refs.services);
  const slices = context.informer(refs.endpointSlices);
  const queue = context.queue('endpoint_slice_mirroring', { baseDelayMs: 1000 });
  endpoints.onChange(({ object }) => queue.add(keyOf(object)));
  services.onChange(({ object, old }) => {
    if (old === undefined || selectsPods(old) !== selectsPods(object)) queue.add(keyOf(object));
  });

  function* reconcile(key: string): Task<void> {
    const { namespace, name } = splitKey(key);
    const source = endpoints.get(key);
    const service = services.get(key);
    const existing = slices
      .byIndex('service', key)
      .filter(({ metadata }) => metadata.labels?.[sliceManagerLabel] === manager);
    const annotations = source?.metadata.annotations ?? {};
    const mirrors =
      source !== undefined &&
      service !== undefined &&
      !selectsPods(service) &&
      source.metadata.labels?.[skipMirror] !== 'true' &&
      annotations['control-plane.alpha.kubernetes.io/leader'] === undefined;

    if (!mirrors) {
      for (const slice of existing) yield* remove(slice);
      return;
    }

    const labels = {
      ...source.metadata.labels,
      [serviceNameLabel]: name,
      [sliceManagerLabel]: manager,
    };
    const left = [...existing];
    for (const subset of source.subsets ?? []) {
      const ports = (subset.ports ?? []).map((port) => ({ ...port, name: port.name ?? '' }));
      const wanted = [
        ...(subset.addresses ?? []).map((address) => endpointOf(address, true)),
        ...(subset.notReadyAddresses ?? []).map((address) => endpointOf(address, false)),
      ].slice(0, 1000);
      const at = left.findIndex(
        (slice) => canonicalText(slice.ports ?? []) === canonicalText(ports),
      );
      const old = at < 0 ? undefined : left.splice(at, 1)[0];
      if (
        old !== undefined &&
        canonicalText(old.endpoints ?? []) === canonicalText(wanted) &&
        canonicalText(old.metadata.labels ?? {}) === canonicalText(labels)
      )
        continue;

      const slice: EndpointSlice = {
        ...old,
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: {
          ...(old?.metadata ?? {
            name: '',
            generateName: `${name}-`,
            namespace,
            ownerReferences: [
              {
                apiVersion: 'v1',
                kind: 'Endpoints',
                name,
                uid: source.metadata.uid ?? '',
                controller: true,
                blockOwnerDeletion: true,
              },
            ],
          }),
          labels,
        },
        addressType: wanted[0]?.addresses[0]?.includes(':') === true ? 'IPv6' : 'IPv4',
        endpoints: wanted,
        ports,
      };

      try {
        if (old === undefined) yield* client.create(refs.endpointSlices, namespace, slice);
        else yield* client.update(refs.endpointSlices, namespace, slice);
      } catch (error) {
        if (!isNamespaceTerminating(error) && !isAlreadyExists(error)) throw error;
      }
    }

    for (const slice of left) yield* remove(slice);
  }

  function* remove({ metadata }: EndpointSlice): Task<void> {
    yield* ignoring(
      isNotFound,
      client.delete(refs.endpointSlices, metadata.namespace ?? '', metadata.name),
    );
  }

  context.start({
    name: 'endpointslice-mirroring',
    queue,
    workers: 5,
    watches: [endpoints, services, slices],
    reconcile,
  });
}

function endpointOf(
  { ip, hostname, nodeName, targetRef }: EndpointAddress,
  ready: boolean,
): Endpoint {
  return {
    addresses: [ip],
    conditions: { ready },
    ...definedFields({ hostname, targetRef, nodeName }),
  };
}
