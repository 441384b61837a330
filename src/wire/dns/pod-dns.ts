// The name servers, search domains and options of a pod's resolv.conf. Source: kubernetes
// pkg/kubelet/network/dns.
import type { Pod } from '#api/generated/core-v1.ts';
import { shared } from '#lib/memoize.ts';
import type { PodSandboxConfig } from '../node/cri.ts';

const maxServers = 3;
const maxSearches = 32;

/** The kubelet's settings of these names. */
export interface ClusterDns {
  readonly clusterDomain: string;
  readonly clusterDNS: readonly string[];
}

export interface DnsDecision {
  /** If undefined, the node's own resolv.conf is used. */
  readonly dns: PodSandboxConfig['dns'];
  readonly warnings: readonly { readonly reason: string; readonly message: string }[];
}

export const wantsClusterDns = ({
  dnsPolicy = 'ClusterFirst',
  hostNetwork,
}: Pod['spec']): boolean =>
  dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && hostNetwork !== true);

export function decideDns(
  { clusterDomain: domain, clusterDNS }: ClusterDns,
  { metadata, spec }: Pod,
): DnsDecision {
  const isCluster = wantsClusterDns(spec) && clusterDNS.length > 0;
  const own = spec.dnsConfig;
  if (!isCluster && spec.dnsPolicy !== 'None' && own === undefined)
    return { dns: undefined, warnings: [] };

  const base = isCluster
    ? {
        servers: clusterDNS,
        searches: [`${metadata.namespace ?? 'default'}.svc.${domain}`, `svc.${domain}`, domain],
        options: ['ndots:5'],
      }
    : { servers: [], searches: [], options: [] };
  if (own === undefined) return { dns: shared(base), warnings: [] };

  const warnings: DnsDecision['warnings'][number][] = [];
  const limit = (all: readonly string[], max: number, problem: string): readonly string[] => {
    const unique = [...new Set(all)];
    if (unique.length > max)
      warnings.push({
        reason: 'DNSConfigForming',
        message: `${problem}: ${unique.slice(0, max).join(' ')}`,
      });
    return unique.slice(0, max);
  };

  const options = (own.options ?? []).map(({ name = '', value }) =>
    value === undefined ? name : `${name}:${value}`,
  );
  const overridden = new Set((own.options ?? []).map((option) => option.name));
  const dns = shared({
    servers: limit(
      [...base.servers, ...(own.nameservers ?? [])],
      maxServers,
      'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is',
    ),
    searches: limit(
      [...base.searches, ...(own.searches ?? [])],
      maxSearches,
      'Search Line limits were exceeded, some search paths have been omitted, the applied search line is',
    ),
    options: [
      ...base.options.filter((option) => !overridden.has(option.split(':')[0] ?? '')),
      ...options,
    ],
  });

  return { dns, warnings };
}
