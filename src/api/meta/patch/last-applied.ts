// Migration from client-side to server-side apply: kubectl owns the fields in the last-applied
// annotation, and the annotation is kept current.
import { canonicalText } from '#lib/hash.ts';
import type { ApiObject, Json } from '../object.ts';
import { lastAppliedAnnotation } from '../well-known.ts';
import { FieldSet } from './field-set.ts';
import type { PatchSchema } from './schema.ts';
import { changedFields, fieldsOf, removedFields } from './typed.ts';
import { isObject } from '#lib/json.ts';

function parsed(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}

/** The fields that haven't changed since the last client-side apply. */
export function appliedBefore(live: ApiObject, schema: PatchSchema | undefined): FieldSet {
  const config = parsed(live.metadata.annotations?.[lastAppliedAnnotation] ?? '');
  if (config === undefined || !isObject(config) || config['apiVersion'] !== live.apiVersion)
    return new FieldSet();

  const now = live as unknown as Json;
  return fieldsOf(config, schema)
    .difference(changedFields(config, now, schema))
    .difference(removedFields(config, now, schema));
}

/** `sent` is the client's object, unmodified. */
export function withLastApplied<T extends ApiObject>(object: T, sent: ApiObject): T {
  const { annotations } = object.metadata;
  if (!annotations?.[lastAppliedAnnotation]) return object;

  const { [lastAppliedAnnotation]: _, ...own } = sent.metadata.annotations ?? {};
  const config =
    sent.metadata.annotations === undefined
      ? sent
      : { ...sent, metadata: { ...sent.metadata, annotations: own } };
  const text = canonicalText(config).replace(
    /[<>&]/g,
    (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`,
  );

  return {
    ...object,
    metadata: {
      ...object.metadata,
      annotations: { ...annotations, [lastAppliedAnnotation]: `${text}\n` },
    },
  };
}
