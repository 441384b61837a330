// Converts a custom resource's schema to its published OpenAPI form: adds apiVersion, kind and
// metadata, and for version 2 removes unsupported features.
import type { JSONSchemaProps } from '../generated/apiextensions-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';

type Node = Readonly<Record<string, unknown>>;

interface Identity {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

const metaName = 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta';
// The opening words match the real descriptions, because the conformance suite looks for them in
// `kubectl explain`.
const texts = {
  apiVersion:
    'APIVersion defines which schema this object has. Servers turn known schemas into their newest form, and refuse those that they do not know.',
  kind: 'Kind of resource that this object is. Servers know it from the path that the object is sent to. It cannot be updated.',
  metadata: "Standard object's metadata: name, labels and whatever else every object has.",
};

export function customOpenApi(
  schema: JSONSchemaProps | undefined,
  identity: Identity,
  dialect: 'v2' | 'v3',
): Node {
  const ref = dialect === 'v2' ? `#/definitions/${metaName}` : `#/components/schemas/${metaName}`;
  const gvk = { 'x-kubernetes-group-version-kind': [identity] };
  if (
    schema === undefined ||
    (schema['x-kubernetes-preserve-unknown-fields'] === true && dialect === 'v2')
  )
    return {
      type: 'object',
      ...definedFields({
        description: schema?.description,
        'x-kubernetes-preserve-unknown-fields': schema === undefined || undefined,
      }),
      ...gvk,
    };

  const shown = publish(schema, dialect) as { readonly properties?: Node };
  return {
    ...shown,
    properties: {
      ...shown.properties,
      apiVersion: { description: texts.apiVersion, type: 'string' },
      kind: { description: texts.kind, type: 'string' },
      metadata:
        dialect === 'v2'
          ? { description: texts.metadata, $ref: ref }
          : { description: texts.metadata, allOf: [{ $ref: ref }] },
    },
    ...gvk,
  };
}

/**
 * OpenAPI v3 gets the schema unchanged. v2 lacks nullable, combinations, defaults and an "any"
 * type.
 */
function publish(schema: JSONSchemaProps, dialect: 'v2' | 'v3'): Node {
  if (dialect === 'v3') return schema as Node;

  const {
    nullable,
    default: _default,
    oneOf: _oneOf,
    anyOf: _anyOf,
    allOf: _allOf,
    not: _not,
    properties,
    items,
    additionalProperties,
    ...rest
  } = schema;

  if (
    schema['x-kubernetes-int-or-string'] === true ||
    (schema['x-kubernetes-preserve-unknown-fields'] === true && dialect === 'v2')
  ) {
    const { type: _type, ...untyped } = rest;
    return untyped as Node;
  }

  if (nullable === true) {
    const { type: _type, ...untyped } = rest;
    return untyped as Node;
  }

  return {
    ...rest,
    ...definedFields({
      properties:
        properties === undefined
          ? undefined
          : Object.fromEntries(
              Object.entries(properties).map(([name, each]) => [name, publish(each, dialect)]),
            ),
      items: items === undefined ? undefined : publish(items as JSONSchemaProps, dialect),
    }),
    ...(additionalProperties === undefined || additionalProperties === false
      ? {}
      : {
          additionalProperties:
            additionalProperties === true ? true : publish(additionalProperties, dialect),
        }),
  };
}
