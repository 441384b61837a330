// A new pod or claim may wait for something that a later input brings, such as an add-on or a node.
// Its start then belongs to both stories.
import { isReady, isTerminal } from '#api/core/pod-state.ts';
import type { EventId } from '#kernel/host.ts';
import type { Ref } from '../../apps/catalog.ts';
import { hasType, versionsOf, type Effect } from './effect.ts';

export class Unstarted {
  private readonly creators = new Map<Ref, EventId>();

  /** The input that created an object which has yet to start, or 0. */
  find(object: Ref): EventId {
    return this.creators.get(object) ?? 0;
  }

  /** Takes every effect. Returns the input that created its object, if that has yet to start. */
  creatorOf(root: EventId, effect: Effect): EventId | undefined {
    const { object = '', pod, actor } = effect;
    const creator = actor === 'user' ? undefined : this.creators.get(object);
    if (!hasType(effect, 'write')) return creator;
    const { action } = effect.data;
    const claim = versionsOf(effect, 'PersistentVolumeClaim').after;
    if (action === 'create' && (pod ?? claim) !== undefined) this.creators.set(object, root);
    const hasStarted = pod ? isReady(pod) || isTerminal(pod) : claim?.status?.phase === 'Bound';
    if (hasStarted || action === 'delete') this.creators.delete(object);
    return action === 'update' ? creator : undefined;
  }
}
