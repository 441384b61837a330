// Field-by-field changes to user-written objects between two points in time.
import type { Stored } from '../../record/reducers/stored-object.ts';
import type { KeyStore } from '../../record/key-store.ts';

/** The net change to one object between two points in time. */
export interface NetChange {
  readonly kind: string;
  /** '' for a cluster-scoped kind. */
  readonly namespace: string;
  readonly name: string;
  /** An object that was deleted and recreated counts as deleted. */
  readonly what: 'created' | 'changed' | 'deleted';
  /** Whether a controller owns the object. */
  readonly isOwned: boolean;
  /** The new values by path, such as `spec.ports[0].port`. A field that was removed is ''. */
  readonly fields: Readonly<Record<string, string>>;
}

/** These fields are written only by components. */
const bookkeeping =
  /^\/registry\/(events|leases|masterleases|endpointslices|ipaddresses|services\/endpoints)\//;

function flatten(value: unknown, path: string): readonly (readonly [string, string])[] {
  if (Array.isArray(value)) return value.flatMap((item, at) => flatten(item, `${path}[${at}]`));
  if (typeof value !== 'object') return value === undefined ? [] : [[path, String(value)]];
  return Object.entries(value ?? {}).flatMap(([key, item]) =>
    flatten(item, path === '' ? key : `${path}.${key}`),
  );
}

/**
 * The comparable fields by path. For an owned object only the labels count, because its controller
 * writes the rest.
 */
function fieldsOf(object: Stored | undefined): ReadonlyMap<string, string> {
  if (object === undefined) return new Map();

  const { kind: _kind, metadata, status: _status, ...rest } = object as Stored & { status?: 0 };
  const own = metadata?.ownerReferences === undefined ? rest : {};
  return new Map(flatten({ metadata: { labels: metadata?.labels }, ...own }, ''));
}

/** Undefined for a missing object, one that is being deleted, and a value that isn't an object. */
function liveObject(value: unknown): Stored | undefined {
  const { kind, metadata } = (value ?? {}) as Stored;
  const isLive = kind !== undefined && metadata?.deletionTimestamp === undefined;
  return isLive ? (value as Stored) : undefined;
}

function changeOf(before: Stored | undefined, after: Stored | undefined): NetChange | undefined {
  const { kind, metadata } = before ?? after ?? {};
  if (kind === undefined) return undefined;

  const { namespace = '', name = '', uid, ownerReferences } = metadata ?? {};
  const object = { kind, namespace, name, isOwned: ownerReferences !== undefined };
  if (after?.metadata?.uid !== uid) return { ...object, what: 'deleted', fields: {} };
  if (before === undefined && object.isOwned) return undefined;

  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  const paths = [...new Set([...now.keys(), ...old.keys()])];
  const changed = paths.filter((path) => old.get(path) !== now.get(path));
  if (changed.length === 0) return undefined;

  const fields = Object.fromEntries(changed.map((path) => [path, now.get(path) ?? '']));
  return { ...object, what: before === undefined ? 'created' : 'changed', fields };
}

/**
 * The changes from `sinceMs` to the end of the run. Excludes statuses, annotations, and objects
 * created by controllers.
 */
export function changesSince(keys: KeyStore, sinceMs: number): readonly NetChange[] {
  return [...keys.keysUnder('/registry/')].flatMap((key) => {
    const last = keys.versions(key).at(-1);
    if (last === undefined || last.atMs <= sinceMs || bookkeeping.test(key)) return [];
    return changeOf(liveObject(keys.at(key, sinceMs)), liveObject(last.value)) ?? [];
  });
}
