// A REST client for one API server or load balancer: headers, errors, and server-requested retries.
import { definedFields } from '#lib/defined-fields.ts';
import type { Status } from '#api/meta/object.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { DialOptions, TrafficClass, Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import type { Counter } from '#wire/metrics.ts';
import type { TlsIdentity } from '#wire/security/tls.ts';
import { queryDecode } from '#wire/http/url-text.ts';
import { ApiError, failureStatus } from './api-error.ts';
import { BaseClient } from './base-client.ts';
import type { ApiStream, RequestOptions } from './contract.ts';

export interface ApiClientOptions {
  /** `https://ip:port` (or a name, which is then resolved); `http://` disables TLS. */
  readonly server: string;
  readonly tls?: TlsIdentity;
  readonly token?: string;
  /** Reread on each request, because projected tokens rotate. client-go rereads it every minute. */
  readonly tokenFile?: string;
  readonly userAgent?: string;
  /**
   * The connection's color in the picture; default `client` (a kubelet passes `kubelet`). Watches
   * are always `watch`.
   */
  readonly family?: TrafficClass;
  /** Default timeout of non-streaming requests. */
  readonly timeoutMs?: number;
  readonly impersonate?: {
    readonly user: string;
    readonly groups?: readonly string[];
    readonly uid?: string;
    readonly extra?: Readonly<Record<string, readonly string[]>>;
  };
  readonly keepAlive?: DialOptions['keepAlive'];
  /**
   * Counts requests by code, host and method. A request without a response has the code `<error>`.
   */
  readonly tally?: Counter;
}

export interface ClosableApiClient extends BaseClient {
  readonly server: string;
  readonly connected: boolean;
  /** Final: every later request fails. */
  close(): void;
  /** Drops the connection, so that the next request makes a new TLS handshake. */
  disconnect(): void;
}

// client-go's HTTP/2 health checks: ping after 30 s of silence, and drop the connection after
// another 15 s.
const defaultKeepAlive = { idleMs: 30_000, timeoutMs: 15_000 };
const maxRetries = 10;

export function createApiClient(host: Host, options: ApiClientOptions): ClosableApiClient {
  return new RestClient(host, options);
}

const jsonHeaders = { accept: 'application/json' };

class RestClient extends BaseClient implements ClosableApiClient {
  readonly server: string;
  private readonly host: Host;
  private readonly http: HttpClient;
  private readonly options: ApiClientOptions;
  private readonly baseHeaders: Record<string, string>;
  private readonly bodyHeaders: Record<string, string>;

