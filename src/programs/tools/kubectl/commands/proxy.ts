// kubectl proxy: a local HTTP server that forwards requests to the API server with the kubeconfig's
// credentials. Follows kubectl/pkg/proxy for allowed hosts and paths, prefixes, and static files.
import { folderMarker } from '#wire/files/folder-marker.ts';
import type { Task } from '#kernel/task.ts';
import { compileRegex, type Regex } from '#lang/regex/regex.ts';
import { ApiError } from '#client/api-error.ts';
import type { ApiStream } from '#client/contract.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import { jsonResponse } from '#wire/http/http-responses.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { serveHttp, type StreamReply } from '#wire/http/http-server.ts';
import type { Command } from '../command.ts';
import { CommandError } from '../errors.ts';
import { type ParsedFlags, flag } from '#client/pflag.ts';
import type { Kubectl } from '../kubectl.ts';
import { absolute } from '../manifest-files.ts';
import type { ProxyPlan, Route } from '../proxy-plan.ts';

const proxyFlags = [
  flag.string('accept-hosts', 'Serve only requests whose Host matches one of these patterns.', {
    value: '^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$',
  }),
  flag.string('accept-paths', 'Serve only paths that match one of these patterns.', {
    value: '^.*',
  }),
  flag.string('address', 'Listen on this address.', { value: '127.0.0.1' }),
  flag.string('api-prefix', 'Serve the API below this path.', { value: '/' }),
  flag.bool('append-server-path', "Put the path of the kubeconfig's server before each request's."),
  flag.bool(
    'disable-filter',
    'Serve every request. Any web page that you open can then act as you.',
  ),
  flag.duration('keepalive', 'How often to probe idle connections; 0 is never.', {
    value: '0s',
  }),
  flag.int('port', 'Listen on this port; 0 picks a free one.', { short: 'p', value: '8001' }),
  flag.string('reject-methods', 'Refuse methods that match one of these patterns.', {
    value: '^$',
  }),
  flag.string(
    'reject-paths',
    'Refuse paths that match one of these patterns, even accepted ones.',
    {
      value: '^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach',
    },
  ),
  flag.string('unix-socket', 'Listen on this Unix socket instead of a port.', { short: 'u' }),
  flag.string('www', 'Also serve the files of this folder.', { short: 'w' }),
  flag.string('www-prefix', 'Serve those files below this path.', {
    short: 'P',
    value: '/static/',
  }),
];

export const proxyCommand: Command = {
  name: 'proxy',
  use: 'proxy [--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix] [options]',
  short: 'Serve the API on a local port, signed in as you',
  long: 'Serve the API on a port of this computer, as the person whom the kubeconfig names: what asks there needs no credentials. Files of a folder can be served beside it.',
  examples:
    '  # The whole API on localhost:8001\n  kubectl proxy\n\n  # On any free port, which is told\n  kubectl proxy --port=0\n\n' +
    '  # The API below /custom/, and files beside it\n  kubectl proxy --api-prefix=/custom/ --www=./site --www-prefix=/site/',
  flags: proxyFlags,
  *run(k, flags) {
    const plan = readPlan(k, flags);
    // Read the kubeconfig before listening.
    const { server } = k.target;
    if (k.outside.serveProxy !== undefined)
      yield* k.outside.serveProxy(k.target, plan, (where) =>
        k.line(`Starting to serve on ${where}`),
      );
    else yield* serveInWorld(k, plan, /^\w+:\/\/[^/]*(\/.*?)\/?$/.exec(server)?.[1] ?? '');
  },
};

