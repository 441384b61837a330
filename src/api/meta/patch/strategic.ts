// Strategic merge patch: a merge patch that uses the schema to decide which lists to merge, and by
// which key. Modeled on k8s.io/apimachinery/pkg/util/strategicpatch.
import { goValue } from '#lang/go/go-value.ts';
import type { Json } from '../object.ts';
import type { PatchSchema } from './schema.ts';
import {
  equal,
  get,
  isList,
  isObject,
  set,
  type JsonObject,
  type MutableObject,
} from '#lib/json.ts';

const patchDirective = '$patch';
const retainKeysDirective = '$retainKeys';
const deleteFromPrimitiveList = '$deleteFromPrimitiveList/';
const setElementOrder = '$setElementOrder/';

export class StrategicPatchError extends Error {}
/** The real server returns 500 for this, not 400. */
export class MissingMergeKey extends StrategicPatchError {}

export function applyStrategicPatch(
  target: Json | undefined,
  patch: Json,
  schema: PatchSchema | undefined,
): Json {
  if (!isObject(patch)) throw new StrategicPatchError('Invalid JSON Patch');
  return mergeObject(isObject(target) ? target : {}, patch, schema);
}

function mergeObject(
  target: JsonObject,
  patch: JsonObject,
  schema: PatchSchema | undefined,
): JsonObject {
  const directive = get(patch, patchDirective);
  if (directive === 'replace') return without(patch, patchDirective);
  if (directive === 'delete') return {};
  if (directive !== undefined && directive !== 'merge')
    throw new StrategicPatchError(`Unknown patch type found: ${String(directive)}`);

  let base = target;
  const retained = get(patch, retainKeysDirective);
  if (isList(retained)) {
    const keep = new Set(retained.map(String));
    base = Object.fromEntries(Object.entries(target).filter(([key]) => keep.has(key)));
  }

  const result: MutableObject = { ...base };
  let removed: string[] | undefined;
  const keys = Object.keys(patch);
  for (const key of keys) {
    const value = patch[key] as Json;
    if (key === patchDirective || key === retainKeysDirective || key.startsWith(setElementOrder))
      continue;
    if (key.startsWith(deleteFromPrimitiveList)) {
      const field = key.slice(deleteFromPrimitiveList.length);
      const current = get(result, field);
      const gone = isList(value) ? value : [];
      if (isList(current))
        set(
          result,
          field,
          current.filter((item) => !gone.some((each) => equal(each, item))),
        );
      continue;
    }

    if (value === null) {
      (removed ??= []).push(key);
      continue;
    }

    const inner = schema?.field(key);
    const before = get(result, key);
    if (isObject(value)) {
      if (get(value, patchDirective) === 'delete' && Object.keys(value).length === 1) {
        (removed ??= []).push(key);
        continue;
      }

      // A map with the strategy `replace` is not merged.
      if (isObject(before) && inner?.patchStrategy.includes('replace') === true)
        set(result, key, without(value, patchDirective));
      else set(result, key, mergeObject(isObject(before) ? before : {}, value, inner));
    } else if (isList(value)) {
      const order = get(patch, `${setElementOrder}${key}`);
      set(
        result,
        key,
        mergeList(isList(before) ? before : [], value, inner, isList(order) ? order : undefined),
      );
    } else set(result, key, value);
  }

  // An order directive also reorders a list that is otherwise unchanged.
  for (const key of keys) {
    const value = patch[key];
    if (!key.startsWith(setElementOrder) || !isList(value)) continue;

    const field = key.slice(setElementOrder.length);
    const current = get(result, field);
    if (isList(current) && !Object.hasOwn(patch, field))
      set(result, field, ordered(current, value, current, schema?.field(field)?.patchMergeKey));
  }

  return removed === undefined ? result : without(result, ...removed);
}

/** Copies the other fields, because `delete` turns an object into a slow dictionary in V8. */
function without(object: JsonObject, ...keys: readonly string[]): JsonObject {
  const rest: MutableObject = {};
  for (const key in object) if (!keys.includes(key)) set(rest, key, object[key] as Json);
  return rest;
}

