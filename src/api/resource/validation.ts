// Validation of claims and slices. The API server adds the checks that need CEL or the namespace
// (registry/device-requests.ts).
import { validateNodeSelector } from '../core/placement-validation.ts';
import type { PodResourceClaim } from '../generated/core-v1.ts';
import type {
  Device,
  DeviceClass,
  DeviceClassConfiguration,
  DeviceRequest,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceClaimSpec,
  ResourceSlice,
} from '../generated/resource-v1.ts';
import { isDns1123Label, isDns1123Subdomain } from '../meta/names.ts';
import {
  checkNonNegative,
  checkOneOf,
  checkText,
  duplicate,
  forbidden,
  invalid,
  required,
  tooLong,
  tooMany,
} from '../validation/field-error.ts';
import type { FieldErrors } from '../validation/field-error.ts';
import { immutableField } from '../validation/metadata.ts';
import { alternativesOf, maxAlternatives, maxConsumers, maxDevicesPerClaim } from './claims.ts';
import { invalidGoStruct } from '../core/go-dump.ts';
import { checkDriver } from '../core/volume-validation.ts';
import { sameJson } from '#lib/equality.ts';

const maxDevicesPerSlice = 128;

/** Checks a list whose items have unique names, and then each item. */
function checkNamed<T extends { readonly name: string }>(
  errors: FieldErrors,
  items: readonly T[],
  field: string,
  max: number,
  check: (item: T, field: string) => void,
): void {
  if (items.length > max) return void errors.push(tooMany(field, items.length, max));
  items.forEach((item, index) => {
    const at = `${field}[${index}]`;
    checkText(errors, item.name, `${at}.name`, isDns1123Label);
    if (items.findIndex(({ name }) => name === item.name) < index)
      errors.push(duplicate(`${at}.name`, item.name));
    check(item, at);
  });
}

function checkRequiredName(errors: FieldErrors, name: string | undefined, field: string): void {
  if (name) checkText(errors, name, field, isDns1123Subdomain);
  else errors.push(required(field));
}

function checkDriverName(errors: FieldErrors, name: string | undefined, field: string): void {
  if (!name) errors.push(required(field));
  checkDriver(errors, name ?? '', field);
}

const identifierRule =
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')";

/** The name of an attribute or a capacity: `model`, or `example.com/model`. */
function checkAttributeName(errors: FieldErrors, name: string, field: string): void {
  const [id = '', domain, more] = name.split('/').reverse();
  if (more !== undefined) return;
  if (domain) checkDriver(errors, domain, field);
  if (id.length > 32) errors.push(tooLong(field, 32));
  if (!/^[A-Za-z_]\w*$/.test(id)) errors.push(invalid(field, id, identifierRule));
}

export function validatePodClaims(
  errors: FieldErrors,
  claims: readonly PodResourceClaim[],
  field: string,
): void {
  checkNamed(errors, claims, field, Infinity, (claim, at) => {
    const given = (['resourceClaimName', 'resourceClaimTemplateName'] as const).filter(
      (key) => claim[key] !== undefined,
    );
    if (given.length === 0)
      errors.push(
        invalidGoStruct(
          at,
          'PodResourceClaim',
          claim,
          'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`',
        ),
      );
    if (given.length > 1)
      errors.push(
        invalidGoStruct(
          at,
          'PodResourceClaim',
          claim,
          'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified',
        ),
      );
    for (const key of given) checkText(errors, claim[key], `${at}.${key}`, isDns1123Subdomain);
  });
}

function checkAlternative(
  errors: FieldErrors,
  { deviceClassName, allocationMode, count = 0 }: ExactDeviceRequest,
  field: string,
): void {
  checkRequiredName(errors, deviceClassName, `${field}.deviceClassName`);
  checkOneOf(errors, allocationMode, `${field}.allocationMode`, ['All', 'ExactCount']);
  if (allocationMode === 'All' && count !== 0)
    errors.push(
      invalid(`${field}.count`, count, "must not be specified when allocationMode is 'All'"),
    );
  if (allocationMode === 'ExactCount' && count <= 0)
    errors.push(invalid(`${field}.count`, count, 'must be greater than zero'));
}