function readPlan(k: Kubectl, flags: ParsedFlags): ProxyPlan {
  const port = flags.int('port');
  const unixSocket = flags.string('unix-socket');
  if (unixSocket !== '' && (flags.changed('port') || flags.changed('address')))
    throw new CommandError('cannot set --unix-socket and --port or --address at the same time');

  const [acceptHosts, acceptPaths, rejectPaths, rejectMethods] = [
    'accept-hosts',
    'accept-paths',
    'reject-paths',
    'reject-methods',
  ].map((name) => patternsOf(flags.string(name))) as [Matcher, Matcher, Matcher, Matcher];
  const withSlash = (prefix: string): string => (prefix.endsWith('/') ? prefix : `${prefix}/`);
  const apiPrefix = withSlash(flags.string('api-prefix'));
  const filePrefix = withSlash(flags.string('www-prefix'));
  const folder = flags.string('www');
  const unfiltered = flags.bool('disable-filter');
  if (unfiltered)
    k.err(
      unixSocket === ''
        ? 'Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious'
        : '',
    );
  if (
    folder !== '' &&
    !k.host.disk.exists(absolute(k, folder)) &&
    k.host.disk.list(absolute(k, folder)).length === 0
  )
    k.err(
      `Failed to stat static file directory ${folder}: stat ${folder}: no such file or directory`,
    );
  return {
    address: flags.string('address'),
    port,
    unixSocket,
    appendServerPath: flags.bool('append-server-path'),
    route: (method, path, hostHeader) => {
      // As in Go's ServeMux, a path with doubled slashes is redirected to the clean path, and the
      // longest prefix wins.
      const clean = path.replace(/\/{2,}(?=[^?]*(\?|$))/g, '/');
      if (clean !== path && method !== 'CONNECT') return { to: 'moved', path: clean };

      const isFile =
        folder !== '' &&
        path.startsWith(filePrefix) &&
        !(path.startsWith(apiPrefix) && apiPrefix.length > filePrefix.length);
      if (isFile) return { to: 'file', path: path.slice(filePrefix.length - 1) };
      if (!path.startsWith(apiPrefix)) return { to: 'nowhere' };

      // Keep a prefix that is part of the API's own paths.
      const inner = apiPrefix.startsWith('/api') ? path : path.slice(apiPrefix.length - 1);
      // Like net.SplitHostPort, including bracket handling.
      const parts = /^(?:\[([^\]]*)\]|([^:]*)):\d*$/.exec(hostHeader);
      const host = parts?.[1] ?? parts?.[2] ?? hostHeader;
      if (
        unfiltered ||
        (!rejectPaths(inner) && !rejectMethods(method) && acceptPaths(inner) && acceptHosts(host))
      )
        return { to: 'api', path: inner };
      return { to: 'forbidden' };
    },
    file: (path) => readFile(k, absolute(k, folder), path),
  };
}

type Matcher = (text: string) => boolean;

/** A comma-separated list of expressions, one of which must match. */
function patternsOf(text: string): Matcher {
  const patterns: Regex[] = [];
  for (const each of text === '' ? [] : text.split(',')) {
    const compiled = compileRegex(each);
    if ('problem' in compiled)
      throw new CommandError(`Error compiling re: error parsing regexp: ${compiled.problem}`);
    patterns.push(compiled);
  }

  return (candidate) => patterns.some((pattern) => pattern.test(candidate));
}

const types: Readonly<Record<string, string>> = {
  html: 'text/html; charset=utf-8',
  htm: 'text/html; charset=utf-8',
  css: 'text/css; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  svg: 'image/svg+xml',
  png: 'image/png',
  jpg: 'image/jpeg',
  txt: 'text/plain; charset=utf-8',
};
const plain = (status: number, body: string): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
  body: `${body}\n`,
});

/** The response to a request that is not forwarded. */
export const refusal = (route: Route): HttpResponse => {
  if (route.to === 'moved') return { status: 301, headers: { location: route.path }, body: '' };
  return route.to === 'forbidden' ? plain(403, 'Forbidden') : plain(404, '404 page not found');
};

