// Decodes a request body as the kind in the path. Format, type and field errors match the real
// server's.
import { hasDuplicateFields, orderOfFields } from '#lang/json/json-duplicates.ts';
import { parseJson } from '#lang/json/parse-json.ts';
import { duplicateKeysProblem } from '#lang/yaml/duplicate-keys.ts';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import { UnreadableBody } from '#wire/http/http.ts';
import type { ApiError } from '#client/api-error.ts';
import { decodeKind } from '../kind-registry.ts';
import type { ApiRequest } from '../registry/request.ts';
import type { ServedResource } from '../registry/resources.ts';
import { badRequest, unsupportedMediaType } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import {
  checkCustomIdentity,
  checkIdentity,
  checkReadable,
  missingKind,
  noIdentity,
  unrecognized,
} from './identity.ts';

const textTypes: readonly string[] = ['application/json', 'application/yaml'];
const acceptedTypes: readonly string[] = [...textTypes, 'application/vnd.kubernetes.protobuf'];

/**
 * The body as a plain value. JSON and converted protobuf arrive already parsed; text is parsed
 * here.
 */
export function readBody(request: ApiRequest, kind: string, accepted = acceptedTypes): unknown {
  const type = (
    (request.http.headers['content-type'] || 'application/json').split(';')[0] as string
  ).trim();
  if (!accepted.includes(type)) throw unsupportedMediaType(accepted.join(', '));

  const { body } = request.http;
  if (body instanceof UnreadableBody) throw badRequest(unreadable(body, kind));
  if (typeof body !== 'string') return body;
  try {
    return type.includes('yaml') ? parseYaml(body) : parseJson(body);
  } catch (error) {
    const { message } = error as Error;
    throw unrecognized(
      kind,
      type.includes('yaml')
        ? `error converting YAML to JSON: ${message}`
        : `${noIdentity}${message}`,
      body,
    );
  }
}

export function decodeBody(request: ApiRequest, resource: ServedResource): StoredObject {
  const { declaration } = resource;
  return withDefaults(
    resource,
    decodeValue(
      request,
      resource,
      readBody(
        request,
        declaration.kind,
        declaration.custom === undefined ? acceptedTypes : textTypes,
      ),
    ),
  );
}

/** The message of upstream's `transformDecodeError`. */
function unreadable(
  { start, problem, apiVersion, kind }: UnreadableBody,
  expected: string,
): string {
  if (kind !== '')
    return `${kind} in version "${apiVersion.slice(apiVersion.indexOf('/') + 1)}" cannot be handled as a ${expected}: ${problem}`;

  const hex = start
    .slice(0, 30)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');

  return `the object provided is unrecognized (must be of type ${expected}): ${problem} (${start.length > 30 ? `${hex} ...` : hex})`;
}

/** Custom resources are defaulted during decoding, so that the writer owns the defaulted fields. */
export const withDefaults = ({ declaration }: ServedResource, object: StoredObject): StoredObject =>
  declaration.custom === undefined ? object : (declaration.defaults(object) as StoredObject);

/** `kind` and `groupVersion` default to the path's, as in the real decoder. */
export interface DecodeAs {
  readonly kind: string;
  readonly groupVersion: string;
  readonly definition: string;
}

/**
 * Strict decoding errors go to `report` if it is given. Otherwise the request's fieldValidation
 * handles them.
 */
export function decodeValue(
  request: ApiRequest,
  resource: ServedResource,
  value: unknown,
  as?: DecodeAs,
  report?: (strict: readonly string[]) => void,
): StoredObject {
  const kind = as?.kind ?? resource.declaration.kind;
  const groupVersion = as?.groupVersion ?? resource.groupVersion;
  const text = (): string => {
    if (typeof request.http.body === 'string') return request.http.body;
    return value === undefined ? '' : JSON.stringify(value);
  };

  checkReadable(value, kind, text);

  const given = (value ?? {}) as { readonly kind?: unknown; readonly apiVersion?: unknown };
  const version = groupVersion.slice(groupVersion.indexOf('/') + 1);
  const isNamed = given.kind === kind && given.apiVersion === groupVersion;
  if (!isNamed) {
    if (resource.declaration.custom === undefined || as !== undefined)
      checkIdentity(given, kind, groupVersion);
    else checkCustomIdentity(given, resource, () => withoutKind(request, kind, version, text()));
  }

  const typed = isNamed ? value : { ...given, kind, apiVersion: groupVersion };
  const decoded = decodeKind(typed, resource.declaration, as?.definition);
  if (decoded.error !== undefined)
    throw badRequest(
      `${kind} in version "${version}" cannot be handled as a ${kind}: ${decoded.error}`,
    );
  if (report === undefined)
    reportStrict(
      request,
      kind,
      version,
      typeof request.http.body === 'string'
        ? withDuplicates(request, request.http.body, decoded.strict, resource)
        : decoded.strict,
    );
  else report(decoded.strict);

  const object = decoded.object as StoredObject;
  return object.metadata === undefined ? { ...object, metadata: { name: '' } } : object;
}

/** The error for a body without a kind. Its wording depends on fieldValidation. */
function withoutKind(
  { fieldValidation }: ApiRequest,
  kind: string,
  version: string,
  body: string,
): ApiError {
  const problem = missingKind(body);
  return fieldValidation === 'Ignore'
    ? badRequest(`${kind} in version "${version}" cannot be handled as a ${kind}: ${problem}`)
    : unrecognized(kind, problem, body);
}

/** Adds a text body's duplicate fields to the strict decoding errors. */
function withDuplicates(
  { http, fieldValidation }: ApiRequest,
  body: string,
  strict: readonly string[],
  { declaration }: ServedResource,
): readonly string[] {
  if (fieldValidation === 'Ignore') return strict;

  const type = http.headers['content-type'] ?? 'application/json';
  if (type.includes('patch')) return strict;
  if (!type.includes('yaml')) {
    if (!hasDuplicateFields(body)) return strict;

    const fields = orderOfFields(body);
    // Custom resources are first parsed as is, and then checked against their schema.
    return declaration.custom === undefined
      ? fields.inOrder(strict)
      : [...fields.problems, ...strict];
  }

  const problem = duplicateKeysProblem(body);
  return problem === undefined ? strict : [problem, ...strict];
}

function reportStrict(
  request: ApiRequest,
  kind: string,
  version: string,
  strict: readonly string[],
): void {
  if (strict.length === 0 || request.fieldValidation === 'Ignore') return;
  if (request.fieldValidation === 'Strict')
    throw badRequest(
      `${kind} in version "${version}" cannot be handled as a ${kind}: strict decoding error: ${strict.join(', ')}`,
    );
  addStrictWarnings(request, strict);
}

/** Adds one warning per problem. The YAML parser reports several in one string, one per line. */
export function addStrictWarnings({ warnings }: ApiRequest, strict: readonly string[]): void {
  for (const text of strict) {
    const [, lines] =
      /^(?:error converting YAML to JSON: )?yaml: unmarshal errors:\n([^]*)$/.exec(text) ?? [];
    for (const each of lines === undefined ? [text] : lines.split('\n').map((line) => line.trim()))
      if (!warnings.includes(each)) warnings.push(each);
  }
}
