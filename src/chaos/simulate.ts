// Simulates one seed under all checkers: boot, workload, faults, healing, convergence. The same
// options produce the same history. Prints nothing.
import { undoActions, applyAction, type Action } from '#actions/actions.ts';
import type { Program } from '#kernel/host.ts';
import { createRandom } from '#kernel/random.ts';
import type { KernelEvent, TraceEvent, World } from '#kernel/world.ts';
import type { CheckerClientEvent } from '#programs/outside/checker-client/events.ts';
import { allCheckers } from './checkers/checkers.ts';
import { CheckerSet, type Violation } from './checkers/checker.ts';
import { describeDivergence } from './checkers/convergence.ts';
import { Picture } from './checkers/picture.ts';
import { createCluster, type Cluster } from '#cluster/create-cluster.ts';
import { healActions, faultActions, kindOf, type PlannedFault } from './faults.ts';
import { planFaults } from './plan-faults.ts';
import type { ClusterShape, PresetName } from '#actions/run.ts';
import { cloudPresets, defaultEpochMs } from '#actions/run.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { BootSnapshot } from '#cluster/assemble-cluster.ts';
import { makeBootSnapshot } from '#cluster/make-boot-snapshot.ts';
import { parseShared } from '#cluster/shared-json.ts';
import { bootSnapshots } from '#session/run/open-cluster.ts';
import { drawScenario, type Scenario } from './scenario.ts';
import { StoreView } from './store-view.ts';
import { etcdMachinesOf, controlPlaneMachines, workersOf } from '#cluster/topology.ts';
import type { CloudState } from '#wire/cloud.ts';
import type { CheckerClientOptions } from '#programs/outside/checker-client/session.ts';
import { changePolicy, probePolicy, setUpPolicy } from './policy-workload.ts';

export interface SimulationOptions {
  readonly seed: number;
  /** If omitted, the seed also chooses the cluster and the workload. */
  readonly preset?: PresetName;
  /**
   * With `stored`, the cluster is booted and saved first, and then starts from that snapshot.
   * Clouds don't support this.
   */
  readonly start?: 'stored';
  /** Length of the fault phase. */
  readonly faultMs: number;
  /** Overrides the seed's schedule. Used for shrinking. */
  readonly faults?: readonly PlannedFault[];
  /** Replaces the programs of the same names. Used for injected bugs. */
  readonly programs?: readonly Program[];
  /** Extra flags for etcd. They are ignored for a preset. */
  readonly etcdArgs?: readonly string[];
  /** Receives every event, for debugging a failing seed. */
  readonly watch?: (event: TraceEvent) => void;
}

export interface SimulationResult {
  readonly seed: number;
  readonly shape: ClusterShape | PresetName;
  readonly start?: 'stored';
  readonly violations: readonly Violation[];
  readonly faults: readonly PlannedFault[];
  /** Number of faults that found a target, by kind. */
  readonly injected: Readonly<Record<string, number>>;
  /** Every applied action with its time. Replaying them produces the same history. */
  readonly actions: readonly { readonly atMs: number; readonly action: Action }[];
  /** The world time at which the fault schedule starts. */
  readonly faultsFromMs: number;
  /** The checker client's operation counts, by outcome. */
  readonly operations: Readonly<Record<string, number>>;
  readonly virtualMs: number;
  readonly steps: number;
  readonly events: number;
  readonly hash: string;
}

const bootLimitMs = 180_000;
const convergeLimitMs = 900_000;
/** The checker client's workload on a preset. Its workers are tasks, not nodes. */
const presetWorkload = { workers: 3, watchers: 2, paceMs: 1500 };
/**
 * Not a divisor of the components' periods, so that some check falls between two periodic writes.
 */
const divergenceCheckMs = 77;

/** Stops early at the first violation. */
export function simulate(options: SimulationOptions): SimulationResult {
  return new Simulation(options).run();
}

/**
 * Presets use the page's boot snapshot, so that a link replays the seed. Any other cluster is
 * booted with the correct programs and the same seed, which is the case where a random draw could
 * repeat.
 */
