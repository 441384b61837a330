// A timeout isn't caused by any message, so the trace can't attribute it to an input. This links it
// to the fault that touches whoever the timer was waiting for.
import { isReady } from '#api/core/pod-state.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import type { EventId } from '#kernel/host.ts';
import type { FaultRule, TraceEvent } from '#kernel/world.ts';
import { parseAddress } from '#wire/address.ts';
import type { TracedEvent } from '../../history/describe-event.ts';
import { etcdAfter, separates } from '../../history/etcd-group.ts';
import type { SceneStore } from '../../history/scene-store.ts';
import { hasType, versionsOf, type Effect } from '../effects/effect.ts';
import { isProcessFault, type FaultLog, type LoggedFault } from '../../history/fault-log.ts';
import { latestOf, type Act, type Writers } from './writers.ts';

/** Whoever a timer waits for. */
interface Party {
  readonly machine: string;
  /** The processes there that it needs. */
  readonly programs: readonly string[];
  /** It has to reach one of these machines. */
  readonly peers: readonly string[];
}

const controlPlane = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const nodeAgents = ['kubelet', 'containerd'];
/** A timer that began during a fault can run out this long after its repair. */
const longestTimerMs = 90_000;
/** After a repair, a component may still have to sit out the kubelet's longest back-off. */
const longestReturnMs = 420_000;

export const isComponent = (process: string): boolean =>
  controlPlane.includes(process) || nodeAgents.includes(process);

export const machinesOf = ({ from, to }: FaultRule): readonly string[] =>
  [...from, ...to].filter((name) => name !== '*');

/**
 * The process that an event stops or resumes. A tool started by a fault affects the whole machine.
 */
export function processOf(data: TracedEvent): string {
  if (!('pid' in data && 'name' in data)) return '';
  return data.type === 'process.started' && !isComponent(data.name) ? '' : data.name;
}

/** Whether a fault stops something outright. Others only slow it down, or make it refuse things. */
const isStop = (fault: LoggedFault): boolean =>
  fault.kind === 'power' || isProcessFault(fault) || fault.rule?.kind === 'cut';

/** Whether a fault can keep a party from being heard. `members` are the machines that run etcd. */
function touches(fault: LoggedFault, party: Party, members: readonly string[]): boolean {
  const { kind, machine, name = '', rule } = fault;
  // A partition names the machines on both sides, but touches only those that it parts from a peer.
  if (rule !== undefined)
    return (
      machinesOf(rule).includes(party.machine) &&
      party.peers.some((peer) => separates({ ...rule, kind: 'cut' }, party.machine, peer))
    );

  if (machine !== party.machine) return false;
  if (isProcessFault(fault)) return party.programs.includes(name);
  if (kind === 'slow-disk') return members.includes(machine);
  return kind === 'power' || fault.struckMs !== undefined;
}

/** Whether this fault alone is enough. A cut that leaves the party one of its peers isn't. */
const silences = (fault: LoggedFault, party: Party): boolean =>
  isStop(fault) &&
  touches(fault, party, []) &&
  party.peers.every(
    (peer) => peer === party.machine || touches(fault, { ...party, peers: [peer] }, []),
  );

const fillsDisk = ({ kind, machine }: LoggedFault, node: string): boolean =>
  machine === node && (kind === 'big-file' || kind === 'full-disk');

const startOf = ({ input, fromMs }: LoggedFault): Act => ({ input, atMs: fromMs });
const endOf = ({ repair, toMs }: LoggedFault): Act => ({ input: repair, atMs: toMs });

/** The parts of a Node that periodic checks change: its conditions and the corresponding taints. */
function healthOf(node: Node | undefined): string {
  const conditions = node?.status?.conditions?.map(({ status }) => status);
  const taints = node?.spec?.taints?.filter(({ key }) => /\/(unreachable|not-ready)$/.test(key));
  return `${conditions?.join()} ${taints?.length ?? 0}`;
}

/** The node controller marks a silent node's pods as not Ready, but leaves their containers' status. */
function isReadyAgain(effect: Effect<'write'>): boolean {
  const { before, after } = versionsOf(effect, 'Pod');
  const wasRunning = before?.status?.containerStatuses?.every(({ ready }) => ready) === true;
  return wasRunning && !before?.spec.readinessGates && !isReady(before) && isReady(after);
}

export class Timeouts {
  /** The machine of each program's latest leader. */
  private readonly leaders = new Map<string, string>();
  /** etcd's connected members, and the inputs that last took and restored its quorum. */
  private readonly quorum = {
    members: [] as readonly string[],
    together: [] as readonly string[],
    isLost: false,
    changedMs: 0,
    stop: 0,
    repair: 0,
  };
  /** The input behind the latest change in each node's health. */
  private readonly healthChanges = new Map<string, EventId>();
  private nowMs = 0;