function checkRequest(
  errors: FieldErrors,
  { exactly, firstAvailable = [] }: DeviceRequest,
  field: string,
): void {
  const rule = 'exactly one of `exactly` or `firstAvailable` is required';
  if (exactly === undefined && firstAvailable.length === 0) errors.push(required(field, rule));
  else if (exactly === undefined)
    checkNamed(errors, firstAvailable, `${field}.firstAvailable`, maxAlternatives, (each, at) =>
      checkAlternative(errors, each, at),
    );
  else if (firstAvailable.length > 0)
    errors.push(invalid(field, null, `${rule}, but multiple fields are set`));
  else checkAlternative(errors, exactly, `${field}.exactly`);
}

function checkReference(
  errors: FieldErrors,
  name: string,
  spec: ResourceClaimSpec | undefined,
  field: string,
): void {
  if (
    spec?.devices?.requests?.some((request) =>
      [request, ...alternativesOf(request)].some((each) => each.name === name),
    )
  )
    return;
  errors.push(
    invalid(
      field,
      name,
      "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'",
    ),
  );
}

export function validateClaimSpec(spec: ResourceClaimSpec | undefined, field: string): FieldErrors {
  const errors: FieldErrors = [];
  const { requests = [], constraints = [], config = [] } = spec?.devices ?? {};
  const checkReferences = (names: readonly string[] | undefined, at: string): void =>
    names?.forEach((name, index) => {
      if (names.indexOf(name) < index) errors.push(duplicate(`${at}.requests[${index}]`, name));
      else checkReference(errors, name, spec, `${at}.requests[${index}]`);
    });
  checkNamed(errors, requests, `${field}.devices.requests`, maxDevicesPerClaim, (each, at) =>
    checkRequest(errors, each, at),
  );
  constraints.forEach((constraint, index) => {
    const at = `${field}.devices.constraints[${index}]`;
    const key = constraint.distinctAttribute === undefined ? 'matchAttribute' : 'distinctAttribute';
    checkReferences(constraint.requests, at);

    const name = constraint[key];
    if (!name)
      return void errors.push(required(`${at}.${key}`, name === '' ? 'name required' : ''));
    checkAttributeName(errors, name, `${at}.${key}`);
    if (!name.includes('/')) errors.push(invalid(`${at}.${key}`, name, 'must include a domain'));
  });
  config.forEach((entry, index) => {
    const at = `${field}.devices.config[${index}]`;
    checkReferences(entry.requests, at);
    checkOpaque(errors, entry, at);
  });

  return errors;
}

function checkOpaque(
  errors: FieldErrors,
  { opaque }: DeviceClassConfiguration,
  field: string,
): void {
  if (opaque === undefined) return void errors.push(required(`${field}.opaque`));
  checkDriverName(errors, opaque.driver, `${field}.opaque.driver`);
  if (opaque.parameters === undefined) errors.push(required(`${field}.opaque.parameters`));
}

export function validateDeviceClass({ spec }: DeviceClass): FieldErrors {
  const errors: FieldErrors = [];
  spec.config?.forEach((entry, index) => checkOpaque(errors, entry, `spec.config[${index}]`));
  return errors;
}

export const validateSameSpec =
  (struct: string) =>
  ({ spec }: { readonly spec: object }, old: { readonly spec: object }): FieldErrors =>
    sameJson(spec, old.spec) ? [] : [invalidGoStruct('spec', struct, spec, 'field is immutable')];

