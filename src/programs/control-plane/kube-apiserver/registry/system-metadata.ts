// The metadata fields that only the server may set, or that it corrects.
import type { StoredObject } from '../storage/watch-cache.ts';
import { sameJson } from '#lib/equality.ts';
import { withMeta, type ApiRequest } from './request.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type Metadata = StoredObject['metadata'] & { readonly selfLink?: string };

/** Metadata without the deletion marks, which only the server may set. */
function withoutDeletionMarks(metadata: Metadata): StoredObject['metadata'] {
  if (
    metadata.deletionTimestamp === undefined &&
    metadata.deletionGracePeriodSeconds === undefined &&
    metadata.selfLink === undefined
  )
    return metadata;

  const { deletionTimestamp: _a, deletionGracePeriodSeconds: _b, selfLink: _c, ...rest } = metadata;
  return rest;
}

/** Like `withoutDeletionMarks`, and also drops the resource version, for a new object. */
export function ownMetadata(metadata: Metadata): StoredObject['metadata'] {
  if (metadata.resourceVersion === undefined) return withoutDeletionMarks(metadata);

  const { resourceVersion: _version, ...rest } = metadata;
  return withoutDeletionMarks(rest);
}

const kept = ['namespace', 'uid', 'creationTimestamp', 'generateName'] as const;
const trailingFields = [
  'resourceVersion',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const;

export function withoutName(object: StoredObject): StoredObject {
  const { name: _name, ...metadata } = object.metadata;
  return { ...object, metadata: metadata as StoredObject['metadata'] };
}

/** Restores the fields that no update may change: name, uid, creation time and deletion marks. */
export function keepSystemFields(
  given: StoredObject,
  existing: StoredObject,
  keepGeneration: boolean,
): StoredObject {
  const old = existing.metadata;
  const metadata: Mutable<StoredObject['metadata']> = { ...withoutDeletionMarks(given.metadata) };
  metadata.name = old.name;
  for (const field of kept)
    if (old[field] !== undefined) (metadata as Record<string, unknown>)[field] = old[field];
  if (keepGeneration && old.generation !== undefined) metadata.generation = old.generation;
  else if (keepGeneration && metadata.generation !== undefined) delete metadata.generation;
  for (const field of trailingFields)
    if (old[field] !== undefined) (metadata as Record<string, unknown>)[field] = old[field];
  return { ...given, metadata };
}

/** Drops duplicate owner references, with a warning. */
export function withoutDuplicateOwners(object: StoredObject, request: ApiRequest): StoredObject {
  const owners = object.metadata.ownerReferences;
  if (owners === undefined || owners.length < 2) return object;

  const isRepeated = owners.map(
    (owner, index) =>
      owners.findIndex((each) => each.uid === owner.uid && sameJson(each, owner)) < index,
  );
  const uids = owners.filter((_, index) => isRepeated[index]).map(({ uid }) => uid);
  if (uids.length === 0) return object;
  request.warnings.push(
    `.metadata.ownerReferences contains duplicate entries${request.info.verb === 'patch' ? ' after mutating admission happens' : ''}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${uids.join(', ')}`,
  );

  return withMeta(object, { ownerReferences: owners.filter((_, index) => !isRepeated[index]) });
}
