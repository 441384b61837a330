// Finds the manifests that belong with the open file, and the command that applies them all.
import { shellWord } from '#lib/shell-word.ts';
import { objectsIn } from '#scene/draw/apps/manifest-lines.ts';
import { isToolConfig } from '#tutorial/block.ts';
import {
  folderOf,
  kustomizationIn,
  looksLikeManifest,
  projectOf,
  shellPathOf,
  type Files,
} from '../../store/files/project.ts';

/**
 * Those of `names` that no chart or kustomization applies. An unlisted manifest beside a
 * kustomization is usually a patch, or was left out on purpose.
 */
export function plainManifests(names: readonly string[], files: Files): Files {
  const isPlain = ([name, text]: readonly [string, string]): boolean =>
    looksLikeManifest(name, text) &&
    !isToolConfig(text) &&
    kustomizationIn(folderOf(name), files) === undefined &&
    projectOf(name, files)?.kind === 'manifest';

  return Object.fromEntries(
    names.map((name) => [name, files[name] ?? ''] as const).filter(isPlain),
  );
}

/**
 * The plain manifests in the same top-level folder as `name`. A file that is in no folder belongs
 * with those that were `uploaded` with it.
 */
export function fileSetOf(name: string, files: Files, uploaded: readonly string[]): Files {
  const folder = /^[^/]+\//.exec(name)?.[0];
  if (folder === undefined) return plainManifests(uploaded.includes(name) ? uploaded : [], files);

  const inFolder = Object.keys(files).filter((other) => other.startsWith(folder));
  return plainManifests(inFolder, files);
}

/** Applies namespaces and CRDs before the objects that need them. */
export function commandForAll(files: Files, isAtHome: boolean): string {
  const manifests = Object.entries(files)
    .map(([name, text]) => ({ name, objects: objectsIn(text) }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const withKind = (wanted: string) =>
    manifests.filter(({ objects }) => objects.some(({ kind }) => kind === wanted));
  const first = [...new Set([...withKind('Namespace'), ...withKind('CustomResourceDefinition')])];
  const rest = manifests.filter((manifest) => !first.includes(manifest));
  const apply = (some: typeof manifests) =>
    `kubectl apply ${some.map(({ name }) => `-f ${shellPathOf(name, isAtHome)}`).join(' ')}`;

  const crds = first
    .flatMap(({ objects }) => objects)
    .filter(({ kind }) => kind === 'CustomResourceDefinition')
    .map(({ name }) => shellWord(`crd/${name}`));
  if (crds.length === 0 || rest.length === 0) return apply([...first, ...rest]);

  // kubectl looks up every kind before it sends anything, so custom resources need a second call.
  const wait = `kubectl wait --for=condition=Established ${crds.join(' ')}`;
  return [apply(first), wait, apply(rest)].join('; ');
}
