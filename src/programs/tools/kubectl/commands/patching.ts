// Computes and sends the patches with which commands change an object.
import type { Task } from '#kernel/task.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { createMergePatch } from '#api/meta/patch/merge-patch.ts';
import { createStrategicPatch } from '#api/meta/patch/strategic.ts';
import { isKubernetesGroup } from '#api/meta/well-known.ts';
import { isObject, type Json, type JsonObject } from '#lib/json.ts';
import type { Place } from '../builder.ts';
import type { Mapping } from '../discovery.ts';
import type { Kubectl } from '../kubectl.ts';
import { asJson } from '../objects.ts';
import { patchSchemaFor } from '../patch-schema.ts';

export type PatchKind = 'strategic' | 'merge' | 'json';
const patchTypes: Readonly<Record<PatchKind, string>> = {
  strategic: 'application/strategic-merge-patch+json',
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
};

export function* patchObject(
  k: Kubectl,
  info: Place,
  kind: PatchKind,
  patch: unknown,
  options: {
    readonly manager: string;
    readonly dryRun?: 'none' | 'client' | 'server';
    readonly subresource?: string;
    readonly fieldValidation?: string;
  },
): Task<ApiObject> {
  return yield* k.call(
    'PATCH',
    k.path(info.mapping, info.namespace, info.name, options.subresource ?? ''),
    {
      body: patch,
      headers: { 'content-type': patchTypes[kind] },
      query: {
        fieldManager: options.manager || undefined,
        dryRun: options.dryRun === 'server' ? 'All' : undefined,
        fieldValidation: options.fieldValidation,
      },
    },
  );
}

/**
 * With --record, sends the change cause as a separate patch, for commands that do not patch the
 * object itself.
 */
export function* recordOn(
  k: Kubectl,
  info: Place,
  dryRun: 'none' | 'client' | 'server',
  manager = '',
): Task<void> {
  const annotations = k.changeCause;
  if (annotations !== undefined)
    yield* patchObject(k, info, 'merge', { metadata: { annotations } }, { manager, dryRun });
}

/**
 * The patch between two versions of an object: a strategic merge patch for a built-in kind, or else
 * a merge patch.
 */
export function computeChange(
  mapping: Mapping,
  from: ApiObject,
  to: ApiObject,
): { readonly kind: PatchKind; readonly patch: Json } {
  const schema = isKubernetesGroup(mapping.group)
    ? patchSchemaFor(from.apiVersion, from.kind)
    : undefined;
  if (schema === undefined)
    return { kind: 'merge', patch: createMergePatch(asJson(from), asJson(to)) };
  return { kind: 'strategic', patch: createStrategicPatch(asJson(from), asJson(to), schema) };
}

/** A patch that fails unless the object still has this version. '' matches any version. */
export function withResourceVersion(patch: JsonObject, resourceVersion = ''): JsonObject {
  const { metadata } = patch;
  return resourceVersion === ''
    ? patch
    : { ...patch, metadata: { ...(isObject(metadata) ? metadata : {}), resourceVersion } };
}
