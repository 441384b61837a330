// Compiles NetworkPolicies for one node into a packet filter for each selected pod.
import { append } from '#lib/collections.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { ascending } from '#lib/order.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '#api/generated/networking-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { Labels } from '#api/meta/labels.ts';
import {
  admitsNamespace,
  admitsPod,
  isolates,
  portRangeOf,
  trafficRulesOf,
  type Direction,
} from '#api/networking/policy-rules.ts';
import type {
  FilterChain,
  FilterPeer,
  FilterPort,
  FilterRule,
  PacketFilter,
  Transport,
} from '#kernel/host.ts';

/** A pod with its own address. Host-network pods are neither protected nor matched by selectors. */
export interface PodEndpoint {
  readonly namespace: string;
  readonly labels: Labels;
  readonly address: string;
  readonly ports: readonly {
    readonly name: string;
    readonly transport: string;
    readonly port: number;
  }[];
}

export interface PolicyState {
  readonly policies: readonly NetworkPolicy[];
  readonly pods: readonly PodEndpoint[];
  /** Labels by namespace name. */
  readonly namespaces: ReadonlyMap<string, Labels>;
}

const nameOf = ({ metadata }: NetworkPolicy): string =>
  `${metadata.namespace ?? ''}/${metadata.name}`;
const transportOf = ({ protocol }: NetworkPolicyPort): string => (protocol ?? 'TCP').toLowerCase();

/** The local pods' filters, by address. A pod that no policy selects has none. */
export function computeFilters(
  state: PolicyState,
  localPods: readonly PodEndpoint[],
): readonly PacketFilter[] {
  const compiler = compilerOf(state);
  const filters: PacketFilter[] = [];
  for (const pod of localPods) {
    const ingress = compiler.chain(pod, 'ingress');
    const egress = compiler.chain(pod, 'egress');
    if (ingress === undefined && egress === undefined) continue;
    filters.push({ address: pod.address, ...definedFields({ ingress, egress }) });
  }

  return filters.sort((a, b) => ascending(a.address, b.address));
}

/** Nodes that get the same state from Typha share their address sets. */
const compilerOf = memoizeByIdentity((state: PolicyState) => new PolicyCompiler(state));

class PolicyCompiler {
  readonly #state: PolicyState;
  readonly #byNamespace = new Map<string, NetworkPolicy[]>();
  /** Caches addresses by selector or named port, because many rules select the same pods. */
  readonly #addresses = new Map<string, ReadonlySet<string>>();

  constructor(state: PolicyState) {
    this.#state = state;
    for (const policy of [...state.policies].sort((a, b) => ascending(nameOf(a), nameOf(b)))) {
      const namespace = policy.metadata.namespace ?? '';
      append(this.#byNamespace, namespace, policy);
    }
  }

  /** Any selecting policy isolates the direction. Each policy's rules then allow traffic. */
  chain(pod: PodEndpoint, direction: Direction): FilterChain | undefined {
    const selecting = (this.#byNamespace.get(pod.namespace) ?? []).filter((policy) =>
      isolates(policy, pod.labels, direction),
    );
    if (selecting.length === 0) return undefined;

    const rules = selecting.flatMap((policy) =>
      trafficRulesOf(policy, direction).map(({ peers, ports }) => ({
        ...(direction === 'ingress'
          ? this.#ingressRule(pod, peers, ports)
          : this.#egressRule(pod, peers, ports)),
        policy: nameOf(policy),
      })),
    );

    return { policies: selecting.map(nameOf), rules };
  }

  #ingressRule(
    pod: PodEndpoint,
    from: readonly NetworkPolicyPeer[],
    ports: readonly NetworkPolicyPort[],
  ): FilterRule {
    const own = (port: NetworkPolicyPort): readonly FilterPort[] =>
      pod.ports
        .filter(({ name, transport }) => name === port.port && transport === transportOf(port))
        .map((named) => ({
          transport: named.transport as Transport,
          first: named.port,
          last: named.port,
        }));

    return this.#rule(pod, from, ports, own);
  }

  /** A named port is resolved separately for each peer. */
  #egressRule(
    pod: PodEndpoint,
    to: readonly NetworkPolicyPeer[],
    ports: readonly NetworkPolicyPort[],
  ): FilterRule {
    const ofPeers = (port: NetworkPolicyPort): readonly FilterPort[] => {
      const transport = transportOf(port);
      const sockets = this.#cached(
        [transport, port.port],
        () =>
          new Set(
            this.#state.pods.flatMap((each) =>
              each.ports
                .filter((named) => named.name === port.port && named.transport === transport)
                .map((named) => `${each.address}:${named.port}`),
            ),
          ),
      );

      return [{ transport: transport as Transport, sockets }];
    };

    return this.#rule(pod, to, ports, ofPeers);
  }

  #rule(
    pod: PodEndpoint,
    peers: readonly NetworkPolicyPeer[],
    ports: readonly NetworkPolicyPort[],
    findNamed: (port: NetworkPolicyPort) => readonly FilterPort[],
  ): FilterRule {
    const compilePort = (port: NetworkPolicyPort): readonly FilterPort[] => {
      const range = portRangeOf(port);
      return range ? [{ transport: transportOf(port) as Transport, ...range }] : findNamed(port);
    };

    return definedFields({
      peers: peers.length === 0 ? undefined : peers.map((peer) => this.#peer(pod.namespace, peer)),
      ports: ports.length === 0 ? undefined : ports.flatMap(compilePort),
    });
  }

  #peer(namespace: string, peer: NetworkPolicyPeer): FilterPeer {
    if (peer.ipBlock !== undefined)
      return { cidr: peer.ipBlock.cidr, except: peer.ipBlock.except ?? [] };

    // With a namespaceSelector, the answer is the same for the policies of every namespace.
    const question = [peer.namespaceSelector ?? namespace, peer.podSelector ?? {}];
    return { addresses: this.#cached(question, () => this.#select(namespace, peer)) };
  }

  #cached(question: readonly unknown[], compute: () => ReadonlySet<string>): ReadonlySet<string> {
    const key = JSON.stringify(question);
    const addresses = this.#addresses.get(key) ?? compute();
    this.#addresses.set(key, addresses);
    return addresses;
  }

  #select(policyNamespace: string, peer: NetworkPolicyPeer): ReadonlySet<string> {
    const selected = this.#state.pods.filter(
      ({ namespace: name, labels }) =>
        admitsPod(peer, labels) &&
        admitsNamespace(peer, policyNamespace, { name, labels: this.#state.namespaces.get(name) }),
    );

    return new Set(selected.map((pod) => pod.address));
  }
}
