// Implements pods' host ports as NAT rules on the machine, like the portmap plugin.
import type { NatService, PrivilegedHost } from '#kernel/host.ts';
import { podOf, type SandboxRecord } from './records.ts';

/** A port without a host IP is opened on all of `addresses`. */
export function computeHostPorts(
  sandboxes: Iterable<SandboxRecord>,
  addresses: readonly string[],
): readonly NatService[] {
  const rules: NatService[] = [];
  for (const sandbox of sandboxes) {
    if (sandbox.state !== 'SANDBOX_READY' || sandbox.ip === '') continue;
    for (const mapping of sandbox.config.portMappings) {
      if (mapping.hostPort === 0) continue;

      const transport = mapping.protocol.toLowerCase() === 'udp' ? 'udp' : 'tcp';
      const isEverywhere =
        mapping.hostIp === undefined || mapping.hostIp === '' || mapping.hostIp === '0.0.0.0';

      for (const address of isEverywhere ? addresses : [mapping.hostIp as string]) {
        rules.push({
          address: `${address}:${mapping.hostPort}`,
          transport,
          name: `hostport ${podOf(sandbox.config)}:${mapping.hostPort}`,
          backends: [`${sandbox.ip}:${mapping.containerPort}`],
        });
      }
    }
  }

  return rules;
}

export class HostPorts {
  readonly #host: PrivilegedHost;
  #hasRules = false;

  constructor(host: PrivilegedHost) {
    this.#host = host;
  }

  /** Replaces the machine's host port rules with those of the ready sandboxes. */
  program(sandboxes: Iterable<SandboxRecord>): void {
    const rules = computeHostPorts(sandboxes, this.#host.os.addresses);
    if (rules.length === 0 && !this.#hasRules) return;
    this.#hasRules = rules.length > 0;
    this.#host.os.setNat('portmap', 'iptables', rules);
  }
}
