// Felix's network policy enforcement, which programs the node's packet filters.
import { sameJson } from '#lib/equality.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { ApiClient } from '#client/contract.ts';
import { keyOf } from '#client/informer.ts';
import type { PacketFilter, PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { CalicoEvent } from './events.ts';
import { computeFilters } from './policy-filters.ts';
import { type AddressOf, findEndpoints, watchPolicies } from './policy-watch.ts';
import { followTypha } from './typha.ts';

const endpointFolder = '/var/lib/calico/endpoints';
/**
 * The file in which the CNI plugin records the address of a pod (`namespace/name`), so that the pod
 * is protected before its containers run. A new sandbox, e.g. after a reboot, overwrites the old
 * address.
 */
export const endpointFile = (pod: string): string => `${endpointFolder}/${pod.replace('/', '_')}`;

/**
 * Runs for as long as calico-node does. Without a `typha` address, the node watches the API server
 * directly.
 */
export function* enforcePolicies(
  host: PrivilegedHost,
  client: ApiClient,
  node: string,
  typha: string | undefined,
): Task<void> {
  const changes = host.tasks.mailbox<unknown>();
  const noteChange = (): void => {
    if (changes.size === 0) changes.put(true);
  };

  const addressOf: AddressOf = (pod) =>
    (pod.spec?.nodeName === node ? host.disk.readText(endpointFile(keyOf(pod))) : undefined) ??
    pod.status?.podIP;
  host.tasks.spawn('endpoints', forward(host, noteChange));

  const takeSnapshot = yield* typha === undefined
    ? watchPolicies(host, client, addressOf, noteChange)
    : followTypha(host, typha, noteChange);
  let programmed: readonly object[] = [];
  for (;;) {
    const snapshot = takeSnapshot();
    const filters = computeFilters(
      snapshot,
      findEndpoints(snapshot.podsByNode.get(node) ?? [], addressOf),
    );
    host.os.setFilters('calico', filters);

    const summary = filters.map(summarize);
    if (!sameJson(summary, programmed)) {
      programmed = summary;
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
