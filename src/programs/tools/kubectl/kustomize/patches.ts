// Applies the patches of a kustomization to the resources that they target.
import { matchesSelector, parseSelector } from '#api/meta/labels.ts';
import { applyJsonPatch } from '#api/meta/patch/json-patch.ts';
import { compileRegex } from '#api/regex/regex.ts';
import {
  get,
  set,
  type MutableObject,
  isObject,
  isList,
  type JsonObject,
} from '#api/meta/patch/values.ts';
import { definedFields, nonEmpty } from '#api/meta/defined-fields.ts';
import type { Json, ObjectMeta } from '#api/meta/object.ts';
import { InputError } from '../errors.ts';
import type { Resource, Selector } from './kustomization.ts';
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
      : [{ ...resource, object: asObject(patched(asJson(resource.object), patch)) }];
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
  const { name: ___, ...about } = isObject(metadata) ? metadata : {};
  return merge(object, { ...rest, ...definedFields({ metadata: nonEmpty(about) }) });
}

function matchesWhole(pattern: string | undefined, text: string): boolean {
  if (pattern === undefined) return true;

  const regex = compileRegex(`^(?:${pattern})$`);
  if ('problem' in regex) throw new InputError(regex.problem);
  return regex.test(text);
}

/** Matches the target of a patch or replacement, using whole-field patterns and selectors. */
export function matchesTarget(wanted: Selector, { object, declared }: Resource): boolean {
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
    matchesWhole(wanted.namespace, metadata.namespace ?? '') &&
    (matchesWhole(wanted.name, declared) || matchesWhole(wanted.name, metadata.name ?? '')) &&
    selected(wanted.labelSelector, metadata.labels) &&
    selected(wanted.annotationSelector, metadata.annotations)
  );
}

/** Merges lists of named items by name. */
function merge(base: Json | undefined, patch: Json): Json {
  if (isList(patch)) return isList(base) && patch.every(isObject) ? mergeLists(base, patch) : patch;
  if (!isObject(patch)) return patch;

  const result: MutableObject = isObject(base) ? { ...base } : {};
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) delete result[name];
    else set(result, name, merge(get(result, name), value));
  }

  return result;
}

function mergeLists(base: readonly Json[], patch: readonly JsonObject[]): Json {
  const key = ['name', 'containerPort', 'mountPath', 'port'].find((each) =>
    patch.every((item) => each in item),
  );
  if (key === undefined) return patch;

  const isSame = (item: Json, change: JsonObject): boolean =>
    isObject(item) && item[key] === change[key];
  const merged = base.flatMap((item) => {
    const change = patch.find((each) => isSame(item, each));
    if (change === undefined) return [item];
    return isDeletion(change) ? [] : [merge(item, change)];
  });

  // New items come first.
  return [
    ...patch.filter(
      (change) => change['$patch'] === undefined && !base.some((item) => isSame(item, change)),
    ),
    ...merged,
  ];
}
