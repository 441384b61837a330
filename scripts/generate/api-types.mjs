// Prints the TypeScript types of the API, one module per package (`core-v1.ts`). Part of
// generate-api.mjs.
import { readFileSync } from 'node:fs';

/**
 * Handwritten in src/api/meta, because the server guarantees more than the definitions do: every
 * stored object has a name.
 */
const handWritten = new Set(
  ['ObjectMeta', 'OwnerReference', 'ManagedFieldsEntry', 'ListMeta', 'Status'].map(
    (name) => `meta.v1.${name}`,
  ),
);

/**
 * Fields whose JSON differs from their definition: Go writes an unset time or list as null, and a
 * schema has several forms.
 */
const exceptions = {
  'core.v1.PodCondition.lastProbeTime': 'string | null',
  'core.v1.ContainerStateTerminated.startedAt': 'string | null',
  'core.v1.ContainerStateTerminated.finishedAt': 'string | null',
  'discovery.v1.EndpointSlice.endpoints': 'readonly Endpoint[] | null',
  'discovery.v1.EndpointSlice.ports': 'readonly EndpointPort[] | null',
  'apiextensions.v1.CustomResourceDefinitionStatus.conditions':
    'readonly CustomResourceDefinitionCondition[] | null',
  'apiextensions.v1.JSONSchemaProps.items': 'JSONSchemaProps | readonly JSONSchemaProps[]',
  'apiextensions.v1.JSONSchemaProps.additionalProperties': 'JSONSchemaProps | boolean',
};

/** Optional in the definitions, but present in every stored object. */
const alwaysPresent = new Set([
  'apps.v1.ReplicaSetSpec.template',
  'core.v1.ContainerStatus.state',
  'core.v1.ContainerStatus.lastState',
]);
/** Enums that our code also compares with the empty string. */
const mayBeEmpty = /\.(Toleration\.\w+|Mutation\.patchType|ValidationRule\.reason)$/;

const scalars = {
  b: 'boolean',
  i: 'number',
  l: 'number',
  d: 'number',
  I: 'number | string',
  r: 'unknown',
};
const packageOf = (name) => name.slice(0, name.lastIndexOf('.'));
const plainName = (name) => name.slice(name.lastIndexOf('.') + 1);
const fileOf = (home) => `${home.replace('.', '-')}.ts`;
const docComment = (text, indent) =>
  text ? `${indent}/** ${text.split(/(?<=\.)\s/)[0].replaceAll('*/', '*\\/')} */\n` : '';

/** Every row of the vendored tables is one line of JSON. */
const vendored = readFileSync(
  new URL('../../src/api/vendor/field-facts.ts', import.meta.url),
  'utf8',
);
const facts = new Map(
  [...vendored.matchAll(/^ {2}"(.*?)": (.*),$/gm)].map(([, key, json]) => [key, JSON.parse(json)]),
);

function typeOf(code, home, values) {
  if (code.startsWith('[')) return `readonly (${typeOf(code.slice(1), home, values)})[]`;
  if (code.startsWith('{'))
    return `Readonly<Record<string, ${typeOf(code.slice(1), home, values)}>>`;
  if (code === 'a' || code === 'f') return '_base.Json';
  if (!code.startsWith('@'))
    return scalars[code] ?? values?.map((value) => `'${value}'`).join(' | ') ?? 'string';

  const name = code.slice(1);
  // Only templates reach this point, and they don't need a name.
  if (name === 'meta.v1.ObjectMeta') return 'Partial<_base.ObjectMeta>';
  if (handWritten.has(name)) return `_base.${plainName(name)}`;
  return packageOf(name) === home
    ? plainName(name)
    : `import('./${fileOf(packageOf(name))}').${plainName(name)}`;
}

function valuesOf(path) {
  if (path.endsWith('Condition.status')) return ['True', 'False', 'Unknown'];
  if (path.endsWith('Container.restartPolicy')) return facts.get('core.v1.RestartPolicy');
  if (path.endsWith('.ipFamilies')) return ['IPv4', 'IPv6'];

  const values = facts.get(facts.get(path)?.enumType);
  return mayBeEmpty.test(path) ? values?.concat('') : values;
}

function printField(definition, { json, code, required, description }) {
  const path = `${definition}.${json}`;
  const type = exceptions[path] ?? typeOf(code, packageOf(definition), valuesOf(path));
  // In Go, a spec is a struct rather than a pointer, so decoding always produces one.
  const optional = required || json === 'spec' || alwaysPresent.has(path) ? '' : '?';
  return `${docComment(description, '  ')}  readonly '${json}'${optional}: ${type};\n`;
}

function printInterface({ name, description, fields }) {
  const isObject =
    fields.some(({ json }) => json === 'kind') &&
    fields.some(({ code }) => code === '@meta.v1.ObjectMeta');
  const own = isObject
    ? fields.filter(({ json }) => !['apiVersion', 'kind', 'metadata'].includes(json))
    : fields;
  const head = `export interface ${plainName(name)}${isObject ? ' extends _base.ApiObject' : ''}`;
  return `\n${docComment(description, '')}${head} {\n${own.map((field) => printField(name, field)).join('')}}\n`;
}

/**
 * Takes `{ name, description, fields: { json, code, required, description }[] }[]`; returns the
 * source text by file name.
 */
export function printTypes(definitions) {
  const header =
    "// Written by scripts/generate/generate-api.mjs; do not edit.\nimport type * as _base from '../meta/object.ts';\n";
  const files = new Map();
  for (const definition of definitions.filter(({ name }) => !handWritten.has(name))) {
    const file = fileOf(packageOf(definition.name));
    files.set(file, (files.get(file) ?? header) + printInterface(definition));
  }

  return files;
}
