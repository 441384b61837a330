// Routes a packet from a namespace through veth, NAT rules, routes and links to its destination.
import type { NatService, PathHop, Random, Route, Transport } from '../host.ts';
import { cidrContains, isInRanges, parseCidr, parseIpv4, splitAddress, type Cidr } from './cidr.ts';
import { type FilterDirection, type FilteredPacket, FilterTable } from './filter.ts';

export interface Namespace {
  readonly name: string;
  readonly machine: RoutedMachine;
  readonly addresses: string[];
  gateway?: string;
  /** Listeners by `transport/port`. */
  readonly ports: Map<string, unknown[]>;
}

/** The parts of a machine that routing uses. */
export interface RoutedMachine {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly on: boolean;
  readonly host: Namespace;
  readonly namespaces: ReadonlyMap<string, Namespace>;
  readonly routing: RoutingTable;
}

export const hostNamespace = 'host';

interface ParsedRoute {
  readonly cidr: Cidr;
  readonly route: Route;
}

/** One machine's routes, NAT rules and packet filters, by owner. */
export class RoutingTable {
  readonly filters = new FilterTable();
  private routesByOwner = new Map<string, readonly ParsedRoute[]>();
  private natByOwner = new Map<
    string,
    { readonly mode: string; readonly services: readonly NatService[] }
  >();
  private natIndex = new Map<string, NatService>();
  private readonly turns = new WeakMap<NatService, number>();
  /** `client|service` -> backend, for session affinity. */
  private readonly sticky = new Map<string, { readonly backend: string; untilMs: number }>();

  setRoutes(owner: string, routes: readonly Route[]): void {
    const parsed: ParsedRoute[] = [];
    for (const route of routes) {
      const cidr = parseCidr(route.destination);
      if (cidr !== undefined) parsed.push({ cidr, route });
    }

    this.routesByOwner.set(owner, parsed);
  }
  routes(): readonly Route[] {
    return [...this.routesByOwner.values()].flatMap((list) => list.map((each) => each.route));
  }
  save(): readonly (readonly [owner: string, routes: readonly Route[]])[] {
    return [...this.routesByOwner].map(([owner, list]) => [owner, list.map((each) => each.route)]);
  }
  lookup(address: number): Route | undefined {
    let best: ParsedRoute | undefined;
    for (const list of this.routesByOwner.values())
      for (const each of list)
        if (
          cidrContains(each.cidr, address) &&
          (best === undefined || each.cidr.bits > best.cidr.bits)
        )
          best = each;
    return best?.route;
  }

  setNat(owner: string, mode: string, services: readonly NatService[]): void {
    this.natByOwner.set(owner, { mode, services });
    this.natIndex = new Map();
    for (const { services: list } of this.natByOwner.values())
      for (const each of list) this.natIndex.set(`${each.transport}/${each.address}`, each);
  }
  nat(): readonly {
    readonly owner: string;
    readonly mode: string;
    readonly services: readonly NatService[];
  }[] {
    return [...this.natByOwner].map(([owner, value]) => ({ owner, ...value }));
  }
  mode(service: NatService): string {
    for (const { mode, services } of this.natByOwner.values())
      if (services.includes(service)) return mode;
    return '';
  }
  service(transport: Transport, address: string): NatService | undefined {
    return this.natIndex.get(`${transport}/${address}`);
  }
  choose(
    service: NatService,
    backends: readonly string[],
    client: string,
    nowMs: number,
    random: Random,
  ): string {
    const seconds = service.affinitySeconds;
    const key = `${client}|${service.transport}/${service.address}`;
    if (seconds !== undefined) {
      const kept = this.sticky.get(key);
      if (kept !== undefined && kept.untilMs > nowMs && backends.includes(kept.backend)) {
        kept.untilMs = nowMs + seconds * 1000;
        return kept.backend;
      }
    }

    const { length } = backends;
    const backend = backends[
      this.mode(service) === 'ipvs' ? this.nextTurn(service) % length : random.below(length)
    ] as string;
    if (seconds !== undefined) this.sticky.set(key, { backend, untilMs: nowMs + seconds * 1000 });
    return backend;
  }
  /** IPVS picks backends round-robin, while iptables and nftables pick at random. */
  private nextTurn(service: NatService): number {
    const turn = this.turns.get(service) ?? 0;
    this.turns.set(service, turn + 1);
    return turn;
  }
  clear(): void {
    this.routesByOwner.clear();
    this.natByOwner.clear();
    this.natIndex.clear();
    this.sticky.clear();
    this.filters.clear();
  }
}

