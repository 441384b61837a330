// Registers the node, renews its lease every 10 s, and keeps its status up to date.
import type { Lease } from '#api/generated/coordination-v1.ts';
import type { Node, NodeStatus } from '#api/generated/core-v1.ts';
import { klog } from '#client/klog.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { formatMicroTime } from '#lib/time.ts';
import {
  ignoring,
  isAlreadyExists,
  isConflict,
  isNotFound,
  isRequestError,
} from '#client/api-error.ts';
import type { KubeletEvent } from '../events.ts';
import type { KubeletContext } from '../context.ts';
import { computeNodeStatus, hasNodeChanged, initialNode, type NodeFacts } from './node-status.ts';
import { diffStatus } from '../status/status-patch.ts';
import { sameJson } from '#lib/equality.ts';
import type { Images } from '../containers/images.ts';
import type { EvictionManager } from './eviction.ts';
import type { PodWorker } from '../pods/pod-worker.ts';

interface Dependencies extends KubeletContext {
  readonly images: Images;
  readonly eviction: EvictionManager;
  readonly workers: ReadonlyMap<string, PodWorker>;
  readonly machineId: string;
  readonly bootId: string;
  readonly isShuttingDown: boolean;
  wakeAll(): void;
  resumeSync(): void;
}

export class NodeHeartbeat {
  readonly #kubelet: Dependencies;
  readonly #host: PrivilegedHost;
  #lastReportMs = -Infinity;
  #reportAfterMs = 0;
  #wasReady: boolean | undefined;
  #isSchedulable = true;
  #lease: Lease | undefined;
  #isRegistered = false;
  #isLost = false;
  #loggedMs = -Infinity;
  /** The last inputs that didn't change the status. */
  #settledInputs: object | undefined;
  #reportedNetworkMessage = '';

  constructor(kubelet: Dependencies) {
    this.#kubelet = kubelet;
    this.#host = kubelet.host;
  }

