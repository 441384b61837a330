// Admission plugins for volumes: in-use protection finalizers, the default storage class, and claim
// resizing.
import { defaultClassFor } from '#api/core/volume-match.ts';
import { compareQuantity, quantityOf } from '#api/meta/quantity.ts';
import { forbidden } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import {
  type AdmissionPlugin,
  type AdmissionRequest,
  fieldsOf,
  specOf,
  withSpec,
} from './plugin.ts';

const protections: Readonly<Record<string, string>> = {
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
  persistentvolumes: 'kubernetes.io/pv-protection',
  'volumeattributesclasses.storage.k8s.io': 'kubernetes.io/vac-protection',
};
const protectionOf = ({ group, resource }: AdmissionRequest): string | undefined =>
  protections[group === '' ? resource : `${resource}.${group}`];

export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  handles: (request) =>
    request.operation === 'CREATE' &&
    request.subresource === '' &&
    protectionOf(request) !== undefined,
  mutate(request) {
    const object = request.object as StoredObject;
    const finalizer = protectionOf(request) as string;
    const finalizers = object.metadata.finalizers ?? [];
    if (finalizers.includes(finalizer)) return undefined;
    return {
      object: {
        ...object,
        metadata: { ...object.metadata, finalizers: [...finalizers, finalizer] },
      },
      changes: [`+ finalizer ${finalizer}`],
    };
  },
};

export const defaultStorageClass: AdmissionPlugin = {
  name: 'DefaultStorageClass',
  handles: (request) =>
    request.operation === 'CREATE' &&
    request.resource === 'persistentvolumeclaims' &&
    request.group === '' &&
    request.subresource === '',
  mutate(request, { watchCaches }) {
    const claim = request.object as StoredObject;
    const classes = watchCaches.cache('storageclasses').list('');
    const storageClassName = defaultClassFor(
      { metadata: claim.metadata, spec: specOf(claim) },
      classes,
    );

    return storageClassName === undefined
      ? undefined
      : {
          object: withSpec(claim, { storageClassName }),
          changes: [`spec.storageClassName: ${storageClassName}`],
        };
  },
};

/**
 * PersistentVolumeClaimResize: a claim can grow only if it is bound and its class allows volume
 * expansion.
 */
export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  handles: (request) =>
    request.operation === 'UPDATE' &&
    request.resource === 'persistentvolumeclaims' &&
    request.group === '' &&
    request.subresource === '',
  validate(request, { watchCaches }) {
    const before = requested(request.old);
    const after = requested(request.object);
    if (
      before === undefined ||
      after === undefined ||
      compareQuantity(quantityOf(after), quantityOf(before)) <= 0
    )
      return;

    const refuse = (why: string) => forbidden(request, request.name, why);
    if (fieldsOf(request.old?.['status'])['phase'] !== 'Bound')
      throw refuse('Only bound persistent volume claims can be expanded');

    const name = specOf(request.object)['storageClassName'];
    const found =
      typeof name === 'string' && name !== ''
        ? watchCaches.get('storageclasses', '', name)
        : undefined;
    if (found?.['allowVolumeExpansion'] !== true)
      throw refuse(
        'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
      );
  },
};

function requested(claim: StoredObject | undefined): string | undefined {
  const value = fieldsOf(fieldsOf(specOf(claim)['resources'])['requests'])['storage'];
  return typeof value === 'string' ? value : undefined;
}
