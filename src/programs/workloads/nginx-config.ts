// Reads nginx's configuration into a tree of directives, and finds the server and the location for
// a request.
import type { Disk } from '#kernel/host.ts';
import { documentRoot, mainFile, nginxFiles, siteFile } from '#images/nginx-files.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[];
}

/** nginx refuses to start; the message is the text after `[emerg]`. */
export class NginxError extends Error {}

const siteFolder = '/etc/nginx/conf.d';
const maxDepth = 20;
const token = /#.*|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g;

/** Throws NginxError if braces or semicolons are wrong. */
function parse(
  text: string,
  file: string,
  include: (pattern: string) => readonly Directive[],
): readonly Directive[] {
  const open: Directive[][] = [[]];
  let words: string[] = [];
  const unexpected = (what: string, at: number) =>
    new NginxError(`unexpected ${what} in ${file}:${text.slice(0, at).split('\n').length}`);
  for (const { 0: word, 1: double, 2: single, index } of text.matchAll(token)) {
    const [name, ...args] = words;
    if (word === '}') {
      if (name !== undefined || open.length === 1) throw unexpected('"}"', index);
      open.pop();
    } else if (word === '{' || word === ';') {
      if (name === undefined || open.length > maxDepth) throw unexpected(`"${word}"`, index);
      const block: Directive[] = [];
      open.at(-1)?.push(...(name === 'include' ? include(args[0] ?? '') : [{ name, args, block }]));
      if (word === '{') open.push(block);
      words = [];
    } else if (!word.startsWith('#'))
      words.push((double ?? single ?? word).replaceAll('\\n', '\n').replace(/\\(["'])/g, '$1'));
  }
  if (open.length > 1 || words.length > 0)
    throw unexpected('end of file, expecting "}"', text.length);
  return open[0] ?? [];
}

/** The image's own default.conf. */
const defaultSite = parse(`server { listen 80; root ${documentRoot}; }`, '', () => []);

export const named = (block: readonly Directive[], name: string): readonly Directive[] =>
  block.filter((each) => each.name === name);

/**
 * The directives of the `http` block, with the image's own files where the disk has none. Each file
 * is included once at most.
 */
export function readHttpBlock(disk: Disk, file: string): readonly Directive[] {
  const isOriginal = (path: string): boolean => disk.read(path) === nginxFiles[path];
  // Most pods change nothing, and share one parsed site.
  const isUnchanged = isOriginal(siteFile) && disk.list('/etc/nginx').every(isOriginal);
  if (file === mainFile && (isUnchanged || !disk.exists('/etc/nginx'))) return defaultSite;
  const seen = new Set([file]);
  const read = (path: string): readonly Directive[] => {
    if (seen.has(path)) return [];
    seen.add(path);
    const text = disk.readText(path);
    if (text !== undefined) return parse(text, path, include);
    return path === siteFile && !isOriginal(mainFile) && !disk.mountPoints.includes(siteFolder)
      ? defaultSite
      : [];
  };
  const include = (pattern: string): readonly Directive[] => {
    const [folder = '', suffix] = (
      pattern.startsWith('/') ? pattern : `/etc/nginx/${pattern}`
    ).split('/*');
    if (suffix === undefined) return read(folder);
    const paths = [...disk.list(folder), `${folder}/default.conf`];
    return paths
      .filter((path) => path.endsWith(suffix) && !path.includes('/', folder.length + 1))
      .sort()
      .flatMap(read);
  };
  const text = disk.readText(file);
  if (text === undefined && file !== mainFile)
    throw new NginxError(`open() "${file}" failed (2: No such file or directory)`);
  if (text === undefined) return include(`${siteFolder}/*.conf`);
  const top = parse(text, file, include);
  if (named(top, 'server').length > 0)
    throw new NginxError(`"server" directive is not allowed here in ${file}`);
  return named(top, 'http').flatMap(({ block }) => block);
}

export function portsOf({ block }: Directive): readonly number[] {
  const ports = named(block, 'listen').map(({ args }) =>
    Number(/(?:^|:)(\d+)$/.exec(args[0] ?? '')?.[1] ?? 80),
  );
  return ports.length === 0 ? [80] : ports;
}

/** The server with this name, else the default server of the port, else its first. */
export function findServer(
  http: readonly Directive[],
  port: number,
  hostname: string,
): Directive | undefined {
  const servers = named(http, 'server').filter((server) => portsOf(server).includes(port));
  const having = (name: string, word: string) =>
    servers.find(({ block }) => named(block, name).some(({ args }) => args.includes(word)));
  return having('server_name', hostname) ?? having('listen', 'default_server') ?? servers[0];
}

/** An exact location, else the longest prefix. Locations with regular expressions never match. */
export function findLocation(server: readonly Directive[], path: string): Directive | undefined {
  const locations = named(server, 'location');
  const prefixOf = ({ args }: Directive): string => (args[0] === '^~' ? args[1] : args[0]) ?? '';
  return (
    locations.find(({ args }) => args[0] === '=' && args[1] === path) ??
    locations
      .filter((each) => path.startsWith(prefixOf(each)))
      .sort((a, b) => prefixOf(b).length - prefixOf(a).length)[0]
  );
}
