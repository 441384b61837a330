// The fields of a kustomization that are simulated, and the objects that it builds.
import * as v from 'valibot';
import type { ApiObject } from '#api/meta/object.ts';

const text = v.optional(v.string());
const flag = v.optional(v.boolean());
const pairs = v.optional(v.record(v.string(), v.string()));
const listOf = <Item extends v.GenericSchema>(item: Item) => v.optional(v.array(item), []);
const texts = listOf(v.string());

const selector = v.object({
  group: text,
  version: text,
  kind: text,
  namespace: text,
  name: text,
  labelSelector: text,
  annotationSelector: text,
});
const patch = v.object({
  path: text,
  patch: text,
  target: v.optional(selector),
  options: v.optional(v.record(v.string(), v.boolean())),
});
const image = v.object({ name: text, newName: text, newTag: text, digest: text });
const generatorOptions = v.optional(
  v.object({ disableNameSuffixHash: flag, immutable: flag, labels: pairs, annotations: pairs }),
  {},
);
const generator = v.object({
  name: v.optional(v.string(), ''),
  namespace: text,
  behavior: text,
  type: text,
  literals: texts,
  files: texts,
  envs: texts,
  env: text,
  options: generatorOptions,
});
const fieldOptions = v.optional(
  v.object({ delimiter: text, index: v.optional(v.number(), 0), create: flag }),
  {},
);
export const replacement = v.object({
  path: text,
  source: v.optional(v.object({ ...selector.entries, fieldPath: text, options: fieldOptions }), {}),
  targets: listOf(
    v.object({
      select: v.optional(selector, {}),
      reject: listOf(selector),
      fieldPaths: v.optional(v.array(v.string()), ['metadata.name']),
      options: fieldOptions,
    }),
  ),
});

export const kustomization = v.object({
  resources: texts,
  bases: texts,
  components: texts,
  namePrefix: text,
  nameSuffix: text,
  namespace: text,
  commonLabels: pairs,
  commonAnnotations: pairs,
  labels: listOf(v.object({ pairs, includeSelectors: flag, includeTemplates: flag })),
  images: listOf(image),
  replicas: listOf(v.object({ name: text, count: v.optional(v.number(), 0) })),
  patches: listOf(patch),
  patchesStrategicMerge: texts,
  patchesJson6902: listOf(patch),
  configMapGenerator: listOf(generator),
  secretGenerator: listOf(generator),
  generatorOptions,
  replacements: listOf(replacement),
});

export type Kustomization = v.InferOutput<typeof kustomization>;
export type Selector = v.InferOutput<typeof selector>;
export type Patch = v.InferOutput<typeof patch>;
export type Image = v.InferOutput<typeof image>;
export type Generator = v.InferOutput<typeof generator>;
export type Replacement = v.InferOutput<typeof replacement>;
export type FieldOptions = v.InferOutput<typeof fieldOptions>;

/**
 * An object during a build. A generated object's name hash is added last, when its data is final.
 */
export interface Resource {
  readonly object: Manifest;
  readonly hashed: boolean;
  /** Every name and namespace that it has had. Patches and other objects may use any of them. */
  readonly names: readonly string[];
  readonly namespaces: readonly string[];
  /** The prefixes and suffixes that it got. They tell two copies of one base apart. */
  readonly affixes: readonly string[];
  /** Whether a kustomization has set its namespace, a prefix or a suffix. */
  readonly isMoved: boolean;
}

export const withObject = (resource: Resource, object: Manifest): Resource => ({
  ...resource,
  object,
  names: [...resource.names, String(object.metadata?.name)],
  namespaces: [...resource.namespaces, String(object.metadata?.namespace ?? 'default')],
});

export const resourceOf = (object: Manifest, hashed = false): Resource =>
  withObject({ object, hashed, names: [], namespaces: [], affixes: [], isMoved: false }, object);

/** An object of any kind, with the fields that kustomize changes where they exist. */
export interface Manifest extends ApiObject {
  readonly data?: Readonly<Record<string, string>>;
  readonly subjects?: readonly { readonly kind: string; readonly name: string }[];
}
