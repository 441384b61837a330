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
import { hasType, versionsOf, type Effect } from './effect.ts';

/** An input stopped, started or disconnected a process, or a whole machine if `process` is ''. */
interface Disturbance {
  readonly root: EventId;
  readonly machine: string;
  readonly process: string;
  /** `other` stops nothing outright, such as a slow disk or a wrong clock. */
  readonly kind: 'stop' | 'repair' | 'other';
  /** The name of the network fault, or ''. */
  readonly fault: string;
  readonly rule: FaultRule | undefined;
}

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
const stops = ['machine.off', 'process.frozen', 'process.exited'];
const repairs = ['machine.on', 'process.thawed', 'process.started', 'fault.removed'];
const maxDisturbances = 200;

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

function kindOf(data: TracedEvent): Disturbance['kind'] {
  if (data.type === 'process.started' && !isComponent(data.name)) return 'other';
  if (repairs.includes(data.type)) return 'repair';
  return stops.includes(data.type) || ('rule' in data && data.rule.kind === 'cut')
    ? 'stop'
    : 'other';
}

/** A partition names the machines on both sides, but touches only those that it parts from a peer. */
function touches({ machine, process, rule }: Disturbance, party: Party): boolean {
  if (machine !== party.machine) return false;
  if (rule === undefined) return process === '' || party.programs.includes(process);
  return party.peers.some((peer) => separates({ ...rule, kind: 'cut' }, machine, peer));
}

