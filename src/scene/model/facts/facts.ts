// What is really the case at one moment, beside what Kubernetes reports. Everything that speaks of
// the cluster's state or draws it asks here. README.md explains the model and its invariants.
import { memoize, memoizeByIdentity } from '#lib/memoize.ts';
import { cutsRaft, isOnSmallerSide } from '../../record/network-rules.ts';
import type {
  NodeRecord,
  PodRecord,
  ProcessRecord,
  SceneRecord,
  WaitRecord,
} from '../../record/records.ts';
import { containerOfProcess, isInCharge, jobOf } from '../../record/well-known.ts';
import { Infrastructure, stopsMachine, type Outage } from '../infrastructure.ts';
import { readEtcd, type EtcdFacts } from './etcd.ts';
import { isPodRunning, nodeVerdict, type NodeVerdict } from './verdicts.ts';

/** The programs of which only the holder of a Lease is active. */
type ControlLoop = 'kube-scheduler' | 'kube-controller-manager';

export interface NodeFacts {
  readonly verdict: NodeVerdict;
  /** Its Ready condition. Undefined for a machine that isn't a Node. */
  readonly reported: NodeRecord['ready'] | undefined;
  /** Whether its kubelet runs, and has a way to an API server that works. */
  readonly isReporting: boolean;
  /** Whether it has no connection to the rest of the cluster. */
  readonly isCutOff: boolean;
  /** What keeps it from reporting, except for what keeps every node from that. */
  readonly outages: readonly Outage[];
}

/** Pods that are being deleted count for none of these, unless no node has heard of that. */
export interface PodCounts {
  /** The fact: their containers run. */
  readonly running: number;
  /** The report: the API lists them as Ready. */
  readonly ready: number;
  /** They run, are Ready, pass their readiness probes, and are on a node that isn't cut off. */
  readonly serving: number;
}

/** A Lease lasts 15 s, and a component that has just started needs a few more seconds to request it. */
const takeoverMs = 40_000;
const timersThatWrite: readonly WaitRecord['reason'][] = ['lease', 'node-heartbeat', 'toleration'];

const isRunning = ({ state }: ProcessRecord): boolean => state === 'running';

/** Computes a value when it's first asked for. */
function once<T>(compute: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= compute());
}

export class Facts {
  readonly infrastructure: Infrastructure;

  constructor(infrastructure: Infrastructure) {
    this.infrastructure = infrastructure;
  }

  // ------------------------------------------------------------ the control plane

  /** `outages` keep members out of `together`. */
  get etcd(): EtcdFacts & { readonly outages: readonly Outage[] } {
    return this.readEtcd();
  }

  private readonly readEtcd = once(() => {
    const { infrastructure } = this;
    const etcd = readEtcd(infrastructure.records);
    const cutsOf = (member: string) =>
      infrastructure.outages.filter(
        ({ rule }) => rule && etcd.together.some((other) => cutsRaft(rule, member, other)),
      );
    const outages = etcd.members
      .filter((member) => !etcd.together.includes(member))
      .flatMap((member) => [...infrastructure.outagesOf(member, 'etcd'), ...cutsOf(member)]);

    return { ...etcd, outages };
  });

  /** The machines whose API server runs, accepts certificates and gets responses from etcd. */
  get servers(): readonly string[] {
    return this.findServers();
  }

  private readonly findServers = once(() =>
    this.infrastructure
      .processesOf('kube-apiserver')
      .filter((server) => isRunning(server) && server.ready && !server.refusesCertificates)
      .map(({ machine }) => machine)
      .filter((machine) => this.etcd.state === 'led' && this.hasQuorumAt(machine))
      .filter((machine) => this.membersFor(machine).some(({ ready }) => ready)),
  );

  /** An API server uses the member on its own machine, or else any member that it can reach. */
  private membersFor(machine: string): readonly ProcessRecord[] {
    const all = this.infrastructure.processesOf('etcd');
    const local = all.filter((member) => member.machine === machine);
    return (local.length > 0 ? local : all).filter((member) =>
      this.reaches(machine, member.machine),
    );
  }

  /** Whether the API server on this machine has a member that is part of a quorum. */
  hasQuorumAt(machine: string): boolean {
    const { together, needed } = this.etcd;
    return (
      together.length >= needed &&
      this.membersFor(machine).some((each) => together.includes(each.machine))
    );
  }

  /** The machine that spreads requests over the API servers, if there is one. */
  get balancer(): string | undefined {
    return this.findBalancers()[0]?.name;
  }

  private readonly findBalancers = once(() =>
    this.infrastructure.machines.filter((each) => jobOf(each) === 'load-balancer'),
  );

