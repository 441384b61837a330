// Watches everything that network policies depend on: the policies, all namespaces and all pods.
import { isSidecar } from '#api/core/pod-resources.ts';
import { isTerminal } from '#api/core/pod-state.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { ApiClient } from '#client/contract.ts';
import { startInformer, waitForSync } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { PodEndpoint, PolicyState } from './policy-filters.ts';

export interface PolicySnapshot extends PolicyState {
  /** Includes the pods that have no address yet. */
  readonly podsByNode: ReadonlyMap<string, readonly Pod[]>;
}

export type AddressOf = (pod: Pod) => string | undefined;

const isOver = (pod: Pod): boolean => isTerminal(pod);

/**
 * Waits for the initial lists, and returns a function that takes a snapshot. Calls `noteChange`
 * when the next snapshot may differ.
 */
export function* watchPolicies(
  host: Host,
  client: ApiClient,
  addressOf: AddressOf,
  noteChange: () => void,
): Task<() => PolicySnapshot> {
  const policies = startInformer(host, client, refs.networkPolicies);
  const namespaces = startInformer(host, client, refs.namespaces);
  const pods = startInformer(host, client, refs.pods);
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
      old.spec?.nodeName === object.spec?.nodeName &&
      isOver(old) === isOver(object);
    if (!isSame) noteChange();
  });
  yield* waitForSync(policies, namespaces, pods);
  return () => {
    const podsByNode = new Map<string, Pod[]>();
    for (const pod of pods.list()) {
      const node = pod.spec?.nodeName ?? '';
      if (!podsByNode.has(node)) podsByNode.set(node, []);
      podsByNode.get(node)?.push(pod);
    }

    return {
      policies: policies.list(),
      pods: findEndpoints(pods.list(), addressOf),
      namespaces: new Map(
        namespaces.list().map(({ metadata }) => [metadata.name, metadata.labels ?? {}]),
      ),
      podsByNode,
    };
  };
}

/** The pods that have their own address. */
export function findEndpoints(pods: readonly Pod[], addressOf: AddressOf): readonly PodEndpoint[] {
  const endpoints: PodEndpoint[] = [];
  for (const pod of pods) {
    const address = pod.spec?.hostNetwork === true || isOver(pod) ? undefined : addressOf(pod);
    if (address)
      endpoints.push({
        namespace: pod.metadata.namespace ?? '',
        labels: pod.metadata.labels ?? {},
        address,
        ports: portsOf(pod),
      });
  }

  return endpoints;
}

function portsOf({ spec }: Pod): PodEndpoint['ports'] {
  const sidecars = (spec?.initContainers ?? []).filter(isSidecar);
  return [...(spec?.containers ?? []), ...sidecars].flatMap(({ ports }) =>
    (ports ?? []).flatMap(({ name, protocol = 'TCP', containerPort }) =>
      name === undefined ? [] : [{ name, transport: protocol.toLowerCase(), port: containerPort }],
    ),
  );
}
