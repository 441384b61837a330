// Steps that many commands share: finding the objects they act on, patching them, and printing the
// result.
import type { Task } from '#kernel/task.ts';
import { isKubernetesGroup } from '#api/meta/well-known.ts';
import {
  fetchWanted,
  itemsOf,
  missingResource,
  resolveWanted,
  type Info,
  type Place,
} from '../builder.ts';
import type { Mapping } from '../discovery.ts';
import { CommandError, ManyErrors, throwAll } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { compareBytes } from '#api/meta/go-text.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import { isObject, type JsonObject } from '#api/meta/patch/values.ts';
import { createMergePatch } from '#api/meta/patch/merge-patch.ts';
import { createStrategicPatch } from '#api/meta/patch/strategic.ts';
import type { LabelSelector } from '#api/generated/meta-v1.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';
import { nameOf } from '../printers/print-object.ts';
import { dryRunOf, dryRunSuffix } from '../write-flags.ts';
import { patchSchemaFor } from '../patch-schema.ts';
import { asJson } from '../objects.ts';

export { dryRunOf, dryRunSuffix };
export { nameOf };

/**
 * Fetches the objects specified by the arguments or files. With `asGiven`, objects from files are
 * used without fetching. `selector` replaces the flag of that name for commands where it means
 * something else. `T` has the fields that the command reads after checking the kind.
 */
export function* fetchTargets<T extends ApiObject = ApiObject>(
  k: Kubectl,
  args: readonly string[],
  options: {
    readonly selectAll?: boolean;
    readonly keepGoing?: boolean;
    readonly asGiven?: boolean;
    readonly selector?: string;
  } = {},
): Task<{ infos: Info<T>[]; errors: unknown[] }> {
  const flags = k.flags;
  const local = flags.has('local') && flags.bool('local');
  if (local && !filesGiven(k))
    throw new CommandError(
      'you must specify resources by --filename when --local is set.\n' +
        "Example resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'",
    );

  const selector = options.selector ?? (flags.has('selector') ? flags.string('selector') : '');
  const fieldSelector = flags.has('field-selector') ? flags.string('field-selector') : '';
  const all = flags.has('all') && flags.bool('all');
  const allNamespaces = flags.has('all-namespaces') && flags.bool('all-namespaces');
  if (flags.has('filename') && filesGiven(k)) {
    const files = yield* readFiles(k, {
      filenames: flags.list('filename'),
      kustomize: flags.string('kustomize'),
      recursive: flags.bool('recursive'),
      ...(local ? { local } : {}),
    });
    if (local || options.asGiven === true)
      return { infos: files.infos as Info<T>[], errors: files.errors };

    const infos: Info<T>[] = [];
    const errors = [...files.errors];
    for (const info of files.infos) {
      try {
        infos.push({
          ...info,
          object: yield* k.call('GET', k.path(info.mapping, info.namespace, info.name)),
        });
      } catch (error) {
        errors.push(error);
      }
    }

    if (infos.length === 0 && errors.length === 0) throw new Error(missingResource);
    if (options.keepGoing !== true) throwAll(errors);
    return { infos, errors };
  }

  const wanted = yield* resolveWanted(k, {
    args,
    selector,
    fieldSelector,
    all,
    allNamespaces,
    ...(options.selectAll === true ? { allowEmptySelector: true } : {}),
  });
  const found = yield* fetchWanted(k, wanted, { selector, fieldSelector, allNamespaces });
  if (options.keepGoing !== true && found.errors.length > 0)
    throw found.errors.length === 1 ? found.errors[0] : new ManyErrors(found.errors);
  return { infos: found.infos as Info<T>[], errors: found.errors };
}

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
  const schema = isBuiltIn(mapping) ? patchSchemaFor(from.apiVersion, from.kind) : undefined;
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

function isBuiltIn(mapping: Mapping): boolean {
  return isKubernetesGroup(mapping.group);
}

export function* listObjects<T extends ApiObject>(
  k: Kubectl,
  mapping: Mapping,
  namespace: string,
  query: Readonly<Record<string, string | undefined>> = {},
): Task<T[]> {
  return itemsOf<T>(yield* k.call('GET', k.path(mapping, namespace), { query }), mapping);
}

/** The text form of a LabelSelector, as Go formats it. */
export function selectorText(selector: LabelSelector | undefined): string {
  if (selector === undefined || selector === null) return '';

  const parts = Object.entries(selector.matchLabels ?? {}).map(([key, value]): [string, string] => [
    key,
    `${key}=${value}`,
  ]);

  for (const { key, operator, values } of selector.matchExpressions ?? []) {
    const list = `(${[...(values ?? [])].sort().join(',')})`;
    if (operator === 'In') parts.push([key, `${key} in ${list}`]);
    else if (operator === 'NotIn') parts.push([key, `${key} notin ${list}`]);
    else if (operator === 'Exists') parts.push([key, key]);
    else parts.push([key, `!${key}`]);
  }

  return parts
    .sort(([a], [b]) => compareBytes(a, b))
    .map(([, text]) => text)
    .join(',');
}

/** The pod template's path differs by kind. */
export function podSpecPath(object: ApiObject): readonly string[] | undefined {
  if (object.kind === 'Pod') return ['spec'];
  if (object.kind === 'CronJob') return ['spec', 'jobTemplate', 'spec', 'template', 'spec'];

  const path = ['spec', 'template', 'spec'];
  return atPath(object, path) === undefined ? undefined : path;
}

export function atPath(object: ApiObject, path: readonly string[]): unknown {
  return path.reduce<Json | undefined>(
    (value, key) => (isObject(value) ? value[key] : undefined),
    asJson(object),
  );
}