function mergeList(
  target: readonly Json[],
  patch: readonly Json[],
  schema: PatchSchema | undefined,
  order: readonly Json[] | undefined,
): readonly Json[] {
  const key = schema?.patchMergeKey;
  if (schema === undefined || !schema.patchStrategy.includes('merge')) {
    const items = patch.filter(
      (item) => !isObject(item) || get(item, patchDirective) === undefined,
    );

    return items.length === patch.length ? patch : items;
  }

  if (key === undefined) {
    const items = [...target];
    for (const item of patch) if (!items.some((each) => equal(each, item))) items.push(item);
    return ordered(items, order ?? patch, target, undefined);
  }

  if (patch.some((item) => isObject(item) && get(item, patchDirective) === 'replace'))
    return patch.filter((item) => isObject(item) && get(item, patchDirective) === undefined);

  let items = [...target];
  for (const item of patch) {
    if (!isObject(item))
      throw new StrategicPatchError(`merging lists cannot mix objects with other values`);

    const id = get(item, key);
    // A new list has nothing to merge with, so it's left to validation to ask for the key.
    if (id === undefined && target.length === 0) {
      items.push(mergeObject({}, item, schema.item()));
      continue;
    }

    if (id === undefined)
      throw new MissingMergeKey(
        `map: ${goValue(item)} does not contain declared merge key: ${key}`,
      );

    const matches = (each: Json) => isObject(each) && equal(get(each, key), id);
    if (get(item, patchDirective) === 'delete') {
      items = items.filter((each) => !matches(each));
      continue;
    }

    const at = items.findIndex(matches);
    if (at < 0) items.push(mergeObject({}, item, schema.item()));
    else items[at] = mergeObject(items[at] as JsonObject, item, schema.item());
  }

  const named = patch.filter((item) => isObject(item) && get(item, patchDirective) === undefined);
  return ordered(items, order ?? named, target, key);
}

/**
 * Sorts the items by `order`, and merges in the server-only items. A server-only item precedes a
 * listed one only if it did on the server, so a new item comes first.
 */
function ordered(
  list: readonly Json[],
  order: readonly Json[],
  server: readonly Json[],
  key: string | undefined,
): readonly Json[] {
  const idOf = (item: Json): Json => {
    if (key === undefined) return item;
    return isObject(item) ? (get(item, key) ?? null) : null;
  };

  const rankIn = (items: readonly Json[]): ((item: Json) => number) => {
    const ids = items.map((item) => (isObject(item) ? idOf(item) : item));
    return (item) => ids.findIndex((each) => equal(each, idOf(item)));
  };

  const wanted = rankIn(order);
  const serverRank = rankIn(server);
  if (list.every((item, at) => wanted(item) === at)) return list.slice();

  const named = list.filter((item) => wanted(item) >= 0).toSorted((a, b) => wanted(a) - wanted(b));
  const serverOnly = list.filter((item) => wanted(item) < 0);
  if (serverOnly.length === 0) return named;

  const result: Json[] = [];
  let left = 0;
  let right = 0;
  while (left < serverOnly.length || right < named.length) {
    const mine = serverOnly[left] as Json;
    const theirs = named[right] as Json;
    if (right >= named.length) result.push(serverOnly[left++] as Json);
    else if (left >= serverOnly.length) result.push(named[right++] as Json);
    else if (serverRank(theirs) >= 0 && serverRank(mine) < serverRank(theirs))
      result.push(serverOnly[left++] as Json);
    else result.push(named[right++] as Json);
  }

  return result;
}

// ---------------------------------------------------------------- making patches

interface DiffOptions {
  readonly ignoreDeletions: boolean;
  readonly ignoreChangesAndAdditions: boolean;
}

/** Creates the strategic merge patch that turns `from` into `to`. */
export function createStrategicPatch(
  from: JsonObject,
  to: JsonObject,
  schema: PatchSchema | undefined,
): JsonObject {
  return diffObject(from, to, schema, { ignoreDeletions: false, ignoreChangesAndAdditions: false });
}

/**
 * Creates the patch for client-side apply: additions and changes between `current` and `modified`,
 * and deletions between `original` (the last applied configuration) and `modified`. `{}` means that
 * there is nothing to do.
 */
export function createThreeWayStrategicPatch(
  original: JsonObject | undefined,
  modified: JsonObject,
  current: JsonObject,
  schema: PatchSchema | undefined,
): JsonObject {
  const delta = diffObject(current, modified, schema, {
    ignoreDeletions: true,
    ignoreChangesAndAdditions: false,
  });
  const deletions = diffObject(original ?? {}, modified, schema, {
    ignoreDeletions: false,
    ignoreChangesAndAdditions: true,
  });

  return mergePatches(deletions, delta, schema);
}

