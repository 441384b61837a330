// curl and wget.
import { readOptions, type Options } from '#client/options.ts';
import { encodeBase64 } from '#lib/base64.ts';
import { guessesOf, madeUpServer } from '#images/guesses.ts';
import type { Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { DnsError, isAddress, resolve } from '#wire/dns/dns-resolver.ts';
import { explainUnreachable, readDownload } from '#wire/downloads.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import { formatReason, formatResponseBody, formatResponseHead } from '#wire/http/http-text.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { packageHost } from '#images/package-repository.ts';
import { absolutePath, readFileText } from '../files.ts';
import { applet } from './applet.ts';
import { cookiesFor, saveCookies } from './curl-cookies.ts';
import { CurlError, curlIdentity } from './curl-tls.ts';
import type { TlsIdentity } from '#wire/security/tls.ts';

interface Url {
  readonly secure: boolean;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly query: HttpRequest['query'];
}

export function parseUrl(text: string): Url | undefined {
  const match =
    /^(?:(https?):\/\/)?(?:[^@/]*@)?(\[[^\]]+\]|[^:/?#]+)(?::(\d+))?([^?#]*)(?:\?([^#]*))?(?:#.*)?$/.exec(
      text,
    );
  if (match === null) return undefined;

  const secure = match[1] === 'https';
  const decode = (part: string): string => {
    try {
      return decodeURIComponent(part.replace(/\+/g, ' '));
    } catch {
      return part;
    }
  };

  const query = (match[5] ?? '')
    .split('&')
    .filter((part) => part !== '')
    .map((part) => {
      const equals = part.indexOf('=');
      return [
        decode(equals < 0 ? part : part.slice(0, equals)),
        equals < 0 ? '' : decode(part.slice(equals + 1)),
      ] as const;
    });
  const defaultPort = secure ? 443 : 80;
  return {
    secure,
    host: match[2] as string,
    port: match[3] === undefined ? defaultPort : Number(match[3]),
    path: match[4] === '' || match[4] === undefined ? '/' : match[4],
    query,
  };
}

interface OutgoingRequest {
  readonly method: HttpRequest['method'];
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

interface Fetched {
  readonly response: HttpResponse;
  readonly address: string;
}

interface FetchOptions {
  /** Both limits include the DNS lookup. */
  readonly connectMs: number;
  readonly totalMs: number | undefined;
  readonly tls?: TlsIdentity;
  /** Overrides the DNS lookup. */
  readonly address?: string | undefined;
  /** Suppresses the hint. */
  readonly isSilent?: boolean;
}

const hintAfterMs = 3000;
/** Linux gives up on an unanswered connection after about this long (`tcp_syn_retries`). */
const kernelConnectMs = 130_000;

/**
 * Service and pod addresses aren't reachable from the laptop, so a call hangs for minutes. The real
 * tool prints nothing during that time.
 */
function* hintAtClusterAddress({ clock, output }: Host, address: string): Task<void> {
  yield* clock.sleep(hintAfterMs);
  output.error(
    `Terrarium: no answer yet. If ${address} is the address of a Service or a pod, only nodes and pods can reach it. Use kubectl port-forward, a NodePort, or ssh to a node.\n`,
  );
}

function* fetch(
  host: Host,
  url: Url,
  request: OutgoingRequest,
  { connectMs, totalMs, tls = {}, address: given, isSilent = false }: FetchOptions,
): Task<Fetched> {
  const startedMs = host.clock.nowMs();
  const spentMs = (): number => host.clock.nowMs() - startedMs;
  const address =
    given ??
    (yield* host.tasks.timeout(connectMs, resolve(host, url.host.replace(/^\[|\]$/g, ''))))?.[0];
  if (address === undefined)
    throw new CurlError(28, `Resolving timed out after ${Math.round(spentMs())} milliseconds`);

  const client = new HttpClient(host, `${address}:${url.port}`, {
    // The simulation has no public CA, so its package repository doesn't use TLS.
    ...(url.secure && url.host !== packageHost ? { tls } : {}),
    family: 'data',
    dialTimeoutMs: connectMs - spentMs(),
    serverName: url.host,
  });
  const mayBeInCluster = host.hostname === 'laptop' && /^(10|34\.118|172)\./.test(address);
  const hint =
    mayBeInCluster && !isSilent
      ? host.tasks.spawn('hint', hintAtClusterAddress(host, address))
      : undefined;

  try {
    const response = yield* client.call(
      {
        method: request.method,
        path: url.path,
        query: url.query,
        headers: {
          host: url.port === 80 || url.port === 443 ? url.host : `${url.host}:${url.port}`,
          ...request.headers,
        },
        ...(request.body === undefined ? {} : { body: request.body }),
      },
      {
        note: `${request.method} ${url.path}`,
        ...(totalMs === undefined ? {} : { timeoutMs: totalMs - spentMs() }),
      },
    );
    const guesses = guessesOf(host);
    if (
      response.status < 500 &&
      (guesses?.isForeign || response.headers['server'] === madeUpServer)
    )
      guesses?.guess(`the answer of ${url.host}`);
    return { response, address };
  } finally {
    hint?.cancel();
    client.close();
  }
}

/** The response to a GET of an address that the page has fetched from the real internet. */
function downloaded(host: Host, target: string): Fetched | undefined {
  const body = readDownload(host.disk, target);
  return body === undefined
    ? undefined
    : { response: { status: 200, headers: {}, body }, address: '' };
}

const curlOptions = `s|silent S|show-error f|fail I|head i|include k|insecure v|verbose L|location X|request= H|header= d|data|data-raw|data-binary=
  o|output= O|remote-name m|max-time= w|write-out= A|user-agent= u|user= b|cookie= c|cookie-jar= connect-timeout= resolve= cacert= cert= key= url=
  retry= retry-delay= retry-max-time= retry-connrefused retry-all-errors
  4|ipv4 g|globoff q|disable N|no-buffer no-progress-meter no-keepalive compressed http1.1 noproxy= interface=`;

/** The exit codes and HTTP statuses that `--retry` retries. */
const transientCodes = [6, 28];
const transientStatuses = [408, 429, 500, 502, 503, 504];

export const curl = applet('curl', function* (host, args) {
  // The curl image's entry point accepts both `curl -s x` and `-s x`.
  const options = readOptions(args[0] === 'curl' ? args.slice(1) : args, curlOptions);
  const { flags, values } = options;
  const endMs = host.clock.nowMs() + (Number(values.get('retry-max-time')) * 1000 || Infinity);
  let backoffMs = 1000;
  for (let left = Number(values.get('retry') ?? 0); ; left--) {
    let status = 0;
    const code = yield* transfer(host, options, (response) => (status = response.status));
    const isWanted =
      (code === 7 && flags.has('retry-connrefused')) ||
      (code !== 0 && flags.has('retry-all-errors'));
    const isTransient =
      isWanted || transientCodes.includes(code) || transientStatuses.includes(status);
    if (!isTransient || !(left > 0) || host.clock.nowMs() >= endMs) return code;
    yield* host.clock.sleep(Number(values.get('retry-delay')) * 1000 || backoffMs);
    backoffMs = Math.min(backoffMs * 2, 600_000);
  }
});

/** Runs one curl attempt and returns its exit code. */
function* transfer(
  host: Host,
  options: Options,
  onResponse: (response: HttpResponse) => void,
): Task<number> {
  const { flags, lists: values, operands } = options;
  const target = operands[0] ?? values.get('url')?.[0];
  if (target === undefined) {
    host.output.error("curl: try 'curl --help' for more information\n");
    return 2;
  }

  let url = parseUrl(target);
  if (url === undefined) {
    host.output.error('curl: (3) URL using bad/illegal format or missing URL\n');
    return 3;
  }

  const request = buildRequest(host, options, target, url);
  const domain = cookieDomain(request.headers, url);

  const connectMs = Number(values.get('connect-timeout')?.[0]) * 1000 || kernelConnectMs;
  const totalMs = Number(values.get('m')?.[0]) * 1000 || undefined;
  const silent = flags.has('s') && !flags.has('S');
  const startedMs = host.clock.nowMs();
  let fetched = request.method === 'GET' ? downloaded(host, target) : undefined;
  const writeOut = (): void => {
    for (const format of values.get('w') ?? [])
      host.output.write(fillWriteOut(format, target, fetched, host.clock.nowMs() - startedMs));
  };

  const fail = (code: number, text: string): number => {
    if (!silent) host.output.error(`curl: (${code}) ${text}\n`);
    writeOut();
    return code;
  };

  for (let hops = 0; ; hops++) {
    const prefix: string = `${url.host}:${url.port}:`;
    const address = values
      .get('resolve')
      ?.find((each) => each.startsWith(prefix))
      ?.slice(prefix.length);

    try {
      fetched ??= yield* fetch(host, url, request, {
        connectMs: Math.min(connectMs, totalMs ?? Infinity),
        totalMs,
        tls: url.secure ? curlIdentity(host, url.host, flags, values) : {},
        address,
        isSilent: silent,
      });
    } catch (error) {
      const code = curlFailure(error, url, Math.round(host.clock.nowMs() - startedMs), fail);
      if (!silent && isUnreachable(error, url))
        host.output.error(explainUnreachable(host.disk, url.host));
      return code;
    }

    const next: Url | undefined = flags.has('L') ? redirectOf(fetched.response, url) : undefined;
    if (next === undefined || hops > 20) break;
    url = next;
    fetched = undefined;
  }

  const { response } = fetched;
  onResponse(response);
  for (const jar of values.get('c') ?? [])
    saveCookies(host, jar, values.get('b')?.[0], domain, response.headers['set-cookie']);
  if (flags.has('v')) host.output.error(formatExchange(url, request, fetched));
  if (flags.has('f') && response.status >= 400)
    return fail(22, `The requested URL returned error: ${response.status}`);

  writeResponse(host, options, url, response);
  writeOut();
  return 0;
}

function buildRequest(
  host: Host,
  { flags, lists: values }: Options,
  target: string,
  url: Url,
): OutgoingRequest {
  const headers: Record<string, string> = {
    'user-agent': values.get('A')?.[0] ?? 'curl/8.16.0',
    accept: '*/*',
  };
  const account = values.get('u')?.[0] ?? /^(?:https?:\/\/)?([^@/]+)@/.exec(target)?.[1];
  if (account !== undefined) headers['authorization'] = `Basic ${encodeBase64(account)}`;
  for (const header of values.get('H') ?? [])
    headers[header.slice(0, header.indexOf(':')).trim().toLowerCase()] = header
      .slice(header.indexOf(':') + 1)
      .trim();

  const cookies = cookiesFor(host, values.get('b')?.[0], cookieDomain(headers, url));
  if (cookies !== '') headers['cookie'] ??= cookies;

  const data = values.get('d')?.join('&');
  const body =
    data?.startsWith('@') === true
      ? (readFileText(host.disk, absolutePath(host, data.slice(1))) ?? '')
      : data;
  const bodyMethod = body === undefined ? 'GET' : 'POST';
  const method = (values.get('X')?.[0] ??
    (flags.has('I') ? 'HEAD' : bodyMethod)) as HttpRequest['method'];
  if (body !== undefined && headers['content-type'] === undefined)
    headers['content-type'] = 'application/x-www-form-urlencoded';
  return { method, headers, ...(body === undefined ? {} : { body }) };
}

const cookieDomain = (headers: OutgoingRequest['headers'], url: Url): string =>
  headers['host']?.replace(/:\d+$/, '') ?? url.host;

/** Where a response redirects to, if it does. A location that isn't a URL repeats the request. */
function redirectOf({ status, headers }: HttpResponse, url: Url): Url | undefined {
  const location = headers['location'];
  if (location === undefined || status < 300 || status >= 400) return undefined;

  const origin = `${url.secure ? 'https' : 'http'}://${url.host}:${url.port}`;
  return parseUrl(location.startsWith('/') ? origin + location : location) ?? url;
}

/** The output of `-v`. */
function formatExchange(
  url: Url,
  { method, headers }: OutgoingRequest,
  { response, address }: Fetched,
): string {
  const sent = Object.entries(headers).map(([name, value]) => `> ${name}: ${value}\n`);
  const received = formatResponseHead(response)
    .replaceAll('\r', '')
    .replace(/^(?=.)/gm, '< ');

  return `* Connected to ${url.host} (${address}) port ${url.port}\n> ${method} ${url.path} HTTP/1.1\n${sent.join('')}>\n${received}`;
}

/** Prints the response, or saves it with `-o` or `-O`. */
function writeResponse(
  host: Host,
  { flags, lists: values }: Options,
  url: Url,
  response: HttpResponse,
): void {
  const head = flags.has('I') || flags.has('i') ? formatResponseHead(response) : '';
  const text = flags.has('I') ? head : head + formatResponseBody(response);
  const file = flags.has('O') ? url.path.split('/').pop() || 'curl_response' : values.get('o')?.[0];
  if (file === undefined || file === '-') host.output.write(text.replaceAll('\r', ''));
  else if (file !== '/dev/null') host.disk.write(absolutePath(host, file), text);
}

/** The output of `-w`. Without a response, the status is 000. */
function fillWriteOut(
  format: string,
  url: string,
  fetched: Fetched | undefined,
  tookMs: number,
): string {
  const status = String(fetched?.response.status ?? '000');
  const variables = new Map([
    ['http_code', status],
    ['response_code', status],
    ['time_total', (tookMs / 1000).toFixed(6)],
    ['remote_ip', fetched?.address ?? ''],
    [
      'size_download',
      String(fetched === undefined ? 0 : formatResponseBody(fetched.response).length),
    ],
    ['url_effective', url],
  ]);

  return format
    .replace(/%\{(\w+)\}/g, (_, name: string) => variables.get(name) ?? '')
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t');
}

/**
 * Whether the name is unknown, or the address was given and did not answer. A name server that
 * fails is a problem in the cluster.
 */
const isUnreachable = (error: unknown, { host }: Url): boolean =>
  error instanceof DnsError ? error.isNotFound : isAddress(host);

function curlFailure(
  error: unknown,
  url: Url,
  elapsedMs: number,
  fail: (code: number, text: string) => number,
): number {
  if (error instanceof CurlError) return fail(error.code, error.message);
  // Any resolver failure gives exit code 6. Only curl's own timeout gives 28.
  if (error instanceof DnsError) return fail(6, `Could not resolve host: ${url.host}`);
  if (!(error instanceof NetworkError)) throw error;
  if (error.message.includes('HTTP response to HTTPS client'))
    return fail(35, 'TLS connect error: error:0A00010B:SSL routines::wrong version number');
  if (error.code === 'EPROTO') return fail(35, `TLS connect error: ${error.message}`);
  if (error.code === 'ECONNREFUSED')
    return fail(
      7,
      `Failed to connect to ${url.host} port ${url.port} after ${elapsedMs} ms: Could not connect to server`,
    );
  if (error.code === 'ECONNRESET') return fail(56, 'Recv failure: Connection reset by peer');
  if (error.code === 'ETIMEDOUT')
    return fail(28, `Connection timed out after ${elapsedMs} milliseconds`);

  const cause = error.code === 'EHOSTUNREACH' ? 'No route to host' : 'Could not connect to server';
  return fail(
    7,
    `Failed to connect to ${url.host} port ${url.port} after ${elapsedMs} ms: ${cause}`,
  );
}

const wgetOptions =
  'q|quiet O|output-document= o|output-file= T|timeout= S|server-response spider|s header= post-data= t|tries= no-check-certificate no-verbose';

export const wget = applet('wget', function* (host, args) {
  const options = readOptions(args, wgetOptions);
  const logFile = options.values.get('o');
  if (logFile === undefined) return yield* download(host, options);

  let log = '';
  const code = yield* download(
    {
      ...host,
      output: { write: (text) => host.output.write(text), error: (text) => (log += text) },
    },
    options,
  );
  if (logFile === '-') host.output.error(log);
  else if (logFile !== '/dev/null') host.disk.write(absolutePath(host, logFile), log);
  return code;
});

function* download(host: Host, { flags, values, operands }: Options): Task<number> {
  const [, header, value = ''] = /^([^:]+):\s*(.*)/.exec(values.get('header') ?? '') ?? [];
  const target = operands[0];
  const url = target === undefined ? undefined : parseUrl(target);
  if (url === undefined || target === undefined) {
    host.output.error('wget: missing URL\n');
    return 1;
  }

  const quiet = flags.has('q');
  const timeoutMs = Number(values.get('T') ?? 900) * 1000;
  const bodyMethod = values.has('post-data') ? 'POST' : 'GET';
  const startedMs = host.clock.nowMs();
  let fetched = bodyMethod === 'GET' ? downloaded(host, target) : undefined;
  try {
    const [address] =
      fetched === undefined ? yield* resolve(host, url.host.replace(/^\[|\]$/g, '')) : [url.host];
    if (!quiet) host.output.error(`Connecting to ${url.host} (${address}:${url.port})\n`);
    fetched ??= yield* fetch(
      host,
      url,
      {
        method: flags.has('spider') ? 'HEAD' : bodyMethod,
        headers: {
          'user-agent': 'Wget',
          ...(header === undefined ? {} : { [header.toLowerCase()]: value }),
        },
        ...(values.has('post-data') ? { body: values.get('post-data') as string } : {}),
      },
      { connectMs: Math.min(timeoutMs, kernelConnectMs), totalMs: timeoutMs, address },
    );
  } catch (error) {
    const isOwnTimeout =
      timeoutMs <= kernelConnectMs || host.clock.nowMs() - startedMs >= timeoutMs;
    if (error instanceof DnsError) host.output.error(`wget: bad address '${url.host}'\n`);
    else if (error instanceof NetworkError && error.code === 'ETIMEDOUT' && isOwnTimeout)
      host.output.error('wget: download timed out\n');
    else if (error instanceof NetworkError) {
      const reasons: Record<string, string> = {
        ECONNREFUSED: 'Connection refused',
        ECONNRESET: 'Connection reset by peer',
        ETIMEDOUT: 'Connection timed out',
      };
      host.output.error(
        `wget: can't connect to remote host (${url.host}): ${reasons[error.code] ?? 'No route to host'}\n`,
      );
    } else host.output.error(`wget: ${error instanceof Error ? error.message : String(error)}\n`);
    if (isUnreachable(error, url)) host.output.error(explainUnreachable(host.disk, url.host));
    return 1;
  }

  const { response } = fetched;
  // busybox indents each line, including the empty one at the end.
  if (flags.has('S'))
    host.output.error(
      formatResponseHead(response).replaceAll('\r', '').replace(/^/gm, '  ').trimEnd() + '\n  \n',
    );
  if (response.status >= 400) {
    host.output.error(
      `wget: server returned error: HTTP/1.1 ${response.status} ${formatReason(response.status)}\n`,
    );

    return 1;
  }

  if (flags.has('spider')) {
    if (!quiet) host.output.error('remote file exists\n');
    return 0;
  }

  const text = formatResponseBody(response);
  const file = values.get('O') ?? (url.path.split('/').pop() || 'index.html');
  if (file === '-') host.output.write(text);
  else {
    if (file !== '/dev/null') host.disk.write(absolutePath(host, file), text);
    if (!quiet)
      host.output.error(
        `saving to '${file}'\n` +
          `${file.padEnd(20)} 100% |********************************| ${String(text.length).padStart(5)}  0:00:00 ETA\n'${file}' saved\n`,
      );
  }

  return 0;
}
