// What a name resolves to from one pod. It uses the kubelet's own choice of name servers and search
// domains, and the resolver's own search order.
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { computeCandidates, parseResolvConf } from '#wire/dns/dns-resolver.ts';
import { decideDns, wantsClusterDns } from '#wire/dns/pod-dns.ts';
import type { Application } from '../application.ts';
import type { Entry } from '../catalog.ts';

const clusterDomain = 'cluster.local';
const serviceName = /^(?:([^.]+)\.)?([^.]+)\.([^.]+)\.svc\.cluster\.local$/;

export interface Resolution {
  readonly fullName: string;
  readonly service: Entry<Service>;
  /** Its ClusterIP or, if it's headless, the address of its first ready pod. */
  readonly address: string;
}

/** The pod's resolver settings. Undefined if its first name server isn't the cluster's. */
export function clusterResolverOf({ catalog, observed }: Application, pod: Pod) {
  // The Service may be hidden from `attach`. Only a pod that lists its address needs the real one.
  const server = catalog.get('Service', 'kube-system', 'kube-dns')?.object.spec.clusterIP;
  const given = server === undefined ? undefined : observed.components.clusterDnsOf(pod);
  const clusterDNS = given?.clusterDNS ?? [server ?? 'dns'];
  const { dns } = decideDns({ clusterDomain, clusterDNS }, pod);
  if (dns === undefined) return undefined;

  // The kubelet may have been pointed at a second DNS Service on purpose.
  const isDnsService = ({ object: { spec } }: Entry<Service>) =>
    spec.clusterIP === dns.servers[0] && spec.ports?.some(({ port }) => port === 53);
  const isCluster =
    dns.servers[0] === (server ?? 'dns') ||
    (wantsClusterDns(pod.spec) && catalog.list('Service').some(isDnsService));
  if (!isCluster) return undefined;

  return parseResolvConf(`search ${dns.searches.join(' ')}\noptions ${dns.options.join(' ')}`);
}

/** Undefined if the cluster's DNS gives this pod no address for the name. Aliases aren't followed. */
export function resolveService(app: Application, pod: Pod, name: string): Resolution | undefined {
  const resolver = clusterResolverOf(app, pod);
  for (const fullName of resolver === undefined ? [] : computeCandidates(name, resolver)) {
    const [, hostname, label = '', namespace = ''] = serviceName.exec(fullName) ?? [];
    const service = app.catalog.get('Service', namespace, label);
    const address = service && addressOf(app, service, hostname);
    if (service !== undefined && address !== undefined) return { fullName, service, address };
  }

  return undefined;
}

function addressOf(app: Application, service: Entry<Service>, hostname: string | undefined) {
  const { clusterIP } = service.object.spec;
  if (clusterIP !== 'None') return hostname === undefined ? clusterIP : undefined;

  const endpoint = app
    .endpointsOf(service)
    .find((each) => hostname === undefined || each.hostname === hostname);

  return endpoint?.addresses[0];
}
