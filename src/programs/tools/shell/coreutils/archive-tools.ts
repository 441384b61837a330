// busybox's tar, always with -h, so it follows links. The archive format is in wire/files/tar.ts.
import { folderMarker } from '#wire/files/folder-marker.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { readOptions } from '#client/options.ts';
import type { Host, Program } from '#kernel/host.ts';
import { gunzip, gzip, isGzip } from '#wire/files/gzip.ts';
import { type ArchiveEntry, readArchive, writeArchive } from '#wire/files/tar.ts';
import { absolutePath, isFile, isFolder, listThroughLinks, readFileText } from '../files.ts';
import { applet, readAll } from './applet.ts';

/**
 * `kubectl cp` may copy whole programs. Kubernetes' own tests copy kubectl itself, about 60 MB,
 * into a pod.
 */
const maxArchiveMegabytes = 128;

function collect(host: Host, operand: string, base: string): readonly ArchiveEntry[] | undefined {
  const path = absolutePath(host, operand, base);
  const name = operand.replace(/^\/+/, '').replace(/\/+$/, '') || '.';
  if (isFile(host.disk, path))
    return [{ name, folder: false, content: readFileText(host.disk, path) ?? '' }];
  if (!isFolder(host.disk, path)) return undefined;

  const folders = new Set<string>([name]);
  const files: ArchiveEntry[] = [];
  for (const file of listThroughLinks(host.disk, path)) {
    const inside = file.slice(path === '/' ? 1 : path.length + 1);
    const parts = inside.split('/');
    for (let i = 1; i < parts.length; i++) folders.add(`${name}/${parts.slice(0, i).join('/')}`);
    if (parts.at(-1) !== folderMarker)
      files.push({
        name: `${name}/${inside}`,
        folder: false,
        content: readFileText(host.disk, file) ?? '',
      });
  }

  return [
    ...[...folders].map((each): ArchiveEntry => ({ name: each, folder: true, content: '' })),
    ...files,
  ];
}

function fail(host: Host, text: string): number {
  host.output.error(`tar: ${text}\n`);
  return 1;
}

/** `tar -c`. A `file` of '-' means standard output. */
function createArchive(
  host: Host,
  file: string,
  base: string,
  operands: readonly string[],
  compresses: boolean,
): number {
  if (operands.length === 0) return fail(host, 'empty archive');

  const entries: ArchiveEntry[] = [];
  let code = 0;
  for (const operand of operands) {
    if (operand.startsWith('/') && code === 0)
      host.output.error("tar: removing leading '/' from member names\n");

    const found = collect(host, operand, base);
    if (found === undefined) code = fail(host, `${operand}: No such file or directory`);
    else entries.push(...found);
  }

  const archive = compresses ? gzip(writeArchive(entries)) : writeArchive(entries);
  if (file === '-') host.output.write(archive);
  else host.disk.write(absolutePath(host, file), archive);
  return code;
}

const tar = applet('tar', function* (host, given) {
  // The oldest syntax has no dash before its option letters.
  const args =
    given[0] !== undefined && !given[0].startsWith('-')
      ? [`-${given[0]}`, ...given.slice(1)]
      : given;
  const { flags, values, operands } = readOptions(
    args,
    'c x t f= C= v z j J h m o p no-same-owner no-same-permissions',
  );
  const base = absolutePath(host, values.get('C') ?? '.');
  const file = values.get('f') ?? '-';
  if (flags.has('j') || flags.has('J'))
    return fail(host, notSimulated('bzip2 and xz', 'Use gzip (-z).'));
  if (values.has('C') && !isFolder(host.disk, base))
    return fail(
      host,
      `can't change directory to '${values.get('C') ?? ''}': No such file or directory`,
    );
  if (flags.has('c')) return createArchive(host, file, base, operands, flags.has('z'));
  if (!flags.has('x') && !flags.has('t')) return fail(host, 'must specify one of -c, -x, -t');

  const text =
    file === '-'
      ? yield* readAll(host, maxArchiveMegabytes)
      : readFileText(host.disk, absolutePath(host, file));
  if (text === undefined) return fail(host, `can't open '${file}': No such file or directory`);

  const plain = isGzip(text) ? gunzip(text) : text;
  const entries = plain === undefined ? undefined : readArchive(plain);
  if (entries === undefined) return fail(host, 'short read');
  for (const { name, folder, content } of entries) {
    if (
      operands.length > 0 &&
      !operands.some((each) => name === each || name.startsWith(`${each}/`))
    )
      continue;
    if (flags.has('t') || flags.has('v')) host.output.write(`${name}${folder ? '/' : ''}\n`);
    if (flags.has('t')) continue;

    const path = absolutePath(host, name.replace(/^\/+/, ''), base);
    // Never extract outside the target folder.
    if (base !== '/' && path !== base && !path.startsWith(`${base}/`))
      return fail(host, `${name}: refusing to extract outside of ${base}`);
    if (!folder) host.disk.write(path, content);
    else if (!isFolder(host.disk, path)) host.disk.write(`${path}/${folderMarker}`, '');
  }

  return 0;
});

export const archiveTools: readonly Program[] = [tar];
