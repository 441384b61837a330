// Userspace mode, removed in 1.26: kube-proxy opens a port for each Service address and proxies
// every connection to a pod itself.
import type { Host, Listener, NatService } from '#kernel/host.ts';
import { relay } from '#wire/relay.ts';

interface Portal {
  readonly listener: Listener;
  rule: NatService;
  turn: number;
  /** Client IP -> backend, for session affinity. */
  readonly sticky: Map<string, string>;
}

const keyOf = ({ transport, address }: NatService): string => `${transport}/${address}`;

export class UserspaceProxy {
  readonly #host: Host;
  readonly #portals = new Map<string, Portal>();

  constructor(host: Host) {
    this.#host = host;
  }

  /**
   * Opens and closes ports to match `rules`. Returns the NAT rules that redirect to these ports.
   */
  update(rules: readonly NatService[]): readonly NatService[] {
    const wanted = new Set(rules.map(keyOf));
    for (const [key, { listener }] of this.#portals) {
      if (wanted.has(key)) continue;
      listener.close();
      this.#portals.delete(key);
    }

    return rules.map((rule) => {
      const portal = this.#portals.get(keyOf(rule)) ?? this.#open(rule);
      portal.rule = rule;

      const backends = [`${this.#host.network.address}:${portal.listener.port}`];
      return { ...rule, masquerade: false, backends, allBackends: backends };
    });
  }

  #open(rule: NatService): Portal {
    const host = this.#host;
    const options = { transport: rule.transport, family: 'data', timeoutMs: 1000 } as const;
    const portal: Portal = {
      listener: host.network.listen(':0', options),
      rule,
      turn: 0,
      sticky: new Map(),
    };
    this.#portals.set(keyOf(rule), portal);
    host.tasks.spawn(
      'portal',
      relay(
        host,
        portal.listener,
        ({ remote }) => orderBackends(portal, remote.replace(/:\d+$/, '')),
        options,
      ),
    );

    return portal;
  }
}

/** Round robin. Unlike the kernel modes, this one tries the next pod when one doesn't respond. */
function orderBackends(portal: Portal, client: string): readonly string[] {
  const { backends, affinitySeconds } = portal.rule;
  const kept =
    affinitySeconds === undefined ? -1 : backends.indexOf(portal.sticky.get(client) ?? '');
  const first = kept >= 0 ? kept : portal.turn++ % backends.length;
  if (affinitySeconds !== undefined) portal.sticky.set(client, backends[first] ?? '');
  return [...backends.slice(first), ...backends.slice(0, first)];
}
