// Computes the NAT rules that a node needs for the cluster's Services.
import { memoizeByIdentity } from '#lib/memoize.ts';
import { ascending } from '#lib/order.ts';
import { sameJson } from '#lib/equality.ts';
import type { Service, ServicePort } from '#api/generated/core-v1.ts';
import type { Endpoint, EndpointSlice } from '#api/generated/discovery-v1.ts';
import type { NatService } from '#kernel/host.ts';

interface Backend {
  readonly address: string;
  readonly isReady: boolean;
  readonly isServing: boolean;
  readonly isTerminating: boolean;
  readonly node: string | undefined;
  readonly hints: Endpoint['hints'];
}

export interface RuleInputs {
  readonly services: readonly Service[];
  /** Returns a Service's slices. */
  readonly slicesOf: (namespace: string, name: string) => readonly EndpointSlice[];
  readonly nodeName: string;
  readonly zone?: string | undefined;
  readonly nodeAddresses: readonly string[];
  /**
   * Whether node ports are also reachable on the node's 127.0.0.1, which only iptables mode
   * supports.
   */
  readonly hasLocalhostNodePorts?: boolean;
  readonly clusterCidr?: string;
}

export function computeRules(inputs: RuleInputs): readonly NatService[] {
  const rules: NatService[] = [];
  for (const service of inputs.services) {
    const { spec } = service;
    if (
      spec.clusterIP === undefined ||
      spec.clusterIP === '' ||
      spec.clusterIP === 'None' ||
      spec.type === 'ExternalName'
    )
      continue;
    if (service.metadata.labels?.['service.kubernetes.io/service-proxy-name'] !== undefined)
      continue;

    const namespace = service.metadata.namespace ?? 'default';
    const slices = inputs.slicesOf(namespace, service.metadata.name);
    const affinity =
      spec.sessionAffinity === 'ClientIP'
        ? { affinitySeconds: spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800 }
        : {};

    for (const port of spec.ports ?? []) {
      const transport = (port.protocol ?? 'TCP') === 'UDP' ? ('udp' as const) : ('tcp' as const);
      if (port.protocol === 'SCTP') continue;

      const { all, chosen: anywhere } = sharedBackends(port, slices);
      const chosen =
        hintedBackends(all, 'forNodes', inputs.nodeName) ??
        hintedBackends(all, 'forZones', inputs.zone) ??
        anywhere;
      const choose = (isLocalOnly: boolean) =>
        isLocalOnly ? chooseBackends(all.filter(({ node }) => node === inputs.nodeName)) : chosen;
      const name = `${namespace}/${service.metadata.name}${port.name === undefined || port.name === '' ? '' : `:${port.name}`}`;
      const everywhere = { allBackends: chosen };
      const inside = spec.internalTrafficPolicy === 'Local' ? everywhere : {};
      const internal = choose(spec.internalTrafficPolicy === 'Local');
      for (const ip of spec.clusterIPs ?? [spec.clusterIP])
        rules.push({
          address: `${ip}:${port.port}`,
          transport,
          name,
          backends: internal,
          clusterCidr: inputs.clusterCidr,
          ...inside,
          ...affinity,
        });
      const isLocalOnly = spec.externalTrafficPolicy === 'Local';
      const external = choose(isLocalOnly);
      // With policy Cluster, the client's address is lost, because the packet may have to return
      // through this node.
      const policy = isLocalOnly ? everywhere : { masquerade: true };
      const outside = [
        ...(spec.externalIPs ?? []),
        ...(service.status?.loadBalancer?.ingress ?? [])
          .map((each) => each.ip ?? '')
          .filter((ip) => ip !== ''),
      ];

      for (const ip of outside) {
        const kind = spec.externalIPs?.includes(ip) ? 'external IP' : 'loadbalancer IP';
        const sourceRanges = kind === 'loadbalancer IP' ? spec.loadBalancerSourceRanges : undefined;
        rules.push({
          address: `${ip}:${port.port}`,
          kind,
          transport,
          name,
          backends: external,
          sourceRanges,
          ...affinity,
          ...policy,
        });
      }

      if (port.nodePort === undefined || port.nodePort === 0) continue;
      for (const ip of inputs.nodeAddresses)
        rules.push({
          address: `${ip}:${port.nodePort}`,
          kind: 'node port',
          ...(inputs.hasLocalhostNodePorts === true ? { includesLoopback: true } : {}),
          transport,
          name,
          backends: external,
          ...affinity,
          ...policy,
        });
    }
  }

  return rules;
}

