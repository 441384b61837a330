// Everything that may change or reject an update before it is written: defaults, admission,
// validation.
import { computeWarnings } from '#api/warnings/warnings.ts';
import { ApiError } from '#client/api-error.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { Admission } from '../admission/plugin.ts';
import type { ApiserverEvent } from '../events.ts';
import { formatFieldError } from '../kind-registry.ts';
import { badRequest, conflict, invalid } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import type { KindHooks } from './kind-hooks.ts';
import type { ApiRequest } from './request.ts';
import type { ServedResource } from './resources.ts';
import { keepSystemFields, withoutDuplicateOwners } from './system-metadata.ts';
import { type Target, nameOf, invalidObject, admissionRequest, storageKey } from './target.ts';
import { dropGatedFields } from '#api/limits/find-fields.ts';

export interface UpdateOptions {
  /**
   * Builds the object if it does not exist. An apply always creates; a PUT only for kinds that
   * allow it.
   */
  readonly createWhenMissing?: (() => StoredObject) | undefined;
  /**
   * Which part the kind's declaration prepares: the whole object, its status, or nothing if the
   * caller already did.
   */
  readonly prepare: 'main' | 'status' | 'none';
  readonly skipAdmission?: boolean;
  /** Sets the deletion marks, which clients aren't allowed to set. */
  readonly finish?: (object: StoredObject) => StoredObject;
}
/** The API groups and the resources whose updates must carry resourceVersion. */
const versionedUpdate = new Set([
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
  'admissionregistration.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'policy',
  'csidrivers',
  'csinodes',
  'csistoragecapacities',
  'volumeattachments',
]);
const wantsVersion = ({ group, resource, custom }: ServedResource['declaration']): boolean =>
  custom !== undefined || versionedUpdate.has(group) || versionedUpdate.has(resource);

/** One update going through admission. `existing` is in the requested version. */
interface Update {
  readonly host: Host;
  readonly admission: Admission;
  readonly hooks: KindHooks | undefined;
  readonly request: ApiRequest;
  readonly target: Target;
  readonly existing: StoredObject;
  readonly options: UpdateOptions;
}

/**
 * Returns the object to store. Throws ApiError if a precondition, validation or an admission plugin
 * rejects it.
 */
export function* admitUpdate(update: Update, given: StoredObject): Task<StoredObject> {
  const { admission, request, target, existing, options } = update;
  checkIdentity(update, given);

  let next = keepSystemFields(
    withoutDuplicateOwners(given, request),
    existing,
    options.prepare !== 'none',
  );
  next = yield* options.prepare === 'none'
    ? prepareSubresource(update, next)
    : prepareObject(update, next);
  if (options.finish !== undefined) next = options.finish(next);
  if (options.skipAdmission !== true)
    yield* admission.validate(admissionRequest(request, target, 'UPDATE', next, existing), request);
  return next;
}

/** Checks the resource version, the uid and the deletion mark that the client sent. */
function checkIdentity({ request, target, existing }: Update, given: StoredObject): void {
  const { declaration } = target.resource;
  const of = nameOf(target);
  const {
    uid,
    resourceVersion: wanted = '',
    deletionTimestamp,
    deletionGracePeriodSeconds: grace,
  } = given.metadata;
  // The real server returns 500 here, but this one reports the client's mistake as 400.
  if (!/^\d*$/.test(wanted))
    throw badRequest(`strconv.ParseUint: parsing ${JSON.stringify(wanted)}: invalid syntax`);
  if (Number(wanted) !== 0 && wanted !== existing.metadata.resourceVersion)
    throw conflict(of, target.name);
  if (Number(wanted) === 0 && wantsVersion(declaration))
    throw invalid(
      declaration.group,
      declaration.resource,
      target.name,
      [
        {
          type: 'Invalid',
          field: 'metadata.resourceVersion',
          value: 0,
          detail: 'must be specified for an update',
        },
      ],
      formatFieldError,
    );

  const immutable = (field: string, value: string | number): ApiError =>
    invalidObject(target.resource, target.name, [
      { type: 'Invalid', field: `metadata.${field}`, value, detail: 'field is immutable' },
    ]);
  if (deletionTimestamp !== undefined && existing.metadata.deletionTimestamp === undefined)
    throw immutable('deletionTimestamp', deletionTimestamp);
  if (grace !== undefined && grace !== existing.metadata.deletionGracePeriodSeconds)
    throw immutable('deletionGracePeriodSeconds', grace);
  if (uid !== undefined && uid !== '' && uid !== existing.metadata.uid)
    throw request.info.verb === 'patch'
      ? immutable('uid', uid)
      : conflict(
          of,
          target.name,
          `StorageError: invalid object, Code: 4, Key: ${storageKey(target)}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: ${uid}, UID in object meta: ${existing.metadata.uid ?? ''}`,
        );
}

function* prepareObject(
  { host, admission, hooks, request, target, existing, options }: Update,
  given: StoredObject,
): Task<StoredObject> {
  const { declaration } = target.resource;
  let next = given;
  const prepareFirst =
    options.prepare === 'status' ? declaration.prepareForStatusUpdate : undefined;
  if (prepareFirst !== undefined) next = prepareFirst(next, existing) as StoredObject;
  if (options.prepare === 'main') next = declaration.defaults(next) as StoredObject;
  if (options.skipAdmission !== true)
    next = yield* admission.mutate(
      admissionRequest(request, target, 'UPDATE', next, existing),
      request,
    );
  if (hooks?.authorize !== undefined && options.skipAdmission !== true)
    yield* hooks.authorize(request, target, next, existing);
  if (options.prepare === 'main') next = dropGatedFields(next);
  if (options.prepare === 'main')
    next = (declaration.prepareForUpdate?.(next, existing) ?? next) as StoredObject;

  const errors =
    options.prepare === 'main'
      ? [
          ...(declaration.validateUpdate?.(next, existing, (text) => request.warnings.push(text)) ??
            declaration.validate(next)),
          ...(hooks?.validate?.(next, existing) ?? []),
        ]
      : [];
  if (errors.length > 0) throw invalidObject(target.resource, target.name, errors);
  if (declaration.custom === undefined && options.prepare === 'main')
    request.warnings.push(...computeWarnings(declaration.kind, next, existing));
  host.trace.emit<ApiserverEvent>({ type: 'apiserver.validated', kind: declaration.kind });
  return next;
}

/**
 * Runs mutating admission and the kind's validation for a subresource that the caller has merged.
 */
function* prepareSubresource(
  { admission, request, target, existing, options }: Update,
  merged: StoredObject,
): Task<StoredObject> {
  if (options.skipAdmission === true) return merged;

  const next = yield* admission.mutate(
    admissionRequest(request, target, 'UPDATE', merged, existing),
    request,
  );
  const errors =
    target.resource.declaration.validateSubresourceUpdate?.(
      target.subresource,
      next,
      existing,
      (text) => request.warnings.push(text),
    ) ?? [];
  if (errors.length > 0) throw invalidObject(target.resource, target.name, errors);
  return next;
}
