// Reads the manifests passed to `--apply` and `cluster.apply`.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { textOfFile } from '#actions/file-text.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { fileNames } from '#programs/tools/kubectl/kustomize/kustomization-file.ts';
import { buildKustomization } from '#programs/tools/kubectl/kustomize/kustomize.ts';

export interface Manifest {
  readonly path: string;
  readonly yaml: string;
}

/**
 * Reads a file, the output of a folder's kustomization, or else the .yaml, .yml and .json files
 * under a folder, sorted by name. Throws if the path is missing or has no manifests.
 */
export function readManifests(path: string): readonly Manifest[] {
  if (!existsSync(path)) throw new Error(`the path ${JSON.stringify(path)} does not exist`);

  const found = statSync(path).isDirectory()
    ? readFolder(path)
    : [{ path, yaml: textOfFile(readFileSync(path)) }];
  if (found.length === 0) throw new Error(`${path} has no .yaml, .yml or .json file`);
  return found;
}

function readFolder(path: string): readonly Manifest[] {
  const names = readdirSync(path).sort();
  if (names.some((name) => fileNames.includes(name)))
    return [
      { path, yaml: buildKustomization(readIfFile, resolve(path)).map(printYaml).join('---\n') },
    ];
  return names.flatMap((name) => {
    const inner = join(path, name);
    if (statSync(inner).isDirectory()) return name.startsWith('.') ? [] : readFolder(inner);
    return /\.(ya?ml|json)$/.test(name) ? readManifests(inner) : [];
  });
}

const readIfFile = (path: string): string | undefined =>
  existsSync(path) && statSync(path).isFile() ? textOfFile(readFileSync(path)) : undefined;