interface PortBackends {
  readonly slices: readonly EndpointSlice[];
  readonly all: readonly Backend[];
  readonly chosen: readonly string[];
}
const lastBackends = new WeakMap<ServicePort, PortBackends>();

/** All nodes get the same objects from the API server, so they can share the result. */
function sharedBackends(port: ServicePort, slices: readonly EndpointSlice[]): PortBackends {
  const last = lastBackends.get(port);
  if (
    last?.slices.length === slices.length &&
    last.slices.every((slice, at) => slice === slices[at])
  )
    return last;

  const all = backendsOf(slices, port.name ?? '', port.protocol ?? 'TCP');
  const backends = { slices, all, chosen: chooseBackends(all) };
  lastBackends.set(port, backends);
  return backends;
}

function backendsOf(
  slices: readonly EndpointSlice[],
  portName: string,
  protocol: string,
): readonly Backend[] {
  const found = new Map<string, Backend>();
  for (const slice of slices) {
    const port = slice.ports?.find(
      (each) => (each.name ?? '') === portName && (each.protocol ?? 'TCP') === protocol,
    )?.port;
    if (port === undefined) continue;
    for (const endpoint of slice.endpoints ?? []) {
      const address = `${endpoint.addresses[0] ?? ''}:${port}`;
      const isReady = endpoint.conditions?.ready !== false;
      found.set(address, {
        address,
        isReady,
        isServing: endpoint.conditions?.serving ?? isReady,
        isTerminating: endpoint.conditions?.terminating === true,
        node: endpoint.nodeName,
        hints: endpoint.hints,
      });
    }
  }

  return [...found.values()].sort((a, b) => ascending(a.address, b.address));
}

/** The ready backends, or else the terminating ones that are still serving. */
function chooseBackends(usable: readonly Backend[]): readonly string[] {
  const ready = usable.filter((each) => each.isReady);
  const chosen =
    ready.length > 0 ? ready : usable.filter((each) => each.isServing && each.isTerminating);

  return chosen.map((each) => each.address);
}

/**
 * The ready backends hinted for this node or zone. Hints apply only if all ready backends have them
 * and at least one matches.
 */
function hintedBackends(
  all: readonly Backend[],
  scope: 'forNodes' | 'forZones',
  own: string | undefined,
): readonly string[] | undefined {
  if (!all.every(({ isReady, hints }) => !isReady || hints?.[scope]?.length)) return undefined;

  const fitting = all.filter(
    ({ isReady, hints }) => isReady && hints?.[scope]?.some(({ name }) => name === own),
  );

  return fitting.length === 0 ? undefined : fitting.map(({ address }) => address);
}

/** Names of the service ports whose rules differ. */
export function changedNames(
  before: readonly NatService[],
  after: readonly NatService[],
): readonly string[] {
  const keyOf = ({ transport, address }: NatService): string => `${transport}/${address}`;
  const old = new Map(before.map((rule) => [keyOf(rule), rule]));
  const present = new Set(after.map(keyOf));
  const changed = after.filter((rule) => !sameJson(old.get(keyOf(rule)), rule));
  const removed = before.filter((rule) => !present.has(keyOf(rule)));
  return [...new Set([...changed, ...removed].map(({ name }) => name))];
}

const setOf = memoizeByIdentity((backends: readonly string[]) => new Set(backends));

/** The number of distinct backends. The work for the largest Service is shared across nodes. */
export function countEndpoints(rules: readonly NatService[]): number {
  const [largest = [], ...others] = [...new Set(rules.map(({ backends }) => backends))].sort(
    (a, b) => b.length - a.length,
  );
  const known = setOf(largest);
  return known.size + new Set(others.flat().filter((backend) => !known.has(backend))).size;
}
