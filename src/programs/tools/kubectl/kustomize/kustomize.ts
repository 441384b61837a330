// `-k`: the most commonly used parts of a kustomization: resources, components, namespace,
// prefixes, labels, annotations, images, replicas, generators, patches, replacements.
import { parseYaml, splitDocuments } from '#api/yaml/parse-yaml.ts';
import { generatedNameHash } from '#api/meta/sha256.ts';
import type { ApiObject, Json, ObjectMeta } from '#api/meta/object.ts';
import { isObject, isList } from '#api/meta/patch/values.ts';
import { InputError } from '../errors.ts';
import { withGenerated, generate } from './generators.ts';
import {
  fileNames,
  type Read,
  type Warn,
  noFolder,
  readKustomization,
  isFolder,
  join,
  decode,
} from './kustomization-file.ts';
import { applyPatch } from './patches.ts';
import { inLegacyOrder, renameReferences } from './references.ts';
import { withReplacements } from './replacements.ts';
import {
  replacement,
  type Image,
  type Kustomization,
  type Manifest,
  type Patch,
  type Resource,
} from './kustomization.ts';
import { asJson, asObject, itemsOfList } from '../objects.ts';
/** The kinds that `replicas` applies to. */
const scaled = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController']);
const clusterKinds = new Set([
  'Namespace',
  'Node',
  'ClusterRole',
  'ClusterRoleBinding',
  'CustomResourceDefinition',
  'PersistentVolume',
  'StorageClass',
  'PriorityClass',
  'IngressClass',
  'RuntimeClass',
]);

/**
 * Builds the objects of a folder's kustomization, as `kubectl kustomize` prints them. Throws
 * CommandError with kustomize's message.
 */
export function buildKustomization(
  read: Read,
  folder: string,
  warn: Warn = () => undefined,
): ApiObject[] {
  const root = folder.replace(/\/+$/, '') || '/';
  const resources = buildLevel(read, root, warn);
  const renames = new Map<string, string>();
  const named = resources.map(({ object, hashed }) => {
    if (!hashed) return object;

    const name = `${object.metadata.name}-${generatedNameHash({ ...object, metadata: { name: '' } })}`;
    renames.set(`${object.kind}/${object.metadata.name}`, name);
    return { ...object, metadata: { ...object.metadata, name } };
  });

  return inLegacyOrder(named.map((object) => renameReferences(object, renames)));
}

/** `given` holds the parent's resources, which a component may change. */
function buildLevel(
  read: Read,
  root: string,
  warn: Warn,
  given: readonly Resource[] = [],
): Resource[] {
  const k = readKustomization(read, root, isFolder(read, root), warn);
  let resources: Resource[] = [...given];
  for (const entry of [...k.resources, ...k.bases])
    resources.push(...accumulate(read, root, entry, warn));
  for (const generator of k.configMapGenerator)
    resources = withGenerated(
      resources,
      generate('ConfigMap', generator, k.generatorOptions, root, read),
      generator.behavior,
    );
  for (const generator of k.secretGenerator)
    resources = withGenerated(
      resources,
      generate('Secret', generator, k.generatorOptions, root, read),
      generator.behavior,
    );
  for (const component of k.components)
    resources = buildLevel(read, join(root, component), warn, resources);
  const merges = k.patchesStrategicMerge.map((text): Patch =>
    text.includes('\n') ? { patch: text } : { path: text },
  );

  for (const { patch, path = '', target } of [...merges, ...k.patchesJson6902, ...k.patches]) {
    const full = join(root, path);
    const source = patch ?? read(full);
    if (source === undefined)
      throw new InputError(
        `trouble configuring builtin PatchTransformer with config: \`\npath: ${path}\n\`: failed to get the patch file from path(${path}): evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`,
      );
    for (const part of splitDocuments(source))
      resources = applyPatch(resources, parseYaml(part.text), target);
  }

  const renames = new Map<string, string>();
  const changed = resources.map((resource) => {
    const object = transform(resource, k);
    if (object.metadata?.name !== resource.object.metadata?.name)
      renames.set(`${object.kind}/${resource.object.metadata?.name}`, object.metadata.name);
    return { ...resource, object };
  });
  const moved = changed.map((each) => ({
    ...each,
    object: withMovedSubjects(renameReferences(each.object, renames), k.namespace, changed),
  }));
  // A file has one replacement, or a list of them.
  const readReplacements = (path: string) =>
    [parseYaml(read(join(root, path)) ?? '') ?? {}].flat().map((each) => decode(replacement, each));

  return withReplacements(
    moved,
    k.replacements.flatMap((each) =>
      each.path === undefined ? [each] : readReplacements(each.path),
    ),
  );
}

