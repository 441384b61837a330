// A pod's host name and its /etc/hosts.
import type { Pod } from '#api/generated/core-v1.ts';
import { memoize } from '#lib/memoize.ts';
import type { KubeletContext } from '../context.ts';

const standardEntries =
  '# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n' +
  'fe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n';

/** A node's hosts file lists every machine, so all pods share one copy. */
const hostNetworkHosts = memoize(
  (hosts: string) => `# Kubernetes-managed hosts file (host network).\n${hosts}`,
  8,
);

export function hostnameOf(
  pod: Pod,
  clusterDomain: string,
): { readonly name: string; readonly fqdn: string } {
  if (pod.spec.hostnameOverride !== undefined)
    return { name: pod.spec.hostnameOverride, fqdn: pod.spec.hostnameOverride };

  const name = (pod.spec.hostname ?? pod.metadata.name).slice(0, 63).replace(/[-.]+$/, '');
  const fqdn =
    pod.spec.subdomain === undefined
      ? name
      : `${name}.${pod.spec.subdomain}.${pod.metadata.namespace ?? 'default'}.svc.${clusterDomain}`;

  return { name, fqdn };
}

/**
 * A host network pod gets the node's entries, and any other pod gets its own address. `hostAliases`
 * are appended.
 */
export function hostsFileOf({ host, config }: KubeletContext, pod: Pod, podIP: string): string {
  const { hostNetwork, hostAliases = [] } = pod.spec;
  const entries = hostAliases.map(({ ip, hostnames = [] }) => `${ip}\t${hostnames.join('\t')}\n`);
  const aliases =
    entries.length === 0 ? '' : `\n# Entries added by HostAliases.\n${entries.join('')}`;
  if (hostNetwork === true)
    return hostNetworkHosts(host.disk.readText('/etc/hosts') ?? '127.0.0.1\tlocalhost\n') + aliases;
  if (podIP === '') return standardEntries + aliases;

  const { name, fqdn } = hostnameOf(pod, config.clusterDomain);
  const names = fqdn === name ? name : `${fqdn}\t${name}`;
  return `${standardEntries}${podIP}\t${names}\n${aliases}`;
}
