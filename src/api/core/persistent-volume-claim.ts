// PersistentVolumeClaim: a request for a volume.
import type {
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  TypedObjectReference,
} from '../generated/core-v1.ts';
import { columns, declareKind, fill, withoutFields } from '../kind.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { sameJson } from '#lib/equality.ts';
import { isDns1123Subdomain } from '../meta/names.ts';
import { compareQuantity, quantityOf } from '../meta/quantity.ts';
import { age, unset } from '../printing/cells.ts';
import {
  checkOneOf,
  checkText,
  forbidden,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { immutableField } from '../validation/metadata.ts';
import { validateLabelSelector } from '../validation/selector.ts';
import { goDiff } from './go-dump.ts';

export const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];

const shortModes: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};
/** `RWO,ROX`, in this order. */
export const accessModesText = (modes: readonly string[] | undefined): string =>
  Object.keys(shortModes)
    .filter((mode) => modes?.includes(mode))
    .map((mode) => shortModes[mode])
    .join(',');

export function defaultClaimSpec(
  spec: PersistentVolumeClaimSpec | undefined,
): PersistentVolumeClaimSpec {
  return fill(spec ?? {}, { volumeMode: 'Filesystem', resources: {} });
}

/**
 * Drops a dataSource that is neither a claim nor a snapshot. Then copies dataSource to
 * dataSourceRef, or vice versa.
 */
function alignDataSources(
  claim: PersistentVolumeClaim,
  old?: PersistentVolumeClaim,
): PersistentVolumeClaim {
  const { dataSource, dataSourceRef, ...rest } = claim.spec;
  const source = dataSourceRef ?? dataSource;
  if (source === undefined || (dataSource !== undefined && dataSourceRef !== undefined))
    return claim;

  const isKnown = ['/PersistentVolumeClaim', 'snapshot.storage.k8s.io/VolumeSnapshot'].includes(
    `${source.apiGroup ?? ''}/${source.kind}`,
  );
  // References to other namespaces are alpha, so the server drops them.
  const isDropped =
    dataSourceRef === undefined
      ? !isKnown && old?.spec.dataSource === undefined
      : Boolean(dataSourceRef.namespace);

  return {
    ...claim,
    spec: isDropped
      ? rest
      : {
          ...rest,
          dataSource: withoutFields<TypedObjectReference>(source, 'namespace'),
          dataSourceRef: source,
        },
  };
}

/** Validates the access modes of a volume or claim. */
export function checkAccessModes(
  errors: FieldErrors,
  modes: readonly string[],
  field: string,
): void {
  for (const mode of modes) checkOneOf(errors, mode, field, accessModes);
  if (
    modes.includes('ReadWriteOncePod') &&
    modes.some((mode) => mode !== 'ReadWriteOncePod' && accessModes.includes(mode))
  )
    errors.push(forbidden(field, 'may not use ReadWriteOncePod with other access modes'));
}

/** Also validates a pod's `volumeClaimTemplate.spec`. */
export function validateClaimSpec(
  errors: FieldErrors,
  spec: PersistentVolumeClaimSpec,
  field: string,
): void {
  const { accessModes: modes = [], dataSource, dataSourceRef } = spec;
  if (modes.length === 0)
    errors.push(required(`${field}.accessModes`, 'at least 1 access mode is required'));
  validateLabelSelector(errors, spec.selector, `${field}.selector`);
  checkAccessModes(errors, modes, `${field}.accessModes`);

  const storage = spec.resources?.requests?.['storage'];
  if (storage === undefined) errors.push(required(`${field}.resources[storage]`));
  else if (quantityOf(storage).nanos <= 0n)
    errors.push(invalid(`${field}.resources[storage]`, storage, 'must be greater than zero'));
  if (spec.storageClassName)
    checkText(errors, spec.storageClassName, `${field}.storageClassName`, isDns1123Subdomain);
  checkOneOf(errors, spec.volumeMode, `${field}.volumeMode`, ['Block', 'Filesystem']);
  for (const [name, source] of Object.entries({ dataSource, dataSourceRef }))
    if (source !== undefined) checkDataSource(errors, source, `${field}.${name}`);
  if (
    dataSource !== undefined &&
    dataSourceRef !== undefined &&
    !sameSource(dataSource, dataSourceRef)
  )
    errors.push(invalid(field, {}, 'must match dataSourceRef'));
  if (spec.volumeAttributesClassName)
    checkText(
      errors,
      spec.volumeAttributesClassName,
      `${field}.volumeAttributesClassName`,
      isDns1123Subdomain,
    );
}

type DataSource = NonNullable<PersistentVolumeClaimSpec['dataSource']>;
const sameSource = (a: DataSource, b: DataSource): boolean =>
  a.name === b.name && a.kind === b.kind && (a.apiGroup ?? null) === (b.apiGroup ?? null);

