// Checks a body's apiVersion and kind against the path. Errors match the real server's decoders.
import type { FieldError } from '#api/contract.ts';
import { bytesOfText, textOfBytes } from '#lib/byte-text.ts';
import { jsonKindOf } from '#lang/go/go-value.ts';
import { findKindDefinition } from '#api/meta/structure.ts';
import { invalid as invalidField } from '#api/validation/field-error.ts';
import type { ApiError } from '#client/api-error.ts';
import { formatFieldError } from '../kind-registry.ts';
import type { ServedResource } from '../registry/resources.ts';
import { badRequest, invalid } from '../status.ts';

export const noIdentity = "couldn't get version/kind; json parse error: ";
/** The Go struct for apiVersion and kind, as it appears in errors. */
export const identityStruct =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }';
const shownBytes = 30;
export const missingKind = (body: string): string => `Object 'Kind' is missing in '${body}'`;

interface RawIdentity {
  readonly kind?: unknown;
  readonly apiVersion?: unknown;
  readonly metadata?: { readonly name?: unknown } | null;
}

/** The error for a body whose kind cannot be read. It quotes the start of the body. */
export function unrecognized(kind: string, problem: string, body: string): ApiError {
  const bytes = bytesOfText(body);
  const rest = bytes.length > shownBytes ? ' ...' : '';
  const shown = body.startsWith('{')
    ? textOfBytes(bytes.subarray(0, shownBytes))
    : [...bytes.subarray(0, shownBytes)].map((byte) => byte.toString(16).padStart(2, '0')).join('');

  return badRequest(
    `the object provided is unrecognized (must be of type ${kind}): ${problem} (${shown === '' ? '<empty>' : `${shown}${rest}`})`,
  );
}

/** Throws if Go could not read apiVersion and kind. `body` is the raw text. */
export function checkReadable(value: unknown, kind: string, body: () => string): void {
  const problem = unreadableIdentity(value);
  if (problem !== undefined) throw unrecognized(kind, problem, body());
}

function unreadableIdentity(value: unknown): string | undefined {
  if (value === undefined) return `${noIdentity}unexpected end of JSON input`;
  if (value === null) return undefined;
  if (typeof value !== 'object' || Array.isArray(value))
    return `${noIdentity}json: cannot unmarshal ${jsonKindOf(value)} into Go value of type ${identityStruct}`;
  for (const field of ['apiVersion', 'kind'] as const) {
    const text = (value as RawIdentity)[field] ?? '';
    if (typeof text !== 'string')
      return `${noIdentity}json: cannot unmarshal ${jsonKindOf(text)} into Go struct field .${field} of type string`;
  }

  const givenVersion = ((value as RawIdentity).apiVersion ?? '') as string;
  return givenVersion.split('/').length > 2
    ? `unexpected GroupVersion string: ${givenVersion}`
    : undefined;
}

/** For built-in kinds, apiVersion and kind default to the path's and must match it. */
export function checkIdentity(given: RawIdentity, kind: string, groupVersion: string): void {
  const givenKind = (given.kind as string | null | undefined) || kind;
  const givenVersion = (given.apiVersion as string | null | undefined) || groupVersion;
  if (givenKind === kind && givenVersion === groupVersion) return;

  const problem = otherKindProblem(givenVersion, givenKind, groupVersion, kind);
  if (problem !== undefined)
    throw badRequest(
      `${givenKind} in version "${givenVersion.slice(givenVersion.indexOf('/') + 1)}" cannot be handled as a ${kind}: ${problem}`,
    );
  throw badRequest(
    `the API version in the data (${givenVersion}) does not match the expected API version (${groupVersion})`,
  );
}

/** Custom resources must specify apiVersion and kind. `missing` builds the error if they don't. */
export function checkCustomIdentity(
  given: RawIdentity,
  { declaration, groupVersion }: ServedResource,
  missing: () => ApiError,
  isPatched = false,
): void {
  const kind = (given.kind ?? '') as string;
  const givenVersion = (given.apiVersion ?? '') as string;
  if (kind === '') throw missing();
  if (givenVersion !== groupVersion && !isPatched)
    throw badRequest(
      `the API version in the data (${givenVersion}) does not match the expected API version (${groupVersion})`,
    );

  const problems: FieldError[] = [];
  if (kind !== declaration.kind)
    problems.push(invalidField('kind', kind, `must be ${declaration.kind}`));
  if (givenVersion !== groupVersion)
    problems.push(invalidField('apiVersion', givenVersion, `must be ${groupVersion}`));

  const name = given.metadata?.name;
  if (problems.length > 0)
    throw invalid(
      groupOf(givenVersion),
      kind,
      typeof name === 'string' ? name : '',
      problems,
      formatFieldError,
    );
}

/** Go's conversion error between the two kinds; undefined for another version of the same kind. */
function otherKindProblem(
  givenVersion: string,
  givenKind: string,
  expected: string,
  kind: string,
): string | undefined {
  const isSameGroup = groupOf(givenVersion) === groupOf(expected);
  if (
    givenKind === kind &&
    (isSameGroup || (kind === 'Event' && findKindDefinition(givenVersion, kind) !== undefined))
  )
    return undefined;
  if (findKindDefinition(givenVersion, givenKind) === undefined)
    return unregisteredKind(givenVersion, givenKind);

  const home = kind === 'Event' ? '' : groupOf(expected);
  const groupName = home === '' ? 'core' : (home.split('.')[0] as string);
  return `converting (${givenVersion.slice(givenVersion.indexOf('/') + 1)}.${givenKind}) to (${groupName}.${kind}): unknown conversion`;
}

const groupOf = (groupVersion: string): string =>
  groupVersion.slice(0, Math.max(0, groupVersion.indexOf('/')));
/** The error from Go's scheme. The scheme is named after the source line that creates it. */
export const unregisteredKind = (apiVersion: string, kind: string): string =>
  `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`;
