// Builds a kind declaration for each served version of a CustomResourceDefinition, from that
// version's schema.
import type { Column, FieldError, KindDeclaration } from '../contract.ts';
import { runtimeCostBudget } from '#lang/cel/limits.ts';
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
  CustomResourceColumnDefinition,
} from '../generated/apiextensions-v1.ts';
import { column, withGeneration } from '../kind.ts';
import { decodeObject, type Decoded } from '../meta/decode.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { sameJson } from '#lib/equality.ts';
import type { ApiObject, Json } from '../meta/object.ts';
import type { JsonObject } from '#lib/json.ts';
import { translateTimestampSince } from '#lib/time.ts';
import type { FieldErrors } from '../validation/field-error.ts';
import {
  standardFinalizers,
  validateMetadata,
  validateMetadataUpdate,
} from '../validation/metadata.ts';
import { applyDefaults } from './apply-defaults.ts';
import { customOpenApi } from './custom-openapi.ts';
import { readEmbedded, UnreadablePart } from './embedded.ts';
import { findValues, parseFieldPath, parseJsonPath, valueAt } from './field-path.ts';
import { prune } from './prune.ts';
import { runRules, type RuleRun } from './rules.ts';
import { SchemaNode, withField } from './schema-node.ts';
import { customPatchSchema } from './schema-patch.ts';
import { validateLists } from './validate-lists.ts';
import { validateScale } from './validate-scale.ts';
import { validatePart, validateValue, type Old } from './validate-value.ts';

type Custom = ApiObject & { readonly [field: string]: unknown };
/** In the order of the discovery document. */
const customVerbs: readonly string[] = [
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'create',
  'update',
  'watch',
];
const asJson = (object: ApiObject): JsonObject => object as unknown as JsonObject;

/**
 * The OpenAPI definition name, such as `com.example.stable.v1.CronTab` for a kind in
 * `stable.example.com`.
 */
const customDefinitionName = (group: string, version: string, kind: string): string =>
  `${group.split('.').reverse().join('.')}.${version}.${kind}`;

export function customKinds(definition: CustomResourceDefinition): readonly KindDeclaration[] {
  const versions = definition.spec.versions ?? [];
  const storage = versions.find((each) => each.storage)?.name ?? versions[0]?.name ?? 'v1';
  return versions
    .filter((each) => each.served)
    .map((version) => customKind(definition, version, storage));
}

