// The object that a request addresses, and how storage, admission and errors refer to it.
import type { FieldError } from '#api/contract.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import type { Status } from '#api/meta/object.ts';
import { ApiError } from '#client/api-error.ts';
import type { AdmissionRequest, Operation } from '../admission/plugin.ts';
import { formatFieldError } from '../kind-registry.ts';
import { conflict, invalid, type ResourceName } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { keyFor } from '../storage/watch-caches.ts';
import type { ApiRequest, DeleteOptions } from './request.ts';
import type { ServedResource } from './resources.ts';

export interface Target {
  readonly resource: ServedResource;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
}

export const nameOf = (target: Pick<Target, 'resource'>): ResourceName =>
  target.resource.declaration;

export function invalidObject(
  resource: ServedResource,
  name: string,
  errors: readonly FieldError[],
): ApiError {
  const { group, kind } = resource.declaration;
  return invalid(group, kind, name, errors, formatFieldError);
}

/** For namespaces and CRDs, whose deletion has its own code and its own message. */
export function checkPreconditions(
  target: Target,
  object: StoredObject,
  { preconditions }: DeleteOptions,
): StoredObject {
  for (const [key, name] of [
    ['uid', 'UID'],
    ['resourceVersion', 'ResourceVersion'],
  ] as const) {
    const [wanted, stored] = [preconditions?.[key], object.metadata[key]];
    if (wanted !== undefined && wanted !== stored)
      throw conflict(
        nameOf(target),
        target.name,
        `Precondition failed: ${name} in precondition: ${wanted}, ${name} in object meta: ${stored}`,
      );
  }

  return object;
}

export function detailsOf(
  target: Target,
  object: StoredObject | undefined,
): NonNullable<Status['details']> {
  const { group, resource } = target.resource.declaration;
  const uid = object?.metadata.uid;
  return { name: target.name, ...omitEmpty({ group }), kind: resource, ...definedFields({ uid }) };
}

export function admissionRequest(
  request: ApiRequest,
  target: Target,
  operation: Operation,
  object: StoredObject | undefined,
  old: StoredObject | undefined,
): AdmissionRequest {
  const { declaration } = target.resource;
  return {
    operation,
    user: request.user,
    group: declaration.group,
    version: declaration.version,
    resource: declaration.resource,
    subresource: target.subresource,
    namespace: declaration.namespaced ? target.namespace : '',
    name: target.name,
    declaration,
    object,
    old,
    dryRun: request.dryRun,
  };
}

export function storageKey(target: Target): string {
  const { declaration } = target.resource;
  return keyFor(
    declaration.storagePrefix,
    declaration.namespaced ? target.namespace : '',
    target.name,
  );
}

/**
 * Returns the message for the failed delete precondition. `isMarked` means that this request itself
 * changed the object's resourceVersion.
 */
export function findFailedPrecondition(
  { metadata }: StoredObject,
  { preconditions }: DeleteOptions,
  isMarked: boolean,
): string | undefined {
  const { uid = '', resourceVersion } = preconditions ?? {};
  const differs = (field: string, wanted: string, stored = ''): string =>
    `the ${field} in the precondition (${wanted}) does not match the ${field} in record (${stored}). The object might have been`;
  if (uid !== '' && uid !== metadata.uid)
    return `${differs('UID', uid, metadata.uid)} deleted and then recreated`;
  if (resourceVersion === undefined || resourceVersion === metadata.resourceVersion || isMarked)
    return undefined;
  return `${differs('ResourceVersion', resourceVersion, metadata.resourceVersion)} modified`;
}