export type RouteResult =
  | {
      readonly kind: 'reached';
      readonly namespace: Namespace;
      readonly ip: string;
      readonly port: number;
      readonly hops: readonly PathHop[];
      readonly links: readonly Link[];
      readonly source: string;
    }
  | {
      readonly kind: 'refused' | 'lost' | 'unreachable';
      readonly hops: readonly PathHop[];
      readonly links: readonly Link[];
      /** Why the packet was lost, if a filter dropped it. */
      readonly dropped?: DroppedPacket;
    };

export interface DroppedPacket extends FilteredPacket {
  readonly machine: RoutedMachine;
  readonly namespace: string;
  readonly direction: FilterDirection;
  readonly policies: readonly string[];
}

/** A link between two machines. */
interface Link {
  readonly from: RoutedMachine;
  readonly to: RoutedMachine;
}

export interface RouteWorld {
  machineByAddress(address: string): RoutedMachine | undefined;
  readonly nowMs: number;
  readonly random: Random;
}

function isLoopback(ip: string): boolean {
  return ip === 'localhost' || ip.startsWith('127.') || ip === '' || ip === '0.0.0.0';
}

/**
 * Follows a packet for `address` from `start`. Uses randomness only where NAT chooses a backend.
 */
export function route(
  world: RouteWorld,
  start: Namespace,
  transport: Transport,
  address: string,
): RouteResult {
  const hops: PathHop[] = [];
  const links: Link[] = [];
  let { ip, port } = splitAddress(address);
  let source = isLoopback(ip) ? '127.0.0.1' : (start.addresses[0] ?? '');
  const hop = (
    machine: RoutedMachine,
    namespace: string,
    kind: PathHop['kind'],
    what: string,
    details?: Pick<PathHop, 'rule' | 'backend' | 'loss' | 'via'>,
  ) => hops.push({ machine: machine.name, namespace, kind, what, ...details });

  if (isLoopback(ip) || start.addresses.includes(ip)) {
    hop(
      start.machine,
      start.name,
      'local',
      isLoopback(ip) ? `lo ${ip === '' ? '127.0.0.1' : ip}` : `local ${ip}`,
    );

    const { host, routing, addresses } = start.machine;
    const ruleAt = (at: string) =>
      start === host ? routing.service(transport, `${at}:${port}`) : undefined;
    const [own = ''] = addresses;
    // The packet may leave the machine, so it cannot keep a loopback source.
    if (isLoopback(ip) && ruleAt(own)?.includesLoopback === true) ip = source = own;
    if (ruleAt(ip) === undefined)
      return { kind: 'reached', namespace: start, ip, port, hops, links, source };
  }

  let machine = start.machine;
  /** The source address that this machine's forward chain sees, before masquerading. */
  let forwardedFrom = source;
  const drop = (namespace: Namespace, direction: FilterDirection): RouteResult | undefined => {
    const { filters } = machine.routing;
    // A machine's own processes can always reach its pods, because their packets aren't forwarded.
    if (filters.isEmpty || (start === machine.host && direction === 'ingress')) return undefined;

    const packet = { transport, source: forwardedFrom, target: ip, port };
    const chain = filters.findDrop(namespace.addresses[0] ?? '', direction, packet);
    if (chain === undefined) return undefined;

    const { policies } = chain;
    hop(
      machine,
      namespace.name,
      'dropped',
      `${direction} ${ip}:${port} dropped by NetworkPolicy ${policies.join(', ')}`,
    );

    return {
      kind: 'lost',
      hops,
      links,
      dropped: { ...packet, machine, namespace: namespace.name, direction, policies },
    };
  };

  if (start !== machine.host) hop(machine, start.name, 'veth', `veth of ${start.name} ${source}`);
  for (let ttl = 0; ttl < 8; ttl++) {
    const service = machine.routing.service(transport, `${ip}:${port}`);
    if (service !== undefined) {
      const { name, kind, sourceRanges = [] } = service;
      const rule = kind === undefined ? { name } : { name, kind };
      if (sourceRanges.length > 0 && !isInRanges(sourceRanges, source)) {
        hop(
          machine,
          hostNamespace,
          'lost',
          `${machine.routing.mode(service)}: ${source} is outside the source ranges of ${name}: DROP`,
          { rule, loss: 'source-range' },
        );

        return { kind: 'lost', hops, links };
      }

      const backends =
        (ttl === 0 && kind !== undefined ? service.allBackends : undefined) ?? service.backends;

      if (backends.length === 0 && (service.allBackends?.length ?? 0) > 0) {
        hop(
          machine,
          hostNamespace,
          'lost',
          `${machine.routing.mode(service)}: ${name} has no local endpoints: DROP`,
          { rule, loss: 'no-local-endpoints' },
        );

        return { kind: 'lost', hops, links };
      }

      if (backends.length === 0) {
        const dropped = ttl === 0 && start !== machine.host ? drop(start, 'egress') : undefined;
        if (dropped !== undefined) return dropped;
        hop(
          machine,
          hostNamespace,
          'refused',
          `${machine.routing.mode(service)}: ${name} ${ip}:${port} has no endpoints: REJECT`,
          { rule },
        );

        return { kind: 'refused', hops, links };
      }

      const backend = machine.routing.choose(service, backends, source, world.nowMs, world.random);
      hop(
        machine,
        hostNamespace,
        'nat',
        `${machine.routing.mode(service)}: ${name} DNAT ${ip}:${port} -> ${backend}`,
        { rule, backend },
      );
      ({ ip, port } = splitAddress(backend));
      if (service.masquerade === true) {
        source = machine.addresses[0] as string;
        hop(
          machine,
          hostNamespace,
          'nat',
          `${machine.routing.mode(service)}: masquerade as ${source}`,
        );
      }
      // The chosen backend may itself match this machine's NAT rules, but it isn't rewritten a
      // second time.
    }

    if (ttl === 0 && start !== machine.host) {
      const dropped = drop(start, 'egress');
      if (dropped !== undefined) return dropped;
    }

    if (machine.addresses.includes(ip)) {
      hop(machine, hostNamespace, 'listen', `${ip}:${port} on ${machine.name}`);
      return { kind: 'reached', namespace: machine.host, ip, port, hops, links, source };
    }

    for (const namespace of machine.namespaces.values()) {
      if (!namespace.addresses.includes(ip)) continue;

      const dropped = drop(namespace, 'ingress');
      if (dropped !== undefined) return dropped;
      hop(machine, namespace.name, 'veth', `veth to ${namespace.name} ${ip}`);
      return { kind: 'reached', namespace, ip, port, hops, links, source };
    }

    const number = parseIpv4(ip);
    if (number === undefined) return { kind: 'unreachable', hops, links };

    const found = machine.routing.lookup(number);
    const via = found?.via;
    const next = world.machineByAddress(via ?? ip);
    if (next === undefined || next === machine) {
      hop(machine, hostNamespace, 'lost', `no route to ${ip}`, { loss: 'no-route', via });
      return { kind: 'lost', hops, links };
    }

    if (via !== undefined)
      hop(
        machine,
        hostNamespace,
        'route',
        `route ${found?.destination ?? ''} via ${via} (${found?.owner ?? ''})`,
      );
    hop(machine, hostNamespace, 'link', `${machine.name} -> ${next.name}`);
    links.push({ from: machine, to: next });
    if (!next.on) {
      hop(next, hostNamespace, 'lost', `${next.name} does not answer`, { loss: 'powered-off' });
      return { kind: 'lost', hops, links };
    }

    machine = next;
    forwardedFrom = source;
  }

  hop(machine, hostNamespace, 'lost', 'time to live exceeded');
  return { kind: 'lost', hops, links };
}

/** Whether replies from `machine` can reach `source`. A pod address needs a route. */
export function routesBack(world: RouteWorld, machine: RoutedMachine, source: string): boolean {
  if (source === '' || machine.addresses.includes(source)) return true;
  for (const namespace of machine.namespaces.values())
    if (namespace.addresses.includes(source)) return true;
  if (world.machineByAddress(source) !== undefined) return true;

  const number = parseIpv4(source);
  return number !== undefined && machine.routing.lookup(number)?.via !== undefined;
}
