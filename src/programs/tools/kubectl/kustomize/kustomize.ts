// `-k`: the most commonly used parts of a kustomization: resources, components, namespace,
// prefixes, labels, annotations, images, replicas, generators, patches, replacements.
import { parseYaml, YamlError } from '#lang/yaml/parse-yaml.ts';
import { generatedNameHash } from '#lib/sha256.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { notSimulated } from '#lib/not-simulated.ts';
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
import { readYaml } from './read-yaml.ts';
import { inLegacyOrder, withReferencesUpdated } from './references.ts';
import { withReplacements } from './replacements.ts';
import {
  replacement,
  resourceOf,
  withObject,
  type Manifest,
  type Patch,
  type Resource,
} from './kustomization.ts';
import { asJson, asObject, itemsOfList } from '../objects.ts';
import { withImages, withMetadata, withReplicas } from './transformers.ts';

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
  const named = resources.map((each) => {
    const { object, hashed } = each;
    if (!hashed) return each;

    // Kustomize hashes a missing field as an empty string.
    const name = `${object.metadata.name}-${generatedNameHash({ data: '', ...object, metadata: { name: '' } })}`;
    return { ...each, object: { ...object, metadata: { ...object.metadata, name } } };
  });

  // An overlay may use any name that an object has had, so the references are updated last.
  return inLegacyOrder(named.map((each) => withReferencesUpdated(each, named)));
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

  resources = withPatches(resources, [...merges, ...k.patches], root, read);
  resources = resources.map((each) => withObject(each, withMetadata(each.object, k)));
  resources = withPatches(resources, k.patchesJson6902, root, read);
  resources = k.replicas.reduce(withReplicas, resources);

  const moved = resources.map((each) => {
    const object = asObject(withImages(asJson(each.object), k.images));
    return {
      ...each,
      object: withDefaultSubjects(object, k.namespace),
      isMoved: each.isMoved || Boolean(k.namespace || k.namePrefix || k.nameSuffix),
      affixes: [...each.affixes, ...[k.namePrefix, k.nameSuffix].flatMap((affix) => affix || [])],
    };
  });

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

function withPatches(
  resources: readonly Resource[],
  patches: readonly Patch[],
  root: string,
  read: Read,
): Resource[] {
  let result = [...resources];
  for (const { patch, path = '', target, options = {} } of patches) {
    if (Object.values(options).includes(true))
      throw new InputError(notSimulated('the options of a patch'));

    const full = join(root, path);
    const source = patch ?? read(full);
    if (source === undefined)
      throw new InputError(
        `trouble configuring builtin PatchTransformer with config: \`\npath: ${path}\n\`: failed to get the patch file from path(${path}): evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`,
      );

    for (const each of readYaml(source, 'patch')) result = applyPatch(result, each, target);
  }

  return result;
}

/** Every namespace has a service account `default`. references.ts updates the other subjects. */
function withDefaultSubjects(object: Manifest, namespace: string | undefined): Manifest {
  if (!namespace || !/^(Cluster)?RoleBinding$/.test(object.kind) || object.subjects === undefined)
    return object;

  return {
    ...object,
    subjects: object.subjects.map((each) =>
      each.name === 'default' ? { ...each, namespace } : each,
    ),
  };
}

function readResources(text: string, entry: string) {
  try {
    return readYaml(text, 'resource');
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new InputError(
      `accumulating resources: accumulating resources from '${entry}': MalformedYAMLError: ${error.message} in File: ${entry}`,
    );
  }
}

/** Loads a kustomization's folder, or a file of objects. */
function accumulate(read: Read, root: string, entry: string, warn: Warn): Resource[] {
  if (/^(\w+:\/\/|git@|github\.com\/)/.test(entry))
    throw new InputError(notSimulated(`the remote resource ${entry}`));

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
  for (const value of readResources(content, entry)) {
    for (const object of (itemsOfList(value) ?? [value]) as readonly Manifest[]) {
      if (!object?.metadata?.name)
        throw new InputError(
          `accumulating resources: accumulation err='accumulating resources from '${entry}': missing metadata.name in object'`,
        );

      found.push(resourceOf(object));
    }
  }

  return found;
}
