// Felix's part in network policies: watches policies, pods and namespaces, and programs the node's packet filters.
import type { Pod } from '../../api/generated/core-v1.ts';
import type { NetworkPolicy } from '../../api/generated/networking-v1.ts';
import { definedFields } from '../../api/meta/defined-fields.ts';
import type { ApiClient } from '../../client/contract.ts';
import { keyOf, startInformer, waitForSync } from '../../client/informer.ts';
import { refs } from '../../client/resources.ts';
import type { PacketFilter, PrivilegedHost } from '../../kernel/host.ts';
import type { Task } from '../../kernel/task.ts';
import type { CalicoEvent } from './events.ts';
import { computeFilters, type PodEndpoint } from './policy-filters.ts';

const endpointFolder = '/var/lib/calico/endpoints';
/**
 * The file in which the CNI plugin notes the address of a pod (`namespace/name`), so that the pod is protected before its containers run.
 * A new sandbox, e.g. after a reboot, overwrites the old address.
 */
export const endpointFile = (pod: string): string => `${endpointFolder}/${pod.replace('/', '_')}`;

const isOver = (pod: Pod): boolean => pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';

/** Runs for as long as calico-node does. */
export function* enforcePolicies(host: PrivilegedHost, client: ApiClient, node: string): Task<void> {
  const policies = startInformer<NetworkPolicy>(host, client, {
    group: 'networking.k8s.io',
    version: 'v1',
    resource: 'networkpolicies',
  });
  const namespaces = startInformer(host, client, refs.namespaces);
  const pods = startInformer<Pod>(host, client, refs.pods);
  const changes = host.tasks.mailbox<unknown>();
  const noteChange = (): void => {
    if (changes.size === 0) changes.put(true);
  };
  policies.onChange(noteChange);
  namespaces.onChange(({ object, old }) => {
    if (old === undefined || old.metadata.labels !== object.metadata.labels) noteChange();
  });
  pods.onChange(({ type, object, old }) => {
    const isSame =
      type === 'update' &&
      old !== undefined &&
      old.metadata.labels === object.metadata.labels &&
      old.status?.podIP === object.status?.podIP &&
      isOver(old) === isOver(object);
    if (!isSame) noteChange();
  });
  host.tasks.spawn('endpoints', forward(host, noteChange));
  yield* waitForSync(policies, namespaces, pods);
  let programmed = '[]';
  for (;;) {
    const filters = computeFilters({
      policies: policies.list(),
      pods: findEndpoints(host, pods.list(), node),
      namespaces: new Map(namespaces.list().map(({ metadata }) => [metadata.name, metadata.labels ?? {}])),
    });
    host.os.setFilters('calico', filters);
    const summary = filters.map(summarize);
    if (JSON.stringify(summary) !== programmed) {
      programmed = JSON.stringify(summary);
      host.trace.emit<CalicoEvent>({ type: 'calico.policies', node, filters: summary });
    }
    yield* changes.take();
  }
}

function* forward(host: PrivilegedHost, noteChange: () => void): Task<void> {
  const changed = host.disk.watch(endpointFolder);
  while ((yield* changed.take()) !== undefined) noteChange();
}

function summarize({ address, ingress, egress }: PacketFilter) {
  return { address, ...definedFields({ ingress: ingress?.policies, egress: egress?.policies }) };
}

/** Pods with addresses of their own: the node's from the plugin's files, the others as their kubelets report them. */
function findEndpoints(host: PrivilegedHost, pods: readonly Pod[], node: string): readonly PodEndpoint[] {
  const endpoints: PodEndpoint[] = [];
  for (const pod of pods) {
    if (pod.spec?.hostNetwork === true || isOver(pod)) continue;
    const isLocal = pod.spec?.nodeName === node;
    const address = (isLocal ? host.disk.readText(endpointFile(keyOf(pod))) : undefined) ?? pod.status?.podIP;
    if (address === undefined || address === '') continue;
    endpoints.push({
      namespace: pod.metadata.namespace ?? '',
      labels: pod.metadata.labels ?? {},
      address,
      isLocal,
      ports: portsOf(pod),
    });
  }
  return endpoints;
}

function portsOf({ spec }: Pod): PodEndpoint['ports'] {
  const sidecars = (spec?.initContainers ?? []).filter((container) => container.restartPolicy === 'Always');
  return [...(spec?.containers ?? []), ...sidecars].flatMap(({ ports }) =>
    (ports ?? []).flatMap(({ name, protocol = 'TCP', containerPort }) =>
      name === undefined ? [] : [{ name, transport: protocol.toLowerCase(), port: containerPort }],
    ),
  );
}