/** Like Go's http.FileServer, serves a folder's index.html, or else a listing. */
function readFile(k: Kubectl, folder: string, path: string): HttpResponse {
  const inside: string[] = [];
  for (const part of path.split('/'))
    if (part === '..') inside.pop();
    else if (part !== '' && part !== '.') inside.push(part);
  const full = [folder.replace(/\/$/, ''), ...inside].join('/');
  const { disk } = k.host;
  const file = disk.readText(full);
  if (file !== undefined)
    return {
      status: 200,
      headers: {
        'content-type': types[full.slice(full.lastIndexOf('.') + 1)] ?? 'text/plain; charset=utf-8',
      },
      body: file,
    };

  const below = disk.list(full);
  if (below.length === 0) return plain(404, '404 page not found');
  if (!path.endsWith('/'))
    return { status: 301, headers: { location: `${inside.at(-1) ?? ''}/` }, body: '' };

  const index = disk.readText(`${full}/index.html`);
  if (index !== undefined)
    return { status: 200, headers: { 'content-type': types['html'] as string }, body: index };

  const names = new Set(
    below
      .map((each) => each.slice(full.length + 1))
      .map((each) => (each.includes('/') ? each.slice(0, each.indexOf('/') + 1) : each))
      .filter((each) => each !== folderMarker),
  );
  const escaped = (text: string): string =>
    text.replace(/[&<>"']/g, (letter) => `&#${letter.charCodeAt(0)};`);

  return {
    status: 200,
    headers: { 'content-type': types['html'] as string },
    body: `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${[...names]
      .sort()
      .map(
        (name) =>
          `<a href="${encodeURIComponent(name).replaceAll('%2F', '/')}">${escaped(name)}</a>\n`,
      )
      .join('')}</pre>\n`,
  };
}

// ---------------------------------------------------------------- on the simulated network

function* serveInWorld(k: Kubectl, plan: ProxyPlan, serverPath: string): Task<void> {
  const { host } = k;
  if (plan.unixSocket !== '') throw new CommandError('unix sockets are not served here');

  const port = plan.port === 0 ? 30_000 + host.random.below(20_000) : plan.port;
  const where = `${plan.address}:${port}`;
  let listener;
  try {
    listener = host.network.listen(plan.address === '0.0.0.0' ? `:${port}` : where, {
      family: 'client',
    });
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new CommandError(
      error.code === 'EADDRINUSE'
        ? `listen tcp ${where}: bind: address already in use`
        : `listen tcp ${where}: bind: cannot assign requested address`,
    );
  }

  k.line(`Starting to serve on ${where}`);
  yield* serveHttp(host, listener, (request) =>
    answer(k, plan, plan.appendServerPath ? serverPath : '', request),
  );
}

/** Headers that are not forwarded. */
const own = /^(host|connection|authorization|impersonate-.*|content-length)$/i;

function* answer(
  k: Kubectl,
  plan: ProxyPlan,
  serverPath: string,
  request: HttpRequest,
): Task<HttpResponse | StreamReply> {
  const route = plan.route(request.method, request.path, request.headers['host'] ?? plan.address);
  if (route.to === 'file') return plan.file(route.path);
  if (route.to !== 'api') return refusal(route);

  const headers = Object.fromEntries(
    Object.entries(request.headers).filter(([name]) => !own.test(name)),
  );
  const query: Record<string, string[]> = Object.create(null) as Record<string, string[]>;
  for (const [name, value] of request.query) (query[name] ??= []).push(value);
  let stream: ApiStream;
  try {
    stream = yield* k.stream(request.method, serverPath + route.path, query, request.body, headers);
  } catch (error) {
    if (error instanceof ApiError) return jsonResponse(error.code, error.status);
    if (error instanceof NetworkError) return plain(502, error.message);
    throw error;
  }

  if (!stream.open) return stream.response;
  return {
    response: stream.response,
    *run(down) {
      try {
        while (stream.open) {
          const frame = yield* stream.receive();
          if (frame !== undefined) down.send(frame);
        }
      } finally {
        stream.close();
      }
    },
  };
}
