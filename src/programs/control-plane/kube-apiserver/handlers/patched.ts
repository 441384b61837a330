// Decodes the result of a patch. Errors are reported for the field "patch" (apiserver's
// endpoints/handlers/patch.go).
import { invalid } from '#api/validation/field-error.ts';
import { decodeKind, formatFieldError } from '../kind-registry.ts';
import type { ApiRequest } from '../registry/request.ts';
import type { ServedResource } from '../registry/resources.ts';
import { invalid as invalidObject } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { addStrictWarnings, withDefaults } from './decode.ts';
import { checkCustomIdentity, identityStruct, missingKind, unregisteredKind } from './identity.ts';

/** How one patch type formats its errors. */
export interface PatchErrorStyle {
  /** Errors in the patch itself: duplicate fields. Empty if they are ignored. */
  readonly strict: readonly string[];
  /** The invalid value to quote: the result or the patch. */
  readonly shown: (result: object) => string;
  /** Overrides the message for an undecodable result. */
  readonly unreadable?: (result: object) => string | undefined;
  readonly inOrder?: (strict: readonly string[]) => readonly string[];
  /** Forces the result to the path's kind. */
  readonly ofPathsKind?: boolean;
}

type Fields = Readonly<Record<string, unknown>>;

/** Skips the parts of `value` that are identical to `known`, which were already checked. */
export function decodePatched(
  request: ApiRequest,
  resource: ServedResource,
  value: unknown,
  known: StoredObject,
  words: PatchErrorStyle,
): StoredObject {
  const refuse = (problem: string): never => {
    throw invalidObject(
      '',
      '',
      '',
      [invalid('patch', words.shown(value as object), problem)],
      formatFieldError,
    );
  };

  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return refuse(
      `json: cannot unmarshal ${Array.isArray(value) ? 'array' : typeof value} into Go value of type ${identityStruct}`,
    );

  const { declaration, groupVersion } = resource;
  const given = value as Fields;
  const changed: Record<string, unknown> = {};
  const kept: Record<string, unknown> = {};
  for (const field in given) {
    const same =
      given[field] === known[field] && typeof given[field] === 'object' && given[field] !== null;
    (same ? kept : changed)[field] = given[field];
  }

  if (kept['metadata'] !== undefined) changed['metadata'] = kept['metadata'];
  if (declaration.custom !== undefined)
    checkCustomIdentity(given, resource, () => refuse(missingKind(words.shown(given))), true);
  else if (words.ofPathsKind !== true) {
    const { kind = declaration.kind, apiVersion = groupVersion } = given;
    if (kind !== declaration.kind || apiVersion !== groupVersion)
      refuse(unregisteredKind(String(apiVersion), String(kind)));
  }

  changed['kind'] = declaration.kind;
  changed['apiVersion'] = groupVersion;

  const decoded = decodeKind(changed, declaration);
  if (decoded.error !== undefined) refuse(words.unreadable?.(given) ?? decoded.error);
  if (request.fieldValidation !== 'Ignore') {
    const strict = [...words.strict, ...(words.inOrder?.(decoded.strict) ?? decoded.strict)];
    if (request.fieldValidation === 'Warn') addStrictWarnings(request, strict);
    else if (strict.length > 0) refuse(`strict decoding error: ${strict.join(', ')}`);
  }

  const object = { ...(decoded.object as StoredObject), ...kept };
  return withDefaults(
    resource,
    object.metadata === undefined ? { ...object, metadata: { name: '' } } : object,
  );
}
