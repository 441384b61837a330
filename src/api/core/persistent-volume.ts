// PersistentVolume: a piece of storage that outlives pods.
import type { PersistentVolume, PersistentVolumeSpec } from '../generated/core-v1.ts';
import { columns, declareKind, fill, mapField } from '../kind.ts';
import { sameJson } from '#lib/equality.ts';
import { isDns1123Label, isDns1123Subdomain } from '../meta/names.ts';
import { quantityOf } from '../meta/quantity.ts';
import { age, unset } from '../printing/cells.ts';
import {
  checkOneOf,
  checkRequiredText,
  checkText,
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { immutableField } from '../validation/metadata.ts';
import { accessModesText, checkAccessModes } from './persistent-volume-claim.ts';
import { validateNodeSelector } from './placement-validation.ts';
import { checkSources } from './volume-validation.ts';
import { goDiff, invalidGoStruct } from './go-dump.ts';
import { definedFields } from '#lib/defined-fields.ts';

/** The volume sources, in upstream's validation order. */
const sources =
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'.split(
    ' ',
  ) as readonly (keyof PersistentVolumeSpec)[];

function validateCsi(errors: FieldErrors, csi: NonNullable<PersistentVolumeSpec['csi']>): void {
  if (!csi.volumeHandle) errors.push(required('spec.csi.volumeHandle'));
  for (const key of [
    'controllerPublishSecretRef',
    'controllerExpandSecretRef',
    'nodePublishSecretRef',
    'nodeExpandSecretRef',
  ] as const) {
    const secret = csi[key];
    if (secret === undefined) continue;
    checkRequiredText(errors, secret.name, `spec.csi.${key}.name`, isDns1123Subdomain);
    checkRequiredText(errors, secret.namespace, `spec.csi.${key}.namespace`, isDns1123Label);
  }
}

function validateVolume({ spec }: PersistentVolume): FieldErrors {
  const errors: FieldErrors = [];
  const { accessModes: modes = [], capacity = {}, nodeAffinity } = spec;
  if (modes.length === 0) errors.push(required('spec.accessModes'));
  checkAccessModes(errors, modes, 'spec.accessModes');
  if (Object.keys(capacity).length === 0) errors.push(required('spec.capacity'));
  if (capacity['storage'] === undefined || Object.keys(capacity).length > 1)
    errors.push(notSupported('spec.capacity', spec.capacity, ['storage']));
  for (const name in capacity)
    if (quantityOf(capacity[name]).nanos <= 0n)
      errors.push(invalid(`spec.capacity[${name}]`, capacity[name], 'must be greater than zero'));
  checkOneOf(errors, spec.persistentVolumeReclaimPolicy, 'spec.persistentVolumeReclaimPolicy', [
    'Delete',
    'Recycle',
    'Retain',
  ]);

  if (nodeAffinity !== undefined) {
    if (nodeAffinity.required === undefined)
      errors.push(required('spec.nodeAffinity.required', 'must specify required node constraints'));
    else validateNodeSelector(errors, nodeAffinity.required, 'spec.nodeAffinity.required');
  }

  const given = sources.filter((name) => spec[name] !== undefined);
  checkSources(errors, given, spec, 'spec');
  if (given[0] === 'csi' && spec.csi !== undefined) validateCsi(errors, spec.csi);
  if (given[0] === 'local' && nodeAffinity === undefined)
    errors.push(required('spec.nodeAffinity', 'Local volume requires node affinity'));
  if (spec.hostPath?.path === '/' && spec.persistentVolumeReclaimPolicy === 'Recycle')
    errors.push(
      forbidden(
        'spec.persistentVolumeReclaimPolicy',
        "may not be 'recycle' for a hostPath mount of '/'",
      ),
    );
  if (spec.storageClassName)
    checkText(errors, spec.storageClassName, 'spec.storageClassName', isDns1123Subdomain);
  checkOneOf(errors, spec.volumeMode, 'spec.volumeMode', ['Block', 'Filesystem']);

  const { volumeAttributesClassName: attributes } = spec;
  if (attributes === '')
    errors.push(required('spec.volumeAttributesClassName', 'an empty string is disallowed'));
  else if (attributes !== undefined)
    checkText(errors, attributes, 'spec.volumeAttributesClassName', isDns1123Subdomain);
  if (attributes !== undefined && spec.csi === undefined)
    errors.push(required('spec.csi', 'has to be specified when using volumeAttributesClassName'));
  return errors;
}

export const persistentVolumeKind = declareKind<PersistentVolume>({
  kind: 'PersistentVolume',
  resource: 'persistentvolumes',
  shortNames: ['pv'],
  namespaced: false,
  subresources: ['status'],
  storagePrefix: 'persistentvolumes',
  definition: 'io.k8s.api.core.v1.PersistentVolume',
  initialStatus: ({ metadata }) =>
    definedFields({ phase: 'Pending', lastPhaseTransitionTime: metadata.creationTimestamp }),
  defaults: (volume) => {
    let spec = fill(volume.spec ?? {}, {
      persistentVolumeReclaimPolicy: 'Retain',
      volumeMode: 'Filesystem',
    });
    if (spec.hostPath !== undefined && spec.hostPath.type === undefined)
      spec = { ...spec, hostPath: { ...spec.hostPath, type: '' } };
    spec = mapField(spec, 'iscsi', (source) => fill(source, { iscsiInterface: 'default' }));
    return spec === volume.spec ? volume : { ...volume, spec };
  },
  validate: validateVolume,
  validateUpdate: (next, old) => {
    const errors = validateVolume(next);
    const source = (spec: PersistentVolumeSpec): object =>
      Object.fromEntries(sources.map((name) => [name, spec[name]]));
    if (!sameJson(source(next.spec), source(old.spec)))
      errors.push(
        forbidden(
          'spec.persistentvolumesource',
          `spec.persistentvolumesource is immutable after creation\n${goDiff('PersistentVolumeSource', old.spec, next.spec)}`,
        ),
      );
    immutableField(errors, next.spec.volumeMode, old.spec.volumeMode, 'volumeMode');
    if (
      old.spec.nodeAffinity !== undefined &&
      !sameJson(next.spec.nodeAffinity, old.spec.nodeAffinity)
    )
      errors.push(
        invalidGoStruct(
          'nodeAffinity',
          'VolumeNodeAffinity',
          next.spec.nodeAffinity,
          'field is immutable, except for updating from beta label to GA',
        ),
      );
    return errors;
  },
  columns: columns(
    'Name Capacity Access_Modes Reclaim_Policy Status Claim StorageClass VolumeAttributesClass Reason Age',
    'VolumeMode',
  ),
  row: (volume, nowMs) => {
    const { spec, status, metadata } = volume;
    const claim = spec.claimRef;
    return [
      metadata.name,
      spec.capacity?.['storage'] ?? '0',
      accessModesText(spec.accessModes),
      spec.persistentVolumeReclaimPolicy ?? '',
      metadata.deletionTimestamp !== undefined ? 'Terminating' : (status?.phase ?? ''),
      claim === undefined ? '' : `${claim.namespace ?? ''}/${claim.name ?? ''}`,
      metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ??
        spec.storageClassName ??
        '',
      spec.volumeAttributesClassName || unset,
      status?.reason ?? '',
      age(volume, nowMs),
      spec.volumeMode ?? unset,
    ];
  },
  selectableFields: (volume) => ({ name: volume.metadata.name }),
});