/** With `retainKeys` (a union), the patch also lists the fields to keep. */
function diffObject(
  from: JsonObject,
  to: JsonObject,
  schema: PatchSchema | undefined,
  options: DiffOptions,
  retainKeys = false,
): JsonObject {
  const patch: MutableObject = {};
  for (const [key, before] of Object.entries(from)) {
    const after = get(to, key);
    if (after === undefined) {
      if (!options.ignoreDeletions) set(patch, key, null);
      continue;
    }

    const inner = schema?.field(key);
    if (isObject(before) && isObject(after)) {
      if (inner?.patchStrategy.includes('replace') === true) {
        // As upstream does, send such a map whole, whether or not it changed.
        if (!options.ignoreChangesAndAdditions) set(patch, key, after);
        continue;
      }

      const deeper = diffObject(
        before,
        after,
        inner,
        options,
        inner?.patchStrategy.includes('retainKeys') === true,
      );
      if (Object.keys(deeper).length > 0) set(patch, key, deeper);
    } else if (isList(before) && isList(after)) diffList(patch, key, before, after, inner, options);
    else if (!equal(before, after) && !options.ignoreChangesAndAdditions) set(patch, key, after);
  }

  if (!options.ignoreChangesAndAdditions)
    for (const [key, after] of Object.entries(to))
      if (!Object.hasOwn(from, key)) set(patch, key, after);
  if (
    retainKeys &&
    (Object.keys(patch).length > 0 || Object.keys(from).some((key) => !Object.hasOwn(to, key)))
  )
    patch[retainKeysDirective] = Object.keys(to)
      .filter((key) => to[key] !== null)
      .sort();
  return patch;
}

function diffList(
  patch: MutableObject,
  key: string,
  before: readonly Json[],
  after: readonly Json[],
  schema: PatchSchema | undefined,
  options: DiffOptions,
): void {
  // This also covers duplicate merge keys, such as port 53 for UDP and TCP.
  if (equal(before, after)) return;
  if (schema?.patchStrategy.includes('merge') !== true) {
    if (!options.ignoreChangesAndAdditions) set(patch, key, after);
    return;
  }

  const mergeKey = schema.patchMergeKey;
  const order =
    mergeKey === undefined
      ? after
      : after.map((item) => (isObject(item) ? { [mergeKey]: get(item, mergeKey) ?? null } : item));

  if (mergeKey === undefined) {
    const added = options.ignoreChangesAndAdditions
      ? []
      : after.filter((item) => !before.some((each) => equal(each, item)));
    const gone = options.ignoreDeletions
      ? []
      : before.filter((item) => !after.some((each) => equal(each, item)));
    if (added.length > 0) set(patch, key, added);
    if (gone.length > 0) set(patch, `${deleteFromPrimitiveList}${key}`, gone);
    if (added.length > 0 || gone.length > 0) set(patch, `${setElementOrder}${key}`, order);
    return;
  }

  const items: Json[] = [];
  const find = (list: readonly Json[], id: Json | undefined) =>
    list.find((item) => isObject(item) && equal(get(item, mergeKey), id)) as JsonObject | undefined;

  for (const item of after) {
    if (!isObject(item)) continue;

    const old = find(before, get(item, mergeKey));
    if (old === undefined) {
      if (!options.ignoreChangesAndAdditions) items.push(item);
      continue;
    }

    const deeper = diffObject(
      old,
      item,
      schema.item(),
      options,
      schema.patchStrategy.includes('retainKeys'),
    );
    if (Object.keys(deeper).length > 0)
      items.push({ ...deeper, [mergeKey]: get(item, mergeKey) ?? null });
  }

  if (!options.ignoreDeletions)
    for (const item of before)
      if (isObject(item) && find(after, get(item, mergeKey)) === undefined)
        items.push({ [patchDirective]: 'delete', [mergeKey]: get(item, mergeKey) ?? null });
  if (items.length > 0) {
    set(patch, key, items);
    set(patch, `${setElementOrder}${key}`, order);
  }
}

/** Combines two patches; `second` wins on overlap. */
function mergePatches(
  first: JsonObject,
  second: JsonObject,
  schema: PatchSchema | undefined,
): JsonObject {
  const result: MutableObject = { ...first };
  for (const [key, value] of Object.entries(second)) {
    const before = get(result, key);
    const inner = schema?.field(key);
    if (isObject(before) && isObject(value)) set(result, key, mergePatches(before, value, inner));
    else if (isList(before) && isList(value) && inner?.patchMergeKey !== undefined) {
      const mergeKey = inner.patchMergeKey;
      const items = [...before];
      for (const item of value) {
        const at = items.findIndex(
          (each) =>
            isObject(each) && isObject(item) && equal(get(each, mergeKey), get(item, mergeKey)),
        );
        if (at < 0) items.push(item);
        else items[at] = mergePatches(items[at] as JsonObject, item as JsonObject, inner.item());
      }

      set(result, key, items);
    } else set(result, key, value);
  }

  return result;
}