  constructor(
    private readonly store: Pick<SceneStore, 'records'>,
    private readonly faults: FaultLog,
    private readonly writers: Writers,
  ) {}

  private machines() {
    return [...this.store.records()].filter((record) => record.table === 'machine');
  }

  /** The input that caused an election, a failover, a health check's verdict or a refusal, or 0. */
  ofControlPlane(event: TraceEvent): EventId {
    const { machine, process } = event;
    const data = event.data as TracedEvent;
    const leader = this.leaders.get(process) ?? machine;
    if (data.type === 'lease.acquired' || (data.type === 'etcd.role' && data.role === 'leader'))
      this.leaders.set(process, machine);

    const isAboutToCrash = this.faults.stopperOf(machine, process)?.kind === 'stopped';
    if (this.faults.all.length === 0 || isAboutToCrash) return 0;

    this.updateQuorum(event.atMs);

    const { together, isLost } = this.quorum;
    const programs = process === 'etcd' ? [process] : [process, 'kube-apiserver', 'etcd'];
    const own = { machine, programs, peers: together };
    // A successor needs both: that the leader is gone, and that it can run itself.
    const ofSuccession = (silent: string) =>
      Math.max(this.ofSilence({ ...own, machine: silent }), this.ofReturn(own));

    switch (data.type) {
      case 'lb.backend-down':
      case 'lb.backend-up': {
        const { host } = parseAddress(data.backend);
        const server = this.machines().find(({ address }) => address === host)?.name ?? host;
        const ends = [
          { machine: server, programs, peers: [machine] },
          { machine: server, programs, peers: together },
          { ...own, peers: [server] },
        ];

        return data.type === 'lb.backend-up' ? this.ofReturn(...ends) : this.ofSilence(...ends);
      }
      case 'etcd.role':
        return ofSuccession(isLost || !together.includes(machine) ? machine : leader);
      case 'lease.acquired':
        return ofSuccession(leader);
      case 'lease.standby':
        return this.ofReturn(own);
      case 'lease.lost':
        // A frozen leader finds out only when it's thawed.
        return Math.max(
          this.ofSilence(own),
          this.latest('repair', [{ ...own, programs: [process], peers: [] }]),
        );
      default:
        return this.ofSilence(own);
    }
  }

  private ofSilence(...parties: readonly Party[]): EventId {
    const { active } = this.faults;
    const [block] = parties.flatMap((party) => active.filter((each) => silences(each, party)));
    if (block !== undefined) return block.input;

    const { isLost, stop, changedMs } = this.quorum;
    if (isLost) return stop;

    const ofQuorum = this.nowMs - changedMs <= longestTimerMs ? stop : 0;
    return Math.max(ofQuorum, this.latest('stop', parties));
  }

  private ofReturn(...parties: readonly Party[]): EventId {
    const { repair, changedMs } = this.quorum;
    const ofQuorum = this.nowMs - changedMs <= longestReturnMs ? repair : 0;
    return Math.max(ofQuorum, this.latest('repair', parties));
  }

  /** The last input that broke or repaired one of the parties, while that can still matter, or 0. */
  private latest(change: 'stop' | 'repair', parties: readonly Party[]): EventId {
    const { members } = this.quorum;
    const sinceMs = this.nowMs - (change === 'stop' ? longestTimerMs : longestReturnMs);
    const recent = this.faults.all.filter(({ toMs }) => toMs >= sinceMs);
    const own = recent.filter((each) => parties.some((party) => touches(each, party, members)));

    // Everyone writes through the control plane, so a member that is slow or refuses affects them all.
    const servers = members.map((machine) => ({ machine, programs: [], peers: members }));
    const shared = recent.filter(
      (each) => !isStop(each) && servers.some((server) => touches(each, server, members)),
    );

    const read = change === 'stop' ? startOf : endOf;
    const active = own.filter(({ toMs }) => toMs === Infinity);
    return (
      (latestOf(...active.map(read)) ?? latestOf(...own.map(read)) ?? latestOf(...shared.map(read)))
        ?.input ?? 0
    );
  }