  start(): void {
    const { tasks } = this.#host;
    tasks.spawn('runtime status', this.#watchRuntime());
    if (this.#kubelet.client === undefined) return;
    tasks.spawn('node status', this.#keepStatus());
    tasks.spawn('node lease', this.#keepLease());
  }

  /** updateRuntimeUp: every 5 s; more often until the network is ready for the first time. */
  *#watchRuntime(): Task<void> {
    const { runtime } = this.#kubelet;
    for (;;) {
      const wasReady = runtime.isReady && runtime.isNetworkReady;
      yield* runtime.checkStatus();
      this.#kubelet.resumeSync();

      const isReady = runtime.isReady && runtime.isNetworkReady;
      if (isReady !== wasReady) this.#kubelet.wakeAll();
      yield* this.#host.clock.sleep(isReady ? 5000 : 500);
    }
  }

  facts(): NodeFacts {
    const { config, runtime, images } = this.#kubelet;
    return {
      config,
      cores: this.#host.os.cores,
      memoryBytes: this.#host.os.memoryBytes,
      hostname: this.#host.hostname,
      runtime: {
        name: runtime.runtimeName,
        version: runtime.runtimeVersion,
        isReady: runtime.isReady && !runtime.isSilent,
        isNetworkReady: runtime.isNetworkReady,
        networkMessage: runtime.networkMessage,
      },
      images: images.known,
      pressures: this.#kubelet.eviction.pressures,
      isShuttingDown: this.#kubelet.isShuttingDown,
      volumesInUse: [
        ...new Set([...this.#kubelet.workers.values()].flatMap(({ volumes }) => volumes.inUse)),
      ].sort(),
      nowMs: this.#host.clock.wallMs(),
      machineId: this.#kubelet.machineId,
      bootId: this.#kubelet.bootId,
    };
  }

  *#keepStatus(): Task<void> {
    const { config } = this.#kubelet;
    let quickUntilMs = this.#host.clock.nowMs() + 120_000;
    for (;;) {
      try {
        if (!this.#isRegistered) yield* this.#register();
        yield* this.#syncStatus();
        this.#isLost = false;
      } catch (error) {
        if (!isRequestError(error)) throw error;
        if (!this.#isLost)
          this.#host.trace.emit<KubeletEvent>({ type: 'kubelet.api-lost', message: error.message });
        this.#logFailure(
          'kubelet_node_status.go:474',
          'Error updating node status, will retry',
          error,
        );
        this.#isLost = true;
        if (!this.#isRegistered) {
          yield* this.#host.clock.sleep(1000);
          continue;
        }
      }

      // Like fastStatusUpdateOnce: after startup, report the first Ready without waiting for the
      // next period.
      if (this.#wasReady !== true && this.#host.clock.nowMs() < quickUntilMs) {
        yield* this.#host.clock.sleep(500);
        continue;
      }

      quickUntilMs = 0;
      yield* this.#host.clock.sleep(config.nodeStatusUpdateMs);
    }
  }

  /** Upstream logs every attempt. One line in 10 s leaves room in the journal for other lines. */
  #logFailure(source: string, message: string, error: Error): void {
    const nowMs = this.#host.clock.nowMs();
    if (nowMs - this.#loggedMs < 10_000) return;

    this.#loggedMs = nowMs;
    klog(this.#host, 'E', source, message, { err: error.message }, this.#host.pid);
  }

  *reportNow(): Task<void> {
    yield* ignoring(isRequestError, this.#syncStatus());
  }

  *#register(): Task<void> {
    const { client, config } = this.#kubelet;
    if (client === undefined) return;
    yield* this.#kubelet.images.refresh();

    const node = initialNode(this.facts());
    try {
      if (config.registerNode) yield* client.create(refs.nodes, '', node);
    } catch (error) {
      if (!isAlreadyExists(error)) throw error;
      yield* this.#reconcileLabels(node);
    }

    this.#isRegistered = true;
    this.#host.trace.emit<KubeletEvent>({ type: 'kubelet.registered', node: config.nodeName });
    this.#kubelet.recordNode('Normal', 'Starting', 'Starting kubelet.');
    this.#kubelet.recordNode(
      'Normal',
      'NodeHasSufficientMemory',
      `Node ${config.nodeName} status is now: NodeHasSufficientMemory`,
    );
    this.#kubelet.recordNode(
      'Normal',
      'NodeHasNoDiskPressure',
      `Node ${config.nodeName} status is now: NodeHasNoDiskPressure`,
    );
    this.#kubelet.recordNode(
      'Normal',
      'NodeHasSufficientPID',
      `Node ${config.nodeName} status is now: NodeHasSufficientPID`,
    );
    this.#kubelet.recordNode(
      'Normal',
      'NodeAllocatableEnforced',
      'Updated Node Allocatable limit across pods',
    );
  }

  /** Corrects the default labels of an existing node and keeps all others. */
  *#reconcileLabels(wanted: Node): Task<void> {
    const { client, config } = this.#kubelet;
    if (client === undefined) return;

    const existing = yield* client.get<Node>(refs.nodes, '', config.nodeName);
    const labels = wanted.metadata.labels ?? {};
    const isRight = Object.entries(labels).every(
      ([key, value]) => existing.metadata.labels?.[key] === value,
    );
    const before = (existing.status?.nodeInfo as { bootID?: string } | undefined)?.bootID;
    if (before !== undefined && before !== '' && before !== this.#kubelet.bootId)
      this.#kubelet.recordNode(
        'Warning',
        'Rebooted',
        `Node ${config.nodeName} has been rebooted, boot id: ${this.#kubelet.bootId}`,
      );
    if (!isRight)
      yield* client.patch(refs.nodes, '', config.nodeName, strategicPatch, {
        metadata: { labels },
      });
  }

  *#syncStatus(): Task<void> {
    const { client, config } = this.#kubelet;
    if (client === undefined) return;

    const node = this.#kubelet.node() ?? (yield* client.get<Node>(refs.nodes, '', config.nodeName));
    this.#noteSchedulable(node.spec?.unschedulable !== true);

    const nowMs = this.#host.clock.nowMs();
    const isDue = nowMs - this.#lastReportMs >= this.#reportAfterMs;
    const facts = this.facts();
    const inputs = { facts: { ...facts, nowMs: 0 }, status: node.status };
    if (!isDue && sameJson(inputs, this.#settledInputs)) return;

    const next = computeNodeStatus(facts, node.status);
    if (!isDue && !hasNodeChanged(node.status, next, sameJson)) {
      this.#settledInputs = inputs;
      return;
    }

    const patch = diffStatus(node.status, next);
    if (patch === undefined) return;
    // Never delete status fields: those that the kubelet does not set belong to other components.
    for (const key of Object.keys(patch)) if (patch[key] === null) delete patch[key];
    // The API server merges maps, so removing a resource requires an explicit null.
    for (const name of Object.keys(node.status?.allocatable ?? {}))
      if (next.allocatable?.[name] === undefined)
        patch['allocatable'] = { ...(patch['allocatable'] as object), [name]: null };
    yield* client.patch(
      refs.nodes,
      '',
      config.nodeName,
      strategicPatch,
      { status: patch },
      { subresource: 'status', query: { timeout: '10s' }, timeoutMs: 10_000 },
    );
    this.#lastReportMs = nowMs;
    this.#reportAfterMs =
      config.nodeStatusReportMs *
      (0.5 + this.#host.randomFor(`status report of ${this.#host.machine}`).next());
    this.#noteReady(next);
  }

  #noteSchedulable(isSchedulable: boolean): void {
    if (isSchedulable === this.#isSchedulable) return;
    this.#isSchedulable = isSchedulable;

    const reason = isSchedulable ? 'NodeSchedulable' : 'NodeNotSchedulable';
    this.#kubelet.recordNode(
      'Normal',
      reason,
      `Node ${this.#kubelet.config.nodeName} status is now: ${reason}`,
    );
  }

  #noteReady(status: NodeStatus): void {
    const ready = status.conditions?.find((condition) => condition.type === 'Ready');
    if (ready === undefined) return;

    const isReady = ready.status === 'True';
    if (isReady === this.#wasReady && ready.message === this.#reportedNetworkMessage) return;

    const { nodeName } = this.#kubelet.config;
    if (isReady !== this.#wasReady && (isReady || this.#wasReady !== undefined)) {
      const reason = isReady ? 'NodeReady' : 'NodeNotReady';
      this.#kubelet.recordNode('Normal', reason, `Node ${nodeName} status is now: ${reason}`);
    }

    this.#wasReady = isReady;
    this.#reportedNetworkMessage = ready.message ?? '';
    this.#host.trace.emit<KubeletEvent>({
      type: 'kubelet.node-status',
      node: nodeName,
      ready: isReady,
      reason: ready.reason ?? '',
      message: ready.message ?? '',
    });
  }

