// Monitors nodes. When a node stops reporting, it and its pods become not ready, and taints block
// new pods and evict the existing ones.
import type { Node } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { isNotFound, isRequestError } from '#client/api-error.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { endWait, startWait } from '#wire/waits.ts';
import type { ControllerContext } from '../shared/context.ts';
import { changeTaints, withTaints } from '../shared/taints.ts';
import {
  computeSilentConditions,
  decideNoScheduleTaints,
  observeHealth,
  type NodeHealth,
} from './decide.ts';
import { NodeEviction } from './eviction.ts';
import { PodsNotReady } from './pods-not-ready.ts';
import type { ControllerManagerEvent } from '../events.ts';

/** A kubelet renews its Lease every 10 seconds, and the controller looks every 5. */
const lateHeartbeatMs = 14_000;

export function startNodeLifecycleController(context: ControllerContext): void {
  const { flags } = context;
  const periodMs = flags.durationMs('node-monitor-period', 5000);
  const graceMs = flags.durationMs('node-monitor-grace-period', 50_000);
  const startupGraceMs = flags.durationMs('node-startup-grace-period', 60_000);
  const limits = {
    threshold: flags.number('unhealthy-zone-threshold', 0.55),
    rates: {
      normal: flags.number('node-eviction-rate', 0.1),
      secondary: flags.number('secondary-node-eviction-rate', 0.01),
      largeZone: flags.number('large-cluster-size-threshold', 50),
    },
  };
  context.host.trace.emit<ControllerManagerEvent>({
    type: 'controller.node-monitor',
    graceMs,
    periodMs,
  });

  const client = context.client('node-controller');
  const recorder = context.recorder('node-controller', client);
  const nodes = context.informer(refs.nodes);
  const pods = context.informer(refs.pods);
  const leases = context.informer(refs.leases);
  const queue = context.queue('node_lifecycle_controller');
  const known = new Set<string>();
  const health = new Map<string, NodeHealth>();
  /** The status of each node's Ready condition at the previous check. */
  const seenReady = new Map<string, string>();
  const eviction = new NodeEviction(context, client, nodes, limits);

  nodes.onChange(({ type, object, old }) => {
    const { name } = object.metadata;
    if (type === 'delete') return;
    if (
      old !== undefined &&
      old.status?.conditions === object.status?.conditions &&
      old.spec === object.spec
    )
      return;
    queue.add(name);
  });

  const podsNotReady = new PodsNotReady(context, client, recorder, nodes, pods);

  /** Adds and removes the NoSchedule taints that mirror the node's conditions. */
  function* reconcileTaints(name: string): Task<void> {
    const node = nodes.get(name);
    if (node === undefined) return;

    const { add, remove } = decideNoScheduleTaints(node, context.now());
    if (add.length === 0 && remove.length === 0) return;
    try {
      if (add.length > 0) yield* changeTaints(client, name, withTaints(add, []));
      if (remove.length > 0) yield* changeTaints(client, name, withTaints([], remove));
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }

  let checkedMs = context.nowMs();

  function* monitor(): Task<void> {
    // Upstream checks the nodes in parallel, so a write for one doesn't make another look older.
    const checkMs = context.nowMs();
    const all = nodes.list();
    const names = new Set(all.map(({ metadata }) => metadata.name));
    for (const name of known) {
      if (names.has(name)) continue;
      known.delete(name);
      health.delete(name);
      eviction.forget(name);
      recorder.event(
        nodeRef(name, undefined),
        'Normal',
        'RemovingNode',
        `Node ${name} event: Removing Node ${name} from Controller`,
      );
    }

    for (const node of all) {
      const { name } = node.metadata;
      if (!known.has(name)) {
        known.add(name);
        recorder.event(
          nodeRef(name, node),
          'Normal',
          'RegisteredNode',
          `Node ${name} event: Registered Node ${name} in Controller`,
        );
        eviction.enter(node);
      }

      yield* monitorOne(node, checkMs);
    }

    // When a full disruption is over, every node gets a new grace period.
    if (yield* eviction.updateZones(all))
      for (const [name, data] of health) health.set(name, { ...data, probeMs: context.nowMs() });

    checkedMs = context.nowMs();
    for (const node of all)
      reportWait(node, checkedMs, health.get(node.metadata.name)?.probeMs ?? checkedMs);
  }

  // The next check will count a heartbeat that arrives now, so the deadline has already moved.
  leases.onChange(({ type, object }) => {
    const node = type === 'update' ? nodes.get(object.metadata.name) : undefined;
    const nextCheckMs = Math.max(context.nowMs(), checkedMs + periodMs);
    if (node !== undefined && object.metadata.namespace === 'kube-node-lease')
      reportWait(node, nextCheckMs, nextCheckMs);
  });

  function graceOf({ status }: Node): number {
    return findCondition(status?.conditions, 'Ready') === undefined ? startupGraceMs : graceMs;
  }

  /** Reports the check at which the node will be marked NotReady, if it stays silent from `heardMs` on. */
  function reportWait(node: Node, checkMs: number, heardMs: number): void {
    const { name: subject } = node.metadata;
    const sinceMs = Math.min(heardMs, context.nowMs());
    const silentMs = checkMs - heardMs;
    const isLost = findCondition(node.status?.conditions, 'Ready')?.status === 'Unknown';
    if (isLost || silentMs > graceOf(node)) return;

    // A check can fall exactly on the end of the grace period, so round its time as the clock does.
    const checksLeft = Math.round((graceOf(node) - silentMs) / periodMs);
    const nearestMs = Math.round((checkMs + checksLeft * periodMs) * 1000) / 1000;
    const untilMs = nearestMs - heardMs > graceOf(node) ? nearestMs : nearestMs + periodMs;

    const isRoutine = silentMs < lateHeartbeatMs;
    startWait(context.host, { reason: 'node-heartbeat', subject, sinceMs, untilMs, isRoutine });
  }

  function* monitorOne(node: Node, checkMs: number): Task<void> {
    const { name } = node.metadata;
    const observed = observeHealth(
      health.get(name),
      node,
      leases.get(`kube-node-lease/${name}`)?.spec?.renewTime,
      context.nowMs(),
    );
    health.set(name, observed);

    const ready = findCondition(node.status?.conditions, 'Ready');
    const silentMs = checkMs - observed.probeMs;
    let current = node;
    if (silentMs > graceOf(node)) {
      endWait(context.host, { reason: 'node-heartbeat', subject: name }, 'expired');

      const conditions = computeSilentConditions(node, context.now());
      if (conditions !== undefined) {
        context.emit({ type: 'controller.node-silent', node: name });
        try {
          current = yield* client.updateStatus<Node>(refs.nodes, '', {
            ...node,
            apiVersion: 'v1',
            kind: 'Node',
            status: { ...node.status, conditions },
          });
          health.set(name, {
            ...observed,
            conditions: current.status?.conditions ?? conditions,
          });
        } catch (error) {
          if (!isRequestError(error)) throw error;
          return;
        }
      }
    }

    const now = findCondition(current.status?.conditions, 'Ready');
    if (now === undefined) return;
    yield* eviction.consider(current, now.status);
    if (now.status !== 'True' && (seenReady.get(name) ?? ready?.status) === 'True') {
      recorder.event(
        nodeRef(name, node),
        'Normal',
        'NodeNotReady',
        `Node ${name} status is now: NodeNotReady`,
      );
      yield* podsNotReady.markAll(name);
    }

    seenReady.set(name, now.status);
  }

  const watches = [nodes, pods, leases];
  context.start({ name: 'node-lifecycle', queue, workers: 8, watches, reconcile: reconcileTaints });
  context.start({
    name: 'node-lifecycle-pods',
    queue: podsNotReady.queue,
    workers: 4,
    watches,
    reconcile: (key) => podsNotReady.reconcile(key),
  });
  context.start({ name: 'node-lifecycle monitor', periodMs, watches, reconcile: monitor });
  context.host.tasks.spawn('node-lifecycle tainting', eviction.run());
}

/** The subject of an Event about a node. If the Node is gone, its name serves as its uid. */
function nodeRef(name: string, node: Node | undefined): ApiObject {
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, uid: node?.metadata.uid ?? name } };
}
