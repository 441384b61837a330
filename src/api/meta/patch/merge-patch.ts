// JSON merge patch (RFC 7386).
import type { Json } from '../object.ts';
import { get, isObject, set, type MutableObject } from '#lib/json.ts';

export function applyMergePatch(target: Json | undefined, patch: Json): Json {
  if (!isObject(patch)) return patch;

  const base = isObject(target) ? target : {};
  const result: MutableObject = { ...base };
  let lost = false;
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) lost = delete result[key];
    else set(result, key, applyMergePatch(get(base, key), value));
  }

  // Copy it, because `delete` turns an object into a slow dictionary in V8.
  return lost ? { ...result } : result;
}

/** Creates the merge patch that turns `from` into `to`. */
export function createMergePatch(from: Json, to: Json): Json {
  if (!isObject(from) || !isObject(to)) return to;

  const patch: MutableObject = {};
  for (const key of Object.keys(from)) if (!Object.hasOwn(to, key)) set(patch, key, null);
  for (const [key, value] of Object.entries(to)) {
    const before = get(from, key);
    if (before === undefined) set(patch, key, value);
    else if (isObject(before) && isObject(value)) {
      const inner = createMergePatch(before, value);
      if (isObject(inner) && Object.keys(inner).length > 0) set(patch, key, inner);
    } else if (JSON.stringify(before) !== JSON.stringify(value)) set(patch, key, value);
  }

  return patch;
}
