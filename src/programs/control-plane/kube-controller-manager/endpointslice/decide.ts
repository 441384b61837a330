// Computes a Service's EndpointSlices: every endpoint with its conditions, a hundred per slice.
// Existing slices are left unchanged where possible.
import { isReady, isTerminating } from '#api/core/pod-state.ts';
import { sameJson } from '#lib/equality.ts';
import type { Node, Pod, Service } from '#api/generated/core-v1.ts';
import type { Endpoint, EndpointSlice, EndpointPort } from '#api/generated/discovery-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { canonicalText } from '#lib/hash.ts';
import { hostnameFor } from '../endpoints/decide.ts';
import { addressOf, findPort, canBeEndpoint } from '../shared/service-pods.ts';

const maxEndpointsPerSlice = 100;

export interface PortGroup {
  readonly addressType: EndpointSlice['addressType'];
  readonly ports: readonly EndpointPort[];
  readonly endpoints: Endpoint[];
}

/** Groups endpoints by the ports they serve, because a named port can differ between pods. */
export function computeGroups(
  service: Service,
  pods: readonly Pod[],
  node: (name: string) => Node | undefined,
): readonly PortGroup[] {
  const groups = new Map<string, PortGroup>();
  const publishAll = service.spec.publishNotReadyAddresses === true;
  for (const addressType of service.spec.ipFamilies ?? ['IPv4']) {
    for (const pod of pods) {
      const address = canBeEndpoint(pod) ? addressOf(pod, addressType) : undefined;
      if (address === undefined) continue;

      const ports: EndpointPort[] = [];
      for (const port of service.spec.ports ?? []) {
        const number = findPort(pod, port);
        if (number !== undefined)
          ports.push({
            ...(port.appProtocol === undefined ? {} : { appProtocol: port.appProtocol }),
            name: port.name ?? '',
            port: number,
            protocol: port.protocol ?? 'TCP',
          });
      }

      const key = addressType + JSON.stringify(ports);
      let group = groups.get(key);
      if (group === undefined) groups.set(key, (group = { addressType, ports, endpoints: [] }));

      const serving = isReady(pod);
      const terminating = isTerminating(pod);
      const nodeName = pod.spec.nodeName ?? '';
      const zone = node(nodeName)?.metadata.labels?.['topology.kubernetes.io/zone'];
      group.endpoints.push({
        addresses: [address],
        conditions: { ready: publishAll || (serving && !terminating), serving, terminating },
        ...definedFields({ hostname: hostnameFor(pod, service), nodeName: nodeName || undefined }),
        targetRef: {
          kind: 'Pod',
          namespace: pod.metadata.namespace ?? '',
          name: pod.metadata.name,
          uid: pod.metadata.uid ?? '',
        },
        ...definedFields({
          zone,
          hints:
            publishAll || (serving && !terminating) ? hintsFor(service, nodeName, zone) : undefined,
        }),
      });
    }
  }

  return [...groups.values()];
}

/** The hints that kube-proxy uses to decide which traffic a ready endpoint should receive. */
function hintsFor(
  { spec }: Service,
  nodeName: string,
  zone: string | undefined,
): Endpoint['hints'] {
  if (spec.trafficDistribution === undefined) return undefined;

  const hints = definedFields({
    forNodes:
      spec.trafficDistribution === 'PreferSameNode' && nodeName !== ''
        ? [{ name: nodeName }]
        : undefined,
    forZones: zone ? [{ name: zone }] : undefined,
  });

  return Object.keys(hints).length === 0 ? undefined : hints;
}

export interface SliceChanges {
  readonly create: readonly (Omit<PortGroup, 'endpoints'> & {
    readonly endpoints: readonly Endpoint[];
  })[];
  readonly update: readonly EndpointSlice[];
  readonly remove: readonly EndpointSlice[];
}

/**
 * Changes as few slices as possible: endpoints stay in their slice, and new ones go into slices
 * that are changing anyway.
 */
