// nginx as in its official image. It honors the directives listen, server_name, location, root,
// index, try_files, return, proxy_pass, upstream and keepalive, and reports those that it ignores.
import { lacksChown } from '#api/core/capabilities.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { formatTime } from '#lib/time.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { serveApp } from '#images/http-app.ts';
import { reportIgnored } from '#images/ignored-settings.ts';
import { readImageFacts } from '#images/image-facts.ts';
import { readImageAttributes } from '#images/image-attributes.ts';
import { DiskFull } from '#kernel/machine/disk-full.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { DnsError, resolve } from '#wire/dns/dns-resolver.ts';
import { ConnectionPool, type PoolLimits } from '#wire/http/connection-pool.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import { formatReason } from '#wire/http/http-text.ts';
import {
  type Directive,
  findAddresses,
  findIgnored,
  findLocation,
  findServer,
  named,
  NginxError,
  readHttpBlock,
} from './nginx-config.ts';
import { asksToKeep, readPoolLimits } from './nginx-keepalive.ts';
import { findServerError, traceCall } from './traced-call.ts';
import { documentRoot, mainFile, officialEntryPoint, welcome } from '#images/nginx-files.ts';

/**
 * `nginx -s reload` writes the new configuration here for the running server. The ports don't
 * change.
 */
const reloadFile = '/run/nginx.reload';
const logFolder = '/var/log/nginx';
/** A log file that grows past this length starts over. */
const maxLogLength = 100_000;

interface Config {
  readonly http: readonly Directive[];
  /** The host of each proxy_pass -> its servers. Like nginx, we resolve them only once. */
  readonly upstreams: readonly Upstream[];
}

type Upstream = readonly [name: string, servers: readonly UpstreamServer[], limits?: PoolLimits];

/** A configuration in use, with a pool for each upstream that has `keepalive`. */
interface Worker {
  readonly config: Config;
  readonly pools: ReadonlyMap<string, ConnectionPool>;
}

interface UpstreamServer {
  readonly host: string;
  readonly port: number;
  readonly ip: string;
}

const versionOf = (host: Host): string => host.env['NGINX_VERSION'] ?? '1.29.3';

export const nginx: Program = {
  name: 'nginx',
  *main(host, args) {
    const say = (text: string, code = 0): number => {
      host.output.error(`${text}\n`);
      return code;
    };

    if (args.includes('-v') || args.includes('-V'))
      return say(`nginx version: nginx/${versionOf(host)}`);

    const file = args.find((_, at) => args[at - 1] === '-c') ?? mainFile;
    try {
      const config = yield* loadConfig(host, file);
      const ignored = findIgnored(config.http);
      if (ignored.length > 0)
        say(notSimulated(`these directives of nginx: ${ignored.join(', ')}`, 'It ignores them.'));
      if (args.includes('-T'))
        for (const path of host.disk.list('/etc/nginx'))
          host.output.write(`# configuration file ${path}:\n${host.disk.readText(path) ?? ''}\n`);
      if (args.includes('-t') || args.includes('-T'))
        return say(`nginx: configuration file ${file} test is successful`);
      if (!args.includes('-s')) {
        requireWritableFolders(host, file, config);
        if (daemonizes(host, args)) return 0;
        reportIgnored(host, ignored);
        return yield* serve(host, config);
      }

      // `-s quit` is common in preStop hooks. The SIGTERM that follows the hook stops the server.
      if (args.includes('reload')) host.disk.write(reloadFile, config);
      return 0;
    } catch (error) {
      if (!(error instanceof NginxError)) throw error;
      return say(`nginx: [emerg] ${error.message}`, 1);
    }
  },
};

/**
 * The image's default command passes `daemon off;`. If the pod runs nginx without that, the first
 * process forks and exits, which stops the container.
 */
function daemonizes({ env, disk }: Host, args: readonly string[]): boolean {
  const { isCommand, podCommand = '' } = readImageFacts(env) ?? {};
  if (isCommand !== true || !/(^|\/)nginx$/.test(podCommand) || !disk.exists(officialEntryPoint))
    return false;

  const files = [...disk.list('/etc/nginx'), ...args.filter((arg) => arg.startsWith('/'))];
  return ![...args, ...files.map((path) => disk.readText(path) ?? '')].some((text) =>
    /\bdaemon\s+off\b/.test(text),
  );
}

const splitTarget = (url = '') => /^http:\/\/([^/$]+)(\/[^$]*)?/.exec(url)?.slice(1) ?? [];

