// A controller manager that takes over finds its work by listing objects, so the trace doesn't lead
// from that work back to the command that asked for it. The workload does.
import type { ApiObject } from '#api/meta/object.ts';
import type { EventId } from '#kernel/host.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Ref } from '../../view/catalog.ts';
import { parseRef } from '../../view/catalog.ts';
import { valueAt } from '../../view/relations.ts';
import { hasType, type Effect } from '../effects/effect.ts';

/** Their controllers react to every change of their spec, and to the deletion of a pod. */
export const reconciledKinds = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet'];

/** Whether a workload's controller has yet to replace some pods of an old template. */
export function isRollingOut(workload: ApiObject | undefined): boolean {
  const read = (path: string) => valueAt(workload, path.split('.'));
  const count = (path: string) => Number(read(path) ?? 0);
  if (read('spec.paused') === true || read('spec.updateStrategy.type') === 'OnDelete') return false;
  if (workload?.kind === 'DaemonSet')
    return count('status.updatedNumberScheduled') < count('status.desiredNumberScheduled');
  if (workload?.kind !== 'Deployment' && workload?.kind !== 'StatefulSet') return false;

  const kept = count('spec.updateStrategy.rollingUpdate.partition');
  return count('status.updatedReplicas') + kept < count('status.replicas');
}

export class Unhandled {
  /** The commands that no controller has acted on. */
  private readonly requesters = new Map<Ref, EventId>();
  /** The commands whose rollout may be unfinished. */
  private readonly rollouts = new Map<Ref, EventId>();
  /** The root that the trace gives to the work that the latest controller manager found. */
  private takeover: EventId | undefined;

  noteLeader(root: EventId, { data, process }: TraceEvent): void {
    if (data.type === 'lease.acquired' && process === 'kube-controller-manager')
      this.takeover = root;
  }

  /**
   * Call it for every effect. Returns the input whose change a controller is handling late.
   * `isReplaced` means that a later command has overridden the one that the trace leads to.
   */
  track(root: EventId, effect: Effect, isReplaced = false): EventId | undefined {
    const { workload = '', actor, place } = effect;
    if (!hasType(effect, 'write')) return undefined;

    const { action, before, object } = effect.data;
    const { generation } = object.metadata;
    if (actor === 'user') {
      const isWork = action !== 'update' || before?.metadata.generation !== generation;
      if (isWork && reconciledKinds.includes(parseRef(workload).kind)) {
        this.requesters.set(workload, root);
        if (effect.object === workload) this.rollouts.set(workload, root);
      }

      return undefined;
    }

    if (place.process !== 'kube-controller-manager' || actor === 'node-controller')
      return undefined;

    const resumed = root === this.takeover || isReplaced ? this.rollouts.get(workload) : undefined;
    const requester = this.requesters.get(workload) ?? resumed;
    const isObserved =
      effect.object === workload &&
      valueAt(object, ['status', 'observedGeneration']) === generation;
    if (isObserved || action !== 'update') this.requesters.delete(workload);
    if (isObserved && !isRollingOut(object)) this.rollouts.delete(workload);
    return requester;
  }
}
