// Paths, globs and file contents. Contents are byte text (lib/byte-text.ts), so they may be
// binary.
import { bytesOf, decodeBase64Bytes, decodeUtf8, encodeBase64Bytes } from '#lib/base64.ts';
import { compileRegex } from '#lang/regex/regex.ts';
import type { Host } from '#kernel/host.ts';

/** Contents by relative path. */
export type Files = ReadonlyMap<string, string>;

/** Go's path.Clean. */
export function cleanPath(path: string): string {
  const root = path.startsWith('/') ? '/' : '';
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && (parts.at(-1) ?? '..') !== '..') parts.pop();
    else if (part !== '' && part !== '.' && !(part === '..' && root === '/')) parts.push(part);
  }

  return root + parts.join('/') || '.';
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
export const folderOf = (path: string): string =>
  cleanPath(path.slice(0, path.lastIndexOf('/') + 1));
export const absolute = ({ env }: Pick<Host, 'env'>, path: string): string =>
  cleanPath(path.startsWith('/') ? path : `${env['PWD'] ?? ''}/${path}`);

export const filesBelow = (files: Files, folder: string): Files =>
  new Map(
    [...files]
      .filter(([path]) => path.startsWith(`${folder}/`))
      .map(([path, text]) => [path.slice(folder.length + 1), text]),
  );

export function writeFiles(host: Host, folder: string, files: Files): void {
  for (const [path, text] of files) host.disk.write(absolute(host, `${folder}/${path}`), text);
}

const globParts: Readonly<Record<string, string>> = {
  '**': '.*',
  '*': '[^/]*',
  '?': '[^/]',
  '{': '(?:',
  ',': '|',
  '}': ')',
  '[!': '[^',
};

/** `*` stays within a folder and `**` does not. A malformed glob matches nothing. */
export function globMatcher(glob: string): (path: string) => boolean {
  const regex = compileRegex(
    `^(?:${glob.replace(/\*\*|\[!|[*?{,}.+()|^$]/g, (part) => globParts[part] ?? `\\${part}`)})$`,
  );

  return (path) => !('problem' in regex) && regex.test(path);
}

export const toBase64 = (content: string): string => encodeBase64Bytes(bytesOf(content));

export function fromBase64(text: string): string | undefined {
  const bytes = decodeBase64Bytes(text);
  return bytes && decodeUtf8(bytes, true);
}