  /**
   * Call it after a fault has begun or ended. A change of quorum belongs to the input that
   * completed it: the last one that touched the majority that it ends or forms.
   */
  updateQuorum(nowMs: number): void {
    const { quorum } = this;
    // A member that is restarted on a full disk crashes again at once.
    const crashing =
      this.faults.active.find(
        ({ kind, machine }) => kind === 'full-disk' && this.faults.stopperOf(machine, 'etcd'),
      )?.machine ?? '';
    const { members, together, needed } = etcdAfter(this.store.records(), { machine: crashing });
    const isLost = members.length > 0 && together.length < needed;
    // Before the first fault, all members were together.
    const before = quorum.together.length > 0 ? quorum.together : members;
    const majority = isLost ? before : together;
    const parties = majority.map((machine) => ({ machine, programs: ['etcd'], peers: members }));
    this.nowMs = nowMs;

    if (isLost !== quorum.isLost) {
      const change = isLost ? 'stop' : 'repair';
      quorum[change] = this.latest(change, parties);
      quorum.changedMs = nowMs;
    }

    Object.assign(quorum, { members, together, isLost });
  }

  /** The input that caused an effect of a periodic node check. Undefined for any other effect. */
  ofNode(effect: Effect): EventId | undefined {
    const { data, pod, place } = effect;
    const { faults, writers } = this;
    this.nowMs = effect.atMs;

    switch (data.type) {
      case 'controller.node-silent':
        return this.ofKubelet(data.node, 'stop');
      case 'controller.node-back':
        return this.ofKubelet(data.node, 'repair');
      case 'kubelet.probe':
        return this.lastChangeOf(({ name }) => name === `${data.container}/${pod?.metadata.name}`);
      case 'kubelet.volume-updated':
        return latestOf(...data.sources.map((ref) => writers.of(ref, 'data', 'binaryData')))?.input;
      default:
    }

    if (!hasType(effect, 'write') || effect.actor === 'user') return undefined;
    if (effect.actor === 'pod-garbage-collector')
      return writers.of(`Node//${pod?.spec.nodeName}`, 'spec')?.input;
    if (effect.actor === 'kubelet' && pod?.status?.reason === 'Evicted')
      return faults.all.findLast(
        (each) => fillsDisk(each, place.machine) && each.toMs >= this.nowMs - longestReturnMs,
      )?.input;

    if (effect.actor === 'kubelet' && isReadyAgain(effect))
      return this.ofKubelet(place.machine, 'report');
    if (
      effect.actor === 'node-controller' &&
      isReady(versionsOf(effect, 'Pod').before) &&
      !isReady(pod)
    )
      return this.healthChanges.get(pod?.spec.nodeName ?? '');

    const { before, after } = versionsOf(effect, 'Node');
    if (after === undefined || healthOf(before) === healthOf(after)) return undefined;

    const isSilent = findCondition(after.status?.conditions, 'Ready')?.status === 'Unknown';
    const root = this.ofKubelet(after.metadata.name, isSilent ? 'stop' : 'report');
    this.healthChanges.set(after.metadata.name, root);
    return root;
  }

  /** The input that has stopped or restored a kubelet's reports, or changed what they say. */
  private ofKubelet(node: string, change: 'stop' | 'repair' | 'report'): EventId {
    if (this.faults.all.length === 0) return 0;

    this.updateQuorum(this.nowMs);

    const machines = this.machines();
    const named = (role: string) =>
      machines.flatMap((each) => (each.role === role ? each.name : []));
    const [masters, balancers] = [named('master'), named('load-balancer')];
    const { together } = this.quorum;
    const programs = ['kubelet', 'kube-apiserver', 'etcd'];
    if (change !== 'stop') programs.push('containerd');

    // A master reports to its own API server, and a worker through the load balancer, if there is one.
    const entries = balancers.length > 0 ? balancers : masters;
    const way = entries.flatMap((machine) =>
      [[node], together].map((peers) => ({
        machine,
        programs: ['load-balancer', 'kube-apiserver'],
        peers,
      })),
    );
    const parties = masters.includes(node)
      ? [{ machine: node, programs, peers: together }]
      : [{ machine: node, programs, peers: entries }, ...way];

    if (change === 'stop') return this.ofSilence(...parties);
    if (change === 'repair') return this.ofReturn(...parties);

    const { members } = this.quorum;
    const isOwn = (fault: LoggedFault) =>
      fillsDisk(fault, node) || parties.some((party) => touches(fault, party, members));

    return this.lastChangeOf(isOwn) ?? this.latest('repair', parties);
  }

  /** The input that last began or ended one of these faults. */
  private lastChangeOf(matches: (fault: LoggedFault) => boolean): EventId | undefined {
    const sinceMs = this.nowMs - longestReturnMs;
    const faults = this.faults.all.filter((each) => each.toMs >= sinceMs && matches(each));
    return latestOf(...faults.flatMap((each) => [startOf(each), endOf(each)]))?.input;
  }
}