  /** Whether the API servers can store what their own controllers write. */
  get storesWrites(): boolean {
    return this.servers.length > 0 && this.etcd.alarm === undefined;
  }

  /**
   * Whether a write from the laptop succeeds. It is `unknown` for a real cluster, and while a lossy
   * or slow connection, or a wrong clock, makes the outcome unpredictable.
   */
  get changes(): 'work' | 'fail' | 'unknown' {
    const { machines, outages } = this.infrastructure;
    if (machines.length === 0) return 'unknown';
    if (!this.storesWrites || this.obstaclesToApi('laptop').length > 0) return 'fail';
    if (this.infrastructure.outagesOf('laptop', 'shell-session').length > 0) return 'fail';

    const isOnTheWay = (name: string) =>
      !machines.some((each) => each.name === name && each.role === 'worker');
    const isShaky = outages.some(
      ({ kind, machines: hit }) =>
        (kind === 'lossy' || kind === 'slow' || kind === 'clock') && hit.some(isOnTheWay),
    );

    return isShaky ? 'unknown' : 'work';
  }

  /** The machine of the instance that holds the Lease, or needs none, and can write. */
  activeInstance(program: ControlLoop): string | undefined {
    return this.ableInstances(program).find(isInCharge)?.machine;
  }

  /** `changing` means that no instance is active, but one is about to be. */
  leadership(program: ControlLoop): 'led' | 'changing' | 'none' {
    if (this.activeInstance(program) !== undefined) return 'led';

    const { infrastructure } = this;
    const isNew = (process: ProcessRecord) =>
      infrastructure.nowMs - infrastructure.changedMs(process) < takeoverMs;

    return this.ableInstances(program).some((each) => each.standby || isNew(each))
      ? 'changing'
      : 'none';
  }

  private ableInstances(program: ControlLoop): readonly ProcessRecord[] {
    return this.infrastructure
      .processesOf(program)
      .filter((each) => isRunning(each) && this.servers.includes(each.machine));
  }

  /** Whether something will happen when the timer ends. Without a quorum it runs on, but can't write. */
  canEnd({ reason, machine }: WaitRecord): boolean {
    if (!timersThatWrite.includes(reason) || this.etcd.state === 'absent') return true;
    return (
      this.hasQuorumAt(machine) &&
      this.infrastructure.outagesOf(machine, 'kube-apiserver').length === 0
    );
  }

  /** Whether an outage keeps the node from reporting. */
  hasOutage(node: string): boolean {
    return this.node(node).outages.length > 0;
  }

  /** The timer about a node or a pod (`namespace/name`), if one is running and can end. */
  timer(reason: WaitRecord['reason'], subject: string): WaitRecord | undefined {
    return this.findTimers().find(
      (each) => each.reason === reason && each.subject === subject && this.canEnd(each),
    );
  }

  private readonly findTimers = once(() =>
    this.infrastructure.records.filter((each) => each.table === 'wait'),
  );

  // ------------------------------------------------------------ the network and the nodes

  /** Whether no cut lies between two machines. */
  reaches(from: string, to: string): boolean {
    return this.infrastructure.cutsBetween(from, to).length === 0;
  }

  /** The outages between a machine and the working API servers. Empty if at least one path is open. */
  obstaclesToApi(from: string): readonly Outage[] {
    const { infrastructure, balancer } = this;
    if (balancer !== undefined) {
      const outages = [
        ...infrastructure.outagesOf(balancer, 'load-balancer'),
        ...infrastructure.cutsBetween(from, balancer),
      ];
      if (outages.length > 0) return outages;
    }

    const ways = this.servers.map((server) => infrastructure.cutsBetween(balancer ?? from, server));
    return ways.some((cuts) => cuts.length === 0) ? [] : ways.flat();
  }

  /** A node, or any other machine, by its name. */
  readonly node = memoize((name: string): NodeFacts => {
    const { infrastructure, servers } = this;
    const record = this.recordsById().get(`node:${name}`);
    const isolations = infrastructure.outages.filter(
      (each) => each.isCutOff && each.machines.includes(name),
    );

    // A control plane node's kubelet calls the API server on its own machine.
    const obstacles = servers.includes(name) ? [] : this.obstaclesToApi(name);
    const cuts =
      servers.length === 0
        ? isolations
        : obstacles.filter(({ rule }) => rule && isOnSmallerSide(rule, name));
    const stops = infrastructure.outagesOf(name, 'kubelet');

    const reported = record?.table === 'node' ? record.ready : undefined;
    const outages = [...new Set([...stops, ...cuts])];
    const isCutOff = isolations.length > 0;
    return {
      verdict: nodeVerdict(reported, outages, isCutOff),
      isReporting: servers.length > 0 && stops.length + obstacles.length === 0,
      reported,
      isCutOff,
      outages,
    };
  });

