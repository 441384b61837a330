// The ports of localhost that lead into the cluster, as they do with Docker Desktop, k3d or
// `minikube tunnel`.
import type { Service } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import { addressesOf, ofKind } from './foreign-values.ts';

const isIngressController = ({ metadata }: Service): boolean =>
  /(ingress-nginx-controller|traefik)$/.test(metadata.name);

/** Maps each port to the `address:port` that it forwards to. */
export function findLocalhostPorts(objects: readonly ApiObject[]): Map<number, string> {
  const [node] = addressesOf(objects).Node;
  const hasIngress = ofKind(objects, 'Ingress').length > 0;
  const servesIngress = (service: Service) => hasIngress && isIngressController(service);

  // If several Services want one port, the last one gets it: the Ingress controller, or else the newest.
  const services = ofKind<Service>(objects, 'Service').toSorted(
    (a, b) =>
      Number(servesIngress(a)) - Number(servesIngress(b)) ||
      ascending(a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? ''),
  );

  const targets = new Map<number, string>();
  for (const service of services) {
    const external = service.status?.loadBalancer?.ingress?.[0]?.ip;
    for (const { port, nodePort, protocol } of service.spec?.ports ?? []) {
      if (protocol !== 'TCP' || nodePort === undefined || node === undefined) continue;

      targets.set(nodePort, `${node}:${nodePort}`);
      if (external !== undefined) targets.set(port, `${external}:${port}`);
      else if (servesIngress(service)) targets.set(port, `${node}:${nodePort}`);
    }
  }

  return targets;
}

/** The arguments of `port-relay` for all those ports, except the ones that `isTaken`. */
export function relayArgumentsFor(
  objects: readonly ApiObject[],
  isTaken: (port: number) => boolean,
): string {
  return [...findLocalhostPorts(objects)]
    .filter(([port]) => !isTaken(port))
    .map(([port, target]) => `${port}=${target}`)
    .join(' ');
}
