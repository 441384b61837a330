// A new pod or claim may be waiting for something that a later input provides, such as an add-on or
// a node. Its startup then belongs to both stories. So does the shutdown of a deleted pod.
import { isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import type { EventId } from '#kernel/host.ts';
import type { Ref } from '../../view/catalog.ts';
import { hasType, versionsOf, type Effect } from '../effects/effect.ts';

export class Unstarted {
  private readonly creators = new Map<Ref, EventId>();

  /** The input that created an object that hasn't started yet, or deleted a pod that hasn't stopped. */
  creatorOf(object: Ref): EventId | undefined {
    return this.creators.get(object);
  }

  /**
   * Call it for every effect. Returns the input that created its object, if the object hadn't
   * started yet.
   */
  track(root: EventId, effect: Effect): EventId | undefined {
    const { object = '', pod, actor } = effect;
    const creator = actor === 'user' ? undefined : this.creators.get(object);
    if (!hasType(effect, 'write')) return creator;

    const { action } = effect.data;
    const claim = versionsOf(effect, 'PersistentVolumeClaim').after;
    if (action === 'create' && (pod ?? claim) !== undefined) this.creators.set(object, root);

    const hasStarted = pod ? isReady(pod) || isTerminal(pod) : claim?.status?.phase === 'Bound';
    const isStopping = pod !== undefined && isTerminating(pod) && !effect.data.isGone;
    if (isStopping && action === 'delete') this.creators.set(object, root);
    if (!isStopping && (hasStarted || action === 'delete' || action === 'finalize'))
      this.creators.delete(object);
    return action === 'update' || action === 'finalize' ? creator : undefined;
  }
}