  /** Whether nothing runs on the machine, because it's off or still booting. */
  isDown(machine: string): boolean {
    return this.node(machine).outages.some(stopsMachine);
  }

  // ------------------------------------------------------------ pods

  /** Undefined for a pod that is gone, and in a real cluster. */
  pod(uid: string): PodRecord | undefined {
    const record = this.recordsById().get(`pod:${uid}`);
    return record?.table === 'pod' ? record : undefined;
  }

  /** Without `actual`, this goes by the report. */
  readonly isServing = (pod: PodRecord): boolean => {
    const { id, actual = 'running', node } = pod;
    const isReady =
      pod.mark === 'ready' || this.isUnreadyOnlyInApi(pod) || this.outlivesDeletion(pod);

    return (
      isReady &&
      actual === 'running' &&
      !this.failingReadiness().has(id) &&
      !this.node(node).isCutOff &&
      !this.isDeletedNode(node)
    );
  };

  /** Its pods still run for a while, but the other nodes have dropped their routes to them. */
  private isDeletedNode(name: string): boolean {
    return this.node(name).reported === undefined && this.hasNodes();
  }

  private readonly hasNodes = once(() =>
    this.infrastructure.records.some(({ table }) => table === 'node'),
  );

  /** Without the load balancer, every pod is marked not Ready, but no node hears of that. */
  private isUnreadyOnlyInApi({ mark, node, readyContainers, totalContainers }: PodRecord): boolean {
    return mark === 'running' && readyContainers === totalContainers && this.isUnaware(node);
  }

  /** Whether a pod that was deleted keeps answering, because no node hears of that either. */
  outlivesDeletion(pod: PodRecord): boolean {
    return pod.mark === 'terminating' && pod.actual === 'running' && this.isUnaware(pod.node);
  }

  private isUnaware(node: string): boolean {
    return this.node(node).outages.length === 0 && this.obstaclesToApi(node).length > 0;
  }

  /** Whether the pod has a failure of its own, which the loss of its node wouldn't explain. */
  failsByItself({ mark, actual, status, readyContainers, totalContainers }: PodRecord): boolean {
    const failsProbe = actual === 'running' && readyContainers < totalContainers;
    return (mark === 'failing' && status !== 'Unknown') || actual === 'failing' || failsProbe;
  }

  /** The names of the pod's containers that really run. In a real cluster, those that are reported to. */
  runningContainers({ id, actual, containers }: PodRecord): readonly string[] {
    if (actual === undefined)
      return containers.filter(({ state }) => state === 'running').map(({ name }) => name);

    const started = this.infrastructure.records
      .filter((each) => each.table === 'process')
      .filter((each) => each.pod === id && isRunning(each))
      .map(({ name }) => containerOfProcess(name));

    return containers.map(({ name }) => name).filter((name) => started.includes(name));
  }

  count(pods: readonly PodRecord[]): PodCounts {
    const staying = pods.filter((pod) => pod.mark !== 'terminating' || this.outlivesDeletion(pod));
    return {
      running: staying.filter(isPodRunning).length,
      ready: staying.filter(({ mark }) => mark === 'ready').length,
      serving: staying.filter(this.isServing).length,
    };
  }

  /** A kubelet knows that a probe fails, even when it can't report that. */
  private readonly failingReadiness = once(() => {
    const processes = this.infrastructure.records.filter((each) => each.table === 'process');
    return new Set(
      processes.filter((each) => isRunning(each) && !each.ready).map(({ pod }) => pod),
    );
  });

  private readonly recordsById = once(() => {
    const wanted = this.infrastructure.records.filter(
      ({ table }) => table === 'pod' || table === 'node',
    );

    return new Map(wanted.map((each) => [each.id, each]));
  });
}

const ofInfrastructure = memoizeByIdentity((each: Infrastructure) => new Facts(each));

/** The facts of a `Snapshot`'s or an `Application`'s moment. */
export const factsOf = (
  moment: Infrastructure | { readonly infrastructure: Infrastructure },
): Facts => ofInfrastructure(moment instanceof Infrastructure ? moment : moment.infrastructure);

/** The facts where only records are at hand, as in the page. Its outages have no times. */
export const factsOfRecords = memoizeByIdentity(
  (records: readonly SceneRecord[]) => new Facts(new Infrastructure(records)),
);
