// Evicts pods from nodes with a NoExecute taint, each when its toleration expires.
import { isTerminating } from '#api/core/pod-state.ts';
import type { Node, Pod, Taint } from '#api/generated/core-v1.ts';
import { setCondition, type Condition } from '#api/meta/conditions.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { isNotFound, isRequestError } from '#client/api-error.ts';
import { keyOf } from '#client/informer.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Task, TaskHandle } from '#kernel/task.ts';
import { endWait, startWait } from '#wire/waits.ts';
import type { ControllerContext } from '../shared/context.ts';
import { splitKey } from '../shared/objects.ts';
import { computeStayMs } from '#api/core/tolerations.ts';

const attempts = 5;

export function startTaintEvictionController(context: ControllerContext): void {
  const { host } = context;
  const client = context.client('node-controller');
  const recorder = context.recorder('taint-eviction-controller', client);
  const nodes = context.informer(refs.nodes);
  const pods = context.informer(refs.pods);
  const queue = context.queue('noexec_taint_node');
  const scheduled = new Map<string, TaskHandle<void>>();

  nodes.onChange(({ type, object, old }) => {
    if (type !== 'delete' && old !== undefined && old.spec === object.spec) return;
    if (
      noExecuteTaints(object).length > 0 ||
      (old !== undefined && noExecuteTaints(old).length > 0)
    )
      queue.add(object.metadata.name);
  });
  pods.onChange(({ type, object, old }) => {
    const key = keyOf(object);
    if (type === 'delete') return void cancel(key);

    const node = object.spec.nodeName ?? '';
    if (
      node === '' ||
      (old !== undefined &&
        old.spec.nodeName === node &&
        old.spec.tolerations === object.spec.tolerations)
    )
      return;

    const found = nodes.get(node);
    if (found !== undefined && noExecuteTaints(found).length > 0)
      planEviction(object, noExecuteTaints(found));
  });

  function* reconcile(name: string): Task<void> {
    const node = nodes.get(name);
    const taints = node === undefined ? [] : noExecuteTaints(node);
    for (const pod of pods.byIndex('node', name)) {
      if (taints.length === 0) cancelWithEvent(keyOf(pod));
      else planEviction(pod, taints);
    }
  }

  /** Schedules the pod's eviction, or cancels it. */
  function planEviction(pod: Pod, taints: readonly Taint[]): void {
    const key = keyOf(pod);
    const stayMs = computeStayMs(taints, pod.spec.tolerations ?? []);
    if (stayMs === Infinity) return cancelWithEvent(key);

    // A countdown that has begun is kept, whatever the toleration of a later taint says.
    if (stayMs > 0 && scheduled.has(key)) return;
    cancel(key);

    const sinceMs = context.nowMs();
    scheduled.set(key, host.tasks.spawn(`evict ${key}`, evictLater(key, stayMs)));

    // A new leader also plans to evict the pods that are already being deleted, which changes nothing.
    if (!isTerminating(pod))
      startWait(host, { reason: 'toleration', subject: key, sinceMs, untilMs: sinceMs + stayMs });
  }

  /** Returns whether an eviction was still pending. */
  function cancel(key: string): boolean {
    const task = scheduled.get(key);
    scheduled.delete(key);
    if (task === undefined || task.done) return false;
    task.cancel();
    endWait(host, { reason: 'toleration', subject: key }, 'canceled');
    return true;
  }

  function cancelWithEvent(key: string): void {
    if (cancel(key))
      recorder.event(
        podRef(key),
        'Normal',
        'TaintManagerEviction',
        `Cancelling deletion of Pod ${key}`,
      );
  }

  function* evictLater(key: string, afterMs: number): Task<void> {
    if (afterMs > 0) yield* host.clock.sleep(afterMs);
    endWait(host, { reason: 'toleration', subject: key }, 'expired');
    recorder.event(
      podRef(key),
      'Normal',
      'TaintManagerEviction',
      `Marking for deletion Pod ${key}`,
    );

    for (let attempt = 0; attempt < attempts; attempt++) {
      try {
        yield* evict(key);
        return;
      } catch (error) {
        if (isNotFound(error)) return;
        if (!isRequestError(error)) throw error;
        yield* host.clock.sleep(10);
      }
    }
  }

  function* evict(key: string): Task<void> {
    const { namespace, name } = splitKey(key);
    const pod = yield* client.get<Pod>(refs.pods, namespace, name);
    const condition: Condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'DeletionByTaintManager',
      message: 'Taint manager: deleting due to NoExecute taint',
      ...(pod.metadata.generation === undefined
        ? {}
        : { observedGeneration: pod.metadata.generation }),
    };
    const before = pod.status?.conditions ?? [];
    const after = setCondition(before, condition, context.now());
    const added = after.find(({ type }) => type === 'DisruptionTarget');
    const patch = { metadata: { uid: pod.metadata.uid }, status: { conditions: [added] } };
    if (after !== before)
      yield* client.patch(refs.pods, namespace, name, strategicPatch, patch, {
        subresource: 'status',
      });
    yield* client.delete(refs.pods, namespace, name);
  }

  context.start({ name: 'taint-eviction', queue, workers: 8, watches: [nodes, pods], reconcile });
}

function noExecuteTaints(node: Node): readonly Taint[] {
  return (node.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
}

function podRef(key: string): ApiObject {
  return { apiVersion: 'v1', kind: 'Pod', metadata: splitKey(key) };
}