export function validateClaimStatus(
  { metadata, spec, status }: ResourceClaim,
  old: ResourceClaim,
): FieldErrors {
  const errors: FieldErrors = [];
  const { allocation, reservedFor = [], devices = [] } = status ?? {};
  const results = allocation?.devices?.results ?? [];
  if (reservedFor.length > maxConsumers)
    errors.push(tooMany('status.reservedFor', reservedFor.length, maxConsumers));
  reservedFor.forEach((consumer, index) => {
    for (const key of ['resource', 'name', 'uid'] as const)
      if (!consumer[key]) errors.push(required(`status.reservedFor[${index}].${key}`));
  });
  devices.forEach(({ driver, pool, device }, index) => {
    if (
      !results.some(
        (each) => each.driver === driver && each.pool === pool && each.device === device,
      )
    )
      errors.push(
        invalid(
          `status.devices[${index}]`,
          `${driver}/${pool}/${device}`,
          'must be an allocated device in the claim',
        ),
      );
  });

  if (allocation === undefined) {
    if (reservedFor.length > 0)
      errors.push(
        forbidden('status.reservedFor', 'may not be specified when `allocated` is not set'),
      );
    return errors;
  }

  if (
    metadata.deletionTimestamp !== undefined &&
    reservedFor.some(({ uid }) => !old.status?.reservedFor?.some((each) => each.uid === uid))
  )
    errors.push(
      forbidden(
        'status.reservedFor',
        'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set',
      ),
    );
  if (old.status?.allocation !== undefined)
    immutableField(errors, allocation, old.status.allocation, 'status.allocation');
  results.forEach(({ request }, index) =>
    checkReference(errors, request, spec, `status.allocation.devices.results[${index}].request`),
  );
  if (allocation.nodeSelector !== undefined)
    validateNodeSelector(errors, allocation.nodeSelector, 'status.allocation.nodeSelector');
  return errors;
}

function checkNodeSelector(
  errors: FieldErrors,
  { nodeSelector }: Pick<Device, 'nodeSelector'>,
  field: string,
): void {
  if (nodeSelector === undefined) return;

  const terms = nodeSelector.nodeSelectorTerms;
  validateNodeSelector(errors, nodeSelector, `${field}.nodeSelector`);
  if (terms?.length !== 1)
    errors.push(
      invalid(
        `${field}.nodeSelector.nodeSelectorTerms`,
        terms,
        'must have exactly one node selector term',
      ),
    );
}

export function validateSlice({ spec }: ResourceSlice, old?: ResourceSlice): FieldErrors {
  const errors: FieldErrors = [];
  const { name = '', generation, resourceSliceCount = 0 } = spec.pool ?? {};
  checkDriverName(errors, spec.driver, 'spec.driver');
  for (const part of name.split('/')) checkRequiredName(errors, part, 'spec.pool.name');
  checkNonNegative(errors, generation, 'spec.pool.generation');
  if (resourceSliceCount <= 0)
    errors.push(
      invalid('spec.pool.resourceSliceCount', resourceSliceCount, 'must be greater than zero'),
    );
  if (old !== undefined) {
    immutableField(errors, name, old.spec.pool.name, 'spec.pool.name');
    for (const key of ['driver', 'nodeName'] as const)
      immutableField(errors, spec[key], old.spec[key], `spec.${key}`);
  }

  if (spec.nodeName === '')
    errors.push(invalid('spec.nodeName', '', 'must be either unset or set to a non-empty string'));

  const given = (
    ['nodeName', 'nodeSelector', 'allNodes', 'perDeviceNodeSelection'] as const
  ).filter((key) => spec[key]);
  const rule =
    'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  if (given.length === 0) errors.push(required('spec', rule));
  if (given.length > 1)
    errors.push(
      invalid('spec', `{\`${given.join('`, `')}\`}`, `${rule}, but multiple fields are set`),
    );
  checkNodeSelector(errors, spec, 'spec');
  checkNamed(errors, spec.devices ?? [], 'spec.devices', maxDevicesPerSlice, (device, at) => {
    checkNodeSelector(errors, device, at);
    for (const part of ['attributes', 'capacity'] as const)
      for (const key in device[part]) checkAttributeName(errors, key, `${at}.${part}[${key}]`);
    for (const [key, attribute] of Object.entries(device.attributes ?? {})) {
      const [field, count] = [`${at}.attributes[${key}]`, Object.keys(attribute ?? {}).length];
      if (count === 0) errors.push(required(field, 'exactly one value must be specified'));
      if (count > 1) errors.push(invalid(field, attribute, 'exactly one value must be specified'));
    }
  });

  return errors;
}
