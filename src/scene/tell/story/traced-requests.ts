// Follows a command's requests from their caller to a pod, with everything that decided on the way.
// One request can take several connections: through a relay, a load balancer and an ingress controller.
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { isolates } from '#api/networking/policy-rules.ts';
import type { RouteReport } from '#client/events.ts';
import type { NatService } from '#kernel/host.ts';
import type { Place } from '#kernel/world.ts';
import { parseAddress } from '#wire/address.ts';
import type { CallFailure } from '#wire/call-failure.ts';
import {
  effectsOf,
  isDial,
  remoteOf,
  responseTo,
  type Recording,
  type Dial,
} from '../../judge/effects/effect.ts';
import { enforcesPolicies } from '../../model/add-ons.ts';
import { isAlive, type Application } from '../../model/application.ts';
import type { Entry, Ref } from '../../model/catalog.ts';
import { callOf, type Call } from '../../model/causes/call.ts';
import { findBlockedService } from '../../model/causes/policy-check.ts';

export interface PodOnPath {
  readonly namespace: string;
  readonly name: string;
  readonly node: string;
  /** A pod without an owner is its own workload. */
  readonly workload: Ref;
}

export interface ServiceOnPath {
  readonly ref: Ref;
  readonly readyPods: number;
  /** Set if it selects exactly one workload, with the nodes of that workload's pods. */
  readonly workload?: { readonly name: string; readonly nodes: readonly string[] } | undefined;
}

/** Where a request from outside reaches the cluster. */
export interface Entrance {
  readonly node: string;
  readonly port: number;
  /** Undefined if no Service's rule handled it. */
  readonly kind: NatService['kind'];
  /** Whether a load balancer outside the cluster has passed it on. */
  readonly isBalanced: boolean;
}

/** Plain data, as things stood when the request was sent. */
export interface TracedRequest {
  readonly atMs: number;
  /** A request from outside has neither a `caller` nor a `callerNode`. */
  readonly caller?: PodOnPath | undefined;
  readonly callerNode?: string | undefined;
  readonly entrance?: Entrance | undefined;
  /** Set if the caller got the address from CoreDNS. */
  readonly lookup?:
    | { readonly name: string; readonly address: string; readonly isClusterIp: boolean }
    | undefined;
  /** The HTTP status that the caller got. */
  readonly status?: number | undefined;
  /** Set if an ingress or gateway controller got it. The fields below are then about its backend. */
  readonly routing?: RouteReport | undefined;
  readonly service?: ServiceOnPath | undefined;
  /** The node on which kube-proxy's rules handled it. */
  readonly proxyNode?: string | undefined;
  /** The pod that it was sent to, even if it didn't arrive. */
  readonly callee?: PodOnPath | undefined;
  readonly port?: number | undefined;
  /** The NetworkPolicies that dropped it, or else those that guard the callee and let it pass. */
  readonly policies: readonly Ref[];
  readonly failure?: CallFailure | undefined;
  /** The calls that the callee made in order to answer. */
  readonly onward: readonly TracedRequest[];
  /** Set if the command sent more requests than were recorded. */
  readonly isSample?: boolean;
}

interface Connection {
  readonly dial: Dial;
  readonly call: Call;
}

/** The connections of one request. */
interface Chain {
  readonly first: Connection;
  routing?: RouteReport | undefined;
  /** The controller's last attempt. */
  backend?: Connection | undefined;
  readonly onward: Chain[];
}

const ruleHopOf = ({ data }: Dial) =>
  (data.type === 'net.dropped' ? data.dial?.path : data.path)?.find(({ rule }) => rule);

function isServedAt(connection: Connection | undefined, { machine, process }: Place): boolean {
  const data = connection?.dial.data;
  return data?.type === 'net.opened' && data.to.machine === machine && data.to.process === process;
}

const isNode = (app: Application, name = ''): boolean =>
  app.catalog.get('Node', '', name) !== undefined;

/** Leaves out the way to a relay or a load balancer, and the cluster's own calls, such as a webhook's. */
function isAppCall(app: Application, { dial, call }: Connection): boolean {
  if (['kube-apiserver', 'containerd'].includes(dial.actor)) return false;
  return [call.from.machine, call.machine].some((machine) => isNode(app, machine));
}

/** Each HTTP request repeats its connection's dial, and a packet that gets no answer is sent again. */
function attemptOf(dial: Dial): string {
  const { data, event } = dial;
  if (data.type === 'net.opened') return `connection ${data.connection}`;
  return data.type === 'net.failed' ? `event ${event}` : `${data.source} ${remoteOf(dial)}`;
}

function connectionsOf({ effects }: Recording): readonly Connection[] {
  const dials = effects.filter(isDial).sort((a, b) => a.event - b.event);
  const attempts = dials.map(attemptOf);

  return dials
    .filter((dial, at) => attempts.indexOf(attemptOf(dial)) === at)
    .flatMap((dial) => {
      const call = callOf({ id: dial.event, ...dial.place, data: dial.data });
      return call ? { dial, call } : [];
    });
}

