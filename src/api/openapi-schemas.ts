// Turns the structure of API objects into OpenAPI v2 and v3 schemas.
import { ascending } from '#lib/order.ts';
import { describe } from './meta/descriptions.ts';
import { definedFields, nonEmpty, omitEmpty } from '#lib/defined-fields.ts';
import { enumOf, unionFacts, factsOf } from './meta/structure-facts.ts';
import { definitionOf, fullDefinitionName, patchStrategiesOf } from './meta/structure.ts';
import type { Definition, Field, Shape } from './meta/definition.ts';

/**
 * Schemas that don't correspond to a generated struct: the parts of a custom resource's schema that
 * may be anything, and the server's version.
 */
const looseSchemas: Readonly<Record<string, Node>> = {
  'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus': {
    type: 'object',
  },
  'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON': {},
  'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray': {},
  'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool': {},
  'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray': {},
  'io.k8s.apimachinery.pkg.version.Info': {
    type: 'object',
    required: [
      'major',
      'minor',
      'gitVersion',
      'gitCommit',
      'gitTreeState',
      'buildDate',
      'goVersion',
      'compiler',
      'platform',
    ],
    properties: Object.fromEntries(
      'buildDate compiler emulationMajor emulationMinor gitCommit gitTreeState gitVersion goVersion major minCompatibilityMajor minCompatibilityMinor minor platform'
        .split(' ')
        .map((name) => [name, { type: 'string' }]),
    ),
  },
};
/** Fields whose values or items use one of the loose schemas. */
const looseFields: Readonly<Record<string, string>> = {
  'apiextensions.v1.CustomResourceSubresources.status': 'CustomResourceSubresourceStatus',
  'apiextensions.v1.JSONSchemaProps.additionalItems': 'JSONSchemaPropsOrBool',
  'apiextensions.v1.JSONSchemaProps.additionalProperties': 'JSONSchemaPropsOrBool',
  'apiextensions.v1.JSONSchemaProps.default': 'JSON',
  'apiextensions.v1.JSONSchemaProps.dependencies': 'JSONSchemaPropsOrStringArray',
  'apiextensions.v1.JSONSchemaProps.enum': 'JSON',
  'apiextensions.v1.JSONSchemaProps.example': 'JSON',
  'apiextensions.v1.JSONSchemaProps.items': 'JSONSchemaPropsOrArray',
};

/**
 * Every group version that kube-apiserver has ever served has its own DeleteOptions and WatchEvent.
 */
const optionVersions =
  ' v1;admission.k8s.io v1,v1beta1;admissionregistration.k8s.io v1,v1alpha1,v1beta1;apiextensions.k8s.io ' +
  'v1,v1beta1;apiregistration.k8s.io v1,v1beta1;apps v1,v1beta1,v1beta2;authentication.k8s.io v1,v1alpha1,v1beta1;' +
  'authorization.k8s.io v1,v1beta1;autoscaling v1,v2;batch v1,v1beta1;certificates.k8s.io ' +
  'v1,v1alpha1,v1beta1;coordination.k8s.io v1,v1alpha2,v1beta1;discovery.k8s.io v1,v1beta1;events.k8s.io v1,v1beta1;' +
  'extensions v1beta1;flowcontrol.apiserver.k8s.io v1,v1beta1,v1beta2,v1beta3;imagepolicy.k8s.io ' +
  'v1alpha1;internal.apiserver.k8s.io v1alpha1;networking.k8s.io v1,v1beta1;node.k8s.io v1,v1alpha1,v1beta1;policy v1,v1beta1;' +
  'rbac.authorization.k8s.io v1,v1alpha1,v1beta1;resource.k8s.io v1,v1alpha3,v1beta1,v1beta2;scheduling.k8s.io ' +
  'v1,v1alpha2,v1beta1;storage.k8s.io v1,v1alpha1,v1beta1;storagemigration.k8s.io v1beta1';

function kindsOf(definition: Definition): readonly Node[] {
  const { name, object, fields } = definition;
  if (name === 'meta.v1.DeleteOptions' || name === 'meta.v1.WatchEvent') {
    return optionVersions.split(';').flatMap((entry) => {
      const [group = '', versions = ''] = entry.split(' ');
      return versions
        .split(',')
        .map((version) => ({ group, kind: name.slice('meta.v1.'.length), version }));
    });
  }

  const isServed =
    object !== undefined &&
    (name.startsWith('meta.v1.')
      ? ['APIGroup', 'APIGroupList', 'APIResourceList', 'APIVersions', 'Status'].includes(
          object.kind,
        )
      : fields.has('metadata'));

  return isServed ? [{ group: object.group, kind: object.kind, version: object.version }] : [];
}

