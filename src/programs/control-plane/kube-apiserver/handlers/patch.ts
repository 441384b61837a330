// The four patch types, each as a function from the existing object to the new one.
import { convertProblem } from '#api/meta/convert-problem.ts';
import { goValue, jsonKindOf } from '#lang/go/go-value.ts';
import { canonicalText } from '#lib/hash.ts';
import { hasDuplicateFields, orderOfFields } from '#lang/json/json-duplicates.ts';
import type { ApiObject, Json, ObjectMeta } from '#api/meta/object.ts';
import { parseJson } from '#lang/json/parse-json.ts';
import { applyJsonPatch } from '#api/meta/patch/json-patch.ts';
import { withLastApplied } from '#api/meta/patch/last-applied.ts';
import { applyServerSide, resetFieldsOf } from '#api/meta/patch/managed-fields.ts';
import type { PatchSchema } from '#api/meta/patch/schema.ts';
import { typedProblems, typedProblemText } from '#api/meta/patch/typed-check.ts';
import type { JsonObject } from '#lib/json.ts';
import { applyMergePatch } from '#api/meta/patch/merge-patch.ts';
import {
  applyStrategicPatch,
  MissingMergeKey,
  StrategicPatchError,
} from '#api/meta/patch/strategic.ts';
import { formatTime } from '#lib/time.ts';
import { duplicateKeysProblem } from '#lang/yaml/duplicate-keys.ts';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import { ApiError } from '#client/api-error.ts';
import { patchSchemaOf } from '../kind-registry.ts';
import type { ApiRequest } from '../registry/request.ts';
import type { ServedResource } from '../registry/resources.ts';
import {
  badRequest,
  conflict,
  failure,
  tooLargeRequest,
  unknownError,
  unsupportedMediaType,
} from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { addStrictWarnings, decodeValue } from './decode.ts';
import { decodePatched, type PatchErrorStyle } from './patched.ts';

export interface Patch {
  readonly isApply: boolean;
  change(existing: StoredObject): StoredObject;
  /** For apply: builds the object if it doesn't exist yet. */
  create?(): StoredObject;
}

const accepted =
  'application/json-patch+json, application/merge-patch+json, application/strategic-merge-patch+json, application/apply-patch+yaml';

/** Only an apply patch is parsed before its object is looked up. */
export function readPatch(request: ApiRequest, resource: ServedResource, wallMs: number): Patch {
  const type = (request.http.headers['content-type'] ?? '').split(';')[0] as string;
  if (!acceptedOf(resource).split(', ').includes(type))
    throw unsupportedMediaType(acceptedOf(resource));
  if (type.startsWith('application/apply')) return compilePatch(request, resource, type, wallMs);

  let patch: Patch | undefined;
  return {
    isApply: false,
    change: (existing) =>
      (patch ??= compilePatch(request, resource, type, wallMs)).change(existing),
  };
}

function compilePatch(
  request: ApiRequest,
  resource: ServedResource,
  type: string,
  wallMs: number,
): Patch {
  const body = parseBody(request.http.body, type);
  const schema = patchSchemaOf(resource.declaration);
  // Custom resources are Go maps, so their keys are printed in alphabetical order.
  const shown = resource.declaration.custom === undefined ? asText : canonicalText;
  switch (type) {
    case 'application/json-patch+json': {
      const operations = readOperations(request, body);
      const words: PatchErrorStyle = { strict: strictOperations(request, body), shown };
      return {
        isApply: false,
        change: (existing) => {
          const result = applyJsonPatch(existing as unknown as Json, operations);
          if ('problem' in result) throw unprocessable();
          return decodePatched(request, resource, result.value, existing, words);
        },
      };
    }
    case 'application/merge-patch+json':
      if (body === null) throw badRequest('Invalid JSON Patch');
      requireObject(body, request.fieldValidation === 'Ignore' ? '' : 'error decoding patch: ');
      return {
        isApply: false,
        change: (existing) =>
          decodePatched(
            request,
            resource,
            applyMergePatch(existing as unknown as Json, body as Json),
            existing,
            {
              strict: duplicateFields(request),
              shown,
            },
          ),
      };
    case 'application/strategic-merge-patch+json':
      if (schema === undefined) throw unsupportedMediaType(acceptedOf(resource));
      requireObject(body);
      return {
        isApply: false,
        change: (existing) => {
          try {
            return decodePatched(
              request,
              resource,
              applyStrategicPatch(existing as unknown as Json, body as Json, schema),
              existing,
              strategicErrorStyle(request, resource, body),
            );
          } catch (error) {
            if (error instanceof MissingMergeKey) throw unknownError(error.message);
            if (error instanceof StrategicPatchError) throw badRequest(error.message);
            throw error;
          }
        },
      };
    case 'application/apply-patch+yaml':
      return compileApply(request, resource, body, wallMs);
    default:
      throw unsupportedMediaType(acceptedOf(resource));
  }
}