function startOf(
  shape: Scenario['shape'],
  { seed, start }: SimulationOptions,
): BootSnapshot | undefined {
  if (start === undefined) return undefined;
  if (shape === 'default' || shape === 'ha') return bootSnapshots.get(shape, defaultEpochMs);
  if (typeof shape === 'string' && cloudPresets.includes(shape)) return undefined;

  const text = makeBootSnapshot(seed, (options) => createCluster(shape, options));
  return parseShared(text) as BootSnapshot;
}

class Simulation {
  private readonly options: SimulationOptions;
  private readonly scenario: Scenario;
  private readonly checkerSet = new CheckerSet(allCheckers());
  private readonly operations: Record<string, number> = {};
  private readonly store = new StoreView();
  private readonly picture = new Picture();
  private readonly cluster: Cluster;
  private readonly world: World;
  private readonly injected: Record<string, number> = {};
  private readonly actions: { readonly atMs: number; readonly action: Action }[] = [];
  /** Active faults, ordered by the world time at which they end. */
  private readonly active: { readonly endMs: number; readonly actions: readonly Action[] }[] = [];
  /** The exit code of the last script on the laptop. */
  private scriptCode: number | undefined;
  private events = 0;
  private faults: readonly PlannedFault[] = [];
  private faultsFromMs = 0;

  constructor(options: SimulationOptions) {
    this.options = options;

    const drawn =
      options.preset === undefined
        ? drawScenario(options.seed)
        : { shape: options.preset, workload: presetWorkload };
    this.scenario =
      typeof drawn.shape === 'string' || options.etcdArgs === undefined
        ? drawn
        : {
            ...drawn,
            shape: {
              ...drawn.shape,
              etcdArgs: [...(drawn.shape.etcdArgs ?? []), ...options.etcdArgs],
            },
          };
    this.cluster = createCluster(this.scenario.shape, {
      seed: options.seed,
      ...definedFields({ start: startOf(this.scenario.shape, options) }),
      ...(options.programs === undefined ? {} : { extraPrograms: options.programs }),
      // Attach before power-on: the checkers must see the programs that the units start.
      onCreated: (world) => this.checkerSet.attach(world),
      onTrace: (event) => this.see(event),
    });
    this.world = this.cluster.world;
  }

  private see(event: TraceEvent): void {
    this.events++;
    this.options.watch?.(event);
    this.store.see(event);
    this.picture.see(event);
    this.checkerSet.see(event);

    const data = event.data as KernelEvent;
    if (data.type === 'process.exited' && event.machine === 'laptop' && data.name === 'bash')
      this.scriptCode = data.code;
    if (event.data.type !== 'checker.operation') return;

    const { operation, outcome } = event.data as CheckerClientEvent & {
      readonly type: 'checker.operation';
    };
    this.operations[`${operation} ${outcome}`] =
      (this.operations[`${operation} ${outcome}`] ?? 0) + 1;
  }

  run(): SimulationResult {
    if (this.boot() && this.runFaults()) this.settle();

    const { world } = this;
    this.checkerSet.finish(world.nowMs);
    return {
      seed: this.options.seed,
      shape: this.scenario.shape,
      ...definedFields({ start: this.options.start }),
      violations: this.checkerSet.violations,
      faults: this.faults,
      injected: this.injected,
      actions: this.actions,
      faultsFromMs: this.faultsFromMs,
      operations: this.operations,
      virtualMs: world.nowMs,
      steps: world.steps,
      events: this.events,
      hash: world.hash,
    };
  }

  private act(actions: readonly Action[]): void {
    const { world } = this;
    for (const action of actions) {
      applyAction(world, action);
      this.actions.push({ atMs: world.nowMs, action });
      // Run the action's immediate effects before the next action, as a replay does.
      world.run(world.nowMs, () => this.isBroken);
    }
  }

  private fail(checker: string, text: string): false {
    this.checkerSet.violations.push({ checker, atMs: this.world.nowMs, event: 0, text });
    return false;
  }

  private get isBroken(): boolean {
    return this.checkerSet.violations.length > 0;
  }

  /** Returns false if there was a violation. */
  private runUntil(untilMs: number): boolean {
    if (this.isBroken) return false;
    if (untilMs > this.world.nowMs) this.world.run(untilMs, () => this.isBroken);
    return !this.isBroken;
  }