export type Node = { readonly [key: string]: unknown };
export type OpenApiDialect = 'v2' | 'v3';

const specialNames: Readonly<Record<string, string>> = {
  quantity: 'io.k8s.apimachinery.pkg.api.resource.Quantity',
  time: 'io.k8s.apimachinery.pkg.apis.meta.v1.Time',
  'micro-time': 'io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime',
  'int-or-string': 'io.k8s.apimachinery.pkg.util.intstr.IntOrString',
  'raw-extension': 'io.k8s.apimachinery.pkg.runtime.RawExtension',
  fields: 'io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1',
};

/** The schema of Quantity. */
export const quantitySchemas = (dialect: OpenApiDialect): Readonly<Record<string, Node>> => ({
  [specialNames['quantity'] as string]: specialSchema('quantity', dialect),
});

function specialSchema(kind: string, dialect: OpenApiDialect): Node {
  switch (kind) {
    case 'quantity':
      return dialect === 'v2'
        ? { type: 'string' }
        : { oneOf: [{ type: 'string' }, { type: 'number' }] };
    case 'time':
    case 'micro-time':
      return { type: 'string', format: 'date-time' };
    case 'int-or-string':
      return dialect === 'v2'
        ? { type: 'string', format: 'int-or-string' }
        : { oneOf: [{ type: 'integer' }, { type: 'string' }], format: 'int-or-string' };
    default:
      return { type: 'object' };
  }
}

export const refTo = (name: string, dialect: OpenApiDialect): string =>
  dialect === 'v2' ? `#/definitions/${name}` : `#/components/schemas/${name}`;

function shapeSchema(shape: Shape, dialect: OpenApiDialect, used: Set<string>): Node {
  switch (shape.kind) {
    case 'struct':
      used.add(shape.definition);
      return { $ref: refTo(fullDefinitionName(shape.definition), dialect) };
    case 'list':
      return { type: 'array', items: inner(shape.items, dialect, used) };
    case 'map':
      return { type: 'object', additionalProperties: inner(shape.values, dialect, used) };
    case 'string':
      return { type: 'string' };
    case 'bytes':
      return { type: 'string', format: 'byte' };
    case 'boolean':
      return { type: 'boolean' };
    case 'int32':
    case 'int64':
      return { type: 'integer', format: shape.kind };
    case 'double':
      return { type: 'number', format: 'double' };
    case 'any':
      return dialect === 'v2' ? { type: 'object' } : {};
    default: {
      const name = specialNames[shape.kind] ?? '';
      used.add(`special:${shape.kind}`);
      return { $ref: refTo(name, dialect) };
    }
  }
}

/**
 * OpenAPI v3 allows no siblings next to a $ref, so a ref with a default or description is wrapped
 * in allOf.
 */
function inner(shape: Shape, dialect: OpenApiDialect, used: Set<string>): Node {
  const schema = shapeSchema(shape, dialect, used);
  if (dialect === 'v2') return schema;
  if ('$ref' in schema) return shape.kind === 'struct' ? { allOf: [schema], default: {} } : schema;
  return shape.kind === 'string' ? { ...schema, default: '' } : schema;
}

function fieldSchema(
  definition: Definition,
  field: Field,
  dialect: OpenApiDialect,
  used: Set<string>,
): Node {
  const schema = within(
    shapeSchema(field.shape, dialect, used),
    innerOf(definition, field, dialect, used),
  );
  const description = describe(definition.name, field.name);
  const extensions: Record<string, unknown> = {};
  const isListOfObjects =
    field.name === 'items' && definition.name.endsWith('List') && definition.object !== undefined;
  if (`${definition.name}.${field.name}` === 'apiregistration.v1.APIServiceSpec.caBundle')
    extensions['x-kubernetes-list-type'] = 'atomic';

  const isPlain =
    isListOfObjects || (definition.name === 'meta.v1.APIResource' && field.name === 'verbs');
  if (field.shape.kind === 'list' && !isPlain) {
    extensions['x-kubernetes-list-type'] = field.merge;
    if (field.keys.length > 0) extensions['x-kubernetes-list-map-keys'] = field.keys;
  } else if (field.shape.kind === 'map' && field.merge === 'atomic')
    extensions['x-kubernetes-map-type'] = 'atomic';
  if (factsOf(definition.name, field.name).mapType === 'granular')
    extensions['x-kubernetes-map-type'] = 'granular';
  if (field.patchKey) extensions['x-kubernetes-patch-merge-key'] = field.patchKey;

  const strategy = patchStrategiesOf(field).join(',');
  if (strategy !== '') extensions['x-kubernetes-patch-strategy'] = strategy;

  const allowed = enumOf(definition, field);
  const values =
    allowed === undefined || field.shape.kind === 'list' || field.shape.kind === 'map'
      ? {}
      : { enum: allowed };
  const about = description === '' ? {} : { description };
  if (
    dialect === 'v3' &&
    '$ref' in schema &&
    (description !== '' || Object.keys(extensions).length > 0)
  )
    return {
      ...about,
      allOf: [schema],
      ...(field.shape.kind === 'struct' ? { default: {} } : {}),
      ...extensions,
    };
  return { ...about, ...schema, ...values, ...extensions };
}

