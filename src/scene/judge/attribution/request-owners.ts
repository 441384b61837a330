// Decides which of the user's inputs (a command or a fault) is to blame for a failed request: its
// *owner*. The trace can't tell, because a request is caused by its visitor and not by what broke
// it. Blaming the latest input would often blame the fix.
//
// The `note…` methods remember which input last changed each pod, Service, route and policy. Given
// the call where a request stopped (found by `causes/`), `causeOf` takes the first of:
// 1. a machine without power or a broken link on the call's path,
// 2. the input that put the destination into its failing state, by the kind of failure,
// 3. a recent power loss, after which the node's routes aren't back yet.
// `repairOf` answers the opposite question: which input ended the failures.
//
// Invariants: a request has at most one owner, and none (0) without evidence. While calls keep
// failing in the same way, a later write doesn't take the blame (`keepOwner`). Answers are
// remembered for that purpose, so ask about failures in the order in which they happen.
// An ingress controller's own error is the exception: it belongs to its route's latest write.
import { traitsOf } from '#actions/fault-traits.ts';
import { isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { headlessLabel } from '#api/meta/well-known.ts';
import type { EventId } from '#kernel/host.ts';
import type { KernelEvent, Place } from '#kernel/world.ts';
import { fromController, noHealthyNode } from '#programs/outside/traffic/events.ts';
import type { WorkloadEvent } from '#programs/workloads/events.ts';
import { routerOf, type FailedCall } from '../../model/causes/failed-requests.ts';
import type { PlaceSources } from '../../model/causes/stop-place.ts';
import { affectsLink, cutOffBy } from '../../record/network-rules.ts';
import { sameData } from '../../record/diff.ts';
import type { FaultLog, LoggedFault } from '../../record/fault-log.ts';
import { isSystemNamespace } from '../../model/application.ts';
import { refOf, type Ref } from '../../model/catalog.ts';
import { remember, type Timed } from '../../record/logs.ts';
import { endpointChange, versionsOf, type Effect } from '../effects/effect.ts';
import { PodChanges } from './pod-changes.ts';
import { latestOf, type TimedInput, type Writers } from './writers.ts';
import { longestRequestMs } from '../../record/request-counts.ts';

/** One visitor's request that failed. Times are virtual milliseconds. */
export interface LostRequest {
  /** The Service that it was sent to. */
  readonly entrance: Ref;
  /** The Ingress or HTTPRoute that was to take it there. */
  readonly route?: Ref | undefined;
  readonly sentMs: number;
  readonly error: string;
  readonly call: FailedCall | undefined;
}

/** A pod, which stays known after its deletion, because a stale rule can still lead to its address. */
interface Backend {
  pod: Pod;
  readonly workload: Ref;
  /** 0 if its creation wasn't seen. */
  readonly createdMs: number;
  /** The write of the template that it was made from. */
  readonly template: TimedInput | undefined;
  /** Like `template`, but ignores `kubectl rollout restart`, which changes no setting. */
  readonly authored: TimedInput | undefined;
  readonly createdBy: TimedInput | undefined;
  stoppedBy?: TimedInput;
  /** The latest command that killed one of its containers directly, as `pkill` does. */
  killedBy?: TimedInput;
  /** When one of its requests last had to wait for the CPU. */
  busyMs?: number;
}

/** What inputs have done to a Service's ready endpoints. */
interface Endpoints {
  isEmpty: boolean;
  isHeadless?: boolean;
  /** Whether it lists a pod that isn't ready. */
  lacksPod?: boolean;
  reducedBy?: TimedInput | undefined;
  raisedBy?: TimedInput | undefined;
  /** The workload whose pod was the last to leave. */
  workload?: Ref | undefined;
}

interface Overload {
  readonly owner: TimedInput | undefined;
  readonly busyMs: number;
  /** The Service that the visitors come to, and the one in front of the overloaded pods. */
  readonly entrance: Ref;
  readonly service: Ref;
}

interface PolicyWrite extends TimedInput {
  /** The policy before the write, and after it. */
  readonly versions: readonly NetworkPolicy[];
  readonly ref: Ref | undefined;
  readonly isNew: boolean;
}

export interface RequestSources {
  readonly faults: FaultLog;
  readonly writers: Writers;
  /** The changes to what listens on a pod's address, oldest first. */
  listenersOf(ip: string, untilMs?: number): readonly Timed<{ addresses: readonly string[] }>[];
}

/** An overload is over once no request has waited for this long. It outlasts a restart. */
const overloadMs = 30_000;
/** A pod that makes calls only for its probes notices a repair this late. */
const recentMs = 15_000;
/** CoreDNS keeps answering that a name doesn't exist for up to this long. */
const dnsCacheMs = 30_000;
const maxPolicyWrites = 200;
const proxyWorkload = refOf('DaemonSet', 'kube-system', 'kube-proxy');

const startOf = (fault: LoggedFault | undefined): TimedInput | undefined =>
  fault && { input: fault.input, atMs: fault.fromMs };

const serviceOf = ({ service }: FailedCall): Ref => `Service/${service}`;

/** A key that is equal for calls that fail in the same way at the same destination. */
const failureKeyOf = ({ failure, service, address }: FailedCall): string =>
  `${failure.kind} ${service ?? address.host} ${address.port}`;

/** Where a Service takes calls, as `host:port`. A node port is on every node, so it has no host. */
function addressesOf(service: Service | undefined): readonly string[] {
  const { clusterIP, ports = [] } = service?.spec ?? {};
  const external = service?.status?.loadBalancer?.ingress?.map(({ ip }) => ip) ?? [];

  return ports.flatMap(({ port, nodePort }) => [
    ...[clusterIP, ...external].map((host) => `${host}:${port}`),
    ...(nodePort ? [`:${nodePort}`] : []),
  ]);
}

export class RequestOwners implements PlaceSources {
  private readonly sources: RequestSources;
  readonly changes: PodChanges;
  private readonly byUid = new Map<string, Backend>();
  private readonly byAddress = new Map<string, Backend>();
  /** By `node/pod`, which is all that a process's name tells. */
  private readonly byName = new Map<string, Backend>();
  /** The latest call of each pod to each server, while it fails. */
  private readonly failedCalls = new Map<string, LostRequest>();
  /** The write that made each ReplicaSet its Deployment's current one, by uid. */
  private readonly revisions = new Map<string, TimedInput | undefined>();
  private readonly services = new Map<Ref, Endpoints>();
  /** The input that deleted each Node, Service or Service address, until it exists again. */
  private readonly deletions = new Map<string, TimedInput>();
  /** Each ref, IP and address that a Service has ever had, with the write that first gave it. */
  private readonly serviceAddresses = new Map<string, TimedInput>();
  /** The latest change to each Ingress or HTTPRoute, apart from its status. */
  private readonly routeWrites = new Map<Ref, TimedInput>();
  private policyWrites: readonly PolicyWrite[] = [];
  private readonly failedLookups = new Map<string, { name: string; atMs: number }>();
  /** The last increase of each visited Service's rate, and the last decrease. */
  private readonly higherRates = new Map<Ref, TimedInput>();
  private readonly lowerRates = new Map<Ref, TimedInput>();
  private readonly failing = new Map<string, { owner: TimedInput | undefined; atMs: number }>();
  private readonly overloads = new Map<Ref, Overload>();
  /** When a node had its Service rules again, after each of its faults. */
  private readonly rulesBackMs = new WeakMap<LoggedFault, number>();
  /** When a pod elsewhere first connected to one of the node's pods again. */
  private readonly routesBackMs = new WeakMap<LoggedFault, number>();
  /** The nodes by their addresses, also after their removal. */
  private readonly nodeNames = new Map<string, string>();
  /** Each workload's latest rollback to pods that were still running, and who had authored those. */
  private readonly rollbacks = new Map<
    Ref,
    { input?: EventId | undefined; authored: TimedInput | undefined }
  >();
  /** What made the latest node fail the visitors' health check. */
  private lastEntryClosedBy: TimedInput | undefined;

  constructor(sources: RequestSources) {
    this.sources = sources;
    this.changes = new PodChanges(sources.writers);
  }

  /** The pod that a process runs in. */
  podOf(place: Place): Pod | undefined {
    return this.backendOf(place)?.pod;
  }

  backendAt(ip: string): Backend | undefined {
    return this.byAddress.get(ip);
  }

  hasNoEndpoints(service: Ref): boolean {
    return this.services.get(service)?.isEmpty === true;
  }

  unlistedServiceBehind({ address, failure, evidence }: FailedCall): Ref | undefined {
    const [callee, lookup] = [
      this.byAddress.get(address.host),
      this.failedLookups.get(address.host),
    ];
    const isRecent = lookup !== undefined && evidence.atMs - lookup.atMs <= longestRequestMs;
    return callee && isRecent && failure.kind === 'http'
      ? this.unlistedServiceOf(callee, lookup.name, evidence.atMs)
      : undefined;
  }

  /** A headless Service's name has a record only while it has a ready pod, and so has each pod's name. */
  private unlistedServiceOf({ pod }: Backend, host: string, atMs: number): Ref | undefined {
    const labels = host.split('.');
    const named = (at: number) =>
      refOf('Service', labels[at + 1] ?? pod.metadata.namespace ?? '', labels[at] ?? '');

    return [named(0), named(1)].find((service, at) => {
      const { isEmpty, isHeadless, lacksPod, raisedBy } = this.services.get(service) ?? {};
      const isCached = raisedBy !== undefined && atMs - raisedBy.atMs <= dnsCacheMs;
      return isHeadless && raisedBy && (isEmpty || isCached || (at === 1 && lacksPod));
    });
  }

  isNode(machine: string): boolean {
    return [...this.nodeNames.values()].includes(machine);
  }

  backendOf({ machine, process }: Place): Backend | undefined {
    return this.byName.get(machine + process.slice(process.lastIndexOf('/')));
  }

  /** The root of the input that a failed request belongs to, or 0 if there is no evidence. */
  ownerOf(request: LostRequest): EventId {
    return this.causeOf(request)?.input ?? 0;
  }

  private causeOf(request: LostRequest): TimedInput | undefined {
    return (
      startOf(this.faultOnPath(request)) ??
      this.ownerAtDestination(request) ??
      this.ownerOfBoot(request)
    );
  }

  /** After a boot, a node's pods can be running before other nodes can reach them again. */
  private ownerOfBoot({ call }: LostRequest): TimedInput | undefined {
    if (call?.failure.kind !== 'unreachable') return undefined;

    const boot = this.sources.faults.lastStopOf(call.machine);
    const isEarly = boot && call.evidence.atMs <= (this.routesBackMs.get(boot) ?? Infinity);
    return isEarly ? startOf(boot) : undefined;
  }

  /** The input since `fromMs` that fixed whatever stopped the `last` request of an outage. */
  repairOf(last: LostRequest, fromMs: number): EventId | undefined {
    const change = this.improvementFor(last);
    return change && change.atMs >= fromMs ? change.input : undefined;
  }

  private improvementFor(request: LostRequest): TimedInput | undefined {
    const { call, entrance, sentMs } = request;
    if (call?.failure.kind === 'dropped') return this.policyWritesFor(call).at(-1);

    const service = call?.service === undefined ? entrance : serviceOf(call);
    const { raisedBy } = this.services.get(service) ?? {};
    const settings = this.sources.writers.of(service, 'spec');
    const backend = this.byAddress.get(call?.address.host ?? '');
    if (backend === undefined)
      return this.faultOnPath(request) ? undefined : latestOf(raisedBy, settings);
    if (sentMs - (backend.busyMs ?? -Infinity) <= overloadMs)
      return latestOf(raisedBy, settings, this.lowerRates.get(entrance));
    if (this.faultOnPath(request)) return backend.stoppedBy;

    // More pods don't help while a broken one still gets its share.
    return latestOf(backend.stoppedBy, settings, this.changes.repairOf(backend.pod));
  }

  /** The input behind a probe's result, if the pod is overloaded or something has changed for it. */
  ofProbe({ data, pod, atMs }: Effect): EventId | undefined {
    const backend = this.byUid.get(pod?.metadata.uid ?? '');
    if (data.type !== 'kubelet.probe' || backend === undefined) return undefined;

    // In an overloaded pod, probes queue behind the requests, so they share the overload's owner.
    if (atMs - (backend.busyMs ?? -Infinity) <= overloadMs) {
      const { owner, entrance = '', service } = this.overloads.get(backend.workload) ?? {};
      const reliefs = [this.lowerRates.get(entrance), this.sources.writers.of(service, 'spec')];
      return owner && latestOf(owner, ...(data.success ? reliefs : []))?.input;
    }

    if (data.success) return this.changes.repairOf(backend.pod)?.input;

    return this.isStarting(backend)
      ? undefined
      : this.changes.blame(backend.pod, atMs, undefined)?.input;
  }

  /** Whether the pod has neither opened a port nor crashed yet. */
  private isStarting(backend: Backend): boolean {
    const { containerStatuses = [] } = backend.pod.status ?? {};
    const hasCrashed = containerStatuses.some(
      (each) => each.restartCount || each.state?.terminated,
    );

    return !hasCrashed && !this.hasListened(backend);
  }

  private hasListened({ pod, createdMs }: Backend): boolean {
    return this.sources
      .listenersOf(pod.status?.podIP ?? '')
      .some(({ atMs, addresses }) => atMs >= createdMs && addresses.length > 0);
  }

  /** A machine without power or a broken link between the caller and the place where the call stopped. */
  private faultOnPath({ call, sentMs }: LostRequest): LoggedFault | undefined {
    if (call === undefined || !/^(unreachable|no-response|unknown)$/.test(call.failure.kind))
      return undefined;

    const path = [call.from.machine, call.entry ?? call.machine, call.machine];
    const isOnPath = ({ kind, machine, rule }: LoggedFault) => {
      if (rule === undefined) return traitsOf({ kind }).stopsMachine && path.includes(machine);
      if (!['data', 'dns', undefined].includes(rule.family)) return false;

      return path.some((a) => path.some((b) => a !== b && affectsLink(rule, a, b)));
    };

    const found = this.sources.faults.all.filter((each) => each.toMs >= sentMs && isOnPath(each));
    return found.find(({ rule }) => (rule?.kind ?? 'cut') === 'cut') ?? found.at(-1);
  }

  private ownerAtDestination(request: LostRequest): TimedInput | undefined {
    const { call, entrance, sentMs, error } = request;
    if (error === noHealthyNode) return this.lastEntryClosedBy ?? this.emptiedBy(entrance);
    if (error.endsWith(fromController)) return this.routeWrites.get(request.route ?? '');
    if (call === undefined) return this.deletions.get(entrance);

    const endpoints = this.services.get(serviceOf(call));
    switch (call.failure.kind) {
      case 'dropped':
        return this.ownerOfDrop(call, call.failure.policies, sentMs);
      case 'no-endpoints':
        return endpoints && this.ownerOfEmpty(endpoints);
      case 'no-local-endpoints':
        return latestOf(endpoints?.reducedBy, this.settingsOf(call, sentMs));
      case 'source-range':
        return this.settingsOf(call, sentMs);
      default:
    }

    const backend = this.byAddress.get(call.address.host);
    if (backend === undefined)
      return this.keepOwner(call, sentMs, this.ownerOfLostRule(call, sentMs));

    const stop =
      call.failure.kind === 'http' ? undefined : this.stopOf(backend, sentMs, call.address.host);
    if (stop !== undefined) return startOf(this.staleProxyOf(call, sentMs)) ?? stop;
    return this.overloadOf(backend, serviceOf(call), request) ?? this.ownerAtPod(backend, request);
  }

  /**
   * Blames the input that removed the Service's last endpoint. If the user has changed the workload
   * since, and a fault keeps the new pod Pending, the blame moves to that fault.
   */
  private ownerOfEmpty(endpoints: Endpoints): TimedInput | undefined {
    const { reducedBy, workload } = endpoints;
    const { active } = this.sources.faults;
    const isReverted =
      (this.sources.writers.of(workload, 'spec')?.atMs ?? 0) > (reducedBy?.atMs ?? Infinity);
    const isOwnedByFault = active.some(({ input }) => input === reducedBy?.input);
    if (!isReverted || active.length === 0 || isOwnedByFault) return reducedBy;

    const backends = [...this.byUid.values()];
    const pod = backends.findLast((each) => each.workload === workload && !each.stoppedBy)?.pod;
    const node = pod?.status?.phase === 'Pending' ? (pod.spec.nodeName ?? '') : '';
    const fault = active.find(({ kind, machine, name = '', rule }) =>
      rule
        ? cutOffBy(rule, [...this.nodeNames.values()]).includes(node)
        : machine === node &&
          (traitsOf({ kind }).stopsMachine ?? /^(kubelet|containerd)$/.test(name)),
    );

    endpoints.reducedBy = startOf(fault) ?? reducedBy;
    return endpoints.reducedBy;
  }

  private emptiedBy(service: Ref): TimedInput | undefined {
    const endpoints = this.services.get(service);
    return endpoints?.isEmpty ? this.ownerOfEmpty(endpoints) : undefined;
  }

  /** The call reached no pod: its Service is gone, its port is wrong, or the node has no rules. */
  private ownerOfLostRule(call: FailedCall, sentMs: number): TimedInput | undefined {
    const { host, port } = call.address;
    const deletion = this.deletions.get(`${host}:${port}`) ?? this.deletions.get(`:${port}`);
    if (deletion !== undefined || call.failure.kind !== 'no-route') return deletion;

    const isWrongPort =
      this.serviceAddresses.has(host) && !this.serviceAddresses.has(`${host}:${port}`);
    if (isWrongPort)
      return latestOf(
        this.ownerOfAddress(this.backendOf(call.from)),
        this.serviceAddresses.get(host),
      );

    // A node loses its rules with its power, and has none until its kube-proxy writes them again.
    const node = this.nodeNames.get(call.missingHop ?? host) ?? call.machine;
    const boot = this.sources.faults.lastStopOf(node);
    return boot && sentMs <= (this.rulesBackMs.get(boot) ?? Infinity) ? startOf(boot) : undefined;
  }

  /** The input that configured a pod to call a name or a port that never existed. */
  private ownerOfAddress(caller: Backend | undefined): TimedInput | undefined {
    return caller && latestOf(caller.authored, this.changes.latestChangeOf(caller.pod));
  }

  /**
   * NetworkPolicies add up, so creating one blocks traffic only if it's the first to select the
   * pod. Any edit or deletion can block it too. The later of those two is blamed.
   */
  private ownerOfDrop(call: FailedCall, policies: readonly string[], sentMs: number) {
    const writes = this.policyWritesFor(call).filter(({ atMs }) => atMs <= call.evidence.atMs);
    const creations = policies.flatMap(
      (key) => writes.findLast(({ isNew, ref }) => isNew && ref === `NetworkPolicy/${key}`) ?? [],
    );
    const [first] = creations.sort((a, b) => a.atMs - b.atMs);
    const lastEdit = writes.findLast(({ isNew }) => !isNew);

    return this.keepOwner(call, sentMs, latestOf(first, lastEdit));
  }

  private settingsOf(call: FailedCall, sentMs: number): TimedInput | undefined {
    return this.keepOwner(call, sentMs, this.sources.writers.of(serviceOf(call), 'spec'));
  }

  /** Blames `suspect`, unless such calls were already failing. Then their owner stays the same. */
  private keepOwner(
    call: FailedCall,
    atMs: number,
    suspect: TimedInput | undefined,
  ): TimedInput | undefined {
    const ongoing = this.ongoing(call, atMs);
    return this.setOwner(call, atMs, ongoing === undefined ? suspect : ongoing.owner);
  }

  private setOwner(
    call: FailedCall,
    atMs: number,
    owner: TimedInput | undefined,
  ): TimedInput | undefined {
    return remember(this.failing, failureKeyOf(call), { owner, atMs }).owner;
  }

  private ongoing(call: FailedCall, atMs: number) {
    const known = this.failing.get(failureKeyOf(call));
    return known !== undefined && atMs - known.atMs <= longestRequestMs ? known : undefined;
  }

  /** The pod runs, and yet it refused the call or answered with an error. */
  private ownerAtPod(backend: Backend, request: LostRequest): TimedInput | undefined {
    const { call, entrance, sentMs } = request;
    const { pod } = backend;
    const { namespace = '' } = pod.metadata;
    const ip = call?.address.host ?? '';

    // The other nodes drop their routes to the pods of a deleted Node.
    if (call?.failure.kind === 'unused-address')
      return this.deletions.get(refOf('Node', '', pod.spec.nodeName ?? ''));

    const lookup = this.failedLookups.get(ip);
    if (lookup !== undefined && lookup.atMs >= sentMs)
      return this.ownerOfName(backend, lookup.name, sentMs);

    // An ingress controller answers with an error of its own for a deleted or empty Service.
    if (isSystemNamespace(namespace))
      return this.deletions.get(entrance) ?? this.emptiedBy(entrance);

    if (call === undefined || !/^(http|no-response|closed-port)$/.test(call.failure.kind))
      return undefined;

    const isClosed = call.failure.kind === 'closed-port';
    const powerCut = isClosed ? this.powerCutBehind(backend, ip, sentMs) : undefined;
    if (powerCut !== undefined) return startOf(powerCut);
    if (isClosed && this.isStarting(backend))
      return this.ongoing(call, sentMs)?.owner ?? this.ownerOfSlowStart(backend);

    return this.ownerOfSettings(backend, call, sentMs);
  }

  /** Blames the pod's template or configuration, or a Service that sends calls to another port. */
  private ownerOfSettings({ pod, template }: Backend, call: FailedCall, sentMs: number) {
    const isClosed = call.failure.kind === 'closed-port';
    const { addresses = [] } = this.sources.listenersOf(call.address.host).at(-1) ?? {};
    const isOtherPort = (address: string) => !address.endsWith(`:${call.address.port}`);
    const isMismatch = isClosed && addresses.length > 0 && addresses.every(isOtherPort);
    const settings = isMismatch ? this.sources.writers.of(serviceOf(call), 'spec') : undefined;
    // The pod itself works. Recording a failure would hide the cause of a real one that begins later.
    if (settings && latestOf(this.changes.latestChangeOf(pod), settings) === settings)
      return this.keepOwner(call, sentMs, latestOf(template, settings));

    // A request that is still waiting says nothing against the pod's template.
    const isWaiting =
      call.failure.kind === 'no-response' && call.evidence.data.type !== 'net.closed';
    const change = this.changes.blame(pod, call.evidence.atMs, isWaiting ? undefined : template);
    const suspect = latestOf(change, settings);

    // A change that the pod is known to have used replaces the current owner. A mere write doesn't.
    const isProven = suspect !== undefined && suspect !== template && suspect !== settings;
    return isProven ? this.setOwner(call, sentMs, suspect) : this.keepOwner(call, sentMs, suspect);
  }

  /** The loss of power after which the pod had to start again, if it wasn't listening again yet. */
  private powerCutBehind({ pod, createdMs }: Backend, ip: string, sentMs: number) {
    const fault = this.sources.faults.lastStopOf(pod.spec.nodeName ?? '');
    if (fault === undefined || fault.fromMs < createdMs) return undefined;

    const hasListened = this.sources
      .listenersOf(ip)
      .some(({ atMs, addresses }) => atMs > fault.fromMs && atMs < sentMs && addresses.length > 0);

    return hasListened ? undefined : fault;
  }

  /** The pod isn't listening yet. Blames its template if that is new, and otherwise its creator. */
  private ownerOfSlowStart({ workload, template, createdBy }: Backend): TimedInput | undefined {
    const hasServed = [...this.byUid.values()].some(
      (each) => each.workload === workload && each.template === template && this.hasListened(each),
    );

    return hasServed ? createdBy : template;
  }

  /** A name that a pod asked for didn't resolve. */
  private ownerOfName(caller: Backend, host: string, atMs: number): TimedInput | undefined {
    const unlisted = this.unlistedServiceOf(caller, host, atMs);
    if (unlisted !== undefined && !this.deletions.has(unlisted))
      return this.services.get(unlisted)?.reducedBy;

    const [name = '', namespace = caller.pod.metadata.namespace ?? ''] = host.split('.');
    const service = refOf('Service', namespace, name);
    const hasExisted = this.serviceAddresses.has(service);
    return hasExisted ? this.deletions.get(service) : this.ownerOfAddress(caller);
  }

  /** The first input that stopped a pod, if it hadn't recovered at that address by `atMs`. */
  private stopOf(
    { pod, createdMs, stoppedBy, killedBy }: Backend,
    atMs: number,
    ip = pod.status?.podIP,
  ): TimedInput | undefined {
    const { faults, listenersOf } = this.sources;
    const changes = listenersOf(ip ?? '', atMs).filter((each) => each.atMs >= createdMs);
    // The pod last recovered when it opened a port or, if it never has, when it got its sandbox.
    const up = changes.findLast(({ addresses }) => addresses.length > 0) ?? changes.at(-1);
    const upMs = up?.atMs ?? createdMs;

    const fault = faults.all.find((each) => {
      const { stopsMachine, stopsProcess, needsRestart } = traitsOf(each);
      const isOwnProcess = stopsProcess && each.name?.endsWith(`/${pod.metadata.name}`);
      const isHit = each.machine === pod.spec.nodeName && (stopsMachine ?? isOwnProcess);
      const isStillRestarting = needsRestart && each.fromMs >= upMs;
      return isHit && (each.toMs >= atMs || isStillRestarting);
    });

    const kill = killedBy && killedBy.atMs >= upMs ? killedBy : undefined;
    const stops = [startOf(fault), kill, stoppedBy].filter((each) => each !== undefined);
    return stops.sort((a, b) => a.atMs - b.atMs)[0];
  }

  /** A kube-proxy that can't update its rules keeps sending calls to pods that are gone. */
  private staleProxyOf(call: FailedCall, sentMs: number): LoggedFault | undefined {
    const router = routerOf(call);
    return this.sources.faults.all.find(
      ({ machine, name, toMs }) => machine === router && name === 'kube-proxy' && toMs >= sentMs,
    );
  }

  /** Blames the change that began an overload. While it lasts, only more traffic takes the blame. */
  private overloadOf(
    { busyMs = -Infinity, workload, authored }: Backend,
    service: Ref,
    { entrance, sentMs }: Pick<LostRequest, 'entrance' | 'sentMs'>,
  ): TimedInput | undefined {
    if (sentMs - busyMs > overloadMs) return undefined;

    const known = this.overloads.get(workload);
    const owner =
      known !== undefined && busyMs - known.busyMs <= overloadMs
        ? latestOf(known.owner, this.higherRates.get(entrance))
        : latestOf(
            authored,
            this.services.get(service)?.reducedBy,
            this.sources.writers.of(service, 'spec'),
            this.higherRates.get(entrance),
          );
    remember(this.overloads, workload, { owner, busyMs, entrance, service });
    return owner;
  }

  /** The writes of the policies that select the pod whose packet was dropped. */
  private policyWritesFor({ evidence, address }: FailedCall): readonly PolicyWrite[] {
    const data = evidence.data as KernelEvent;
    const isEgress = data.type === 'net.dropped' && data.direction === 'egress';
    const { metadata } = this.byAddress.get(isEgress ? data.source : address.host)?.pod ?? {};
    const selectsPod = (policy: NetworkPolicy) =>
      policy.metadata.namespace === metadata?.namespace &&
      matchesLabelSelector(policy.spec?.podSelector ?? {}, metadata?.labels);

    return this.policyWrites.filter(({ versions }) => versions.some(selectsPod));
  }

  // ------------------------------------------------------------ collecting the evidence

  noteRate(service: Ref, timedInput: TimedInput, isHigher: boolean): void {
    (isHigher ? this.higherRates : this.lowerRates).set(service, timedInput);
  }

  noteConnection(from: Place, to: Place, atMs: number): void {
    const boot =
      from.machine === to.machine ? undefined : this.sources.faults.lastStopOf(to.machine);
    if (boot === undefined || this.routesBackMs.has(boot)) return;

    if (this.backendOf(from) && this.backendOf(to)) this.routesBackMs.set(boot, atMs);
  }

  /** Call it when a node's kube-proxy has written its rules. */
  noteRules(node: string, atMs: number): void {
    for (const fault of this.sources.faults.all)
      if (fault.machine === node && !this.rulesBackMs.has(fault)) this.rulesBackMs.set(fault, atMs);
  }

  /** Call it when the kube-proxy at `address` stops answering the health check of the machine `client`. */
  noteUnhealthyNode(address: string, client: string): void {
    const node = this.nodeNames.get(address) ?? '';
    const fault = this.sources.faults.active.find(({ kind, machine, name, rule }) =>
      rule === undefined
        ? machine === node && (traitsOf({ kind }).stopsMachine ?? name === 'kube-proxy')
        : affectsLink(rule, client, node),
    );
    const proxy = [...this.byUid.values()].findLast(
      ({ pod, workload }) => workload === proxyWorkload && pod.spec.nodeName === node,
    );

    this.lastEntryClosedBy = startOf(fault) ?? proxy?.stoppedBy;
  }

  /** Call it when a pod stops before the API shows that, as in an eviction by the kubelet. */
  noteStop(podUid: string, timedInput: TimedInput): void {
    const backend = this.byUid.get(podUid);
    if (backend !== undefined) backend.stoppedBy ??= timedInput;
  }

  /** Call it when a command has ended a process. Returns the pod if that was a container's main one. */
  noteKill(machine: string, process: string, timedInput: TimedInput): Pod | undefined {
    const backend = this.findByMainProcess(machine, process);
    if (backend !== undefined) backend.killedBy = timedInput;
    return backend?.pod;
  }

  noteStart(machine: string, process: string, atMs: number): void {
    const backend = this.findByMainProcess(machine, process);
    if (backend !== undefined) this.changes.noteStart(backend.pod, backend.authored, atMs);
  }

  /** A container's main process is named `container/pod`. */
  private findByMainProcess(machine: string, process: string): Backend | undefined {
    const backend = this.backendOf({ machine, process });
    const { spec, metadata } = backend?.pod ?? {};
    const isMain = spec?.containers.some(({ name }) => process === `${name}/${metadata?.name}`);
    return isMain ? backend : undefined;
  }

  /** Call it when the kubelet has written a pod's volumes, or has seen a container end. */
  noteContainer({ data, pod, atMs }: Effect): void {
    const backend = this.byUid.get(pod?.metadata.uid ?? '');
    if (backend === undefined || pod === undefined) return;

    // Record the start of the failure now, because visitors may not notice it for a while.
    if (data.type === 'kubelet.container-died') this.changes.blame(pod, atMs, undefined);
    else this.changes.noteVolumes(pod, backend.authored);
  }

  /** Call it when a pod's own call has ended, also one for a probe. `call` is where it stopped. */
  noteCall(
    { podUid = '', host, outcome, reason = '' }: WorkloadEvent,
    call: FailedCall | undefined,
    atMs: number,
  ): void {
    if (outcome === 'ok' && this.failedCalls.size === 0) return;

    const key = `${podUid} ${host}`;
    const caller = this.byUid.get(podUid);
    const last = this.failedCalls.get(key);
    this.failedCalls.delete(key);
    if (caller === undefined) return;
    if (outcome === 'ok')
      return last && this.changes.noteAnsweredCall(podUid, host, () => this.endOf(last));

    const [name = '', namespace = caller.pod.metadata.namespace ?? ''] = host.split('.');
    const entrance = refOf('Service', namespace, name);
    const sentMs = call?.evidence.atMs ?? atMs;
    const request = remember(this.failedCalls, key, { entrance, sentMs, error: reason, call });
    const owner = call === undefined ? this.ownerOfName(caller, host, atMs) : this.causeOf(request);
    if (owner !== undefined) this.changes.noteFailedCall(caller.pod, host, owner, atMs);
  }

  /** The input that let a pod's call succeed again. */
  private endOf(last: LostRequest): TimedInput | undefined {
    const fault = this.faultOnPath(last);
    if (fault?.repair) return { input: fault.repair, atMs: fault.toMs };

    const change = this.improvementFor(last);
    return change && change.atMs >= last.sentMs - recentMs ? change : undefined;
  }

  noteOverload(podUid: string, atMs: number): void {
    const backend = this.byUid.get(podUid);
    if (backend !== undefined) backend.busyMs = atMs;
  }

  noteFailedLookup(clientIp: string, name: string, atMs: number): void {
    remember(this.failedLookups, clientIp, { name, atMs });
  }

  /** Call it for every write, after `Writers` has seen it. */
  noteWrite(input: EventId, write: Effect<'write'>): void {
    const timedInput = { input, atMs: write.atMs };
    switch (write.data.object.kind) {
      case 'Pod':
        return this.notePod(timedInput, write);
      case 'ReplicaSet':
        return this.noteReplicaSet(write);
      case 'Node':
      case 'Service':
        return this.noteDeletions(timedInput, write);
      case 'EndpointSlice':
        return this.noteEndpoints(timedInput, write);
      case 'Ingress':
      case 'HTTPRoute':
        return this.noteRoute(timedInput, write);
      case 'NetworkPolicy':
        return this.notePolicy(timedInput, write);
      default:
    }
  }

  private notePod(timedInput: TimedInput, { pod, workload = '', data }: Effect<'write'>): void {
    if (pod === undefined) return;

    const { writers } = this.sources;
    const { uid = '', ownerReferences: [owner] = [] } = pod.metadata;
    let backend = this.byUid.get(uid);
    if (backend === undefined) {
      const template =
        this.revisions.get(owner?.uid ?? '') ?? writers.of(workload, 'template', 'existence');
      const createdMs = data.action === 'create' ? timedInput.atMs : 0;
      const written = writers.of(workload, 'podSettings', 'existence');
      const rollback = this.rollbacks.get(workload);
      const authored = rollback && rollback.input === written?.input ? rollback.authored : written;
      const origin = { createdMs, createdBy: latestOf(timedInput), template, authored };
      backend = remember(this.byUid, uid, { pod, workload, ...origin });
    }

    const { nodeName } = pod.spec;
    if (nodeName && !data.isGone)
      remember(this.byName, `${nodeName}/${pod.metadata.name}`, backend);
    this.changes.notePod(pod, timedInput.atMs);

    const { podIP: ip, hostIP } = pod.status ?? {};
    if (hostIP) this.nodeNames.set(hostIP, pod.spec.nodeName ?? '');

    const isNewAddress = ip !== backend.pod.status?.podIP || data.action === 'create';
    if (ip && isNewAddress && !pod.spec.hostNetwork) remember(this.byAddress, ip, backend);
    if (backend.stoppedBy !== undefined) return;

    backend.pod = pod;
    if (data.isGone || isTerminating(pod) || isTerminal(pod)) backend.stoppedBy = timedInput;
  }

  private noteReplicaSet({ workload = '', data: { before, object } }: Effect<'write'>): void {
    const [was, is] = [before, object].map(
      (each) => each?.metadata.annotations?.['deployment.kubernetes.io/revision'],
    );
    const { uid = '' } = object.metadata;
    if (was === is) return;

    const template = this.sources.writers.of(workload, 'template');
    remember(this.revisions, uid, template);

    // Going back to pods that still run brings no new setting, so later pods keep those pods' author.
    const running = [...this.byUid.values()].find(
      ({ pod, stoppedBy }) => !stoppedBy && pod.metadata.ownerReferences?.[0]?.uid === uid,
    );
    if (running)
      remember(this.rollbacks, workload, { input: template?.input, authored: running.authored });
  }

  private noteDeletions(timedInput: TimedInput, write: Effect<'write'>): void {
    const { object: ref = '', data } = write;
    const { before, after } = versionsOf(write, 'Service');
    const remaining = data.isGone ? [] : [ref, ...addressesOf(after)];

    for (const key of [...remaining, after?.spec?.clusterIP ?? ''])
      remember(this.serviceAddresses, key, this.serviceAddresses.get(key) ?? timedInput);
    for (const key of remaining) this.deletions.delete(key);
    for (const key of [ref, ...addressesOf(before)])
      if (!remaining.includes(key)) remember(this.deletions, key, timedInput);
  }

  private noteEndpoints(timedInput: TimedInput, write: Effect<'write'>): void {
    const { workload: service = '' } = write;
    const { before, after } = versionsOf(write, 'EndpointSlice');
    const { added, removed } = endpointChange(write);
    const endpoints =
      this.services.get(service) ?? remember(this.services, service, { isEmpty: true });
    const listed = after?.endpoints ?? [];
    endpoints.isEmpty = listed.every(({ conditions }) => conditions?.ready === false);
    endpoints.lacksPod = listed.some(({ conditions }) => conditions?.ready === false);
    endpoints.isHeadless = headlessLabel in (after?.metadata.labels ?? {});
    if (added.length > 0) endpoints.raisedBy = timedInput;

    const hasNeverServed = endpoints.raisedBy === undefined;
    if (removed.length === 0 && !hasNeverServed) return;

    const lost = before?.endpoints?.find(({ targetRef }) => targetRef?.name === removed.at(-1));
    const backend = this.byUid.get((lost ?? listed[0])?.targetRef?.uid ?? '');
    const cause =
      backend === undefined ? timedInput : this.whyUnlisted(backend, service, timedInput);
    endpoints.workload = backend?.workload;
    endpoints.reducedBy = cause && { input: cause.input, atMs: timedInput.atMs };
  }

  /** Why a pod left its Service's endpoints. `timedInput` is the owner of that write. */
  private whyUnlisted(
    backend: Backend,
    service: Ref,
    timedInput: TimedInput,
  ): TimedInput | undefined {
    const { pod, template } = backend;
    const stop = this.stopOf(backend, timedInput.atMs);
    if (stop !== undefined) return stop;

    // A selector or a label has changed, or the node controller has given up on the pod's node.
    if (isReady(pod) || pod.status?.containerStatuses?.every(({ ready }) => ready))
      return timedInput;

    const request = { entrance: service, sentMs: timedInput.atMs };
    const overload = this.overloadOf(backend, service, request);
    return overload ?? this.changes.blame(pod, timedInput.atMs, template);
  }

  private noteRoute(timedInput: TimedInput, { object: ref = '', data }: Effect<'write'>): void {
    const [was, is] = [data.before, data.object].map((each) => [
      each?.metadata.generation,
      each?.metadata.annotations,
    ]);
    if (data.isGone || !sameData(was, is)) remember(this.routeWrites, ref, timedInput);
  }

  private notePolicy(timedInput: TimedInput, write: Effect<'write'>): void {
    if (this.sources.writers.of(write.object, 'spec')?.atMs !== timedInput.atMs) return;

    const { before, after } = versionsOf(write, 'NetworkPolicy');
    const versions = [before, after].filter((each) => each !== undefined);
    const added = { ...timedInput, ref: write.object, versions, isNew: before === undefined };
    this.policyWrites = [...this.policyWrites, added].slice(-maxPolicyWrites);
  }
}
