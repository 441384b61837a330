// A machine's packet filter rules, as a network policy agent programs them. They determine which
// packets may enter and leave a namespace.
import type { FilterChain, FilterPeer, FilterPort, PacketFilter, Transport } from '../host.ts';
import { isInRanges } from './cidr.ts';

/**
 * The first packet of a connection, as the machine's forward chain sees it: after the destination
 * is rewritten, but before the source is.
 */
export interface FilteredPacket {
  readonly transport: Transport;
  readonly source: string;
  readonly target: string;
  readonly port: number;
}

export type FilterDirection = 'ingress' | 'egress';

/** One machine's filters, by owner and by the address that they protect. */
export class FilterTable {
  private readonly byOwner = new Map<string, ReadonlyMap<string, PacketFilter>>();

  get isEmpty(): boolean {
    return this.byOwner.size === 0;
  }

  set(owner: string, filters: readonly PacketFilter[]): void {
    if (filters.length === 0) this.byOwner.delete(owner);
    else this.byOwner.set(owner, new Map(filters.map((filter) => [filter.address, filter])));
  }

  list(): readonly PacketFilter[] {
    return [...this.byOwner.values()].flatMap((filters) => [...filters.values()]);
  }

  clear(): void {
    this.byOwner.clear();
  }

  /**
   * The chain that drops the packet on its way into or out of the namespace with `address`;
   * undefined when it passes.
   */
  findDrop(
    address: string,
    direction: FilterDirection,
    packet: FilteredPacket,
  ): FilterChain | undefined {
    for (const filters of this.byOwner.values()) {
      const chain = filters.get(address)?.[direction];
      if (chain !== undefined && !accepts(chain, direction, packet)) return chain;
    }

    return undefined;
  }
}

function accepts(chain: FilterChain, direction: FilterDirection, packet: FilteredPacket): boolean {
  const peer = direction === 'ingress' ? packet.source : packet.target;
  return chain.rules.some(
    ({ peers, ports }) =>
      (peers === undefined || peers.some((each) => isPeer(each, peer))) &&
      (ports === undefined || ports.some((each) => isPort(each, packet))),
  );
}

function isPeer(peer: FilterPeer, address: string): boolean {
  if ('addresses' in peer) return peer.addresses.has(address);
  return isInRanges([peer.cidr], address) && !isInRanges(peer.except, address);
}

function isPort(port: FilterPort, packet: FilteredPacket): boolean {
  if (port.transport !== packet.transport) return false;
  if ('sockets' in port) return port.sockets.has(`${packet.target}:${packet.port}`);
  return packet.port >= port.first && packet.port <= port.last;
}
