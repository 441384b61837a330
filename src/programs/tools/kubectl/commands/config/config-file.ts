// Reads and edits the kubeconfig file for the subcommands of `kubectl config`.
import type { Command } from '../../command.ts';
import { CommandError, InputError } from '../../errors.ts';
import type { KubeconfigOutline, KubectlConfigured } from '../../events.ts';
import { helpText } from '../../help.ts';
import { readKubeconfig, writeKubeconfig, entriesOf, type Fields } from '../../kubeconfig.ts';
import type { Kubectl } from '../../kubectl.ts';
import { absolute } from '../../manifest-files.ts';

export const read = (k: Kubectl): Fields => readKubeconfig(k.host, k.flags, true).document;
export const current = (document: Fields): string =>
  typeof document['current-context'] === 'string' ? document['current-context'] : '';

export function write(k: Kubectl, change: (document: Fields) => Fields): void {
  const file = readKubeconfig(k.host, k.flags, true);
  const changed = change(file.document);
  writeKubeconfig(k.host, file, changed);
  k.host.trace.emit<KubectlConfigured>({
    type: 'kubectl.configured',
    before: outlineOf(file.document),
    after: outlineOf(changed),
  });
}

function outlineOf(document: Fields): KubeconfigOutline {
  const byName = <T>(inner: 'cluster' | 'context' | 'user', pick: (fields: Fields) => T) =>
    Object.fromEntries(
      entriesOf(document, `${inner}s`).map((entry) => [
        String(entry['name']),
        pick((entry[inner] ?? {}) as Fields),
      ]),
    );

  return {
    'current-context': current(document),
    contexts: byName('context', (fields) => fields),
    clusters: byName('cluster', ({ server }) => ({ server: String(server ?? '') })),
    users: byName('user', Object.keys),
  };
}

/** If the arguments are invalid, prints the help and then the error. */
export function checkArgs(k: Kubectl, command: Command, fits: boolean): void {
  if (fits) return;
  k.out(helpText(command, k.commandPath));
  throw new CommandError(`Unexpected args: [${k.flags.args.join(' ')}]`);
}

/** The path given in a flag, or '' if the flag is not set. The file must exist. */
export function existing(k: Kubectl, field: string): string {
  const path = k.flags.string(field);
  if (path !== '' && k.host.disk.readText(absolute(k, path)) === undefined)
    throw new InputError(
      `could not stat ${field} file ${path}: stat ${path}: no such file or directory`,
    );
  return path;
}

/** Sets fields of an entry, creating it if needed. */
export function withEntry(
  document: Fields,
  list: 'clusters' | 'users' | 'contexts',
  inner: string,
  name: string,
  changes: Fields,
): Fields {
  const entries = entriesOf(document, list);
  const merged = (before: object): Fields => {
    const result: Record<string, unknown> = { ...before };
    for (const [key, value] of Object.entries(changes)) {
      if (value === undefined) delete result[key];
      else result[key] = value;
    }

    return result;
  };

  const exists = entries.some((entry) => entry['name'] === name);
  return {
    ...document,
    [list]: exists
      ? entries.map((entry) =>
          entry['name'] === name ? { ...entry, [inner]: merged(entry[inner] ?? {}) } : entry,
        )
      : [...entries, { name, [inner]: merged({}) }],
  };
}
