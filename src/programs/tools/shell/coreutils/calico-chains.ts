// Renders a node's packet filters as Calico's iptables chains and IP sets. Omits the `cali:`
// hashes, the profiles and the host's chains.
import { sha256Hex } from '#lib/sha256.ts';
import type { FilterChain, FilterPeer, FilterPort, PacketFilter } from '#kernel/host.ts';
import { comment } from '#wire/node/service-rules.ts';
import type { PodLink } from './ip.ts';

export interface IpSet {
  readonly type: 'hash:net' | 'hash:ip,port';
  readonly members: readonly string[];
}

const accept = '-j MARK --set-xmark 0x10000/0x10000';
const isAccepted = '-m mark --mark 0x10000/0x10000';
/** Calico names directions from the pod's perspective: to and from the workload. */
const directions = {
  ingress: { way: 'to', device: '-o', pod: 'tw', policy: 'pi', peer: 'src' },
  egress: { way: 'from', device: '-i', pod: 'fw', policy: 'po', peer: 'dst' },
} as const;
type Direction = keyof typeof directions;

export class CalicoChains {
  /** The rules of the `filter` table. Each starts with its chain. */
  readonly rules: string[] = [];
  readonly sets = new Map<string, IpSet>();

  constructor(links: readonly PodLink[], filters: readonly PacketFilter[]) {
    if (links.length === 0) return;
    this.rules.push('FORWARD -j cali-FORWARD');
    for (const direction of ['egress', 'ingress'] as const) {
      const { way, device, pod } = directions[direction];
      const dispatch = `cali-${way}-wl-dispatch`;
      this.rules.push(`cali-FORWARD ${device} cali+ -j ${dispatch}`);
      for (const { name, address } of links) {
        this.rules.push(`${dispatch} ${device} ${name} -g cali-${pod}-${name}`);
        this.addPod(
          `cali-${pod}-${name}`,
          direction,
          filters.find((each) => each.address === address)?.[direction],
        );
      }

      this.rules.push(`${dispatch} ${comment('Unknown interface')} -j DROP`);
    }
  }

  private addPod(chain: string, direction: Direction, filter: FilterChain | undefined): void {
    const add = (rule: string): void => void this.rules.push(`${chain} ${rule}`);
    add('-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT');
    add('-m conntrack --ctstate INVALID -j DROP');
    add('-j MARK --set-xmark 0x0/0x10000');
    if (filter === undefined) return add(accept);
    for (const policy of filter.policies) add(`-j ${this.addPolicy(policy, direction, filter)}`);
    add(`${comment('Return if policy accepted')} ${isAccepted} -j RETURN`);
    add(`${comment('Drop if no policies passed packet')} -j DROP`);
  }

  /** Returns the name of the policy's chain. */
  private addPolicy(policy: string, direction: Direction, { rules }: FilterChain): string {
    const chain = `cali-${directions[direction].policy}-_${sha256Hex(policy).slice(0, 19)}`;
    const label = comment(`Policy ${policy.replace('/', '/knp.default.')} ${direction}`);
    const own = rules.filter((rule) => rule.policy === policy);
    if (own.length === 0) this.rules.push(`${chain} ${label}`);
    for (const { peers, ports } of own)
      for (const peer of peers?.map((each) => this.matchPeer(each, direction)) ?? [''])
        for (const port of ports?.map((each) => this.matchPort(each)) ?? [''])
          this.rules.push(
            [chain, peer, port, label, accept].filter((part) => part !== '').join(' '),
          );
    return chain;
  }

  private matchPeer(peer: FilterPeer, direction: Direction): string {
    const side = directions[direction].peer;
    if ('addresses' in peer)
      return `-m set --match-set ${this.addSet('hash:net', [...peer.addresses])} ${side}`;

    const except =
      peer.except.length === 0
        ? ''
        : ` -m set ! --match-set ${this.addSet('hash:net', peer.except)} ${side}`;

    return `-${side[0]} ${peer.cidr}${except}`;
  }

  private matchPort(port: FilterPort): string {
    const protocol = `-p ${port.transport}`;
    if ('sockets' in port) {
      const members = [...port.sockets].map((socket) => socket.replace(':', `,${port.transport}:`));
      return `${protocol} -m set --match-set ${this.addSet('hash:ip,port', members)} dst,dst`;
    }

    if (port.first === 0) return protocol;
    return `${protocol} -m multiport --dports ${port.first === port.last ? port.first : `${port.first}:${port.last}`}`;
  }

  /**
   * Calico names an IP set after its selector. Our filters don't store the selector, so we derive
   * the name from the members instead.
   */
  private addSet(type: IpSet['type'], members: readonly string[]): string {
    const name = `cali40${type === 'hash:net' ? 's' : 'n'}:${sha256Hex(members.join()).slice(0, 23)}`;
    this.sets.set(name, { type, members });
    return name;
  }
}
