// Says what each of the laptop's files belongs to: a chart, a kustomization, or only itself. Apply,
// Apply all and the editor's help all start from this. It needs no YAML parser, which loads later.
import { memoize } from '#lib/memoize.ts';
import { shellWord } from '#lib/shell-word.ts';

/** Texts by file name, relative to the home folder. */
export type Files = Readonly<Record<string, string>>;

/** `name` is a manifest's file, or else the project's folder. The home folder is ''. */
export type Project =
  | { readonly kind: 'manifest' | 'kustomization'; readonly name: string }
  | {
      readonly kind: 'chart';
      readonly name: string;
      readonly release: string;
      /** A file such as `values-prod.yaml`, which Helm reads only on request. */
      readonly values?: string;
    };

/** `path` from `folder`, both relative to the home folder. */
export function resolve(folder: string, path: string): string {
  const parts: string[] = [];
  for (const part of `${folder}/${path}`.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }

  return parts.join('/');
}

export const folderOf = (name: string): string => resolve(name, '..');
export const isInside = (name: string, folder: string): boolean =>
  folder === '' || name.startsWith(`${folder}/`);
export const relativeTo = (folder: string, name: string): string =>
  folder === '' ? name : name.slice(folder.length + 1);

/** Innermost first, down to the home folder. */
export const foldersAround = (name: string): readonly string[] =>
  name === '' ? [] : [folderOf(name), ...foldersAround(folderOf(name))];

/** The name of a folder's kustomization file. */
export const kustomizationIn = (folder: string, files: Files): string | undefined =>
  ['kustomization.yaml', 'kustomization.yml', 'Kustomization']
    .map((file) => resolve(folder, file))
    .find((name) => name in files);

const isChart = (folder: string, files: Files): boolean => resolve(folder, 'Chart.yaml') in files;

/**
 * Tells a manifest from other YAML, such as a CI workflow. A manifest with a syntax error counts,
 * so that kubectl reports it.
 */
export const looksLikeManifest = (name: string, text: string): boolean =>
  /\.(ya?ml|json)$/i.test(name) &&
  /\bapiVersion["']?\s*:/.test(text) &&
  /\bkind["']?\s*:/.test(text) &&
  // A chart's values or a workflow may have whole manifests inside them.
  (!/^(- )?[\w-]+:/m.test(text) || /^(kind|apiVersion):/m.test(text));

/** Every value of a kustomization that could be a path, in whichever field. */
export const pathsIn = memoize((kustomization: string): ReadonlySet<string> => {
  const values = kustomization.replace(/(^|\s)#.*/g, '').split(/[\n\r"',=[\]{}]|:\s/);
  return new Set(values.map((value) => resolve('', value.replace(/^\s*- /, '').trim())));
}, 256);

/** The home folder also holds files that have nothing to do with a chart there. */
const partOfChart = /^((templates|charts|crds|ci|files)\/|Chart\.|\.helmignore$|[^/]*values)/;
const otherValues = /^(?!values\.yaml$|templates\/|charts\/|crds\/).*values.*\.ya?ml$/;
/** These folder names don't tell two charts apart. */
const genericFolder = /^(helm-?)?(charts?)?$|^(deploy|deployment|k8s|kubernetes)$/;
const maxReleaseLength = 53;

/** Templates put the release's name into the names of Services, which allow the fewest characters. */
const asReleaseName = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^a-z0-9-]+/g, '-')
    .slice(-maxReleaseLength)
    .replace(/^-+|-+$/g, '');

/** The folder's name, or the chart's own if that says more. */
function shortNameOf(folder: string, files: Files): string {
  const base = asReleaseName(relativeTo(folderOf(folder), folder));
  const [, own = ''] = /^name: *(\S+)/m.exec(files[resolve(folder, 'Chart.yaml')] ?? '') ?? [];
  return (genericFolder.test(base) && asReleaseName(own)) || base || 'release';
}

/** The chart that has this one in its `charts` folder, at any depth, or else this one. */
function outermostChart(folder: string, files: Files): string {
  const [above = '', parent] = foldersAround(folder);
  const isSubchart = parent !== undefined && /(^|\/)charts$/.test(above) && isChart(parent, files);
  return isSubchart ? outermostChart(parent, files) : folder;
}

/** The folders of the charts that are installed on their own. */
export const chartsIn = (files: Files): readonly string[] =>
  Object.keys(files)
    .filter((name) => /(^|\/)Chart\.yaml$/.test(name))
    .map(folderOf)
    .filter((folder) => outermostChart(folder, files) === folder);

/** Of two charts with one name, the later gets its whole path. It would replace the other's release. */
export function releaseOf(folder: string, files: Files): string {
  const name = shortNameOf(folder, files);
  const [first] = chartsIn(files)
    .filter((other) => shortNameOf(other, files) === name)
    .toSorted();

  return first === folder ? name : asReleaseName(folder) || name;
}

function chartOf(name: string, nearest: string, files: Files): Project {
  const folder = outermostChart(nearest, files);
  const chart = { kind: 'chart', name: folder, release: releaseOf(folder, files) } as const;
  return otherValues.test(relativeTo(folder, name)) ? { ...chart, values: name } : chart;
}

/** Returns undefined for a file that can't be applied. */
export function projectOf(name: string, files: Files): Project | undefined {
  const isManifest = looksLikeManifest(name, files[name] ?? '');

  for (const folder of foldersAround(name)) {
    const path = relativeTo(folder, name);
    if (isChart(folder, files) && (folder !== '' || partOfChart.test(path)))
      return chartOf(name, folder, files);

    const own = kustomizationIn(folder, files);
    if (own === undefined) continue;

    // `apply -k` would ignore a manifest that the kustomization doesn't list.
    const isListed = own === name || pathsIn(files[own] ?? '').has(path);
    if (isListed || (folder !== '' && !isManifest)) return { kind: 'kustomization', name: folder };
  }

  return /\.(ya?ml|json)$/i.test(name) || /^apiVersion:/.test(files[name] ?? '')
    ? { kind: 'manifest', name }
    : undefined;
}

/** `isAtHome`: the shell's working directory is the home folder. */
export const shellPathOf = (name: string, isAtHome: boolean): string =>
  `${isAtHome ? '' : '~/'}${shellWord(name.replace(/^(?=-)/, './') || '.')}`;

/** The command that applies or diffs a project. */
export function commandOf(project: Project, verb: 'apply' | 'diff', isAtHome: boolean): string {
  const path = shellPathOf(project.name, isAtHome);
  if (project.kind !== 'chart')
    return `kubectl ${verb} ${project.kind === 'manifest' ? '-f' : '-k'} ${path}`;

  const { release, values } = project;
  const flag = values === undefined ? '' : ` -f ${shellPathOf(values, isAtHome)}`;
  if (verb === 'diff') return `helm template ${release} ${path}${flag} | kubectl diff -f -`;
  return `helm upgrade --install ${release} ${path.replace(/^(?![~.])/, './')}${flag}`;
}
