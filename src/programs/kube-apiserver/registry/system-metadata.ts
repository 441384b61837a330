// The metadata fields that only the server may set.
import type { StoredObject } from '../storage/watch-cache.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type Metadata = StoredObject['metadata'] & { readonly selfLink?: string };

/** Metadata without the deletion marks, which only the server may set. */
function withoutDeletionMarks(metadata: Metadata): StoredObject['metadata'] {
  if (metadata.deletionTimestamp === undefined && metadata.deletionGracePeriodSeconds === undefined && metadata.selfLink === undefined)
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
const trailingFields = ['resourceVersion', 'deletionTimestamp', 'deletionGracePeriodSeconds'] as const;

export function withoutName(object: StoredObject): StoredObject {
  const { name: _name, ...metadata } = object.metadata;
  return { ...object, metadata: metadata as StoredObject['metadata'] };
}

/** Restores the fields that no update may change: name, uid, creation time and deletion marks. */
export function keepSystemFields(given: StoredObject, existing: StoredObject, keepGeneration: boolean): StoredObject {
  const old = existing.metadata;
  const metadata: Mutable<StoredObject['metadata']> = { ...withoutDeletionMarks(given.metadata) };
  metadata.name = old.name;
  for (const field of kept) if (old[field] !== undefined) (metadata as Record<string, unknown>)[field] = old[field];
  if (keepGeneration && old.generation !== undefined) metadata.generation = old.generation;
  else if (keepGeneration && metadata.generation !== undefined) delete metadata.generation;
  for (const field of trailingFields) if (old[field] !== undefined) (metadata as Record<string, unknown>)[field] = old[field];
  return { ...given, metadata };
}