/** Updates bindings whose service accounts moved to another namespace. */
function withMovedSubjects(
  object: Manifest,
  namespace: string | undefined,
  resources: readonly Resource[],
): Manifest {
  if (
    namespace === undefined ||
    !/^(Cluster)?RoleBinding$/.test(object.kind) ||
    object.subjects === undefined
  )
    return object;

  const isHere = (name: string): boolean =>
    name === 'default' ||
    resources.some(
      ({ object: other }) => other.kind === 'ServiceAccount' && other.metadata.name === name,
    );

  return {
    ...object,
    subjects: object.subjects.map((each) =>
      each.kind === 'ServiceAccount' && isHere(each.name) ? { ...each, namespace } : each,
    ),
  };
}

/** Loads a kustomization's folder, or a file of objects. */
function accumulate(read: Read, root: string, entry: string, warn: Warn): Resource[] {
  const path = join(root, entry);
  const content = read(path);
  if (content === undefined) {
    if (!isFolder(read, path) && fileNames.every((name) => read(`${path}/${name}`) === undefined)) {
      throw new InputError(
        `accumulating resources: accumulation err='accumulating resources from '${entry}': evalsymlink failure on '${path}' : lstat ${path}: no such file or directory': ${noFolder(path)}`,
      );
    }

    return buildLevel(read, path, warn);
  }

  const found: Resource[] = [];
  for (const part of splitDocuments(content)) {
    const value = parseYaml(part.text);
    if (value === null) continue;
    for (const object of (itemsOfList(value) ?? [value]) as readonly Manifest[])
      found.push({ object, hashed: false, declared: String(object.metadata?.name ?? '') });
  }

  return found;
}

function transform(resource: Resource, k: Kustomization): Manifest {
  let result = resource.object;
  const metadata = (changes: Partial<ObjectMeta>): void => {
    result = { ...result, metadata: { ...result.metadata, ...changes } };
  };

  const template = (changes: (metadata: Partial<ObjectMeta>) => Partial<ObjectMeta>): void => {
    if (result.spec?.template === undefined) return;

    const { spec } = result;
    result = {
      ...result,
      spec: {
        ...spec,
        template: { ...spec.template, metadata: changes(spec.template?.metadata ?? {}) },
      },
    };
  };

  if (k.namespace !== undefined && !clusterKinds.has(result.kind))
    metadata({ namespace: k.namespace });
  if (
    (k.namePrefix !== undefined || k.nameSuffix !== undefined) &&
    result.kind !== 'Namespace' &&
    result.kind !== 'CustomResourceDefinition'
  )
    metadata({ name: `${k.namePrefix ?? ''}${result.metadata?.name}${k.nameSuffix ?? ''}` });

  const labels = { ...k.commonLabels };
  const plainLabels: Record<string, string> = {};
  const templateLabels: Record<string, string> = {};
  for (const entry of k.labels) {
    Object.assign(entry.includeSelectors === true ? labels : plainLabels, entry.pairs ?? {});
    if (entry.includeTemplates === true) Object.assign(templateLabels, entry.pairs ?? {});
  }

  if (Object.keys({ ...labels, ...plainLabels }).length > 0)
    metadata({ labels: { ...result.metadata?.labels, ...plainLabels, ...labels } });
  if (Object.keys({ ...labels, ...templateLabels }).length > 0)
    template((now) => ({ ...now, labels: { ...now.labels, ...templateLabels, ...labels } }));
  if (Object.keys(labels).length > 0 && result.spec !== undefined) {
    let spec = result.spec;
    if (result.kind === 'Service' && spec.selector !== undefined)
      spec = { ...spec, selector: { ...spec.selector, ...labels } };
    else if (spec.selector?.matchLabels !== undefined)
      spec = {
        ...spec,
        selector: { ...spec.selector, matchLabels: { ...spec.selector.matchLabels, ...labels } },
      };
    result = { ...result, spec };
  }

  if (k.commonAnnotations !== undefined) {
    metadata({ annotations: { ...result.metadata?.annotations, ...k.commonAnnotations } });
    template((now) => ({ ...now, annotations: { ...now.annotations, ...k.commonAnnotations } }));
  }

  for (const entry of k.replicas)
    if (entry.name === resource.declared && scaled.has(result.kind))
      result = { ...result, spec: { ...result.spec, replicas: entry.count } };
  return k.images.length === 0 ? result : asObject(withImages(asJson(result), '', k.images));
}

function withImages(value: Json, key: string, images: readonly Image[]): Json {
  if (isList(value)) return value.map((item) => withImages(item, key, images));
  if (isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([name, inner]) => [name, withImages(inner, name, images)]),
    );
  if (key !== 'image' || typeof value !== 'string') return value;

  const match = /^(.*?)(?::([^:/@]+))?(@sha256:.*)?$/.exec(value) as RegExpExecArray;
  const image = images.find((each) => each.name === match[1]);
  if (image === undefined) return value;

  const name = image.newName ?? match[1] ?? '';
  if (image.digest !== undefined) return `${name}@${image.digest}`;

  const tag = image.newTag ?? match[2];
  return tag === undefined ? name : `${name}:${tag}`;
}
