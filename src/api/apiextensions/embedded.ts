// Embedded resources must have apiVersion and kind. Their metadata is decoded like any other
// object's.
import { validateName } from '../meta/names.ts';
import { decodeObject } from '../meta/decode.ts';
import type { Json, ObjectMeta } from '../meta/object.ts';
import { get, isList, isObject, type JsonObject } from '#lib/json.ts';
import {
  formatFieldError,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { validateMetadata } from '../validation/metadata.ts';
import { childPath, withField, type SchemaNode } from './schema-node.ts';

/** Thrown to stop decoding at a part that can't be decoded. */
export class UnreadablePart extends Error {}

/** `unknown` collects unknown metadata fields. */
export function readEmbedded(
  value: Json,
  schema: SchemaNode | undefined,
  unknown: string[],
  path = '',
  isRoot = true,
): Json {
  if (schema?.hasStructure !== true) return value;
  if (isList(value)) {
    const items = value.map((item, index) =>
      readEmbedded(item, schema.items, unknown, `${path}[${index}]`, false),
    );

    return items.every((item, index) => item === value[index]) ? value : items;
  }

  if (!isObject(value)) return value;

  let result: JsonObject = value;
  for (const name of Object.keys(value)) {
    const before = value[name] as Json;
    const after =
      schema.embedded && !isRoot
        ? readIdentity(name, before, unknown, childPath(path, name))
        : before;
    const next = readEmbedded(after, schema.field(name), unknown, childPath(path, name), false);
    if (next !== before) result = withField(result, name, next);
  }

  return result;
}

function readIdentity(name: string, value: Json, unknown: string[], path: string): Json {
  const refuse = (problem: string): never => {
    throw new UnreadablePart(formatFieldError(invalid(path, value, problem)));
  };

  if ((name === 'apiVersion' || name === 'kind') && typeof value !== 'string')
    return refuse('must be a string');
  if (name !== 'metadata') return value;

  const metadata = decodeObject<Json>(value, 'meta.v1.ObjectMeta');
  if (metadata.error !== undefined) return refuse(metadata.error);
  unknown.push(...metadata.strict.map((text) => childPath(path, /"(.*)"$/.exec(text)?.[1] ?? '')));
  return metadata.object;
}

export function checkEmbedded(value: JsonObject, path: string, errors: FieldErrors): void {
  const { apiVersion, kind } = value;
  if (get(value, 'apiVersion') === undefined) errors.push(required(`${path}.apiVersion`));
  else if (apiVersion === '') errors.push(invalid(`${path}.apiVersion`, '', 'must not be empty'));
  else if (String(apiVersion).split('/').length > 2)
    errors.push(
      invalid(
        `${path}.apiVersion`,
        apiVersion,
        `unexpected GroupVersion string: ${String(apiVersion)}`,
      ),
    );
  if (get(value, 'kind') === undefined) errors.push(required(`${path}.kind`));
  else if (kind === '') errors.push(invalid(`${path}.kind`, '', 'must not be empty'));
  else {
    const problems = validateName('label1035', String(kind).toLowerCase());
    if (problems.length > 0)
      errors.push(
        invalid(
          `${path}.kind`,
          kind,
          `may have mixed case, but should otherwise match: ${problems.join(',')}`,
        ),
      );
  }

  const metadata = get(value, 'metadata');
  if (!isObject(metadata)) return;

  const { name, namespace } = metadata as unknown as ObjectMeta;
  // An embedded resource doesn't need a name.
  errors.push(
    ...validateMetadata(
      { ...(metadata as unknown as ObjectMeta), name: name || 'fakename' },
      'path-segment',
      Boolean(namespace),
      `${path}.metadata`,
      'any-name',
    ),
  );
}
