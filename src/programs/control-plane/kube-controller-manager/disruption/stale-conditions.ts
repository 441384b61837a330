// Withdraws a pod's DisruptionTarget condition if the deletion that it announced never came.
import { isActive } from '#api/core/pod-state.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { parseTime } from '#lib/time.ts';
import type { ApiClient } from '#client/contract.ts';
import { keyOf } from '#client/informer.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { ControllerContext } from '../shared/context.ts';

const type = 'DisruptionTarget';
const timeoutMs = 2 * 60_000;

export function startStaleConditionCleaner(context: ControllerContext, client: ApiClient): void {
  const pods = context.informer(refs.pods);
  const queue = context.queue('stale_pod_disruption');

  /** Infinity if there is nothing to withdraw. The kubelet ends pods without deleting them. */
  function staleInMs(pod: Pod): number {
    const condition = findCondition(pod.status?.conditions, type);
    if (
      condition?.status !== 'True' ||
      condition.reason === 'TerminationByKubelet' ||
      !isActive(pod)
    )
      return Infinity;
    return Math.max(
      0,
      (parseTime(condition.lastTransitionTime) ?? 0) + timeoutMs - context.wallMs(),
    );
  }

  function schedule(pod: Pod): void {
    const waitMs = staleInMs(pod);
    if (waitMs < Infinity) queue.addAfter(keyOf(pod), Math.ceil(waitMs));
  }

  pods.onChange(({ object }) => schedule(object));
  context.start({
    name: 'stale-pod-disruption',
    queue,
    workers: 1,
    watches: [pods],
    *reconcile(key) {
      const pod = pods.get(key);
      if (pod === undefined) return;
      if (staleInMs(pod) > 0) return schedule(pod);

      const { name, namespace = '', resourceVersion } = pod.metadata;
      const withdrawn = {
        type,
        status: 'False',
        reason: null,
        message: null,
        lastTransitionTime: context.now(),
      };
      const patch = { metadata: { resourceVersion }, status: { conditions: [withdrawn] } };
      yield* client.patch(refs.pods, namespace, name, strategicPatch, patch, {
        subresource: 'status',
      });
    },
  });
}