/** Whether this stop alone is enough. A cut that leaves the party one of its peers isn't. */
const silences = (stop: Disturbance, party: Party): boolean =>
  touches(stop, party) &&
  party.peers.every((peer) => peer === party.machine || touches(stop, { ...party, peers: [peer] }));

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
  private readonly disturbances: Disturbance[] = [];
  /** The stops that haven't been repaired. */
  private blocks: readonly Disturbance[] = [];
  /** The machine of each program's latest leader. */
  private readonly leaders = new Map<string, string>();
  /** etcd's connected members, and the inputs that last took and restored its quorum. */
  private readonly quorum = {
    together: [] as readonly string[],
    isLost: false,
    stop: 0,
    repair: 0,
  };
  /** The root of the latest write to each ConfigMap and Secret, and of the user's to each Node. */
  private readonly writers = new Map<string, EventId>();
  /** The input behind the latest change in each node's health. */
  private readonly healthChanges = new Map<string, EventId>();
  private readonly store: Pick<SceneStore, 'records'>;

  constructor(store: Pick<SceneStore, 'records'>) {
    this.store = store;
  }

  /** Records a fault, or a component start or exit caused by a command. */
  disturb(root: EventId, event: TraceEvent): void {
    const data = event.data as TracedEvent;
    const { rule, fault } = 'rule' in data ? data : { rule: undefined, fault: '' };
    const machines = rule ? machinesOf(rule) : [event.machine];
    const [process, kind] = [processOf(data), kindOf(data)];
    const added = machines.map((machine) => ({ root, machine, process, kind, fault, rule }));

    this.disturbances.push(...added);
    this.disturbances.splice(0, this.disturbances.length - maxDisturbances);
    this.updateQuorum();

    const isRepaired = (block: Disturbance) =>
      block.fault === fault &&
      machines.includes(block.machine) &&
      (data.type === 'machine.on' || block.process === process);
    if (kind === 'repair') this.blocks = this.blocks.filter((block) => !isRepaired(block));
    if (kind === 'stop') this.blocks = [...this.blocks, ...added].slice(-maxDisturbances);
  }

  /** The earliest active fault that keeps a machine's pods from answering. */
  blocking(machine: string): EventId | undefined {
    return this.blocks.find((block) => block.machine === machine && block.process === '')?.root;
  }

  /** The input that last froze or stopped a process, if it hasn't run since. */
  stopperOf(machine: string, process: string): EventId | undefined {
    return this.blocks.findLast((each) => each.machine === machine && each.process === process)
      ?.root;
  }

  private machines() {
    return [...this.store.records()].filter((record) => record.table === 'machine');
  }

  noteWrite(root: EventId, { object = '', actor, data }: Effect<'write'>): void {
    if (data.object.kind === 'Node' && actor === 'user') this.writers.set(object, root);
    if (data.object.kind !== 'ConfigMap' && data.object.kind !== 'Secret') return;
    if (data.isGone) this.writers.delete(object);
    else this.writers.set(object, root);
  }

  /** The input that caused an election, a failover, a health check's verdict or a refusal, or 0. */
  ofControlPlane(event: TraceEvent): EventId {
    const { machine, process } = event;
    const data = event.data as TracedEvent;
    const leader = this.leaders.get(process) ?? machine;
    if (data.type === 'lease.acquired' || (data.type === 'etcd.role' && data.role === 'leader'))
      this.leaders.set(process, machine);
    if (this.disturbances.length === 0) return 0;

    this.updateQuorum();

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

  /** A timer may run out just after the repair, and still belongs to the fault. */
  private ofSilence(...parties: readonly Party[]): EventId {
    const [block] = parties.flatMap((party) => this.blocks.filter((each) => silences(each, party)));
    if (block !== undefined) return block.root;

    const { isLost, stop } = this.quorum;
    return isLost ? stop : Math.max(stop, this.latest('stop', parties));
  }

  private ofReturn(...parties: readonly Party[]): EventId {
    return Math.max(this.quorum.repair, this.latest('repair', parties));
  }

  /** The last input that stopped or repaired one of the parties, or else may have, or 0. */
  private latest(kind: 'stop' | 'repair', parties: readonly Party[]): EventId {
    const found = this.disturbances.findLast((each) => {
      const isOwn = parties.some((party) => touches(each, party));
      if (each.kind !== 'other') return isOwn && each.kind === kind;

      // One slow etcd member can delay everyone's writes.
      return isOwn || this.quorum.together.includes(each.machine);
    });

    return found?.root ?? 0;
  }

  /** A change of quorum belongs to the last input that touched the majority that it ends or forms. */
  private updateQuorum(): void {
    const { quorum } = this;
    const { members, together, needed } = etcdAfter(this.store.records(), {});
    const isLost = members.length > 0 && together.length < needed;
    // Before the first fault, all members were together.
    const before = quorum.together.length > 0 ? quorum.together : members;
    const majority = isLost ? before : together;
    const parties = majority.map((machine) => ({ machine, programs: ['etcd'], peers: members }));

    const kind = isLost ? 'stop' : 'repair';
    if (isLost !== quorum.isLost) quorum[kind] = this.latest(kind, parties);
    Object.assign(quorum, { together, isLost });
  }

  /** The input that caused an effect of a periodic node check. Undefined for any other effect. */
  ofNode(effect: Effect): EventId | undefined {
    const { data, pod, place } = effect;
    switch (data.type) {
      case 'controller.node-silent':
        return this.ofKubelet(data.node, 'stop');
      case 'controller.node-back':
        return this.ofKubelet(data.node, 'repair');
      case 'kubelet.probe':
        return this.disturbances.findLast(
          ({ process }) => process === `${data.container}/${pod?.metadata.name}`,
        )?.root;
      case 'kubelet.volume-updated':
        return Math.max(0, ...data.sources.map((ref) => this.writers.get(ref) ?? 0));
      default:
    }

    if (!hasType(effect, 'write') || effect.actor === 'user') return undefined;
    if (effect.actor === 'pod-garbage-collector')
      return this.writers.get(`Node//${pod?.spec.nodeName}`);
    if (effect.actor === 'kubelet' && pod?.status?.reason === 'Evicted')
      return this.disturbances.findLast(
        ({ machine, process }) => machine === place.machine && process === '',
      )?.root;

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
    if (this.disturbances.length === 0) return 0;

    this.updateQuorum();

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
    return (
      this.disturbances.findLast((each) => parties.some((party) => touches(each, party)))?.root ?? 0
    );
  }
}
