// Checks beyond JSON schema: unique keys in list maps, unique set members, and apiVersion and kind
// of embedded resources.
import { canonicalText } from '#lib/hash.ts';
import type { Json } from '../meta/object.ts';
import { get, isList, isObject } from '#lib/json.ts';
import { duplicate, invalid, type FieldErrors } from '../validation/field-error.ts';
import { checkEmbedded } from './embedded.ts';
import type { SchemaNode } from './schema-node.ts';

export function validateLists(
  value: Json,
  schema: SchemaNode | undefined,
  path: string,
  errors: FieldErrors,
  isRoot = true,
): void {
  if (schema === undefined || !schema.hasStructure) return;
  if (isList(value)) {
    if (schema.listType === 'set') checkSet(value, path, errors);
    else if (schema.listType === 'map') checkMap(value, schema, path, errors);
    value.forEach((item, index) =>
      validateLists(item, schema.items, `${path}[${index}]`, errors, false),
    );

    return;
  }

  if (!isObject(value)) return;
  if (schema.embedded && !isRoot) checkEmbedded(value, path, errors);
  for (const name of Object.keys(value))
    validateLists(
      value[name] as Json,
      schema.field(name),
      path === '' ? name : `${path}.${name}`,
      errors,
      false,
    );
}

function checkSet(value: readonly Json[], path: string, errors: FieldErrors): void {
  const seen = new Set<string>();
  value.forEach((item, index) => {
    const text = canonicalText(item);
    if (seen.has(text)) errors.push(duplicate(`${path}[${index}]`, item));
    seen.add(text);
  });
}

function checkMap(
  value: readonly Json[],
  schema: SchemaNode,
  path: string,
  errors: FieldErrors,
): void {
  const other = value.findIndex((item) => item !== null && !isObject(item));
  if (other >= 0)
    return void errors.push(
      invalid(`${path}[${other}]`, value[other], 'must be an object for an array of list-type map'),
    );

  const seen = new Set<string>();
  value.forEach((item, index) => {
    if (!isObject(item)) return;

    const keys: { [key: string]: Json } = {};
    for (const key of [...schema.listKeys].sort()) {
      const part = get(item, key) ?? schema.items?.properties.get(key)?.props.default;
      if (part !== undefined) keys[key] = part;
    }

    const text = JSON.stringify(keys);
    if (seen.has(text)) errors.push(duplicate(`${path}[${index}]`, keys));
    seen.add(text);
  });
}
