// Parses systemd unit files and drop-ins, but only for a service's command and restart policy.
import type { MachineDisk } from './disk.ts';

type Files = Pick<MachineDisk, 'read' | 'list'>;

/** A file in an earlier folder overrides one with the same name in a later folder. */
const unitFolders = ['/etc/systemd/system', '/lib/systemd/system', '/usr/lib/systemd/system'];
/** These directives are either simulated or don't need to be. */
const understood = new Set(
  'ExecStart Environment EnvironmentFile Restart RestartSec Description Documentation WantedBy'.split(
    ' ',
  ),
);

export interface UnitFile {
  readonly path: string;
  readonly text: string;
}

export interface Service {
  /** systemd starts a service only if this is exactly one line. */
  readonly execStart: readonly string[];
  readonly environment: readonly string[];
  /** A leading `-` means that the file may be missing. */
  readonly environmentFiles: readonly string[];
  readonly restart: string;
  readonly restartMs: number;
  readonly ignoredDirectives: readonly string[];
}

export function listServices(disk: Files): readonly string[] {
  return unitFolders.flatMap((folder) =>
    disk.list(folder).flatMap((path) => /system\/([^/]+)\.service$/.exec(path)?.[1] ?? []),
  );
}

/**
 * The unit file and then its drop-ins, in the order in which they apply. Empty without a unit file.
 */
export function findUnitFiles(disk: Files, name: string): readonly UnitFile[] {
  const main = unitFolders
    .map((folder) => `${folder}/${name}.service`)
    .find((path) => typeof disk.read(path) === 'string');
  if (main === undefined) return [];

  const dropIns = new Map<string, string>();
  for (const folder of unitFolders.toReversed())
    for (const path of disk.list(`${folder}/${name}.service.d`))
      if (path.endsWith('.conf')) dropIns.set(path.slice(folder.length), path);
  return [main, ...[...dropIns.keys()].sort().flatMap((key) => dropIns.get(key) ?? [])].map(
    (path) => ({
      path,
      text: String(disk.read(path)),
    }),
  );
}

export function parseService(files: readonly UnitFile[]): Service {
  const values = new Map<string, readonly string[]>();
  const ignored = new Set<string>();
  for (const { text } of files) {
    let section = '';
    for (const line of linesOf(text)) {
      const [, key, value = ''] = /^(\w+)\s*=\s*(.*)$/.exec(line) ?? [];
      if (line.startsWith('[')) section = line;
      if (key === undefined) continue;
      if (!understood.has(key)) ignored.add(key);
      // An empty value clears the list.
      else if (section === '[Service]')
        values.set(key, value === '' ? [] : [...(values.get(key) ?? []), value]);
    }
  }

  const [, amount = '100', unit = 'ms'] =
    /^(\d+)(ms|min|s|)$/.exec(values.get('RestartSec')?.at(-1) ?? '') ?? [];

  return {
    execStart: values.get('ExecStart') ?? [],
    environment: (values.get('Environment') ?? []).flatMap(splitWords),
    environmentFiles: values.get('EnvironmentFile') ?? [],
    restart: values.get('Restart')?.at(-1) ?? 'no',
    restartMs: Math.max(Number(amount) * ({ ms: 1, min: 60_000 }[unit] ?? 1000), 100),
    ignoredDirectives: [...ignored],
  };
}

/**
 * Returns ExecStart's words with variables expanded, or the journal message for a missing
 * environment file.
 */
export function expandCommand(
  disk: Files,
  { execStart, environment, environmentFiles }: Service,
): readonly string[] | string {
  const assignments = [...environment];
  for (const entry of environmentFiles) {
    const text = disk.read(entry.replace(/^-/, ''));
    if (typeof text === 'string')
      assignments.push(
        ...linesOf(text).map((line) => line.replace(/^(\w+=)(["'])(.*)\2$/, '$1$3')),
      );
    else if (!entry.startsWith('-'))
      return 'Failed to load environment files: No such file or directory';
  }

  const valueOf = (name: string): string =>
    assignments.findLast((each) => each.startsWith(`${name}=`))?.slice(name.length + 1) ?? '';

  return splitWords(execStart[0] ?? '').flatMap((word) =>
    /^\$\w+$/.test(word)
      ? splitWords(valueOf(word.slice(1)))
      : [word.replace(/\$\{(\w+)\}/g, (_, name: string) => valueOf(name))],
  );
}

function linesOf(text: string): readonly string[] {
  const lines = text.replaceAll('\\\n', ' ').split('\n');
  return lines.map((line) => line.trim()).filter((line) => !/^([#;]|$)/.test(line));
}

function splitWords(text: string): readonly string[] {
  return (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  );
}
