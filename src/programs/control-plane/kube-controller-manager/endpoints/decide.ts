// Computes a Service's legacy Endpoints: ports grouped by the addresses that serve them.
import { isReady, isTerminating } from '#api/core/pod-state.ts';
import type {
  Pod,
  Service,
  EndpointAddress,
  EndpointPort,
  EndpointSubset,
} from '#api/generated/core-v1.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { canonicalText } from '#lib/hash.ts';
import { ascending } from '#lib/order.ts';
import { addressOf, findPort, canBeEndpoint } from '../shared/service-pods.ts';

/** At most this many addresses; the rest are truncated, and an annotation records that. */
const capacity = 1000;

interface Group {
  readonly ports: EndpointPort[];
  readonly ready: EndpointAddress[];
  readonly notReady: EndpointAddress[];
}

const sameItems = <T>(left: readonly T[], right: readonly T[]): boolean =>
  left.length === right.length && left.every((item, at) => item === right[at]);

export function computeSubsets(service: Service, pods: readonly Pod[]): readonly EndpointSubset[] {
  const family = service.spec.ipFamilies?.[0] ?? 'IPv4';
  // Collect each port's addresses. Ports with the same addresses then share a subset.
  const byPort = new Map<string, Group>();
  for (const pod of pods) {
    const ip = addressOf(pod, family);
    if (
      ip === undefined ||
      !canBeEndpoint(pod) ||
      (isTerminating(pod) && service.spec.publishNotReadyAddresses !== true)
    )
      continue;

    const address: EndpointAddress = {
      ip,
      ...definedFields({ hostname: hostnameFor(pod, service), nodeName: pod.spec.nodeName }),
      targetRef: {
        kind: 'Pod',
        namespace: pod.metadata.namespace ?? '',
        name: pod.metadata.name,
        uid: pod.metadata.uid ?? '',
      },
    };

    const put = (key: string, ports: EndpointPort[]): void => {
      let group = byPort.get(key);
      if (group === undefined) byPort.set(key, (group = { ports, ready: [], notReady: [] }));
      (service.spec.publishNotReadyAddresses === true || isReady(pod)
        ? group.ready
        : group.notReady
      ).push(address);
    };

    if ((service.spec.ports ?? []).length === 0 && service.spec.clusterIP === 'None') put('', []);
    for (const port of service.spec.ports ?? []) {
      const { name, protocol = 'TCP', appProtocol } = port;
      const number = findPort(pod, port);
      if (number !== undefined)
        put(`${name}/${number}`, [
          { ...omitEmpty({ name }), port: number, protocol, ...definedFields({ appProtocol }) },
        ]);
    }
  }

  const groups: Group[] = [];
  for (const group of byPort.values()) {
    const same = groups.find(
      ({ ready, notReady }) => sameItems(ready, group.ready) && sameItems(notReady, group.notReady),
    );
    if (same === undefined) groups.push(group);
    else same.ports.push(...group.ports);
  }

  const byIp = (left: EndpointAddress, right: EndpointAddress): number =>
    ascending(left.ip, right.ip);

  return groups
    .map(({ ports, ready, notReady }) =>
      omitEmpty({
        addresses: ready.sort(byIp),
        notReadyAddresses: notReady.sort(byIp),
        ports: ports.sort((left, right) => ascending(canonicalText(left), canonicalText(right))),
      }),
    )
    .sort((left, right) => ascending(canonicalText(left), canonicalText(right)));
}

/**
 * Truncates the subsets proportionally to 1,000 addresses, preferring ready ones. Returns `subsets`
 * itself if they fit.
 */
export function truncateSubsets(subsets: readonly EndpointSubset[]): readonly EndpointSubset[] {
  const ready = subsets.map(({ addresses = [] }) => addresses);
  const notReady = subsets.map(({ notReadyAddresses = [] }) => notReadyAddresses);
  if (countAll(ready) + countAll(notReady) <= capacity) return subsets;

  const keptReady = cutTo(capacity, ready);
  const keptNotReady = cutTo(capacity - countAll(keptReady), notReady);
  return subsets
    .map(({ ports }, at) =>
      omitEmpty({ addresses: keptReady[at], notReadyAddresses: keptNotReady[at], ports }),
    )
    .filter(({ addresses, notReadyAddresses }) => (addresses ?? notReadyAddresses) !== undefined);
}

type AddressLists = readonly (readonly EndpointAddress[])[];

const countAll = (lists: AddressLists): number =>
  lists.reduce((sum, { length }) => sum + length, 0);

function cutTo(limit: number, lists: AddressLists): AddressLists {
  const total = Math.max(1, countAll(lists));
  let room = limit;
  return lists.map((list) => {
    const kept = list.slice(0, Math.min(room, Math.ceil((list.length * limit) / total)));
    room -= kept.length;
    return kept;
  });
}

export function hostnameFor(pod: Pod, service: Service): string | undefined {
  const { hostname = '', subdomain } = pod.spec;
  return hostname !== '' &&
    subdomain === service.metadata.name &&
    pod.metadata.namespace === service.metadata.namespace
    ? hostname
    : undefined;
}