function customKind(
  definition: CustomResourceDefinition,
  version: CustomResourceDefinitionVersion,
  storageVersion: string,
): KindDeclaration {
  const { group } = definition.spec;
  const names = definition.status?.acceptedNames ?? definition.spec.names;
  const { kind } = names;
  const groupVersion = `${group}/${version.name}`;
  const namespaced = definition.spec.scope === 'Namespaced';
  const root = new SchemaNode(
    version.schema?.openAPIV3Schema ?? {
      type: 'object',
      'x-kubernetes-preserve-unknown-fields': true,
    },
  );
  const hasStatus = version.subresources?.status !== undefined;
  const scale = version.subresources?.scale;
  const printed = version.additionalPrinterColumns ?? [ageColumn];
  const metadataOf = (object: ApiObject, old: ApiObject | undefined) =>
    old === undefined
      ? validateMetadata(object.metadata, 'subdomain', namespaced, 'metadata', 'any-name')
      : validateMetadataUpdate(object.metadata, old.metadata, 'metadata', 'any-name');

  const check = (
    object: ApiObject,
    old?: ApiObject,
    warn: (text: string) => void = () => undefined,
    isStatus = false,
  ): readonly FieldError[] => {
    const errors = [...metadataOf(object, old)];
    if (!isStatus) adviseFinalizers(object, old, warn);
    validateContent(
      root,
      asJson(object),
      old === undefined ? undefined : { value: asJson(old) },
      errors,
      isStatus,
    );
    if (scale !== undefined) validateScale(asJson(object), scale, errors, isStatus);
    validateStructure(
      root,
      asJson(object),
      old === undefined ? undefined : { value: asJson(old) },
      errors,
      warn,
    );

    return errors;
  };

  const selectable = (version.selectableFields ?? []).map(
    ({ jsonPath }) => [jsonPath.replace(/^\./, ''), parseFieldPath(jsonPath) ?? []] as const,
  );

  return {
    group,
    version: version.name,
    kind,
    resource: names.plural,
    singular: names.singular ?? kind.toLowerCase(),
    shortNames: names.shortNames ?? [],
    categories: names.categories ?? [],
    namespaced,
    verbs: customVerbs,
    subresources: [hasStatus && 'status', scale !== undefined && 'scale'].filter(
      (name) => name !== false,
    ),
    storagePrefix: `${group}/${names.plural}`,
    definition: customDefinitionName(group, version.name, kind),
    nameRule: 'subdomain',
    defaults: (object) =>
      root.hasDefaults ? (applyDefaults(asJson(object), root) as unknown as ApiObject) : object,
    validate: (object, warn) => check(object, undefined, warn),
    validateUpdate: (object, old, warn) => check(object, old, warn),
    validateSubresourceUpdate: (_, object, old, warn) => check(object, old, warn, true),
    prepareForCreate: (object) => {
      const { status: _, ...rest } = object as Custom;
      return withGeneration(hasStatus ? (rest as unknown as ApiObject) : object, 1);
    },
    prepareForUpdate: (object, old) => {
      const next = hasStatus ? withStatusOf(object, old) : object;
      const before = old.metadata.generation ?? 0;
      return withGeneration(next, sameContent(next, old, hasStatus) ? before : before + 1);
    },
    ...definedFields({
      prepareForStatusUpdate: hasStatus
        ? (object: ApiObject, old: ApiObject) => statusOf(object, old)
        : undefined,
    }),
    columns: [column('Name', 'string', 0, 'name'), ...printed.map(columnOf)],
    row: (object, nowMs) => [
      object.metadata.name,
      ...printed.map((each) => cell(object, each, nowMs)),
    ],
    ...definedFields({
      selectableFields:
        selectable.length === 0
          ? undefined
          : (object: ApiObject) =>
              Object.fromEntries(
                selectable.map(([name, path]) => [name, textOf(valueAt(asJson(object), path))]),
              ),
    }),
    custom: {
      decode: (value) => decodeCustom(value, root),
      fromStored: servedForm(root, groupVersion),
      storageVersion: `${group}/${storageVersion}`,
      patchSchema: customPatchSchema(root),
      listKind: names.listKind ?? `${kind}List`,
      openApi: (dialect) =>
        customOpenApi(
          version.schema?.openAPIV3Schema,
          { group, version: version.name, kind },
          dialect,
        ),
      ...definedFields({
        scale,
        deprecation:
          version.deprecated === true
            ? (version.deprecationWarning ?? `${groupVersion} ${kind} is deprecated`)
            : undefined,
      }),
    },
  };
}

const textOf = (value: Json | undefined): string => {
  if (value === undefined || value === null) return '';
  return typeof value === 'string' ? value : JSON.stringify(value);
};

// ---------------------------------------------------------------- reading

/** Prunes the object by its schema and decodes its metadata like any other object's. */
function decodeCustom(value: object, root: SchemaNode): Decoded<ApiObject> {
  const strict: string[] = [];
  const unknown: string[] = [];
  let object = prune(value as JsonObject, root, true, unknown) as JsonObject;
  const parts: string[] = [];
  try {
    object = readEmbedded(object, root, parts) as JsonObject;
  } catch (problem) {
    if (problem instanceof UnreadablePart)
      return { object: object as unknown as ApiObject, strict, error: problem.message };
    throw problem;
  }

  unknown.push(...parts.sort());
  if (object['metadata'] === null) object = withField(object, 'metadata', undefined);

  const given = object['metadata'];
  if (given !== undefined && given !== null) {
    const metadata = decodeObject<Json>(given, 'meta.v1.ObjectMeta');
    if (metadata.error !== undefined)
      return { object: object as unknown as ApiObject, strict, error: metadata.error };
    strict.push(
      ...metadata.strict.map((text) => text.replace('unknown field "', 'unknown field "metadata.')),
    );
    if (metadata.object !== given) object = { ...object, metadata: metadata.object };
  }

  strict.push(...unknown.map((path) => `unknown field ${JSON.stringify(path)}`));
  return { object: object as unknown as ApiObject, strict };
}

/** Stored objects are pruned and defaulted by the current schema when they are read. */
function servedForm(root: SchemaNode, groupVersion: string): (object: ApiObject) => ApiObject {
  const known = new WeakMap<ApiObject, ApiObject>();
  return (object) => {
    let served = known.get(object);
    if (served === undefined) {
      const versioned =
        object.apiVersion === groupVersion ? object : { ...object, apiVersion: groupVersion };
      served = applyDefaults(prune(asJson(versioned), root, true), root) as unknown as ApiObject;
      known.set(object, served);
    }

    return served;
  };
}

// ---------------------------------------------------------------- writing

