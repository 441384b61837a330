// Selects the cached objects that a list or watch asks for.
import { ascending } from '#lib/order.ts';
import type { Task } from '#kernel/task.ts';
import type { ServedResource } from '../registry/resources.ts';
import { convertVersions } from '../registry/storage-version.ts';
import type { StoredObject, WatchCache } from '../storage/watch-cache.ts';
import type { Selection } from './selection.ts';

/** Selects objects by their fields in the requested version. */
export function* selectServed(
  cache: WatchCache,
  resource: ServedResource,
  selection: Selection,
): Task<readonly StoredObject[]> {
  const { matches } = selection;
  if (resource.prepare === undefined || matches === undefined) return select(cache, selection);
  return yield* matching(resource, select(cache, { ...selection, matches: undefined }), matches);
}

export function* matching(
  resource: ServedResource,
  objects: readonly StoredObject[],
  matches: (object: StoredObject) => boolean,
): Task<readonly StoredObject[]> {
  yield* convertVersions(resource, objects, 'served');
  return objects.filter(matches);
}

function select(cache: WatchCache, selection: Selection): readonly StoredObject[] {
  const { namespace, name, node, matches } = selection;
  // A cluster-scoped object, such as the Node that each kubelet lists.
  const unscoped = name === undefined ? undefined : cache.get(cache.prefix + name);
  if (unscoped !== undefined && unscoped.metadata.name === name)
    return matches === undefined || matches(unscoped) ? [unscoped] : [];
  if (name !== undefined && namespace !== '') {
    const one = cache.get(`${cache.prefix}${namespace}/${name}`);
    return one !== undefined && (matches === undefined || matches(one)) ? [one] : [];
  }

  if (name !== undefined && node === undefined && !cache.hasNamespaces) return [];

  let objects: readonly StoredObject[] =
    node !== undefined ? [...cache.onNode(node)].sort(byKey) : cache.list(namespace);
  if (node !== undefined && namespace !== '')
    objects = objects.filter((object) => object.metadata.namespace === namespace);
  if (name !== undefined) objects = objects.filter((object) => object.metadata.name === name);
  return matches === undefined ? objects : objects.filter(matches);
}

function byKey(a: StoredObject, b: StoredObject): number {
  const x = `${a.metadata.namespace ?? ''}/${a.metadata.name}`;
  const y = `${b.metadata.namespace ?? ''}/${b.metadata.name}`;
  return ascending(x, y);
}
