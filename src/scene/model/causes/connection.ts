// Follows a failed connection through the Service to the pod, and finds the hop where it stops.
import type { Pod, Service, ServicePort } from '#api/generated/core-v1.ts';
import { parseAddress } from '#wire/address.ts';
import { isReady, type Application } from '../application.ts';
import type { Entry } from '../catalog.ts';
import { arePortsKnown, openPorts } from '../ports.ts';
import type { Field } from '../relations.ts';
import { findBlockedCall, targetPortOf, type BlockedCall } from './policy-check.ts';

/**
 * Why a connection fails. `service` and `pod` are names, `port` is what the client dialed, and
 * `target` is the pod's port behind it.
 */
export type ConnectionCause = { fault?: Fault } & (
  | { kind: 'blocked'; call: BlockedCall }
  /** The client dialed its own pod, although `service` has this port. */
  | { kind: 'loopback'; service: string; port: number }
  | { kind: 'cluster-ip-from-outside'; service: string }
  | { kind: 'port-not-exposed'; service: string; port: number; exposed: readonly number[] }
  /** A traffic policy of `Local`, on a node that has none of the Service's pods. */
  | { kind: 'no-local-endpoints'; service: string; policy: string; node: string }
  | { kind: 'port-name-differs'; service: string; portName: string }
  | { kind: 'manual-endpoint'; service: string; address: string }
  | { kind: 'headless-maps-port'; service: string; port: number; target: number }
  | ({ kind: 'wrong-target-port'; service: string; port: number } & ClosedPort)
  | ({ kind: 'closed-port' } & ClosedPort)
);

/** The object and field that are wrong. Without them, the client may just have made a typo. */
interface Fault {
  readonly about: Entry;
  readonly field: Field;
}

interface ClosedPort {
  readonly pod: string;
  readonly target: number;
  /** The ports that the pod listens on instead. */
  readonly open: readonly number[];
}

export interface Client {
  /** Undefined for a client outside the pod network. */
  readonly pod: Entry<Pod> | undefined;
  /** It isn't on a node either, so it has none of kube-proxy's rules. */
  readonly isExternal?: boolean;
}

/** Undefined if the cluster, as it is now, shows no reason why a connection to `ip:port` fails. */
export function findConnectionCause(
  app: Application,
  client: Client,
  address: string,
): ConnectionCause | undefined {
  const { host: ip, port } = parseAddress(address);
  if (port === undefined) return undefined;
  if (ip.startsWith('127.')) return checkLoopback(app, client, port);

  const pod = app.podAt(ip);
  if (pod !== undefined) return checkPod(app, client, pod, port);

  const service = app.serviceAt(address);
  return service && checkService(app, client, service, ip, port);
}

function checkLoopback(
  app: Application,
  { pod }: Client,
  port: number,
): ConnectionCause | undefined {
  const own = app.workloadOf(pod);
  if (own === undefined) return undefined;

  const service = app.catalog
    .list('Service', own.namespace)
    .filter(({ object }) => object.spec.ports?.some((exposed) => exposed.port === port))
    .find((each) => !app.selectedBy(each).includes(own));

  return service && { kind: 'loopback', service: service.name, port };
}

function checkPod(
  app: Application,
  client: Client,
  pod: Entry<Pod>,
  port: number,
): ConnectionCause | undefined {
  const blocked = checkPolicies(app, client, pod, port);
  if (blocked !== undefined) return blocked;

  const closed = findClosedPort(app, pod, port);
  const workload = app.workloadOf(pod);
  if (closed === undefined || workload === undefined) return undefined;

  for (const service of app.servicesOf(workload)) {
    const { clusterIP, ports = [] } = service.object.spec;
    const mapped = clusterIP === 'None' ? ports.find((each) => each.port === port) : undefined;
    const target = mapped && targetPortOf(workload, mapped);
    if (target === undefined || target === port) continue;

    const fault = { about: service, field: ['spec', 'ports'] };
    return { kind: 'headless-maps-port', service: service.name, port, target, fault };
  }

  return { kind: 'closed-port', ...closed };
}