  // ---------------------------------------------------------------- lease

  *#keepLease(): Task<void> {
    const { config } = this.#kubelet;
    const intervalMs = config.leaseDurationSeconds * 250;
    while (!this.#isRegistered) yield* this.#host.clock.sleep(500);
    for (;;) {
      for (let attempt = 0; attempt < 5; attempt++) {
        try {
          yield* this.#renew();
          break;
        } catch (error) {
          if (!isRequestError(error)) throw error;
          if (isConflict(error) || isNotFound(error)) this.#lease = undefined;
          else {
            this.#logFailure('controller.go:195', 'Failed to update lease', error);
            yield* this.#host.clock.sleep(1000);
          }
        }
      }

      yield* this.#host.clock.sleep(
        intervalMs * (1 + 0.04 * this.#host.randomFor(`lease of ${this.#host.machine}`).next()),
      );
    }
  }

  *#renew(): Task<void> {
    const { client, config } = this.#kubelet;
    if (client === undefined) return;

    const options = { timeoutMs: 10_000 };
    const node = this.#kubelet.node();
    // Without an owner, a lease would outlive its node; the node's uid may not be known at first.
    const owner =
      node?.metadata.uid === undefined
        ? {}
        : {
            ownerReferences: [
              { apiVersion: 'v1', kind: 'Node', name: config.nodeName, uid: node.metadata.uid },
            ],
          };
    const spec = {
      holderIdentity: config.nodeName,
      leaseDurationSeconds: config.leaseDurationSeconds,
      renewTime: formatMicroTime(this.#host.clock.wallMs()),
    };

    if (this.#lease === undefined) {
      try {
        this.#lease = yield* client.get<Lease>(
          refs.leases,
          'kube-node-lease',
          config.nodeName,
          options,
        );
      } catch (error) {
        if (!isNotFound(error)) throw error;
        this.#lease = yield* client.create<Lease>(
          refs.leases,
          'kube-node-lease',
          {
            apiVersion: 'coordination.k8s.io/v1',
            kind: 'Lease',
            metadata: { name: config.nodeName, namespace: 'kube-node-lease', ...owner },
            spec,
          },
          options,
        );

        return;
      }
    }

    this.#lease = yield* client.update<Lease>(
      refs.leases,
      'kube-node-lease',
      {
        ...this.#lease,
        metadata: { ...owner, ...this.#lease.metadata },
        spec: { ...this.#lease.spec, ...spec },
      },
      options,
    );
  }
}