function chainsOf(recording: Recording, app: Application): readonly Chain[] {
  const requests: Chain[] = [];
  const all: Chain[] = [];
  const add = (chain: Chain, list: Chain[]) => {
    list.push(chain);
    all.push(chain);
  };

  const addRouting = (place: Place, routing: RouteReport) => {
    const chain = all.findLast(({ first }) => isServedAt(first, place));
    if (chain === undefined) return;

    // A connection that is kept alive carries several requests.
    if (chain.routing === undefined) chain.routing = routing;
    else add({ first: chain.first, routing, onward: [] }, requests);
  };

  const addConnection = (connection: Connection) => {
    const { from } = connection.call;
    const routed = all.findLast(({ first, routing }) => routing && isServedAt(first, from));
    const served = all.findLast(({ first, backend }) => isServedAt(backend ?? first, from));
    if (routed) routed.backend = connection;
    else add({ first: connection, onward: [] }, served?.onward ?? requests);
  };

  const pending = [...(recording.routings ?? [])];
  const addRoutingsBefore = (event: number) => {
    for (let next = pending[0]; next && next.after < event; next = pending[0]) {
      addRouting(next.place, next.report);
      pending.shift();
    }
  };

  for (const connection of connectionsOf(recording)) {
    addRoutingsBefore(connection.dial.event);
    if (isAppCall(app, connection)) addConnection(connection);
  }

  addRoutingsBefore(Infinity);
  return requests;
}

function podOnPath(app: Application, pod: Entry<Pod> | undefined): PodOnPath | undefined {
  if (pod === undefined) return undefined;

  const { namespace, name, object } = pod;
  const workload = (app.workloadOf(pod) ?? pod).ref;
  return { namespace, name, node: object.spec?.nodeName ?? '', workload };
}

function serviceOnPath(app: Application, service: Entry<Service>): ServiceOnPath {
  const [only, ...others] = app.selectedBy(service);
  const nodes = only?.pods.filter(isAlive).flatMap(({ object }) => object.spec?.nodeName ?? []);
  return {
    ref: service.ref,
    readyPods: app.endpointsOf(service).length,
    workload: only && nodes && others.length === 0 ? { name: only.name, nodes } : undefined,
  };
}

function findService(app: Application, { first, routing }: Chain): Entry<Service> | undefined {
  const key = routing ? routing.rule?.service : first.call.service;
  const remote = remoteOf(first.dial);
  // No rule has seen a call to the wrong port, or to a node that is down.
  const isLost = !routing && !key && first.call.failure && !app.podAt(remote);
  return isLost ? app.serviceAt(remote) : app.service(key);
}

function findPolicies(
  app: Application,
  { dial, call: { failure, address } }: Connection,
  service: Entry<Service> | undefined,
): readonly Ref[] {
  if (failure?.kind === 'dropped') return failure.policies.map((key) => `NetworkPolicy/${key}`);

  const [source, callee] = [app.podAt(dial.data.source), app.podAt(address.host)];
  const caller = app.workloadOf(source);
  if (failure || !caller || !callee || source === callee || !enforcesPolicies(app)) return [];
  // A policy that is brand new may not be enforced yet.
  if (service && findBlockedService(app, caller, service)) return [];

  return app.catalog
    .list('NetworkPolicy', callee.namespace)
    .filter(({ object }) => isolates(object, callee.object.metadata.labels, 'ingress'))
    .map(({ ref }) => ref);
}

function entranceOf(app: Application, { dial, call }: Connection): Entrance | undefined {
  const { from, entry } = call;
  if (isNode(app, from.machine) || entry === undefined) return undefined;

  const { role } = app.infrastructure.machines.find(({ name }) => name === from.machine) ?? {};
  return {
    node: entry,
    port: parseAddress(remoteOf(dial)).port ?? 0,
    kind: ruleHopOf(dial)?.rule?.kind,
    isBalanced: role === 'cloud' || role === 'load-balancer',
  };
}

/** What became of the connection that was meant to reach the application. */
function readArrival(app: Application, last: Connection, service: Entry<Service> | undefined) {
  const { address, failure } = last.call;
  return {
    proxyNode: ruleHopOf(last.dial)?.machine,
    callee: podOnPath(app, app.podAt(address.host)),
    port: address.port,
    policies: findPolicies(app, last, service),
    failure,
  };
}

/** What the caller learned before and after its connection. */
function readAnswers(app: Application, dial: Dial, { effects }: Recording) {
  const { data, event } = dial;
  const address = parseAddress(remoteOf(dial)).host;
  const name = effectsOf(effects, 'coredns.answered')
    .filter((each) => each.event < event && parseAddress(each.data.from).host === data.source)
    .findLast((each) => each.data.values.includes(address))
    ?.data.name.replace(/\.$/, '');
  const isClusterIp = app.serviceAt(address)?.object.spec.clusterIP === address;

  return {
    lookup: name === undefined ? undefined : { name, address, isClusterIp },
    status: responseTo(dial, effects)?.data.status,
  };
}

function readChain(
  chain: Chain,
  recording: Recording,
  applicationAt: (atMs: number) => Application,
): TracedRequest {
  const { first, routing, backend, onward } = chain;
  const { atMs, data } = first.dial;
  const { machine } = first.call.from;
  const app = applicationAt(atMs);
  const service = findService(app, chain);
  const last = routing ? backend : first;

  return {
    atMs,
    caller: podOnPath(app, app.podAt(data.source)),
    callerNode: isNode(app, machine) ? machine : undefined,
    entrance: entranceOf(app, first),
    ...readAnswers(app, first.dial, recording),
    routing,
    service: service && serviceOnPath(app, service),
    ...(last ? readArrival(app, last, service) : { policies: [] }),
    onward: onward.map((each) => readChain(each, recording, applicationAt)),
  };
}

/** The requests that a command sent to applications, oldest first. */
export function traceRequests(
  recording: Recording,
  applicationAt: (atMs: number) => Application,
): readonly TracedRequest[] {
  if (!recording.effects.some(isDial)) return [];

  const chains = chainsOf(recording, applicationAt(recording.root.atMs));
  const requests = chains.map((chain) => readChain(chain, recording, applicationAt));
  if (!recording.hasMoreCalls) return requests;

  // The recording may end in the middle of the last one.
  return requests
    .slice(0, Math.max(1, requests.length - 1))
    .map((request) => ({ ...request, isSample: true }));
}
