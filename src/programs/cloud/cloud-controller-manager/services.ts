// The service controller of kubernetes/cloud-provider: one cloud load balancer for each Service of
// type LoadBalancer.
import type { Node, Service } from '#api/generated/core-v1.ts';
import { sameJson } from '#lib/equality.ts';
import {
  hasTaint,
  reconcileEach,
  setFinalizer,
  type CloudContext,
} from '#client/cloud-controller.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { keyOf, startInformer, type RunningInformer } from '#client/informer.ts';
import { mergePatch, refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { CloudRequest } from '#wire/cloud.ts';

type Wanted = CloudRequest<'EnsureLoadBalancer'>;

const finalizer = 'service.kubernetes.io/load-balancer-cleanup';
const kubeProxyHealthPort = 10_256;
const internalAnnotations: Readonly<Record<string, string>> = {
  eks: 'service.beta.kubernetes.io/aws-load-balancer-internal',
  aks: 'service.beta.kubernetes.io/azure-load-balancer-internal',
  gke: 'networking.gke.io/load-balancer-type',
};

const nameOf = ({ metadata }: Service): string =>
  `a${(metadata.uid ?? '').replaceAll('-', '')}`.slice(0, 32);

const wantsLoadBalancer = ({ metadata, spec }: Service): boolean =>
  spec.type === 'LoadBalancer' &&
  spec.loadBalancerClass === undefined &&
  metadata.deletionTimestamp === undefined;

/** Readiness is ignored, because the load balancer's own health checks find dead nodes. */
const isTarget = (node: Node): boolean =>
  node.metadata.labels?.['node.kubernetes.io/exclude-from-external-load-balancers'] === undefined &&
  !hasTaint(node, 'ToBeDeletedByClusterAutoscaler');

function computeLoadBalancer(service: Service, nodes: readonly Node[], provider: string): Wanted {
  const { metadata, spec } = service;
  return {
    name: nameOf(service),
    isInternal: /^(true|internal)$/i.test(
      metadata.annotations?.[internalAnnotations[provider] ?? ''] ?? '',
    ),
    ports: (spec.ports ?? []).map(({ port, nodePort = 0, protocol }) => ({
      port,
      nodePort,
      transport: protocol === 'UDP' ? 'udp' : 'tcp',
    })),
    healthPort: spec.healthCheckNodePort ?? kubeProxyHealthPort,
    sourceRanges: [...(spec.loadBalancerSourceRanges ?? [])],
    instances: nodes
      .filter(isTarget)
      .map((node) => node.metadata.name)
      .sort(),
  };
}

export function startServiceController(
  { host, client, cloud, flags }: CloudContext,
  nodes: RunningInformer<Node>,
): void {
  const recorder = createEventRecorder(host, client, { component: 'service-controller' });
  const record = (
    service: Service,
    reason: string,
    message: string,
    type: 'Normal' | 'Warning' = 'Normal',
  ): void =>
    recorder.event({ ...service, apiVersion: 'v1', kind: 'Service' }, type, reason, message);
  const services = startInformer(host, client, refs.services);
  const ensured = new Map<string, Wanted>();

  function* ensure(service: Service): Task<void> {
    const wanted = computeLoadBalancer(service, nodes.list(), flags.get('cloud-provider') ?? '');
    const before = ensured.get(wanted.name);
    if (sameJson(before, wanted)) return;

    const onlyHostsChanged = sameJson({ ...before, instances: wanted.instances }, wanted);
    if (!onlyHostsChanged) record(service, 'EnsuringLoadBalancer', 'Ensuring load balancer');
    if (wanted.instances.length === 0)
      record(
        service,
        'UnAvailableLoadBalancer',
        'There are no available nodes for LoadBalancer',
        'Warning',
      );
    yield* setFinalizer(client, refs.services, service, finalizer, true);

    const made = (yield* cloud.call('EnsureLoadBalancer', wanted)).loadBalancers.filter(
      ({ name }) => name === wanted.name,
    );
    const ingress = made.map(({ hostname, address }) =>
      hostname === undefined ? { ip: address, ipMode: 'VIP' } : { hostname },
    );
    const { namespace = '', name } = service.metadata;
    yield* client.patch(
      refs.services,
      namespace,
      name,
      mergePatch,
      { status: { loadBalancer: { ingress } } },
      { subresource: 'status' },
    );
    ensured.set(wanted.name, wanted);
    if (onlyHostsChanged)
      record(service, 'UpdatedLoadBalancer', 'Updated load balancer with new hosts');
    else record(service, 'EnsuredLoadBalancer', 'Ensured load balancer');
  }

  function* remove(service: Service): Task<void> {
    if (service.metadata.finalizers?.includes(finalizer) !== true) return;
    record(service, 'DeletingLoadBalancer', 'Deleting load balancer');
    ensured.delete(nameOf(service));
    yield* cloud.call('DeleteLoadBalancer', { name: nameOf(service) });
    yield* setFinalizer(client, refs.services, service, finalizer, false);
    record(service, 'DeletedLoadBalancer', 'Deleted load balancer');
  }

  const queue = reconcileEach(host, {
    name: 'service',
    watches: [services],
    retryMs: 5000,
    reconcile: (service) => (wantsLoadBalancer(service) ? ensure(service) : remove(service)),
    onFailure: (service, message) =>
      record(
        service,
        'SyncLoadBalancerFailed',
        `Error syncing load balancer: ${message}`,
        'Warning',
      ),
  });
  nodes.onChange(({ type, object, old }) => {
    if (type === 'update' && old !== undefined && isTarget(old) === isTarget(object)) return;
    for (const service of services.list())
      if (wantsLoadBalancer(service)) queue.add(keyOf(service));
  });
}
