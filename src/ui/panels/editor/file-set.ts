// Finds the manifests that belong with the open file, and the command that applies them all.
import { shellWord } from '#api/meta/shell-word.ts';
import { objectsIn } from '#scene/apps/manifest-lines.ts';
import { isToolConfig } from '#tutorial/block.ts';
import { projectOf, shellPathOf } from './project.ts';

/** Texts by file name, relative to the home folder. */
type Files = Readonly<Record<string, string>>;

/**
 * Tells a manifest from other YAML, such as a CI workflow. It doesn't parse the text, so that a
 * manifest with a syntax error is reported by kubectl instead of being left out.
 */
const looksLikeManifest = (text: string): boolean =>
  /\bapiVersion["']?\s*:/.test(text) && /\bkind["']?\s*:/.test(text) && !isToolConfig(text);

/** The values for someone else's chart may have whole manifests inside them. */
const isValues = (name: string, text: string): boolean =>
  /values[^/]*\.ya?ml$/.test(name) && !/^kind:/m.test(text);

/**
 * The plain manifests in the same top-level folder as `name`. A file that is in no folder belongs
 * with those that were `uploaded` with it. Kustomizations and charts have their own commands.
 */
export function fileSetOf(name: string, files: Files, uploaded: readonly string[]): Files {
  const names = Object.keys(files);
  const folder = /^[^/]+\//.exec(name)?.[0];
  const belongs = (other: string): boolean =>
    folder === undefined
      ? uploaded.includes(name) && uploaded.includes(other)
      : other.startsWith(folder);

  return Object.fromEntries(
    Object.entries(files).filter(
      ([other, text]) =>
        belongs(other) &&
        looksLikeManifest(text) &&
        !isValues(other, text) &&
        projectOf(other, names)?.kind === 'manifest',
    ),
  );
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