function compileApply(
  request: ApiRequest,
  resource: ServedResource,
  body: unknown,
  wallMs: number,
): Patch {
  const schema = patchSchemaOf(resource.declaration);
  const manager = request.info.query.get('fieldManager') ?? '';
  const force = request.info.query.bool('force');
  const reset = resetFieldsOf(resource.declaration, request.info.subresource);
  const writer = {
    manager,
    subresource: request.info.subresource,
    time: formatTime(wallMs),
    ...(reset === undefined ? {} : { reset }),
  };
  const applied = decodeApplied(request, resource, body ?? {}, schema);
  if (
    ((body as { readonly metadata?: ObjectMeta | null }).metadata?.managedFields ?? null) !== null
  )
    throw badRequest('metadata.managedFields must be nil');

  const keysTwice =
    request.fieldValidation !== 'Ignore' && typeof request.http.body === 'string'
      ? duplicateKeysProblem(request.http.body)
      : undefined;
  const twice = keysTwice === undefined ? undefined : `error converting YAML to JSON: ${keysTwice}`;
  const apply = (live: StoredObject | undefined): StoredObject => {
    const result = applyServerSide(live as ApiObject | undefined, applied, schema, writer, force);
    if ('object' in result) {
      if (twice !== undefined && request.fieldValidation === 'Strict')
        throw badRequest(`error strict decoding YAML: ${twice}`);
      if (twice !== undefined) addStrictWarnings(request, [twice]);

      const whole = decodeValue(request, resource, result.object, undefined, () => undefined);
      return manager === 'kubectl' ? withLastApplied(whole, body as ApiObject) : whole;
    }

    throw failure(409, 'Conflict', result.message, {
      causes: result.conflicts.map((each) => ({
        reason: 'FieldManagerConflict',
        message: each.message,
        field: each.field,
      })),
    });
  };

  const { uid } = applied.metadata;
  const create = (): StoredObject => {
    if (uid !== undefined && uid !== '')
      throw conflict(
        resource.declaration,
        request.info.name,
        `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`,
      );
    return apply(undefined);
  };

  return { isApply: true, change: apply, create };
}

/** Custom resources don't support strategic merge patch. */
const acceptedOf = ({ declaration }: ServedResource): string =>
  declaration.custom === undefined
    ? accepted
    : accepted.replace('application/strategic-merge-patch+json, ', '');

/** An applied object must match the schema, regardless of fieldValidation. */
function decodeApplied(
  request: ApiRequest,
  resource: ServedResource,
  body: unknown,
  schema: PatchSchema | undefined,
): StoredObject {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) {
    const scalarType = typeof body === 'boolean' ? 'bool' : typeof body;
    const jsonType = Array.isArray(body) ? 'array' : scalarType;
    throw badRequest(
      `error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonType} into Go value of type map[string]interface {}`,
    );
  }

  const { apiVersion, kind } = body as { readonly apiVersion?: unknown; readonly kind?: unknown };
  const text = typeof apiVersion === 'string' ? apiVersion : '';
  const [group, version] = (text.includes('/') ? text : `/${text}`).split('/');
  if (
    typeof body === 'object' &&
    body !== null &&
    (apiVersion !== resource.groupVersion || kind !== resource.declaration.kind)
  )
    throw badRequest(
      `invalid object type: ${group ?? ''}/${version ?? ''}, Kind=${typeof kind === 'string' ? kind : ''}`,
    );

  const problems =
    schema !== undefined && typeof body === 'object' && body !== null && !Array.isArray(body)
      ? typedProblems(body as JsonObject, schema)
      : [];
  const { namespace = '', name = '' } = ((body as JsonObject)['metadata'] ?? {}) as {
    readonly namespace?: string;
    readonly name?: string;
  };
  if (problems.length > 0)
    throw unknownError(
      `failed to create typed patch object (${namespace}/${name}; ${resource.groupVersion.replace(/^[^/]*$/, '/$&')}, Kind=${resource.declaration.kind}): ${typedProblemText(problems)}`,
    );

  const read = decodeValue(request, resource, body, undefined, () => undefined);
  return withoutAddedZeros(read, { metadata: read.metadata, ...body }) as StoredObject;
}

/**
 * Removes the zero values that decoding added, so that the applier owns only the fields it sent.
 */
function withoutAddedZeros(read: unknown, given: unknown): unknown {
  if (typeof read !== 'object' || read === null || typeof given !== 'object' || given === null)
    return read;
  if (Array.isArray(read))
    return Array.isArray(given) && given.length === read.length
      ? read.map((each, index) => withoutAddedZeros(each, given[index]))
      : read;

  const givenFields = given as Readonly<Record<string, unknown>>;
  return Object.fromEntries(
    Object.entries(read)
      .filter(([key]) => Object.hasOwn(givenFields, key))
      .map(([key, value]) => [key, withoutAddedZeros(value, givenFields[key])]),
  );
}