function* loadConfig(host: Host, file: string): Task<Config> {
  const http = readHttpBlock(host.disk, file);
  const locations = named(http, 'server').flatMap(({ block }) => named(block, 'location'));
  const upstreams: Upstream[] = [];
  for (const name of new Set(
    locations.flatMap(({ block }) => splitTarget(named(block, 'proxy_pass')[0]?.args[0])[0] ?? []),
  )) {
    const group = named(http, 'upstream').find(({ args }) => args[0] === name);
    const servers: UpstreamServer[] = [];
    for (const server of group === undefined
      ? [name]
      : named(group.block, 'server').map(({ args }) => args[0] ?? '')) {
      const [hostname = '', port = '80'] = server.split(':');
      try {
        servers.push(
          ...(yield* resolve(host, hostname)).map((ip) => ({
            host: hostname,
            port: Number(port),
            ip,
          })),
        );
      } catch (error) {
        throw error instanceof DnsError
          ? new NginxError(`host not found in upstream "${hostname}"`)
          : error;
      }
    }

    const limits = readPoolLimits(group?.block ?? []);
    upstreams.push(limits === undefined ? [name, servers] : [name, servers, limits]);
  }

  return { http, upstreams };
}

/**
 * The official image keeps its buffers and its pid file in folders owned by root. So it fails as
 * another user, or with a read-only root file system, unless volumes are mounted there, the
 * configuration specifies other paths, or a Dockerfile changes the folders' owner.
 */
function requireWritableFolders(host: Host, file: string, { http }: Config): void {
  const { disk, user } = host;
  if (!disk.exists(officialEntryPoint)) return;

  const requireWritable = (call: string, path: string): void => {
    // /var/run is a link to /run.
    const [mounted] = [path, `/var${path}`].filter((each) =>
      disk.mountPoints.some((mount) => each.startsWith(`${mount}/`)),
    );
    const refusal = disk.refusesWrite(mounted ?? path);
    const isForeign =
      user.uid !== 0 &&
      mounted === undefined &&
      !path.startsWith('/tmp/') &&
      !isHandedOver(host, path);
    if (refusal === 'read-only file system')
      throw new NginxError(`${call}() "${path}" failed (30: Read-only file system)`);
    if (refusal !== undefined || isForeign)
      throw new NginxError(`${call}() "${path}" failed (13: Permission denied)`);
  };

  const buffers =
    http.find(({ name }) => name.endsWith('_temp_path'))?.args[0] ?? '/var/cache/nginx/client_temp';
  requireWritable('mkdir', buffers);
  // As root, it chowns the folder to its workers' user.
  if (user.uid === 0 && lacksChown(user.capabilities))
    throw new NginxError(`chown("${buffers}", 101) failed (1: Operation not permitted)`);
  requireWritable(
    'open',
    /^\s*pid\s+(\S+);/m.exec(disk.readText(file) ?? '')?.[1] ?? '/run/nginx.pid',
  );
}

/** Whether the image's Dockerfile let this user write the path, or a folder above it. */
function isHandedOver({ env, user }: Host, path: string): boolean {
  return Object.entries(readImageAttributes(env)).some(
    ([changed, { uid = 0, gid = 0, mode = 0o755 }]) => {
      const isInGroup = gid === user.gid || user.groups.includes(gid);
      const isAbove = [path, `/var${path}`].some((each) => `${each}/`.startsWith(`${changed}/`));
      return isAbove && (uid === user.uid || (mode & (isInGroup ? 0o020 : 0o002)) !== 0);
    },
  );
}

function startWorker(host: Host, config: Config): Worker {
  const pools = new Map<string, ConnectionPool>();
  for (const [name, , limits] of config.upstreams)
    if (limits !== undefined) pools.set(name, new ConnectionPool(host, limits));
  return { config, pools };
}

function serve(host: Host, config: Config): Task<number> {
  host.usage.memoryBytes = 6 * 1024 * 1024;
  host.output.write('/docker-entrypoint.sh: Configuration complete; ready for start up\n');

  const log = openAccessLog(host);
  let turn = 0;
  let worker = startWorker(host, config);
  const currentWorker = (): Worker => {
    const latest = (host.disk.read(reloadFile) as Config | undefined) ?? config;
    if (latest === worker.config) return worker;

    for (const pool of worker.pools.values()) pool.close();
    worker = startWorker(host, latest);
    return worker;
  };

  return serveApp(
    host,
    findAddresses(config.http),
    (request, _remote, port) => answer(host, currentWorker(), request, port, turn++),
    (request, response, remote) => log(accessLine(host, request, response, remote)),
  );
}

/**
 * In the image the log files are links to the container's output. A volume hides the links, and a
 * sidecar can follow the files.
 */
function openAccessLog({ disk, output }: Host): (line: string) => void {
  if (!disk.mountPoints.includes(logFolder)) return (line) => output.write(line);

  const append = (name: string, line: string): void => {
    const path = `${logFolder}/${name}`;
    if (disk.refusesWrite(path) !== undefined) return;

    const old = disk.readText(path) ?? '';
    try {
      disk.write(path, old.length > maxLogLength ? line : old + line);
    } catch (error) {
      if (!(error instanceof DiskFull)) throw error;
    }
  };

  append('error.log', '');
  append('access.log', '');
  return (line) => append('access.log', line);
}