  /** Polls `done` every `stepMs`, and returns whether it became true in time. */
  private waitFor(limitMs: number, stepMs: number, done: () => boolean): boolean {
    const { world } = this;
    const untilMs = world.nowMs + limitMs;
    while (world.nowMs < untilMs && !this.isBroken && !done())
      this.runUntil(Math.min(untilMs, world.nowMs + stepMs));
    return done();
  }

  /** A `hardWay` cluster has only the control plane, run as units. */
  private get hasKubelets(): boolean {
    return this.cluster.topology.hardWay !== true;
  }

  private boot(): boolean {
    const { store, cluster } = this;
    const workers = workersOf(cluster.topology).length;
    const isUp = (): boolean =>
      this.hasKubelets
        ? store.readyNodes() >= workers
        : ['kube-scheduler', 'kube-controller-manager'].every((each) =>
            store.has(`/registry/leases/kube-system/${each}`),
          );
    const up = this.waitFor(bootLimitMs, 500, isUp);
    if (this.isBroken) return false;
    if (!up)
      return this.fail(
        'the cluster comes up',
        `not within ${bootLimitMs / 1000} s: ${store.describe()}`,
      );
    // Retry: the load balancer needs two successful health checks of a backend.
    for (let tries = 0; tries < 30 && !store.has('/registry/deployments/default/web'); tries++) {
      this.act([
        {
          do: 'spawn',
          machine: 'laptop',
          program: 'kubectl',
          args: ['create', 'deployment', 'web', '--image=nginx:1.27', '--replicas=3'],
        },
      ]);
      this.waitFor(2000, 500, () => store.has('/registry/deployments/default/web'));
    }

    this.waitFor(60_000, 500, () => store.deploymentDone('default/web', this.hasKubelets));
    this.addCloudWorkload();
    if (this.scenario.hasPolicy === true) this.runScript(setUpPolicy);
    return !this.isBroken;
  }

  /** Starts a script on the laptop. Returns whether it succeeded within `waitMs`. */
  private runScript(script: string, waitMs = 60_000): boolean {
    this.scriptCode = undefined;
    this.act([{ do: 'spawn', machine: 'laptop', program: 'bash', args: ['-c', script] }]);
    return this.waitFor(waitMs, 500, () => this.scriptCode !== undefined) && this.scriptCode === 0;
  }

  /** Retries, because a node's routes and filters may lag slightly behind its pods' readiness. */
  private checkPolicy(): void {
    const untilMs = this.world.nowMs + 120_000;
    while (!this.runScript(probePolicy)) {
      if (this.world.nowMs > untilMs)
        this.fail('network policies hold after healing', `the probe exits with ${this.scriptCode}`);
      if (!this.runUntil(this.world.nowMs + 5000)) return;
    }

    this.operations['policy-probe ok'] = 1;
  }

  /**
   * On a cloud, requests a load balancer and one more node, so that both are being provisioned
   * during the faults.
   */
  private addCloudWorkload(): void {
    const { topology } = this.cluster;
    if (topology.cloud === undefined) return;

    // Each pod requests 47% of a node's memory, so two never fit alongside the node's reservation
    // and system pods.
    const memory = `${topology.cloud.memoryGiB * 480}Mi`;
    for (const line of [
      'create deployment large --image=nginx:1.27 --replicas=0',
      `set resources deployment large --requests=memory=${memory}`,
      `scale deployment large --replicas=${workersOf(topology).length + 1}`,
      'expose deployment large --port=80 --type=LoadBalancer',
    ]) {
      this.act([{ do: 'spawn', machine: 'laptop', program: 'kubectl', args: line.split(' ') }]);
      this.runUntil(this.world.nowMs + 500);
    }
  }

  private isCloudWorkloadDone(): boolean {
    if (this.cluster.topology.cloud === undefined) return true;

    const account = this.world.view('cloud-api', 'cloud-api', 'account') as CloudState | undefined;
    const targets = account?.loadBalancers.map(({ instances }) => instances.length);
    return (
      this.store.deploymentDone('default/large', true) &&
      targets?.length === 1 &&
      targets[0] === account?.instances.length
    );
  }

