// Parses nginx's configuration into a tree of directives, and finds the server and the location for
// a request.
import { definedFields } from '#lib/defined-fields.ts';
import type { Disk } from '#kernel/host.ts';
import { type ListenAddress, loopbackOf } from '#images/listening-ports.ts';
import { documentRoot, mainFile, nginxFiles, siteFile } from '#images/nginx-files.ts';
import { holdsData, isDirective, isIgnored } from './nginx-directives.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[];
  /** `/etc/nginx/nginx.conf:12` */
  readonly place: string;
}

/** An error that keeps nginx from starting. The message is the text after `[emerg]`. */
export class NginxError extends Error {}

const siteFolder = '/etc/nginx/conf.d';
const maxDepth = 20;
const token = /#.*|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g;

/** Throws NginxError for misplaced or missing braces or semicolons. */
function parse(
  text: string,
  file: string,
  include: (pattern: string, place: string) => readonly Directive[],
): readonly Directive[] {
  const open: Directive[][] = [[]];
  let words: string[] = [];
  let [line, counted] = [1, 0];
  const placeOf = (at: number): string => {
    line += text.slice(counted, at).split('\n').length - 1;
    counted = at;
    return `${file}:${line}`;
  };

  const unexpected = (what: string, at: number) =>
    new NginxError(`unexpected ${what} in ${placeOf(at)}`);

  for (const { 0: word, 1: double, 2: single, index } of text.matchAll(token)) {
    const [name, ...args] = words;
    if (word === '}') {
      if (name !== undefined || open.length === 1) throw unexpected('"}"', index);
      open.pop();
    } else if (word === '{' || word === ';') {
      if (name === undefined || open.length > maxDepth) throw unexpected(`"${word}"`, index);

      const block: Directive[] = [];
      const place = placeOf(index);
      open
        .at(-1)
        ?.push(
          ...(name === 'include' ? include(args[0] ?? '', place) : [{ name, args, block, place }]),
        );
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
 * The directives of the `http` block, using the image's own files where the disk has none. Each
 * file is included at most once.
 */
export function readHttpBlock(disk: Disk, file: string): readonly Directive[] {
  const isOriginal = (path: string): boolean => disk.read(path) === nginxFiles[path];
  // Most pods change nothing, and share one parsed site.
  const isUnchanged = isOriginal(siteFile) && disk.list('/etc/nginx').every(isOriginal);
  const isAbsent = !disk.exists('/etc/nginx') && !disk.mountPoints.includes('/etc/nginx');
  if (file === mainFile && (isUnchanged || isAbsent)) return defaultSite;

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

  // Fail only if the file is missing from a volume. We know a volume's full contents, but only some
  // of the image's files.
  const requireFile = (path: string, place = ''): void => {
    const isHidden = disk.mountPoints.some(
      (mount) => mount.startsWith('/etc/nginx') && path.startsWith(`${mount}/`),
    );
    if (isHidden && !disk.exists(path))
      throw new NginxError(
        `open() "${path}" failed (2: No such file or directory)${place && ` in ${place}`}`,
      );
  };

  const include = (pattern: string, place = ''): readonly Directive[] => {
    const [folder = '', suffix] = (
      pattern.startsWith('/') ? pattern : file.replace(/[^/]*$/, () => pattern)
    ).split('/*');
    if (suffix === undefined && !/[*?[]/.test(folder)) requireFile(folder, place);
    if (suffix === undefined) return read(folder);

    const paths = [...disk.list(folder), `${folder}/default.conf`];
    return paths
      .filter((path) => path.endsWith(suffix) && !path.includes('/', folder.length + 1))
      .sort()
      .flatMap(read);
  };

  requireFile(file);

  const text = disk.readText(file);
  if (text === undefined && file !== mainFile)
    throw new NginxError(`open() "${file}" failed (2: No such file or directory)`);

  const top = text === undefined ? include(`${siteFolder}/*.conf`) : parse(text, file, include);
  // A module may define any directive.
  const unknown =
    named(top, 'load_module').length > 0
      ? undefined
      : allDirectives(top).find(({ name }) => !isDirective(name));
  if (unknown !== undefined)
    throw new NginxError(`unknown directive "${unknown.name}" in ${unknown.place}`);
  if (text === undefined) return top;
  if (named(top, 'server').length > 0)
    throw new NginxError(`"server" directive is not allowed here in ${file}`);
  return named(top, 'http').flatMap(({ block }) => block);
}

function portsOf({ block }: Directive): readonly number[] {
  const ports = named(block, 'listen').map(({ args }) =>
    Number(/(?:^|:)(\d+)$/.exec(args[0] ?? '')?.[1] ?? 80),
  );

  return ports.length === 0 ? [80] : ports;
}

/**
 * The addresses that the servers listen on. A port is open to other pods unless all of them specify
 * the loopback address.
 */
export function findAddresses(http: readonly Directive[]): readonly ListenAddress[] {
  const addresses = new Map<number, string | undefined>();
  for (const server of named(http, 'server')) {
    const listens = named(server.block, 'listen');
    for (const [at, port] of portsOf(server).entries()) {
      const ip = loopbackOf(listens[at]?.args[0]?.replace(/:\d+$/, '') ?? '');
      if (ip === undefined || !addresses.has(port)) addresses.set(port, ip);
    }
  }

  return [...addresses].map(([port, ip]) => ({ port, ...definedFields({ ip }) }));
}

function allDirectives(block: readonly Directive[]): readonly Directive[] {
  return block.flatMap((each) => [
    each,
    ...(holdsData(each.name) ? [] : allDirectives(each.block)),
  ]);
}

export const setsConnectionHeader = ({ name, args }: Directive): boolean =>
  name === 'proxy_set_header' && args[0]?.toLowerCase() === 'connection';

/** The directives that would change a real server's responses, but not ours. */
export function findIgnored(http: readonly Directive[]): readonly string[] {
  const all = allDirectives(http);
  const hasKeepalive = named(all, 'keepalive').length > 0;
  const names = all.flatMap((directive) => {
    const { name, args } = directive;
    if (hasKeepalive && setsConnectionHeader(directive)) return [];
    if (name === 'location' && args[0]?.startsWith('~')) return 'location ~';
    return isIgnored(name) ? name : [];
  });

  return [...new Set(names)];
}

/** The server with this name, or else the port's default server, or else its first server. */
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

/**
 * An exact location, or else the longest prefix. Locations with regular expressions never match.
 */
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