/** Additions to a field's innermost schema: an enum, or one of the loose schemas. */
function innerOf(
  definition: Definition,
  field: Field,
  dialect: OpenApiDialect,
  used: Set<string>,
): Node {
  const loose = looseFields[`${definition.name}.${field.name}`];
  if (loose !== undefined) {
    const name = `io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.${loose}`;
    used.add(`loose:${name}`);
    return { $ref: refTo(name, dialect) };
  }

  const allowed =
    field.shape.kind === 'list' || field.shape.kind === 'map'
      ? enumOf(definition, field)
      : undefined;

  return allowed === undefined ? {} : { enum: allowed };
}

function within(schema: Node, inner: Node): Node {
  if (Object.keys(inner).length === 0) return schema;
  if (schema['items'] !== undefined)
    return { ...schema, items: within(schema['items'] as Node, inner) };
  if (schema['additionalProperties'] !== undefined)
    return {
      ...schema,
      additionalProperties: within(schema['additionalProperties'] as Node, inner),
    };
  return '$ref' in inner ? inner : { ...schema, ...inner };
}

function definitionSchema(
  definition: Definition,
  dialect: OpenApiDialect,
  used: Set<string>,
): Node {
  const properties: Record<string, Node> = {};
  const required: string[] = [];
  for (const field of definition.fields.values()) {
    properties[field.name] = fieldSchema(definition, field, dialect, used);
    if (field.required) required.push(field.name);
  }

  const description = describe(definition.name);
  const union = unionFacts[definition.name];
  return {
    ...omitEmpty({ description }),
    type: 'object',
    ...definedFields({
      required: nonEmpty(required),
      properties: definition.fields.size === 0 ? undefined : properties,
      'x-kubernetes-group-version-kind': nonEmpty(kindsOf(definition)),
      'x-kubernetes-unions':
        union === undefined
          ? undefined
          : [
              {
                ...(union.discriminator === undefined
                  ? {}
                  : { discriminator: union.discriminator }),
                'fields-to-discriminateBy': union.fields,
              },
            ],
      'x-kubernetes-map-type': definition.atomic ? 'atomic' : undefined,
    }),
  };
}

/** Adds descriptions to a schema that doesn't correspond to a generated struct. */
function described(name: string, schema: Node, field = ''): Node {
  const properties = Object.entries((schema['properties'] ?? {}) as Readonly<Record<string, Node>>);
  return {
    ...omitEmpty({ description: describe(name, field) }),
    ...schema,
    ...definedFields({
      properties:
        properties.length === 0
          ? undefined
          : Object.fromEntries(properties.map(([key, each]) => [key, described(name, each, key)])),
    }),
  };
}

export function schemasOf(
  roots: Iterable<string>,
  dialect: OpenApiDialect,
): Readonly<Record<string, Node>> {
  const schemas: Record<string, Node> = {};
  const wanted = new Set(roots);
  for (const name of wanted) {
    // The Set grows during iteration, so newly found definitions are visited too.
    if (name.startsWith('special:')) {
      const kind = name.slice('special:'.length);
      const full = specialNames[kind] ?? kind;
      schemas[full] = described(full, specialSchema(kind, dialect));
    } else if (name.startsWith('loose:')) {
      const full = name.slice('loose:'.length);
      schemas[full] = described(full, looseSchemas[full] ?? {});
    } else
      schemas[fullDefinitionName(name)] = definitionSchema(definitionOf(name), dialect, wanted);
  }

  return Object.fromEntries(Object.entries(schemas).sort(([a], [b]) => ascending(a, b)));
}