  /** Plays the fault schedule, then heals everything. Returns false at the first violation. */
  private runFaults(): boolean {
    const { world, options } = this;
    this.faultsFromMs = Math.ceil(world.nowMs) + 1000;
    this.faults =
      options.faults ??
      planFaults(createRandom(options.seed, 'faults'), this.cluster.topology, options.faultMs);

    const untilMs = this.faultsFromMs + options.faultMs;
    this.startClient(untilMs);
    // Do not wait for this script: it runs during the faults.
    if (this.scenario.hasPolicy === true) this.runScript(changePolicy(options.faultMs / 2), 0);
    for (const planned of this.faults) {
      if (!this.runWithUndos(this.faultsFromMs + planned.atMs)) return false;
      this.inject(planned);
    }

    if (!this.runWithUndos(untilMs)) return false;
    this.act(healActions(world));
    return !this.isBroken;
  }

  private startClient(untilMs: number): void {
    const direct = controlPlaneMachines(this.cluster.topology).map(
      (each) => `https://${each.address}:6443`,
    );
    // '' means the kubeconfig's server, which may be a load balancer.
    const client: CheckerClientOptions = {
      ...this.scenario.workload,
      servers: ['', ...direct],
      untilMs,
      deployment: 'web',
    };
    this.act([
      { do: 'spawn', machine: 'laptop', program: 'checker-client', args: [JSON.stringify(client)] },
    ]);
  }

  private inject({ atMs, fault }: PlannedFault): void {
    const members = etcdMachinesOf(this.cluster.topology).map((each) => each.name);
    const actions = faultActions(this.world, fault, members);
    if (actions.length === 0) return;
    this.injected[kindOf(fault)] = (this.injected[kindOf(fault)] ?? 0) + 1;
    this.act(actions);
    if (!('forMs' in fault)) return;
    this.active.push({ endMs: this.faultsFromMs + atMs + fault.forMs, actions });
    this.active.sort((a, b) => a.endMs - b.endMs);
  }

  /** Like `runUntil`, but also undoes each fault that ends in the meantime. */
  private runWithUndos(untilMs: number): boolean {
    for (const { endMs, actions } of this.active.filter((each) => each.endMs <= untilMs)) {
      if (!this.runUntil(endMs)) return false;
      this.active.shift();
      this.act(undoActions(this.world, actions));
    }

    return this.runUntil(untilMs);
  }

  /**
   * After healing, checks that the client succeeds, the workload reaches its desired state, and all
   * copies agree.
   */
  private settle(): void {
    const { world, store, hasKubelets } = this;
    const workers = workersOf(this.cluster.topology).length;
    const clientPrograms = new Set(['checker-client', 'member-replacer', 'bash']);
    const haveClientsExited = (): boolean =>
      world.machines.every((machine) =>
        machine.processes().every((each) => !clientPrograms.has(each.program)),
      );
    const isDone = (): boolean =>
      haveClientsExited() &&
      store.readyNodes() >= workers &&
      store.deploymentDone('default/web', hasKubelets) &&
      store.podsSettled(hasKubelets) &&
      this.isCloudWorkloadDone();

    if (!this.waitFor(convergeLimitMs, 500, isDone)) {
      if (!this.isBroken)
        this.fail(
          'everything converges after healing',
          `the client ${haveClientsExited() ? 'is done' : 'still works'}; ${store.describe()}`,
        );
      return;
    }

    const members = etcdMachinesOf(this.cluster.topology).length;
    let divergence: string | undefined;
    if (
      !this.waitFor(
        60_000,
        divergenceCheckMs,
        () => (divergence = describeDivergence(world, members)) === undefined,
      ) &&
      !this.isBroken
    )
      this.fail('all replicas and caches converge after healing', divergence ?? '');
    if (!this.isBroken) this.checkPicture();
    if (this.scenario.hasPolicy === true && !this.isBroken) this.checkPolicy();
  }

  private checkPicture(): void {
    const describe = () => this.picture.describeMismatch(this.world);
    // A scheduler whose list of pods failed during the faults may still be waiting to try again.
    // Totals that are wrong stay wrong.
    this.waitFor(60_000, 500, () => describe() === undefined);

    const mismatch = describe();
    if (mismatch !== undefined) this.fail('the picture counts as the scheduler does', mismatch);
  }
}