export function decideSlices(
  service: Service,
  groups: readonly PortGroup[],
  existing: readonly EndpointSlice[],
  labels: Readonly<Record<string, string>>,
): SliceChanges {
  const create: SliceChanges['create'][number][] = [];
  const update: EndpointSlice[] = [];
  const remove: EndpointSlice[] = [];
  const wanted = new Map(
    groups.map((group) => [group.addressType + canonicalText(group.ports), group]),
  );
  const byGroup = new Map<string, EndpointSlice[]>();
  for (const slice of existing) {
    const key = slice.addressType + canonicalText(slice.ports ?? []);
    if (wanted.has(key)) byGroup.set(key, [...(byGroup.get(key) ?? []), slice]);
    else remove.push(slice);
  }

  for (const [key, group] of wanted)
    reconcileGroup(group, byGroup.get(key) ?? [], labels, create, update, remove);
  if (groups.length === 0) keepPlaceholders(service, existing, labels, create, update, remove);
  // Reuse a slice instead of deleting one and creating another.
  for (let at = 0; at < remove.length;) {
    const old = remove[at];
    const next = create.findIndex(({ addressType }) => addressType === old?.addressType);
    if (old === undefined || next < 0 || old.metadata.deletionTimestamp !== undefined) {
      at++;
      continue;
    }

    const [made] = create.splice(next, 1);
    remove.splice(at, 1);
    if (made !== undefined)
      update.push({
        ...old,
        metadata: { ...old.metadata, labels },
        endpoints: made.endpoints,
        ports: made.ports,
      });
  }

  return { create, update, remove };
}

/** A Service without endpoints still has one empty slice per address family. */
function keepPlaceholders(
  service: Service,
  existing: readonly EndpointSlice[],
  labels: Readonly<Record<string, string>>,
  create: SliceChanges['create'][number][],
  update: EndpointSlice[],
  remove: EndpointSlice[],
): void {
  for (const addressType of service.spec.ipFamilies ?? ['IPv4']) {
    const kept = existing.find(
      (slice) =>
        slice.addressType === addressType && slice.metadata.deletionTimestamp === undefined,
    );

    if (kept === undefined) {
      create.push({ addressType, ports: [], endpoints: [] });
      continue;
    }

    remove.splice(remove.indexOf(kept), 1);
    if (
      (kept.endpoints ?? []).length > 0 ||
      (kept.ports ?? []).length > 0 ||
      !sameJson(kept.metadata.labels ?? {}, labels)
    ) {
      update.push({
        ...kept,
        metadata: { ...kept.metadata, labels },
        endpoints: null,
        ports: null,
      });
    }
  }
}

function reconcileGroup(
  group: PortGroup,
  slices: readonly EndpointSlice[],
  labels: Readonly<Record<string, string>>,
  create: SliceChanges['create'][number][],
  update: EndpointSlice[],
  remove: EndpointSlice[],
): void {
  const waiting = new Map(group.endpoints.map((endpoint) => [endpointKey(endpoint), endpoint]));
  const kept: { slice: EndpointSlice; endpoints: Endpoint[]; changed: boolean }[] = [];
  for (const slice of slices) {
    const endpoints: Endpoint[] = [];
    let changed = false;
    for (const old of slice.endpoints ?? []) {
      const key = endpointKey(old);
      const now = waiting.get(key);
      if (now === undefined) {
        changed = true;
        continue;
      }

      waiting.delete(key);

      const isSame = sameJson(old, now);
      if (!isSame) changed = true;
      // The revisions of a slice share their unchanged endpoints.
      endpoints.push(isSame ? old : now);
    }

    if (endpoints.length === 0 && (slice.endpoints ?? []).length > 0 && slices.length > 1)
      remove.push(slice);
    else
      kept.push({
        slice,
        endpoints,
        changed: changed || !sameJson(slice.metadata.labels ?? {}, labels),
      });
  }

  const rest = [...waiting.values()];
  // First fill the slices that are changing anyway, then the fullest slice with room for the rest.
  for (const entry of kept) {
    if (entry.changed)
      entry.endpoints.push(...rest.splice(0, maxEndpointsPerSlice - entry.endpoints.length));
  }

  while (rest.length > 0) {
    const sliceWithRoom =
      rest.length >= maxEndpointsPerSlice
        ? undefined
        : kept
            .filter(({ endpoints }) => endpoints.length + rest.length <= maxEndpointsPerSlice)
            .sort((left, right) => right.endpoints.length - left.endpoints.length)[0];

    if (sliceWithRoom === undefined)
      create.push({
        addressType: group.addressType,
        ports: group.ports,
        endpoints: rest.splice(0, maxEndpointsPerSlice),
      });
    else {
      sliceWithRoom.endpoints.push(...rest.splice(0));
      sliceWithRoom.changed = true;
    }
  }

  for (const { slice, endpoints, changed } of kept)
    if (changed)
      update.push({
        ...slice,
        metadata: { ...slice.metadata, labels },
        endpoints,
        ports: group.ports,
      });
}

function endpointKey({ addresses, targetRef }: Endpoint): string {
  return `${addresses[0] ?? ''}/${targetRef?.uid ?? ''}`;
}
