// Adapts the structure of built-in kinds to a patch schema.
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { definitionOf, patchStrategiesOf } from '../structure.ts';
import type { PatchSchema } from './schema.ts';
import type { Definition, Field, Shape } from '../definition.ts';

/** Non-pointer structs and required lists always exist in Go, so no manager owns them as such. */
const embeddedNames = new Set(
  (
    'metadata spec status template strategy updateStrategy resources jobTemplate podSelector roleRef involvedObject regarding ' +
    'scaleTargetRef target current loadBalancer state lastState nodeInfo backend port daemonEndpoints kubeletEndpoint ' +
    'preference podAffinityTerm names acceptedNames metric describedObject clientConfig priorityLevelConfiguration limitResponse'
  ).split(' '),
);
const pointers = new Set([
  'core.v1.ReplicationControllerSpec.template',
  'core.v1.EphemeralVolumeSource.volumeClaimTemplate',
  'core.v1.Endpoint.targetRef',
]);

const mapTypes: Readonly<Partial<Record<Shape['kind'], PatchSchema['mapType']>>> = {
  map: 'granular',
  'raw-extension': 'atomic',
  any: 'atomic',
  fields: 'atomic',
};

const valueTypes: Readonly<Partial<Record<Shape['kind'], PatchSchema['takes']>>> = {
  string: 'string',
  bytes: 'string',
  time: 'string',
  'micro-time': 'string',
  int32: 'numeric',
  int64: 'numeric',
  double: 'numeric',
  boolean: 'boolean',
  quantity: 'scalar',
  'int-or-string': 'scalar',
  list: 'list',
  map: 'map',
  struct: 'map',
};
const portDefaults = { protocol: 'TCP' };
const known = new Map<string, PatchSchema>();

export function patchSchemaOf(definitionName: string): PatchSchema {
  const definition = definitionOf(definitionName);
  let schema = known.get(definition.name);
  if (schema === undefined) known.set(definition.name, (schema = structSchema(definition)));
  return schema;
}

function structSchema(definition: Definition): PatchSchema {
  const fields = new Map<string, PatchSchema>();
  return {
    patchStrategy: [],
    takes: 'map',
    isClosed: true,
    mapType: definition.atomic ? 'atomic' : 'granular',
    item: () => undefined,
    declares: (name) => definition.fields.has(name),
    field: (name) => {
      let schema = fields.get(name);
      if (schema !== undefined) return schema;

      const field = definition.fields.get(name);
      if (field === undefined) return undefined;
      schema = fieldSchema(definition.name, field);
      fields.set(name, schema);
      return schema;
    },
  };
}

function shapeSchema(shape: Shape): PatchSchema {
  if (shape.kind === 'struct') return patchSchemaOf(shape.definition);

  const values = shape.kind === 'map' ? shape.values : undefined;
  const items = shape.kind === 'list' ? shape.items : undefined;
  return {
    patchStrategy: [],
    takes: valueTypes[shape.kind],
    field: () => (values === undefined ? undefined : shapeSchema(values)),
    item: () => (items === undefined ? undefined : shapeSchema(items)),
    ...definedFields({ mapType: mapTypes[shape.kind] }),
  };
}

function fieldSchema(definition: string, field: Field): PatchSchema {
  const base = shapeSchema(field.shape);
  const path = `${definition}.${field.name}`;
  const list = field.shape.kind === 'list';
  const listType = field.merge === 'granular' ? 'atomic' : field.merge;
  const mapType = field.merge === 'atomic' ? 'atomic' : 'granular';
  return {
    field: (name) => base.field(name),
    declares: (name) => base.declares?.(name) === true,
    item: () => base.item(),
    takes: base.takes,
    isClosed: base.isClosed,
    patchStrategy: patchStrategiesOf(field),
    ...omitEmpty({
      patchMergeKey: field.patchKey,
      listMapKeys: field.keys,
      keyDefaults: field.keys.includes('protocol') && portDefaults,
    }),
    ...(list ? { listType } : { mapType }),
    isEmbedded: list
      ? field.required
      : field.shape.kind === 'struct' && embeddedNames.has(field.name) && !pointers.has(path),
  };
}