function respond(
  host: Host,
  status: number,
  body?: string,
  more: HttpResponse['headers'] = {},
): HttpResponse {
  const headers = { server: `nginx/${versionOf(host)}`, 'content-type': 'text/html', ...more };
  const reason = status === 405 ? 'Not Allowed' : formatReason(status);
  return {
    status,
    headers,
    body: body ?? (status < 300 ? '' : errorPage(status, reason, versionOf(host))),
  };
}

function answer(
  host: Host,
  { config: { http, upstreams }, pools }: Worker,
  request: HttpRequest,
  port: number,
  turn: number,
): HttpResponse | Task<HttpResponse> {
  const hostname = (request.headers['host'] ?? '').replace(/:\d+$/, '');
  const server = findServer(http, port, hostname)?.block ?? [];
  const location = findLocation(server, request.path);
  const inherited = [...(location?.block ?? []), ...server, ...http];
  const setting = (name: string) => named(inherited, name)[0]?.args;
  const fill = (text: string): string =>
    text
      .replace(/\$(request_)?uri\b/g, () => request.path)
      .replace(/\$hostname\b/g, host.hostname)
      .replace(/\$host\b/g, () => hostname);
  const [code, text] = setting('return')?.map(fill) ?? [];
  if (code !== undefined) {
    const status = Number(code) || 302;
    return status >= 300 && status < 400
      ? respond(host, status, undefined, { location: text ?? code })
      : respond(host, status, text);
  }

  if (setting('proxy_pass') !== undefined) {
    const [target = '', prefix] = splitTarget(setting('proxy_pass')?.[0]);
    const servers = upstreams.find(([name]) => name === target)?.[1] ?? [];
    const path =
      prefix === undefined
        ? request.path
        : prefix + request.path.slice(location?.args.at(-1)?.length);

    const isKept = pools.has(target) && asksToKeep([location?.block ?? [], server, http]);
    const pool = isKept ? pools.get(target) : undefined;
    return proxy(host, pool, servers[turn % servers.length], { ...request, path });
  }

  if (request.method !== 'GET' && request.method !== 'HEAD') return respond(host, 405);

  const root = (setting('root')?.[0] ?? '/etc/nginx/html').replace(/\/$/, '');
  const indexes = setting('index') ?? ['index.html'];
  const paths = (setting('try_files')?.map(fill) ?? [request.path]).flatMap((path) =>
    path.endsWith('/') ? indexes.map((name) => path + name) : path,
  );

  for (const path of paths) {
    const content = host.disk.readText(root + path);
    if (content !== undefined) return respond(host, 200, content);
    // A volume mounted over the document root hides the page that the image ships with.
    if (root + path === `${documentRoot}/index.html` && !host.disk.exists(documentRoot))
      return respond(host, 200, welcome);
  }

  // A folder without an index page exists, but may not be listed.
  const isFolder = request.path.endsWith('/') && host.disk.exists(root + request.path.slice(0, -1));
  return respond(host, isFolder && setting('try_files') === undefined ? 403 : 404);
}

function* proxy(
  host: Host,
  pool: ConnectionPool | undefined,
  server: UpstreamServer | undefined,
  request: HttpRequest,
): Task<HttpResponse> {
  // A real proxy that points back to itself runs out of connections. Here a hop count ends the
  // loop.
  const hops = Number(request.headers['max-forwards'] ?? 20);
  if (server === undefined || !(hops > 0)) return respond(host, 502);

  const address = `${server.ip}:${server.port}`;
  const headers = { ...request.headers, 'max-forwards': `${Math.min(hops, 20) - 1}` };
  const passed = { ...request, headers };
  const open = () =>
    new HttpClient(host, address, { family: 'data', timeoutMs: 60_000, dialTimeoutMs: 60_000 });

  let single: HttpClient | undefined;
  try {
    const call = pool ? pool.call(address, passed, open) : (single = open()).call(passed);
    return yield* traceCall(host, server, call, findServerError);
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return respond(host, error.code === 'ETIMEDOUT' ? 504 : 502);
  } finally {
    single?.close();
  }
}

function errorPage(status: number, text: string, version: string): string {
  return (
    `<html>\n<head><title>${status} ${text}</title></head>\n<body>\n` +
    `<center><h1>${status} ${text}</h1></center>\n<hr><center>nginx/${version}</center>\n</body>\n</html>\n`
  );
}

function accessLine(
  host: Host,
  request: HttpRequest,
  response: HttpResponse,
  remote: string,
): string {
  const client = remote.slice(0, remote.lastIndexOf(':'));
  const size = typeof response.body === 'string' ? response.body.length : 0;
  const agent = request.headers['user-agent'] ?? '-';
  return `${client} - - [${formatTime(host.clock.wallMs())}] "${request.method} ${request.path} HTTP/1.1" ${response.status} ${size} "-" "${agent}" "-"\n`;
}