function withStatusOf(object: ApiObject, old: ApiObject): ApiObject {
  const { status: before } = old as Custom;
  const { status, ...rest } = object as Custom;
  if (status === before) return object;
  return (before === undefined ? rest : { ...rest, status: before }) as ApiObject;
}

/** Takes only the status and managedFields from the update. */
function statusOf(object: ApiObject, old: ApiObject): ApiObject {
  const { status } = object as Custom;
  const { status: _, ...rest } = old as Custom;
  const { managedFields } = object.metadata;
  const metadata = managedFields === undefined ? old.metadata : { ...old.metadata, managedFields };
  return { ...rest, ...(status === undefined ? {} : { status }), metadata } as ApiObject;
}

/** The generation ignores changes to metadata, and to status if that is a subresource. */
function sameContent(a: ApiObject, b: ApiObject, hasStatus: boolean): boolean {
  const left = a as Custom;
  const right = b as Custom;
  for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
    if (
      key === 'metadata' ||
      (hasStatus && key === 'status') ||
      key === 'apiVersion' ||
      key === 'kind'
    )
      continue;
    if (!sameJson(left[key], right[key])) return false;
  }

  return true;
}

/** Warns about new finalizers whose names could collide with others. */
function adviseFinalizers(
  { metadata }: ApiObject,
  old: ApiObject | undefined,
  warn: (text: string) => void,
): void {
  const known = [...(old?.metadata.finalizers ?? []), ...standardFinalizers];
  for (const name of new Set([...(metadata.finalizers ?? [])].sort())) {
    if (known.includes(name) || name.includes('/')) continue;

    const pathHint = name.includes('.') ? 'including a path (/) ' : '';
    warn(
      `metadata.finalizers: ${JSON.stringify(name)}: prefer a domain-qualified finalizer name ${pathHint}to avoid accidental conflicts with other finalizer writers`,
    );
  }
}

const blockingErrorTypes = new Set<FieldError['type']>([
  'Required',
  'NotSupported',
  'TooLong',
  'TooMany',
  'TypeInvalid',
]);
const unchecked: FieldError = {
  type: 'Invalid',
  field: '<nil>',
  value: null,
  detail:
    'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
};

/** Validates the whole object, or only its status. */
function validateContent(
  root: SchemaNode,
  value: JsonObject,
  before: Old | undefined,
  errors: FieldErrors,
  isStatus: boolean,
): void {
  if (!isStatus) return void errors.push(...validateValue(value, root, '', before));

  const schema = root.properties.get('status');
  const { status } = value;
  if (schema === undefined || status === undefined) return;

  const old = before?.value as JsonObject | undefined;
  errors.push(...validatePart(status, schema, 'status', { value: old?.['status'] }));
}

/**
 * Checks beyond the JSON schema: duplicates in lists, embedded resources, and CEL rules, which run
 * only on an otherwise valid object.
 */
function validateStructure(
  root: SchemaNode,
  value: JsonObject,
  before: Old | undefined,
  errors: FieldErrors,
  warn: (text: string) => void,
): void {
  validateLists(value, root, '', errors);
  if (!root.hasRules) return;
  if (errors.some((each) => blockingErrorTypes.has(each.type))) return void errors.push(unchecked);

  const run: RuleRun = { errors, warnings: [], budget: { left: runtimeCostBudget } };
  runRules(value, root, '', run, before, true);
  for (const text of run.warnings) warn(text);
}

// ---------------------------------------------------------------- printing

const ageColumn: CustomResourceColumnDefinition = {
  name: 'Age',
  type: 'date',
  jsonPath: '.metadata.creationTimestamp',
  description: '',
};

function columnOf(given: CustomResourceColumnDefinition): Column {
  return {
    name: given.name,
    type: given.type as Column['type'],
    ...(given.format === undefined ? {} : { format: given.format }),
    description:
      given.description ||
      `Custom resource definition column (in JSONPath format): ${given.jsonPath}`,
    priority: (given.priority ?? 0) > 0 ? 1 : 0,
  };
}

function cell(
  object: ApiObject,
  { type, jsonPath }: CustomResourceColumnDefinition,
  nowMs: number,
): Json {
  const steps = parseJsonPath(jsonPath);
  if (typeof steps === 'string') return null;

  const value = findValues(asJson(object), steps)[0];
  if (value === undefined) return null;
  switch (type) {
    case 'string':
      if (typeof value === 'string') return value;
      return value === null ? '<nil>' : JSON.stringify(value);
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null;
    case 'number':
      return typeof value === 'number' ? value : null;
    case 'boolean':
      return typeof value === 'boolean' ? value : null;
    default:
      return typeof value === 'string' ? translateTimestampSince(value, nowMs) : null;
  }
}
