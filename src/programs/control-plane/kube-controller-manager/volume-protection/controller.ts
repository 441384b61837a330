// Removes the StorageObjectInUseProtection finalizers from deleted claims, volumes and attributes
// classes once they are unused.
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeClaimStatus,
} from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { isConflict, isNotFound } from '#client/api-error.ts';
import type { ApiClient, ResourceRef } from '#client/contract.ts';
import { RetryError } from '#client/controller.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { claimsOf } from '../shared/pods.ts';

/** A claim is in use as long as a pod that mounts it is on a node. */
export function startClaimProtection(context: ControllerContext): void {
  const name = 'persistentvolumeclaim-protection';
  const client = context.client('pvc-protection-controller');
  const claims = context.informer(refs.claims);
  const pods = context.informer(refs.pods);
  const queue = context.queue('pvcprotection');
  claims.onChange(({ object }) => {
    if (object.metadata.deletionTimestamp !== undefined) queue.add(keyOf(object));
  });
  pods.onChange(({ type, object }) => {
    if (type === 'delete')
      for (const claim of claimsOf(object))
        queue.add(`${object.metadata.namespace ?? ''}/${claim}`);
  });

  function* reconcile(key: string): Task<void> {
    const claim = claims.get(key);
    if (
      claim?.metadata.deletionTimestamp === undefined ||
      pods
        .list(claim.metadata.namespace)
        .some(
          (pod) => (pod.spec.nodeName ?? '') !== '' && claimsOf(pod).includes(claim.metadata.name),
        )
    )
      return;
    yield* release(
      client,
      refs.claims,
      { ...claim, apiVersion: 'v1', kind: 'PersistentVolumeClaim' },
      'kubernetes.io/pvc-protection',
    );
  }

  context.start({ name, queue, workers: 1, watches: [claims, pods], reconcile });
}

/** A volume is in use as long as it is bound. */
export function startVolumeProtection(context: ControllerContext): void {
  const name = 'persistentvolume-protection';
  const client = context.client('pv-protection-controller');
  const volumes = context.informer(refs.volumes);
  const queue = context.queue('pvprotection');
  volumes.onChange(({ object }) => {
    if (object.metadata.deletionTimestamp !== undefined) queue.add(object.metadata.name);
  });

  function* reconcile(key: string): Task<void> {
    const volume = volumes.get(key);
    if (volume?.metadata.deletionTimestamp === undefined || volume.status?.phase === 'Bound')
      return;
    yield* release(
      client,
      refs.volumes,
      { ...volume, apiVersion: 'v1', kind: 'PersistentVolume' },
      'kubernetes.io/pv-protection',
    );
  }

  context.start({ name, queue, workers: 1, watches: [volumes], reconcile });
}

/**
 * Few clusters have a VolumeAttributesClass, so the controller starts when the first one appears.
 * The garbage collector watches them anyway.
 */
export function startAttributesClassProtection(context: ControllerContext): void {
  let enqueue: ((name: string) => void) | undefined;
  context.informer(refs.volumeAttributesClasses).onChange(({ object }) => {
    enqueue ??= protectAttributesClasses(context);
    enqueue(object.metadata.name);
  });
}

function classesOf({
  spec,
  status,
}: PersistentVolumeClaim | PersistentVolume): readonly (string | undefined)[] {
  const { currentVolumeAttributesClassName: current, modifyVolumeStatus } = (status ??
    {}) as PersistentVolumeClaimStatus;

  return [
    spec.volumeAttributesClassName,
    current,
    modifyVolumeStatus?.targetVolumeAttributesClassName,
  ];
}

/** A class is in use as long as a claim or a volume references it. */
function protectAttributesClasses(context: ControllerContext): (name: string) => void {
  const client = context.client('volumeattributesclass-protection-controller');
  const classes = context.informer(refs.volumeAttributesClasses);
  const users = [refs.claims, refs.volumes].map((ref) =>
    context.informer<PersistentVolumeClaim | PersistentVolume>(ref),
  );
  const queue = context.queue('vacprotection');
  for (const informer of users)
    informer.onChange(({ object, old }) => {
      for (const name of classesOf(old ?? object)) if (name) queue.add(name);
    });

  function* reconcile(key: string): Task<void> {
    const found = classes.get(key);
    if (found?.metadata.deletionTimestamp === undefined) return;
    if (users.some((informer) => informer.list().some((user) => classesOf(user).includes(key))))
      return;

    const whole = { ...found, apiVersion: 'storage.k8s.io/v1', kind: 'VolumeAttributesClass' };
    yield* release(client, refs.volumeAttributesClasses, whole, 'kubernetes.io/vac-protection');
  }

  context.start({
    name: 'volumeattributesclass-protection',
    queue,
    workers: 1,
    watches: [classes, ...users],
    reconcile,
  });

  return (name) => queue.add(name);
}

function* release(
  client: ApiClient,
  ref: ResourceRef,
  object: ApiObject,
  finalizer: string,
): Task<void> {
  const finalizers = object.metadata.finalizers ?? [];
  if (!finalizers.includes(finalizer)) return;
  try {
    yield* client.update(ref, object.metadata.namespace ?? '', {
      ...object,
      metadata: { ...object.metadata, finalizers: finalizers.filter((each) => each !== finalizer) },
    });
  } catch (error) {
    if (isConflict(error)) throw new RetryError('changed meanwhile');
    if (!isNotFound(error)) throw error;
  }
}
