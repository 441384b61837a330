// Pruning: removes and reports fields that aren't in the schema. Copies only the parts that change.
import type { Json } from '../meta/object.ts';
import { isList, isObject, type JsonObject } from '#lib/json.ts';
import { withField, type SchemaNode } from './schema-node.ts';

const neverPruned = new Set(['apiVersion', 'kind', 'metadata']);

/**
 * `unknown` collects the removed paths: `spec.a.b`, `spec.list[0].c`. The type and metadata are
 * kept at the root and in embedded resources.
 */
export function prune(
  value: Json,
  schema: SchemaNode | undefined,
  isRoot: boolean,
  unknown: string[] = [],
  path = '',
): Json {
  if (schema === undefined) return value;
  if (isList(value)) {
    const { items } = schema;
    let changed: Json[] | undefined;
    value.forEach((item, index) => {
      const next =
        items === undefined ? item : prune(item, items, false, unknown, `${path}[${index}]`);
      if (next === item) return;
      changed ??= [...value];
      changed[index] = next;
    });

    return changed ?? value;
  }

  if (!isObject(value)) return value;
  return pruneObject(value, schema, isRoot || schema.embedded, unknown, path);
}

function pruneObject(
  value: JsonObject,
  schema: SchemaNode,
  isResource: boolean,
  unknown: string[],
  path: string,
): Json {
  let result = value;
  for (const key of Object.keys(value)) {
    if (isResource && neverPruned.has(key)) continue;

    const old = value[key] as Json;
    const where = path === '' ? key : `${path}.${key}`;
    const property = schema.properties.get(key);
    const fieldSchema = schema.field(key)?.props;
    if (
      old === null &&
      fieldSchema !== undefined &&
      fieldSchema.nullable !== true &&
      fieldSchema.default === undefined
    ) {
      // As in Go, drop the null. A null with a default is replaced during defaulting.
      result = withField(result, key, undefined);
    } else if (property !== undefined) {
      const next = prune(old, property, false, unknown, where);
      if (next !== old) result = withField(result, key, next);
    } else if (schema.additional !== undefined) {
      const next =
        schema.additional === true ? old : prune(old, schema.additional, false, unknown, where);
      if (next !== old) result = withField(result, key, next);
    } else if (!schema.preserve) {
      unknown.push(where);
      result = withField(result, key, undefined);
    }
  }

  return result;
}