/** Serializes like Go, with kind and apiVersion first. */
function asText(result: object): string {
  const { kind, apiVersion, metadata, ...rest } = result as {
    readonly kind?: unknown;
    readonly apiVersion?: unknown;
    readonly metadata?: unknown;
  };

  return JSON.stringify({ kind, apiVersion, metadata, ...rest });
}

/** The duplicate fields in the text of a merge patch. */
function duplicateFields({ http, fieldValidation }: ApiRequest): readonly string[] {
  if (
    fieldValidation === 'Ignore' ||
    typeof http.body !== 'string' ||
    !hasDuplicateFields(http.body)
  )
    return [];
  return orderOfFields(http.body).problems;
}

const maxOperations = 10_000;

/** The operations of a JSON patch; `null` has none. */
function readOperations({ fieldValidation }: ApiRequest, body: unknown): Json {
  const isStrict = fieldValidation !== 'Ignore';
  const refuse = (value: unknown, into: string): never => {
    throw badRequest(
      `${isStrict ? 'error decoding patch: ' : ''}json: cannot unmarshal ${jsonKindOf(value)} into Go ${into}`,
    );
  };

  if (body === null) return [];
  if (!Array.isArray(body))
    return refuse(body, `value of type ${isStrict ? '[]handlers.jsonPatchOp' : 'jsonpatch.Patch'}`);
  for (const each of body as readonly unknown[]) {
    if (each === null) continue;
    if (typeof each !== 'object' || Array.isArray(each))
      refuse(each, `value of type ${isStrict ? 'handlers.jsonPatchOp' : 'jsonpatch.Operation'}`);
    for (const name of isStrict ? ['op', 'path', 'from'] : []) {
      const text = (each as Readonly<Record<string, unknown>>)[name] ?? '';
      if (typeof text !== 'string') refuse(text, `struct field jsonPatchOp.${name} of type string`);
    }
  }

  if (body.length > maxOperations)
    throw tooLargeRequest(
      `The allowed maximum operations in a JSON patch is ${maxOperations}, got ${body.length}`,
    );
  return body as Json;
}

/** The duplicate and unknown fields in a JSON patch's operations. */
function strictOperations(request: ApiRequest, body: unknown): readonly string[] {
  if (request.fieldValidation === 'Ignore' || !Array.isArray(body)) return [];

  const unknown = (body as readonly unknown[]).flatMap((each, index) =>
    typeof each !== 'object' || each === null
      ? []
      : Object.keys(each)
          .filter((name) => !operationFields.has(name))
          .map((name) => `unknown field "[${index}].${name}"`),
  );
  const { body: text } = request.http;
  const problems =
    typeof text === 'string' && hasDuplicateFields(text)
      ? orderOfFields(text).inOrder(unknown)
      : unknown;

  return problems.map((each) => `json patch ${each}`);
}

const operationFields: ReadonlySet<string> = new Set(['op', 'path', 'from', 'value']);

/**
 * A strategic merge does not go through JSON upstream, so its errors are worded differently,
 * sorted, and quote the patch.
 */
function strategicErrorStyle(
  request: ApiRequest,
  { declaration }: ServedResource,
  body: unknown,
): PatchErrorStyle {
  return {
    strict: duplicateFields(request),
    shown: () => goValue(body),
    unreadable: (result) => convertProblem(result, declaration.definition),
    inOrder: (strict) => [...strict].sort(),
    ofPathsKind: true,
  };
}

function parseBody(body: unknown, type: string): unknown {
  if (typeof body !== 'string' && body !== undefined) return body;
  try {
    return type.endsWith('yaml') ? parseYaml(body ?? '') : parseJson(body ?? '');
  } catch (error) {
    if (type.endsWith('yaml'))
      throw badRequest(
        `error decoding YAML: error converting YAML to JSON: ${(error as Error).message}`,
      );
    throw badRequest(
      `${type.startsWith('application/strategic') ? '' : 'error decoding patch: '}${(error as Error).message}`,
    );
  }
}

/** A merge patch must be an object. */
function requireObject(body: unknown, before = ''): void {
  if (typeof body === 'object' && body !== null && !Array.isArray(body)) return;

  const kind = body === null ? 'null' : jsonKindOf(body);
  throw badRequest(
    `${before}json: cannot unmarshal ${kind} into Go value of type map[string]interface {}`,
  );
}

/** The error for a JSON patch that can't be applied. The real server gives no reason. */
function unprocessable(): ApiError {
  const message = 'the server rejected our request due to an error in our request';
  return failure(422, 'Invalid', message, {});
}
