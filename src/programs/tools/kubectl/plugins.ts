// kubectl plugins: programs named kubectl-NAME on the PATH.
import { rootGroups } from './command-groups.ts';

/** The files in a folder that start with `prefix`. Undefined if the folder can't be read. */
export type FindFiles = (
  folder: string,
  prefix: string,
) => readonly { readonly name: string; readonly executable: boolean }[] | undefined;

/** Lists the plugins in PATH order, and reports unreadable folders to `warn`. */
function pluginsOf(find: FindFiles, path: string, warn: (text: string) => void = () => undefined) {
  return [...new Set(path.split(':'))]
    .filter((folder) => folder.trim() !== '')
    .flatMap((folder) => {
      const files = find(folder, 'kubectl-');
      if (files === undefined)
        warn(
          `Unable to read directory ${JSON.stringify(folder)} from your PATH: open ${folder}: no such file or directory. Skipping...`,
        );
      return (files ?? []).map((file) => ({
        ...file,
        path: `${folder.replace(/\/$/, '')}/${file.name}`,
      }));
    });
}

/** `kubectl plugin list`: its output, its warnings, and whether it failed. */
export function listPlugins(
  find: FindFiles,
  path: string,
  nameOnly: boolean,
): {
  readonly lines: readonly string[];
  readonly problems: readonly string[];
  readonly failed: boolean;
} {
  const problems: string[] = [];
  const plugins = pluginsOf(find, path, (text) => problems.push(text));
  const seen = new Map<string, string>();
  const warnings: string[] = [];
  for (const plugin of plugins) {
    if (!plugin.executable)
      warnings.push(`${plugin.path} identified as a kubectl plugin, but it is not executable`);
    if (seen.has(plugin.name))
      warnings.push(
        `${plugin.path} is overshadowed by a similarly named plugin: ${seen.get(plugin.name)}`,
      );
    else seen.set(plugin.name, plugin.path);

    const own = rootGroups
      .flatMap(([, names]) => names)
      .find((each) => each === plugin.name.slice('kubectl-'.length));
    if (own !== undefined)
      warnings.push(`${plugin.name} overwrites existing command: "kubectl ${own}"`);
  }

  problems.push(...warnings.map((text) => `  - warning: ${text}`));
  if (plugins.length === 0) problems.push('error: unable to find any kubectl plugins in your PATH');
  if (warnings.length > 0)
    problems.push(
      `error: ${warnings.length === 1 ? 'one plugin warning was found' : `${warnings.length} plugin warnings were found`}`,
    );
  return {
    lines:
      plugins.length === 0
        ? []
        : [
            'The following compatible plugins are available:\n',
            ...plugins.map((plugin) => (nameOnly ? plugin.name : plugin.path)),
          ],
    problems,
    failed: plugins.length === 0 || warnings.length > 0,
  };
}

/** The plugin with the longest name that the words begin with, and its remaining arguments. */
export function findPlugin(
  find: FindFiles,
  path: string,
  words: readonly string[],
): readonly string[] | undefined {
  const plugins = pluginsOf(find, path).filter((plugin) => plugin.executable);
  const flagAt = words.findIndex((word) => word.startsWith('-'));
  const names = (flagAt < 0 ? words : words.slice(0, flagAt)).map((word) =>
    word.replaceAll('-', '_'),
  );

  for (let count = names.length; count > 0; count--) {
    const found = plugins.find(
      (plugin) => plugin.name === `kubectl-${names.slice(0, count).join('-')}`,
    );
    if (found !== undefined) return [found.path, ...words.slice(count)];
  }

  return undefined;
}
