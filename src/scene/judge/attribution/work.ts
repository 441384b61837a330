// When a write leaves the cluster something to do for an object, and when that is done.
import { isActive, isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { sameJson } from '#lib/equality.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { refOf, type Ref } from '../../model/catalog.ts';
import type { Write } from '../effects/effect.ts';
import { valueAt } from '#lib/value-at.ts';

/** Their controllers react to every change of their spec, and to the loss of a dependent. */
export const reconciledKinds = [
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'ReplicationController',
];

const read = (object: ApiObject | undefined, path: string) => valueAt(object, path.split('.'));

/** Whether a workload's controller has yet to replace some pods of an old template. */
export function isRollingOut(workload: ApiObject | undefined): boolean {
  const count = (path: string) => Number(read(workload, path) ?? 0);
  if (read(workload, 'spec.paused') === true) return false;
  if (read(workload, 'spec.updateStrategy.type') === 'OnDelete') return false;
  if (workload?.kind === 'DaemonSet')
    return count('status.updatedNumberScheduled') < count('status.desiredNumberScheduled');
  if (workload?.kind !== 'Deployment' && workload?.kind !== 'StatefulSet') return false;

  const kept = count('spec.updateStrategy.rollingUpdate.partition');
  return count('status.updatedReplicas') + kept < count('status.replicas');
}

/** Whether the write changes at most the object's metadata and status. */
export function keepsDesiredState({ action, before, object }: Write): boolean {
  const ignored = { metadata: null, status: null };
  return action === 'update' && sameJson({ ...before, ...ignored }, { ...object, ...ignored });
}

/** Whether the write creates or deletes its object, or changes a workload's spec. */
export function asksForWork({ action, before, object }: Write): boolean {
  if (action !== 'update') return action !== 'finalize';
  return (
    reconciledKinds.includes(object.kind) && !sameJson(read(before, 'spec'), read(object, 'spec'))
  );
}

/** Whether the object has become what it was asked to be. A deleted workload leaves its dependents. */
export function isDone({ object, isGone }: Write): boolean {
  const { kind, metadata } = object;
  if (kind === 'PersistentVolumeClaim') return isGone || read(object, 'status.phase') === 'Bound';
  if (kind === 'Pod')
    return (
      isGone || (!isTerminating(object) && (isReady(object as Pod) || isTerminal(object as Pod)))
    );
  if (!reconciledKinds.includes(kind)) return true;

  return (
    !isGone &&
    read(object, 'status.observedGeneration') === metadata.generation &&
    (read(object, 'status.replicas') ?? 0) === (read(object, 'spec.replicas') ?? 0) &&
    !isRollingOut(object)
  );
}

/** The workload whose controller manages the written object. */
export function parentOf({ object: { metadata } }: Write): Ref | undefined {
  const owner = metadata.ownerReferences?.find(({ kind }) => reconciledKinds.includes(kind));
  return owner && refOf(owner.kind, metadata.namespace ?? '', owner.name);
}

/** Whether the write takes a pod from its parent, or changes a ReplicaSet. */
export function disturbsParent(write: Write): boolean {
  const { before, object, isGone } = write;
  if (object.kind !== 'Pod') return asksForWork(write);

  return before !== undefined && isActive(before as Pod) && (isGone || !isActive(object as Pod));
}
