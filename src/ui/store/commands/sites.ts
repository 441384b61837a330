// Lists the addresses at which the laptop can reach the cluster's applications, and builds the
// `curl` command for one.
import type { Service, ServicePort } from '#api/generated/core-v1.ts';
import type { Ingress } from '#api/generated/networking-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { fnv32a } from '#api/meta/hash.ts';
import { shellWord } from '#api/meta/shell-word.ts';
import { isSystemNamespace } from '#scene/view/application.ts';
import { Ranking } from '#scene/view/subject.ts';

export interface Site {
  /** As a user would type it: `shop.example.com`, `192.168.1.101:30080/api`. */
  readonly address: string;
  /** `Kind name` */
  readonly object: string;
  /** The host of an Ingress or a route isn't in DNS, so its requests go to this address. */
  readonly via?: string;
  readonly namespace: string;
  /** For a ClusterIP, the `kubectl port-forward` command that opens `address`. */
  readonly forward?: string;
}

/** The Gateway API fields that matter here. */
interface GatewayObject extends ApiObject {
  readonly spec?: {
    readonly hostnames?: readonly string[];
    readonly parentRefs?: readonly { readonly name: string }[];
  };
  readonly status?: { readonly addresses?: readonly { readonly value: string }[] };
}

interface Entrance {
  readonly host: string;
  readonly port: number;
}

export const siteKinds = ['Service', 'Ingress', 'Gateway', 'HTTPRoute'];

const addressOf = (host: string, port: number): string => (port === 80 ? host : `${host}:${port}`);

function balancerOf({ status }: Service | Ingress): string | undefined {
  const [first] = status?.loadBalancer?.ingress ?? [];
  return first?.ip ?? first?.hostname;
}

/** The usual ports of TLS, DNS, mail, databases, caches, queues and gRPC. */
const otherPorts = [
  25, 53, 443, 1433, 2181, 2888, 3306, 3888, 4222, 5432, 5672, 6379, 9042, 9092, 11211, 27017,
  50051,
];

/** A guess, because most manifests don't declare a port's protocol. */
export function servesHttp({
  protocol = 'TCP',
  port,
  name = '',
  appProtocol = name,
}: ServicePort): boolean {
  const isOther = /(^|-)(grpc|https|tls|redis|mysql|postgres|mongo|amqp)/.test(appProtocol);
  return protocol === 'TCP' && !isOther && !otherPorts.includes(port);
}

/** Each HTTP port of a Service on its load balancer, or else on a node. */
function entrancesOf(service: Service, node: string | undefined): readonly Entrance[] {
  const balancer = balancerOf(service);
  return (service.spec?.ports ?? []).filter(servesHttp).flatMap(({ port, nodePort }) => {
    if (balancer !== undefined) return [{ host: balancer, port }];
    return nodePort === undefined || node === undefined ? [] : [{ host: node, port: nodePort }];
  });
}

function behind(
  { host: via, port }: Entrance,
  host: string | undefined,
  path: string,
  { kind, metadata: { name, namespace = 'default' } }: ApiObject,
): Site {
  const object = `${kind} ${name}`;
  if (host === undefined) return { address: addressOf(via, port) + path, object, namespace };
  return { address: addressOf(host.replace('*', 'www'), port) + path, object, namespace, via };
}

/** A ClusterIP is opened on a local port, which depends on its name so that a reload finds it again. */
function forwardedSites({
  metadata: { name, namespace = 'default' },
  spec,
}: Service): readonly Site[] {
  if (spec?.selector === undefined || isSystemNamespace(namespace)) return [];

  return (spec.ports ?? []).filter(servesHttp).map(({ port }) => {
    const local = 10_000 + (fnv32a(`${namespace}/${name}:${port}`) % 20_000);
    const flag = namespace === 'default' ? '' : ` -n ${namespace}`;
    return {
      address: `localhost:${local}`,
      object: `Service ${name}`,
      namespace,
      forward: `kubectl port-forward${flag} service/${name} ${local}:${port}`,
    };
  });
}

