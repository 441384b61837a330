// Finds a file's project, which determines the command that applies it: kubectl for a manifest or a
// kustomization, Helm for a chart.
import { shellWord } from '#api/meta/shell-word.ts';

/**
 * `name` is a manifest's file, or else the project's folder. It is relative to the home folder,
 * which is ''.
 */
export interface Project {
  readonly kind: 'manifest' | 'kustomization' | 'chart';
  readonly name: string;
}

const marks = [
  ['chart', 'Chart.yaml'],
  ['kustomization', 'kustomization.yaml'],
  ['kustomization', 'kustomization.yml'],
  ['kustomization', 'Kustomization'],
] as const;

/** `names` lists all files. Returns undefined for a file that can't be applied. */
export function projectOf(name: string, names: readonly string[]): Project | undefined {
  const parts = name.split('/');
  for (let depth = parts.length - 1; depth >= 0; depth--) {
    const folder = parts.slice(0, depth);
    const mark = marks.find(([, file]) => names.includes([...folder, file].join('/')));
    // A kustomization in the home folder does not make every other file there a part of it.
    if (mark !== undefined && (depth > 0 || name === mark[1]))
      return { kind: mark[0], name: folder.join('/') };
  }

  return /\.(ya?ml|json)$/.test(name) ? { kind: 'manifest', name } : undefined;
}

/** `isAtHome`: the shell's working directory is the home folder. */
export const shellPathOf = (name: string, isAtHome: boolean): string =>
  `${isAtHome ? '' : '~/'}${shellWord(name.replace(/^(?=-)/, './') || '.')}`;

/** The command that applies or diffs a project. */
export function commandOf(
  { kind, name }: Project,
  verb: 'apply' | 'diff',
  isAtHome: boolean,
): string {
  const path = shellPathOf(name, isAtHome);
  if (kind !== 'chart') return `kubectl ${verb} ${kind === 'manifest' ? '-f' : '-k'} ${path}`;

  const release = shellWord(name.split('/').at(-1)?.toLowerCase() || 'release');
  if (verb === 'diff') return `helm template ${release} ${path} | kubectl diff -f -`;
  return `helm upgrade --install ${release} ${path.replace(/^(?![~.])/, './')}`;
}