function checkService(
  app: Application,
  client: Client,
  service: Entry<Service>,
  ip: string,
  port: number,
): ConnectionCause | undefined {
  const { name } = service;
  const { ports = [], selector = {}, clusterIP } = service.object.spec;
  if (client.isExternal === true && ip === clusterIP)
    return { kind: 'cluster-ip-from-outside', service: name };

  const servicePort = ports.find((each) => each.port === port || each.nodePort === port);
  if (servicePort === undefined)
    return {
      kind: 'port-not-exposed',
      service: name,
      port,
      exposed: ports.map(({ port }) => port),
    };
  if (app.endpointsOf(service).length === 0) return undefined;

  const local = checkTrafficPolicy(app, client, service, ip);
  if (local !== undefined) return local;
  if (Object.keys(selector).length === 0) return checkManualEndpoints(app, service, servicePort);

  for (const workload of app.selectedBy(service)) {
    const pod = workload.pods.find(isReady);
    const target = targetPortOf(workload, servicePort);
    if (pod === undefined || target === undefined) continue;

    const blocked = checkPolicies(app, client, pod, target);
    if (blocked !== undefined) return blocked;

    const closed = findClosedPort(app, pod, target);
    if (closed === undefined) continue;
    // A pod without any open port may still be starting.
    if (closed.open.length === 0) return { kind: 'closed-port', ...closed };

    const field = ['spec', 'ports', ports.indexOf(servicePort), 'targetPort'];
    const fault = { about: service, field };
    return { kind: 'wrong-target-port', service: name, port, ...closed, fault };
  }

  return undefined;
}

function checkPolicies(
  app: Application,
  client: Client,
  pod: Entry<Pod>,
  port: number,
): ConnectionCause | undefined {
  const [caller, callee] = [client.pod, pod].map((each) => app.workloadOf(each));
  const call = caller && callee && findBlockedCall(app, caller, callee, port);
  return call && { kind: 'blocked', call };
}

/** Undefined if the pod listens on `target`, or if its ports aren't known. */
function findClosedPort(app: Application, pod: Entry<Pod>, target: number): ClosedPort | undefined {
  const open = arePortsKnown(app, pod) ? openPorts(app, pod) : undefined;
  return open?.includes(target) === false ? { pod: pod.name, target, open } : undefined;
}

function checkTrafficPolicy(
  app: Application,
  { pod }: Client,
  service: Entry<Service>,
  ip: string,
): ConnectionCause | undefined {
  const isInternal = service.object.spec.clusterIP === ip;
  const policy = isInternal ? 'internalTrafficPolicy' : 'externalTrafficPolicy';
  const node = isInternal ? pod?.object.spec.nodeName : app.nodeAt(ip)?.name;
  if (service.object.spec[policy] !== 'Local' || node === undefined) return undefined;
  if (app.endpointsOf(service).some(({ nodeName }) => nodeName === node)) return undefined;

  const fault = { about: service, field: ['spec', policy] };
  return { kind: 'no-local-endpoints', service: service.name, policy, node, fault };
}

function checkManualEndpoints(
  app: Application,
  service: Entry<Service>,
  { name: portName = '' }: ServicePort,
): ConnectionCause {
  const { name, namespace } = service;
  const port = app.catalog
    .list('EndpointSlice', namespace)
    .filter(({ object }) => object.metadata.labels?.['kubernetes.io/service-name'] === name)
    .flatMap(({ object }) => object.ports ?? [])
    .find((each) => (each.name ?? '') === portName)?.port;

  if (port !== undefined) {
    const address = `${app.endpointsOf(service)[0]?.addresses[0]}:${port}`;
    return { kind: 'manual-endpoint', service: name, address };
  }

  const fault = { about: service, field: ['spec', 'ports'] };
  return { kind: 'port-name-differs', service: name, portName, fault };
}