export const isControllerName = (service: string): boolean =>
  /^(ingress-nginx(-controller)?|traefik)$/.test(service);

/** `node` is the address of a machine that serves node ports. */
export function sitesOf(
  objects: readonly ApiObject[],
  node: string | undefined,
  { compare } = new Ranking(),
): readonly Site[] {
  const all = <T extends { readonly kind?: string }>(kind: string) =>
    objects.filter((object): object is ApiObject & T => object.kind === kind);
  const services = all<Service>('Service');
  const isController = ({ metadata }: Service): boolean => isControllerName(metadata?.name ?? '');
  // A controller without a load balancer publishes a node's address, even though it only listens on
  // a node port there.
  const [controller] = services
    .filter(isController)
    .flatMap((service) => entrancesOf(service, node));
  const entranceAt = (host: string | undefined) =>
    controller ?? (host === undefined ? undefined : { host, port: 80 });
  const ofIngresses = all<Ingress>('Ingress').flatMap((ingress) => {
    const entrance = entranceAt(balancerOf(ingress));
    return (ingress.spec?.rules ?? [{}]).flatMap(({ host, http }) =>
      entrance === undefined
        ? []
        : (http?.paths ?? [{ path: '' }]).map(({ path = '' }) =>
            behind(entrance, host, plainPath(path), ingress),
          ),
    );
  });
  const ofRoutes = all<GatewayObject>('HTTPRoute').flatMap((route) => {
    const { spec } = route;
    const gateway = all<GatewayObject>('Gateway').find(
      (each) => each.metadata.name === spec?.parentRefs?.[0]?.name,
    );
    const entrance = entranceAt(gateway?.status?.addresses?.[0]?.value);
    return entrance === undefined
      ? []
      : (spec?.hostnames ?? [undefined]).map((host) => behind(entrance, host, '', route));
  });
  const ofServices = services
    .filter((service) => !isController(service) && service.metadata?.namespace !== 'kube-system')
    .flatMap((service) => {
      const entrances = entrancesOf(service, node);
      if (entrances.length === 0) return forwardedSites(service);
      return entrances.map((entrance) => behind(entrance, undefined, '', service));
    });

  return [
    ...new Map(
      [...ofIngresses, ...ofRoutes, ...ofServices].map((site) => [site.address, site]),
    ).values(),
  ].sort(compare);
}

/** A path up to its first pattern. */
const plainPath = (path: string): string => path.replace(/[(*].*$/, '').replace(/^\/$/, '');

const hostOf = (address: string): string =>
  address.replace(/^\w+:\/\//, '').replace(/[:/?#].*$/, '');

/** The `curl` command for an address. `flags` come before any `--resolve` or `-H` that it needs. */
export function curlLine(
  address: string,
  sites: readonly Site[],
  flags: readonly string[] = [],
): string {
  const url = /^https?:\/\//.test(address) ? address : `http://${address}`;
  const host = hostOf(url);
  const via = sites.find((site) => hostOf(site.address) === host)?.via;
  const port = /^\w+:\/\/[^:/]+:(\d+)/.exec(url)?.[1] ?? (url.startsWith('https') ? '443' : '80');
  const line = (...words: readonly string[]): string =>
    ['curl', ...flags, ...words].map(shellWord).join(' ');

  // A tunnel stays with one pod, even after that is gone. So each request gets its own.
  const forward = sites.find((site) => site.address === `${host}:${port}`)?.forward;
  if (forward !== undefined)
    return `${forward} >/dev/null & sleep 0.3; ${line(url)}; kill $! 2>/dev/null`;
  if (via === undefined) return line(url);
  // `--resolve` takes only an IP address, and a cloud's load balancer may have only a name.
  return /^[\d.]+$/.test(via)
    ? line('--resolve', `${host}:${port}:${via}`, url)
    : line('-H', `Host: ${host}`, url.replace(host, via));
}
