// Describes what an upload has to apply: its charts, its kustomizations and its folders of manifests.
import {
  chartsIn,
  folderOf,
  foldersAround,
  kustomizationIn,
  pathsIn,
  projectOf,
  relativeTo,
  resolve,
  type Files,
  type Project,
} from '../../store/files/project.ts';
import { plainManifests } from './file-set.ts';
import { overlaysOf } from './overlays.ts';

/** One thing to apply. */
export interface Target {
  readonly kind: Project['kind'];
  /** Its folder. */
  readonly name: string;
  /** The file to open for it. */
  readonly file: string;
  /** For plain manifests, their texts by name. */
  readonly manifests?: Files;
}

function charts(files: Files): readonly Target[] {
  return chartsIn(files).flatMap((name) => {
    const [chart, values] = [resolve(name, 'Chart.yaml'), resolve(name, 'values.yaml')];
    if (/^type: *["']?library/m.test(files[chart] ?? '')) return [];
    return { kind: 'chart', name, file: values in files ? values : chart } as const;
  });
}

/** Leaves out those that are only parts: components, and subfolders that a parent lists. */
function kustomizations(files: Files): readonly Target[] {
  const textOf = (folder: string) => files[kustomizationIn(folder, files) ?? ''] ?? '';

  return [...new Set(Object.keys(files).map(folderOf))].flatMap((name) => {
    const file = kustomizationIn(name, files);
    const isPart =
      /^kind: *Component/m.test(textOf(name)) ||
      foldersAround(name).some((above) => pathsIn(textOf(above)).has(relativeTo(above, name)));
    if (file === undefined || isPart || projectOf(file, files)?.kind !== 'kustomization') return [];
    return { kind: 'kustomization', name, file } as const;
  });
}

/** A folder of manifests includes its subfolders, unless it's the top of the upload. */
function manifestFolders(files: Files): readonly Target[] {
  const all = Object.entries(plainManifests(Object.keys(files), files));
  const folders = new Set(all.map(([name]) => folderOf(name)));
  const groupOf = (name: string): string =>
    foldersAround(name).findLast((folder) => folder.includes('/') && folders.has(folder)) ??
    folderOf(name);

  return [...Map.groupBy(all, ([name]) => groupOf(name))].map(([name, entries]) => ({
    kind: 'manifest',
    name,
    file: entries.map(([file]) => file).toSorted(shallowFirst)[0] ?? '',
    manifests: Object.fromEntries(entries),
  }));
}

export const shallowFirst = (a: string, b: string): number =>
  a.split('/').length - b.split('/').length || Number(a > b) - Number(a < b);

/** `files` are the upload's own. Charts and kustomizations come first, and then the shallowest. */
export const targetsOf = (files: Files): readonly Target[] =>
  [[...kustomizations(files), ...charts(files)], manifestFolders(files)].flatMap((some) =>
    some.toSorted((a, b) => shallowFirst(a.file, b.file)),
  );

/**
 * What the user has to choose from. Empty if the first file's own Apply or Apply all leaves nothing
 * out, or asks by itself.
 */
export function alternativesIn(files: Files): readonly Target[] {
  const [first, ...others] = targetsOf(files);
  if (first === undefined || first.kind === 'manifest') return [];

  const overlays = first.kind === 'kustomization' ? overlaysOf(first.name, files) : [];
  const isCovered = ({ kind, name }: Target) => kind === 'kustomization' && overlays.includes(name);
  return others.every(isCovered) ? [] : [first, ...others];
}