function checkDataSource(
  errors: FieldErrors,
  { name, kind, apiGroup }: DataSource,
  field: string,
): void {
  if (!name) errors.push(required(`${field}.name`));
  if (!kind) errors.push(required(`${field}.kind`));
  if (apiGroup) checkText(errors, apiGroup, `${field}.apiGroup`, isDns1123Subdomain);
  else if (kind !== 'PersistentVolumeClaim')
    errors.push(
      invalid(field, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup"),
    );
}

function validateClaim({ spec }: PersistentVolumeClaim): FieldErrors {
  const errors: FieldErrors = [];
  validateClaimSpec(errors, spec, 'spec');
  return errors;
}

/**
 * A bound claim may grow and change its volume attributes class. The volume and the storage class
 * can be set once.
 */
function validateClaimUpdate(next: PersistentVolumeClaim, old: PersistentVolumeClaim): FieldErrors {
  const errors = validateClaim(next);
  const [spec, before] = [next.spec, old.spec];
  const isBound = next.status?.phase === 'Bound';
  const size = spec.resources?.requests?.['storage'];
  const had = before.resources?.requests?.['storage'];
  const compared: PersistentVolumeClaimSpec = {
    ...spec,
    ...definedFields({
      resources:
        isBound && size !== undefined && had !== undefined
          ? { ...spec.resources, requests: { ...spec.resources?.requests, storage: had } }
          : undefined,
    }),
  };
  const taken = {
    ...before,
    ...definedFields({
      volumeName: before.volumeName ? undefined : spec.volumeName,
      storageClassName: before.storageClassName === undefined ? spec.storageClassName : undefined,
      volumeAttributesClassName: isBound ? spec.volumeAttributesClassName : undefined,
    }),
  };

  if (!sameJson(compared, taken)) {
    const specDiff = goDiff('PersistentVolumeClaimSpec', taken, compared);
    errors.push(
      forbidden(
        'spec',
        `spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n${specDiff}`,
      ),
    );
  }

  if (
    had !== undefined &&
    compareQuantity(quantityOf(size), quantityOf(had)) < 0 &&
    compareQuantity(quantityOf(size), quantityOf(old.status?.capacity?.['storage'])) <= 0
  ) {
    errors.push(
      forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity'),
    );
  }

  immutableField(errors, spec.volumeMode, before.volumeMode, 'volumeMode');
  if (before.volumeAttributesClassName !== undefined && !spec.volumeAttributesClassName)
    errors.push(
      forbidden(
        'spec.volumeAttributesClassName',
        `update from non-nil value to ${spec.volumeAttributesClassName === undefined ? 'nil' : 'an empty string'} is forbidden`,
      ),
    );
  return errors;
}

export const persistentVolumeClaimKind = declareKind<PersistentVolumeClaim>({
  kind: 'PersistentVolumeClaim',
  resource: 'persistentvolumeclaims',
  shortNames: ['pvc'],
  subresources: ['status'],
  storagePrefix: 'persistentvolumeclaims',
  definition: 'io.k8s.api.core.v1.PersistentVolumeClaim',
  initialStatus: () => ({ phase: 'Pending' }),
  defaults: (claim) => {
    const spec = defaultClaimSpec(claim.spec);
    return spec === claim.spec ? claim : { ...claim, spec };
  },
  prepareForCreate: (claim) => alignDataSources(claim),
  prepareForUpdate: alignDataSources,
  validate: validateClaim,
  validateStatus: ({ status }) => {
    const errors: FieldErrors = [];
    for (const part of ['capacity', 'allocatedResources'] as const)
      for (const [name, amount] of Object.entries(status?.[part] ?? {}))
        if (quantityOf(amount).nanos < 0n)
          errors.push(
            invalid(
              `status.${part}[${name}]`,
              Number(quantityOf(amount).nanos / 1_000_000_000n),
              'must be a valid resource quantity',
            ),
          );
    return errors;
  },
  validateUpdate: validateClaimUpdate,
  columns: columns(
    'Name Status Volume Capacity Access_Modes StorageClass VolumeAttributesClass Age',
    'VolumeMode',
  ),
  row: (claim, nowMs) => {
    const bound = claim.spec.volumeName !== undefined && claim.spec.volumeName !== '';
    return [
      claim.metadata.name,
      claim.metadata.deletionTimestamp !== undefined ? 'Terminating' : (claim.status?.phase ?? ''),
      claim.spec.volumeName ?? '',
      bound ? (claim.status?.capacity?.['storage'] ?? '0') : '',
      bound ? accessModesText(claim.status?.accessModes) : '',
      claim.metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ??
        claim.spec.storageClassName ??
        '',
      claim.spec.volumeAttributesClassName || unset,
      age(claim, nowMs),
      claim.spec.volumeMode ?? unset,
    ];
  },
  selectableFields: (claim) => ({ name: claim.metadata.name }),
});
