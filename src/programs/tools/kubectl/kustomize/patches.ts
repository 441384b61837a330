// Applies the patches of a kustomization to the resources that they target.
import { matchesSelector, parseSelector } from '#api/meta/labels.ts';
import { applyJsonPatch } from '#api/meta/patch/json-patch.ts';
import { compileRegex } from '#lang/regex/regex.ts';
import { get, set, type MutableObject, isObject, isList, type JsonObject } from '#lib/json.ts';
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import type { Json, ObjectMeta } from '#api/meta/object.ts';
import { InputError } from '../errors.ts';
import type { PatchSchema } from '#api/meta/patch/schema.ts';
import { patchSchemaOf } from '#api/meta/patch/structure-schema.ts';
import { findKind } from '#api/registry.ts';
import { withObject, type Resource, type Selector } from './kustomization.ts';
import { asJson, asObject } from '../objects.ts';

export function applyPatch(
  resources: readonly Resource[],
  patch: Json,
  target: Selector | undefined,
): Resource[] {
  if (patch === null) return [...resources];

  const { kind, metadata } = asObject(patch);
  const wanted = target ?? { kind, name: metadata?.name };
  if (target === undefined && !resources.some((each) => matchesTarget(wanted, each)))
    throw new InputError(
      `no resource matches strategic merge patch "${kind}.[noGrp]/${metadata?.name}.[noNs]": no matches for Id ${kind}/${metadata?.name}; failed to find unique target for patch`,
    );
  return resources.flatMap((resource) => {
    if (!matchesTarget(wanted, resource)) return [resource];
    return isDeletion(patch)
      ? []
      : [withObject(resource, asObject(patched(asJson(resource.object), patch)))];
  });
}

const isDeletion = (patch: Json): boolean => isObject(patch) && patch['$patch'] === 'delete';

function patched(object: JsonObject, patch: Json): Json {
  if (!isObject(patch)) {
    const result = applyJsonPatch(object, patch);
    if ('problem' in result) throw new InputError(result.problem);
    return result.value;
  }

  // The patch's name selects its target; it does not rename it.
  const { metadata, apiVersion: _, kind: __, ...rest } = patch;
  const { name: ___, namespace: ____, ...about } = isObject(metadata) ? metadata : {};
  const known = findKind(String(object['apiVersion']), String(object['kind']));
  const schema = known && patchSchemaOf(known.definition);
  return merge(object, { ...rest, ...definedFields({ metadata: nonEmpty(about) }) }, schema);
}

export function matchesWhole(pattern: string | undefined, text: string): boolean {
  if (pattern === undefined) return true;

  const regex = compileRegex(`^(?:${pattern})$`);
  if ('problem' in regex) throw new InputError(regex.problem);
  return regex.test(text);
}

/** Matches the target of a patch or replacement, using whole-field patterns and selectors. */
export function matchesTarget(wanted: Selector, { object, names, namespaces }: Resource): boolean {
  const [version = '', group = ''] = String(object.apiVersion).split('/').reverse();
  const metadata: Partial<ObjectMeta> = object.metadata ?? {};
  const selected = (text: string | undefined, values: ObjectMeta['labels']): boolean => {
    const selector = text === undefined ? undefined : parseSelector(text).selector;
    return selector === undefined || matchesSelector(selector, values);
  };

  return (
    matchesWhole(wanted.kind, object.kind) &&
    matchesWhole(wanted.group, group) &&
    matchesWhole(wanted.version, version) &&
    namespaces.some((each) => matchesWhole(wanted.namespace, each)) &&
    names.some((each) => matchesWhole(wanted.name, each)) &&
    selected(wanted.labelSelector, metadata.labels) &&
    selected(wanted.annotationSelector, metadata.annotations)
  );
}

const isReplacement = (patch: Json): boolean => isObject(patch) && patch['$patch'] === 'replace';

/** Kustomize's own strategic merge, which orders a list's items differently from the API server's. */
function merge(base: Json | undefined, patch: Json, schema: PatchSchema | undefined): Json {
  if (isList(patch)) return mergeLists(isList(base) ? base : [], patch, schema);
  if (!isObject(patch)) return patch;

  const result: MutableObject = isObject(base) && !isReplacement(patch) ? { ...base } : {};
  for (const [name, value] of Object.entries(patch)) {
    if (value === null || isDeletion(value)) delete result[name];
    else if (name !== '$patch')
      set(result, name, merge(get(result, name), value, schema?.field(name)));
  }

  return result;
}

function mergeLists(
  base: readonly Json[],
  patch: readonly Json[],
  schema: PatchSchema | undefined,
): Json {
  const key = schema?.patchMergeKey;
  if (key === undefined) return patch;

  const keyOf = (item: Json) => (isObject(item) ? item[key] : undefined);
  const directive = patch.find((item) => isReplacement(item) && keyOf(item) === undefined);
  if (directive !== undefined) return patch.filter((item) => item !== directive);

  const find = (list: readonly Json[], like: Json) =>
    list.find((item) => keyOf(item) === keyOf(like));
  const changed = patch
    .filter((change) => !isDeletion(change))
    .map((change) => merge(find(base, change), change, schema?.item()));

  return [...changed, ...base.filter((item) => find(patch, item) === undefined)];
}
