// Validation of the kinds of storage.k8s.io (pkg/apis/storage/validation).
import { checkDriver } from '../core/volume-validation.ts';
import type {
  CSIDriver,
  CSINode,
  CSIStorageCapacity,
  StorageClass,
  VolumeAttributesClass,
} from '../generated/storage-v1.ts';
import { sameJson } from '#lib/equality.ts';
import { isDns1123Subdomain, isQualifiedName } from '../meta/names.ts';
import { quantityOf } from '../meta/quantity.ts';
import {
  checkNonNegative,
  checkOneOf,
  checkRequiredText,
  checkText,
  duplicate,
  forbidden,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { immutableField } from '../validation/metadata.ts';
import { validateLabelSelector } from '../validation/selector.ts';
import { invalidGoStruct } from '../core/go-dump.ts';

function checkUnique(
  errors: FieldErrors,
  values: readonly string[],
  fieldOf: (index: number) => string,
): void {
  values.forEach((value, index) => {
    if (values.indexOf(value) < index) errors.push(duplicate(fieldOf(index), value));
  });
}

function checkUnchanged<T>(
  errors: FieldErrors,
  next: T,
  old: T,
  names: readonly (keyof T & string)[],
): void {
  for (const name of names)
    if (!sameJson(next[name], old[name]))
      errors.push(forbidden(name, `updates to ${name} are forbidden.`));
}

export function validateStorageClass(next: StorageClass, old?: StorageClass): FieldErrors {
  const errors: FieldErrors = [];
  checkRequiredText(errors, next.provisioner?.toLowerCase(), 'provisioner', isQualifiedName);
  checkOneOf(errors, next.reclaimPolicy || undefined, 'reclaimPolicy', ['Delete', 'Retain']);
  checkOneOf(errors, next.volumeBindingMode, 'volumeBindingMode', [
    'Immediate',
    'WaitForFirstConsumer',
  ]);
  next.allowedTopologies?.forEach((term, index, terms) => {
    const field = `allowedTopologies[${index}].matchLabelExpressions`;
    const expressions = term.matchLabelExpressions ?? [];
    expressions.forEach(({ key, values = [] }, at) => {
      if (values.length === 0) errors.push(required(`${field}[${at}].values`));
      checkUnique(errors, values, (which) => `${field}[${at}].values[${which}]`);
      checkText(errors, key, `${field}[${at}].key`, isQualifiedName);
    });
    checkUnique(
      errors,
      expressions.map(({ key }) => key),
      (at) => `${field}[${at}].key`,
    );
    // The real server treats an empty term as a duplicate.
    if (expressions.length === 0 || terms.findIndex((each) => sameJson(each, term)) < index)
      errors.push(duplicate(field, ''));
  });
  if (old === undefined) return errors;
  checkUnchanged(errors, next, old, ['parameters', 'provisioner', 'reclaimPolicy']);
  immutableField(errors, next.volumeBindingMode, old.volumeBindingMode, 'volumeBindingMode');
  return errors;
}

export function validateDriver({ spec }: CSIDriver, old?: CSIDriver): FieldErrors {
  const errors: FieldErrors = [];
  const tokens = spec.tokenRequests ?? [];
  checkOneOf(errors, spec.fsGroupPolicy, 'spec.fsGroupPolicy', [
    'File',
    'None',
    'ReadWriteOnceWithFSType',
  ]);
  checkUnique(
    errors,
    tokens.map(({ audience }) => audience),
    (index) => `spec.tokenRequests[${index}].audience`,
  );
  tokens.forEach(({ expirationSeconds: seconds = 600 }, index) => {
    if (seconds < 600)
      errors.push(
        invalid(
          `spec.tokenRequests[${index}].expirationSeconds`,
          seconds,
          'may not specify a duration less than 10 minutes',
        ),
      );
  });
  for (const mode of spec.volumeLifecycleModes ?? [])
    checkOneOf(errors, mode, 'spec.volumeLifecycleModes', ['Persistent', 'Ephemeral']);
  if (old === undefined) return errors;
  // The real server misspells this field.
  immutableField(errors, spec.attachRequired, old.spec.attachRequired, 'spec.attachedRequired');
  immutableField(
    errors,
    spec.volumeLifecycleModes,
    old.spec.volumeLifecycleModes,
    'spec.volumeLifecycleModes',
  );

  return errors;
}

export function validateCsiNode({ spec }: CSINode, old?: CSINode): FieldErrors {
  const errors: FieldErrors = [];
  const drivers = spec.drivers ?? [];
  drivers.forEach(({ name, nodeID, allocatable, topologyKeys }, index) => {
    const at = `spec.drivers[${index}]`;
    if (!name) errors.push(required(`${at}.name`));
    checkDriver(errors, name, `${at}.name`);
    if (!nodeID) errors.push(required(`${at}.nodeID`));
    else if (nodeID.length > 256)
      errors.push(invalid(`${at}.nodeID`, nodeID, 'must be 256 characters or less'));
    checkNonNegative(errors, allocatable?.count, `${at}.allocatable.count`);
    checkUnique(errors, topologyKeys ?? [], () => at);
    for (const key of topologyKeys ?? []) checkText(errors, key, at, isQualifiedName);
  });
  checkUnique(
    errors,
    drivers.map(({ name }) => name),
    (index) => `spec.drivers[${index}].name`,
  );

  // For an existing driver, only the number of volumes may change.
  for (const driver of drivers) {
    const before = old?.spec.drivers?.find(({ name }) => name === driver.name);
    const fixed = { ...driver, allocatable: undefined };
    if (before !== undefined && !sameJson(fixed, { ...before, allocatable: undefined }))
      errors.push(invalidGoStruct('spec.drivers', 'CSINodeDriver', fixed, 'field is immutable'));
  }

  return errors;
}

export function validateCapacity(next: CSIStorageCapacity, old?: CSIStorageCapacity): FieldErrors {
  const errors: FieldErrors = [];
  validateLabelSelector(errors, next.nodeTopology, 'nodeTopology');
  checkText(errors, next.storageClassName, 'storageClassName', isDns1123Subdomain);
  if (quantityOf(next.capacity).nanos < 0n)
    errors.push(invalid('capacity', next.capacity, 'must be greater than or equal to 0'));
  if (old !== undefined)
    for (const name of ['nodeTopology', 'storageClassName'] as const)
      immutableField(errors, next[name], old[name], name);
  return errors;
}

export function validateAttributesClass(
  next: VolumeAttributesClass,
  old?: VolumeAttributesClass,
): FieldErrors {
  const errors: FieldErrors = [];
  checkRequiredText(errors, next.driverName?.toLowerCase(), 'driverName', isQualifiedName);
  if (next.parameters === undefined)
    errors.push(required('parameters', 'must contain at least one key/value pair'));
  if (old !== undefined) checkUnchanged(errors, next, old, ['driverName', 'parameters']);
  return errors;
}