  constructor(host: Host, options: ApiClientOptions) {
    super();
    this.host = host;
    this.options = options;
    this.server = options.server.replace(/\/+$/, '');

    const secure = this.server.startsWith('https://');
    let target = this.server.replace(/^https?:\/\//, '');
    if (!target.startsWith('unix:') && !/:\d+$/.test(target)) target += secure ? ':443' : ':80';

    const keepAlive = options.keepAlive ?? defaultKeepAlive;
    this.http = new HttpClient(host, target, {
      family: options.family ?? 'client',
      ...(secure ? { tls: options.tls ?? {} } : {}),
      keepAlive,
    });

    const headers: Record<string, string> = {
      ...jsonHeaders,
      'user-agent': options.userAgent ?? host.process,
    };
    if (options.token !== undefined) headers['authorization'] = `Bearer ${options.token}`;
    if (options.impersonate !== undefined) {
      headers['impersonate-user'] = options.impersonate.user;
      if (options.impersonate.groups !== undefined)
        headers['impersonate-group'] = options.impersonate.groups.join(',');
      if (options.impersonate.uid !== undefined)
        headers['impersonate-uid'] = options.impersonate.uid;
      for (const [name, values] of Object.entries(options.impersonate.extra ?? {}))
        headers[`impersonate-extra-${name}`] = values.join(',');
    }

    this.baseHeaders = headers;
    this.bodyHeaders = { ...headers, 'content-type': 'application/json' };
  }

  get connected(): boolean {
    return this.http.connected;
  }

  close(): void {
    this.http.close();
  }

  disconnect(): void {
    this.http.disconnect();
  }

  *stream(
    method: string,
    path: string,
    options?: RequestOptions & { readonly body?: unknown },
  ): Task<ApiStream> {
    const [plainPath, query] = splitQuery(path, options?.query);
    const watching = query.some(
      ([name, value]) => name === 'watch' && value !== 'false' && value !== '0',
    );
    const request = {
      method: method as HttpRequest['method'],
      path: plainPath,
      query,
      headers: this.headers(options, options?.body !== undefined),
      ...(options?.body === undefined ? {} : { body: options.body }),
    };

    try {
      const stream = yield* this.http.open(request, {
        ...definedFields({
          timeoutMs: options?.timeoutMs,
          family: watching ? ('watch' as const) : undefined,
        }),
        note: `${watching ? 'WATCH' : method} ${plainPath}`,
      });
      this.count(method, stream.response.status);
      if (stream.response.status >= 400) {
        // The error's body arrived with the response head.
        throw refusalOf(stream.response);
      }

      return stream as ApiStream;
    } catch (error) {
      throw this.explain(error, method, path);
    }
  }

  private headers(options: RequestOptions | undefined, hasBody: boolean): Record<string, string> {
    let headers = hasBody ? this.bodyHeaders : this.baseHeaders;
    if (this.options.tokenFile !== undefined) {
      const token = this.host.disk.readText(this.options.tokenFile)?.trim();
      if (token !== undefined && token !== '')
        headers = { ...headers, authorization: `Bearer ${token}` };
    }

    return options?.headers === undefined ? headers : { ...headers, ...options.headers };
  }

  *request(
    method: string,
    path: string,
    body: unknown,
    options: RequestOptions | undefined,
  ): Task<HttpResponse> {
    const [plainPath, query] = splitQuery(path, options?.query);
    const request = {
      method: method as HttpRequest['method'],
      path: plainPath,
      query,
      headers: this.headers(options, body !== undefined),
      ...(body === undefined ? {} : { body }),
    };
    const timeoutMs = options?.timeoutMs ?? this.options.timeoutMs;
    const callOptions = timeoutMs === undefined ? {} : { timeoutMs };
    const deadlineMs = timeoutMs === undefined ? Infinity : this.host.clock.nowMs() + timeoutMs;
    for (let attempt = 0; ; attempt++) {
      let response: HttpResponse;
      try {
        response = yield* this.http.call(request, callOptions);
        this.count(method, response.status);
      } catch (error) {
        // Like client-go, retry a GET after a second if its connection broke.
        const again =
          error instanceof NetworkError &&
          error.code === 'ECONNRESET' &&
          method === 'GET' &&
          attempt < maxRetries &&
          this.host.clock.nowMs() + 1000 < deadlineMs;
        if (!again) throw this.explain(error, method, path);
        this.count(method, '<error>');
        yield* this.host.clock.sleep(1000);
        continue;
      }

      if (response.status < 400) return response;

      const retryAfter = response.headers['retry-after'];
      const retryable =
        retryAfter !== undefined &&
        (response.status === 429 || response.status >= 500) &&
        attempt < maxRetries;

      if (retryable && this.host.clock.nowMs() + Number(retryAfter) * 1000 < deadlineMs) {
        yield* this.host.clock.sleep(Number(retryAfter) * 1000);
        continue;
      }

      throw refusalOf(response);
    }
  }

  private count(method: string, code: number | string): void {
    this.options.tally?.add(
      `${code}\n${this.server.slice(this.server.indexOf('//') + 2)}\n${method}`,
    );
  }

  /** `Get "https://192.168.1.10:6443/api/v1/pods": dial tcp ...`, as Go's url.Error prints it. */
  private explain(error: unknown, method: string, path: string): unknown {
    if (!(error instanceof NetworkError)) return error;
    this.count(method, '<error>');

    const verb = method.slice(0, 1) + method.slice(1).toLowerCase();
    return new NetworkError(error.code, `${verb} "${this.server}${path}": ${error.message}`);
  }
}

function splitQuery(
  path: string,
  extra: Readonly<Record<string, string>> | undefined,
): [string, readonly (readonly [string, string])[]] {
  const mark = path.indexOf('?');
  if (mark < 0 && extra === undefined) return [path, noQuery];

  const query: [string, string][] = [];
  if (mark >= 0) {
    for (const part of path.slice(mark + 1).split('&')) {
      if (part === '') continue;

      const equals = part.indexOf('=');
      const name = equals < 0 ? part : part.slice(0, equals);
      query.push([queryDecode(name), equals < 0 ? '' : queryDecode(part.slice(equals + 1))]);
    }
  }

  if (extra !== undefined)
    for (const name of Object.keys(extra)) query.push([name, extra[name] as string]);
  return [mark < 0 ? path : path.slice(0, mark), query];
}

const noQuery: readonly (readonly [string, string])[] = [];

function refusalOf(response: HttpResponse): ApiError {
  const body = response.body as Partial<Status> | string | undefined;
  if (typeof body === 'object' && body !== null && body.kind === 'Status')
    return new ApiError({ code: response.status, ...(body as Status) });
  // client-go's message for an unknown path.
  if (response.status === 404 && typeof body === 'string' && body.trim() === '404 page not found')
    return new ApiError(
      failureStatus(404, 'NotFound', 'the server could not find the requested resource', {}),
    );

  const message =
    typeof body === 'string' && body !== ''
      ? body.trim()
      : `the server responded with the status code ${response.status} but did not return more information`;

  return new ApiError({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message:
      response.status === 503 ? 'the server is currently unable to handle the request' : message,
    reason: reasonOf(response.status),
    code: response.status,
  });
}

function reasonOf(code: number): string {
  const reasons: Readonly<Record<number, string>> = {
    401: 'Unauthorized',
    403: 'Forbidden',
    404: 'NotFound',
    405: 'MethodNotAllowed',
    409: 'Conflict',
    410: 'Gone',
    422: 'Invalid',
    429: 'TooManyRequests',
    500: 'InternalError',
    503: 'ServiceUnavailable',
    504: 'Timeout',
  };

  return reasons[code] ?? '';
}
