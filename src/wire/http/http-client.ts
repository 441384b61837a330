// Sends HTTP requests, multiplexed over one connection per target. The connection is dialed on
// first use and redialed if it's lost.
import { definedFields } from '#lib/defined-fields.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type {
  Connection,
  DialOptions,
  EventId,
  TrafficClass,
  Host,
  Mailbox,
} from '#kernel/host.ts';
import { IdMap } from '#kernel/id-map.ts';
import type { Task, TaskHandle, Wait, Waiter } from '#kernel/task.ts';
import type { CallQueued } from '../call-failure.ts';
import { isAddress, resolve } from '../dns/dns-resolver.ts';
import type { HttpFrame, HttpRequest, HttpResponse } from './http.ts';
import { brokenConnection, clientHandshake } from '../security/tls-handshake.ts';
import type { TlsIdentity } from '../security/tls.ts';

export interface HttpStream {
  readonly response: HttpResponse;
  /**
   * The next data frame; undefined at the end of the stream, or after `timeoutMs` (in which case
   * `open` is still true).
   */
  receive(timeoutMs?: number): Task<unknown>;
  send(data: unknown, note?: string): void;
  /** Closes the stream from this side. The peer sees the end of the stream. */
  close(): void;
  readonly open: boolean;
}

export interface HttpClientOptions {
  readonly tls?: TlsIdentity;
  readonly family?: TrafficClass;
  /**
   * The default timeout for every request. Without one, a request waits as long as the connection
   * is open.
   */
  readonly timeoutMs?: number;
  readonly dialTimeoutMs?: number;
  readonly keepAlive?: DialOptions['keepAlive'];
  /** Default: the host part of the target. */
  readonly serverName?: string;
}

export interface RequestCall {
  readonly method: HttpRequest['method'];
  readonly path: string;
  readonly query?: HttpRequest['query'];
  readonly headers?: HttpRequest['headers'];
  readonly body?: unknown;
}

export interface CallOptions {
  readonly timeoutMs?: number;
  /** The label for the picture. Defaults to `METHOD path`. */
  readonly note?: string;
  readonly family?: TrafficClass;
}

const noQuery: HttpRequest['query'] = [];
const noHeaders: HttpRequest['headers'] = {};

/** A complete request is sent without copying, because its body may be parsed lazily. */
function isWhole(request: RequestCall): request is HttpRequest {
  return request.query !== undefined && request.headers !== undefined;
}

/**
 * One request and its response. The caller waits on it, and the connection's reader task wakes the
 * caller.
 */
class Exchange implements Wait {
  response: HttpResponse | undefined;
  failure: NetworkError | undefined;
  responseOpen = false;
  inbox: Mailbox<unknown> | undefined;
  ended = false;
  private waiter: Waiter | undefined;

  arm(waiter: Waiter): void {
    this.waiter = waiter;
  }
  disarm(): void {
    this.waiter = undefined;
  }
  answer(response: HttpResponse, open: boolean, cause: number): void {
    this.response = response;
    this.responseOpen = open;
    this.wake(cause);
  }
  fail(failure: NetworkError, cause: number): void {
    if (this.ended) return;
    this.failure = failure;
    this.ended = true;
    this.inbox?.close();
    this.wake(cause);
  }
  private wake(cause: number): void {
    const waiter = this.waiter;
    this.waiter = undefined;
    waiter?.wake(undefined, cause);
  }
}

/** A connection with its open requests, by stream id. */
interface Link {
  readonly connection: Connection;
  readonly exchanges: IdMap<Exchange>;
  /** The next stream id. Clients use odd ones, as in HTTP/2. */
  next: number;
  /** Set when the server is going away, so the connection takes no new requests. */
  draining: boolean;
  reader: TaskHandle | undefined;
}

export class HttpClient {
  private readonly host: Host;
  private readonly target: string;
  private readonly options: HttpClientOptions;
  private link: Link | undefined;
  /** The tasks waiting for the dial in progress. */
  private dialWaiters: Set<Waiter> | undefined;
  /** The cause of the call that began that dial. */
  private dialCause: EventId = 0;
  private closed = false;

  constructor(host: Host, target: string, options: HttpClientOptions = {}) {
    this.host = host;
    this.target = target;
    this.options = options;
  }

  /** Whether a connection is currently open. */
  get connected(): boolean {
    return this.link !== undefined && this.link.connection.open;
  }

  /** Sends a request and waits for the complete response. Throws NetworkError. */
  *call(request: RequestCall, options: CallOptions = {}): Task<HttpResponse> {
    const link = this.usableLink() ?? (yield* this.connect(options));
    const id = link.next;
    const exchange = this.start(link, request, options, false);
    try {
      yield* this.awaitAnswer(link, id, exchange, options);
    } finally {
      // A caller that is canceled while waiting abandons the request.
      if (exchange.response === undefined && !exchange.ended) this.abandon(link, id, exchange);
    }

    const response = exchange.response as HttpResponse;
    if (!exchange.responseOpen) {
      link.exchanges.delete(id);
      return response;
    }

    // The caller expects a complete body, so buffer the stream.
    const parts: unknown[] = [];
    for (;;) {
      const part: unknown = yield* (exchange.inbox as Mailbox<unknown>).take();
      if (part === undefined) break;
      parts.push(part);
    }

    link.exchanges.delete(id);
    if (exchange.failure !== undefined) throw exchange.failure;
    return {
      ...response,
      body: parts.every((part) => typeof part === 'string') ? parts.join('') : parts,
    };
  }

  /**
   * Sends a request and returns its stream as soon as the response headers arrive. Throws
   * NetworkError.
   */
  *open(request: RequestCall, options: CallOptions = {}): Task<HttpStream> {
    const link = this.usableLink() ?? (yield* this.connect(options));
    const id = link.next;
    const exchange = this.start(link, request, options, true);
    try {
      yield* this.awaitAnswer(link, id, exchange, options);
    } finally {
      if (exchange.response === undefined && !exchange.ended) this.abandon(link, id, exchange);
    }

    if (!exchange.responseOpen) {
      exchange.ended = true;
      exchange.inbox?.close();
      link.exchanges.delete(id);
    }

    return new ClientStream(link, id, exchange, options.family);
  }

  /** Final: every later request fails. */
  close(): void {
    this.closed = true;
    this.disconnect();
  }

  /** Drops the connection. Its open requests fail, and the next request dials again. */
  disconnect(): void {
    const link = this.link;
    this.link = undefined;
    link?.connection.close();
  }

  private usableLink(): Link | undefined {
    const { link } = this;
    return link !== undefined && link.connection.open && !link.draining ? link : undefined;
  }

  private start(link: Link, request: RequestCall, options: CallOptions, open: boolean): Exchange {
    const id = link.next;
    link.next += 2;

    const exchange = new Exchange();
    if (open) exchange.inbox = this.host.tasks.mailbox<unknown>();
    link.exchanges.set(id, exchange);

    const full = isWhole(request)
      ? request
      : {
          method: request.method,
          path: request.path,
          query: request.query ?? noQuery,
          headers: request.headers ?? noHeaders,
          ...(request.body === undefined ? {} : { body: request.body }),
        };
    link.connection.send(
      { kind: 'request', stream: id, request: full, open } satisfies HttpFrame,
      options.note ?? `${request.method} ${request.path}`,
      options.family,
    );

    return exchange;
  }

  private *awaitAnswer(
    link: Link,
    id: number,
    exchange: Exchange,
    options: CallOptions,
  ): Task<void> {
    const timeoutMs = options.timeoutMs ?? this.options.timeoutMs;
    if (exchange.response === undefined && exchange.failure === undefined) {
      if (timeoutMs === undefined) yield exchange;
      else {
        yield* this.host.tasks.within(timeoutMs, exchange);
        if (exchange.response === undefined && exchange.failure === undefined) {
          this.abandon(link, id, exchange);
          throw new NetworkError(
            'ETIMEDOUT',
            'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
          );
        }
      }
    }

    if (exchange.response === undefined) {
      link.exchanges.delete(id);
      throw exchange.failure ?? new NetworkError('ECONNRESET', 'EOF');
    }
  }

  private abandon(link: Link, id: number, exchange: Exchange): void {
    exchange.ended = true;
    link.exchanges.delete(id);
    if (link.connection.open)
      link.connection.send(
        { kind: 'reset', stream: id, reason: 'CANCEL' } satisfies HttpFrame,
        'cancel',
      );
  }

  /** Only one dial runs at a time; other callers wait for it and then use its connection. */
  private *connect(options: CallOptions): Task<Link> {
    for (;;) {
      if (this.closed) throw new NetworkError('ECONNRESET', 'http: client is closed');

      const link = this.usableLink();
      if (link !== undefined) return link;

      const waiters = this.dialWaiters;
      if (waiters === undefined) break;

      if (this.options.family === 'data')
        this.host.trace.report<CallQueued>({ type: 'call.queued', behind: this.dialCause });
      yield {
        arm: (waiter) => void waiters.add(waiter),
        disarm: (waiter) => void waiters.delete(waiter),
      };
    }

    const waiters = new Set<Waiter>();
    this.dialWaiters = waiters;
    this.dialCause = this.host.trace.cause;
    try {
      return yield* this.dial(options);
    } finally {
      this.dialWaiters = undefined;
      for (const waiter of waiters) waiter.wake(undefined);
      waiters.clear();
    }
  }

  private *dial(options: CallOptions): Task<Link> {
    const { host, target } = this;
    let address = target;
    let serverName = this.options.serverName ?? '';
    if (!target.startsWith('unix:')) {
      const colon = target.lastIndexOf(':');
      const name = target.slice(0, colon);
      if (serverName === '') serverName = name;
      if (name !== 'localhost' && !isAddress(name)) {
        const found = yield* resolveOrFail(host, name);
        address = `${found}${target.slice(colon)}`;
      }
    }

    const dialTimeoutMs =
      this.options.dialTimeoutMs ?? Math.min(options.timeoutMs ?? 30_000, 30_000);
    const family = this.options.family;
    const connection = yield* host.network.dial(address, {
      timeoutMs: dialTimeoutMs,
      ...definedFields({ family, keepAlive: this.options.keepAlive }),
    });

    if (this.options.tls !== undefined) {
      let done = false;
      try {
        yield* clientHandshake(host, connection, this.options.tls, serverName);
        done = true;
      } finally {
        if (!done) connection.close();
      }
    }

    const link: Link = {
      connection,
      exchanges: new IdMap(),
      next: 1,
      draining: false,
      reader: undefined,
    };
    this.link = link;
    link.reader = host.tasks.spawn(`http ${target}`, this.read(link));
    return link;
  }

  private *read(link: Link): Task<void> {
    const { host } = this;
    const { connection, exchanges } = link;
    for (;;) {
      const frame = (yield* connection.receive()) as
        | HttpFrame
        | undefined
        | { kind: 'tls-alert'; text: string };
      if (frame === undefined) break;
      if (frame.kind === 'tls-alert') {
        this.fail(link, new NetworkError('EPROTO', `remote error: tls: ${frame.text}`));
        connection.close();
        return;
      }

      if (frame.kind === 'goaway') {
        link.draining = true;
        if (this.link === link) this.link = undefined;
        continue;
      }

      const exchange = exchanges.get(frame.stream);
      if (exchange === undefined) continue;
      switch (frame.kind) {
        case 'response':
          if (frame.open && exchange.inbox === undefined)
            exchange.inbox = host.tasks.mailbox<unknown>();
          exchange.answer(frame.response, frame.open, host.trace.cause);
          break;
        case 'data':
          exchange.inbox?.put(frame.data);
          break;
        case 'end':
          exchange.ended = true;
          exchanges.delete(frame.stream);
          exchange.inbox?.close();
          break;
        case 'reset':
          exchanges.delete(frame.stream);
          exchange.fail(
            new NetworkError(
              'ECONNRESET',
              `stream error: stream ID ${frame.stream}; ${frame.reason}; received from peer`,
            ),
            host.trace.cause,
          );
          break;
        case 'relay-failed':
          exchanges.delete(frame.stream);
          exchange.fail(new NetworkError('ECONNRESET', frame.error), host.trace.cause);
          break;
        case 'request':
          break;
      }
    }

    if (link.exchanges.size > 0)
      this.fail(
        link,
        connection.error === undefined
          ? new NetworkError('ECONNRESET', 'EOF')
          : brokenConnection(connection),
      );
    else if (this.link === link) this.link = undefined;
  }

  private fail(link: Link, error: NetworkError): void {
    if (this.link === link) this.link = undefined;
    for (const exchange of link.exchanges.values()) exchange.fail(error, this.host.trace.cause);
    link.exchanges.clear();
  }
}

function* resolveOrFail(host: Host, name: string): Task<string> {
  try {
    const found = yield* resolve(host, name);
    if (found[0] !== undefined) return found[0];
  } catch (error) {
    throw new NetworkError('EHOSTUNREACH', `dial tcp: ${(error as Error).message}`);
  }

  throw new NetworkError('EHOSTUNREACH', `dial tcp: lookup ${name}: no such host`);
}

class ClientStream implements HttpStream {
  readonly response: HttpResponse;
  private readonly link: Link;
  private readonly id: number;
  private readonly exchange: Exchange;
  private readonly family: TrafficClass | undefined;

  constructor(link: Link, id: number, exchange: Exchange, family: TrafficClass | undefined) {
    this.response = exchange.response as HttpResponse;
    this.link = link;
    this.id = id;
    this.exchange = exchange;
    this.family = family;
  }

  get open(): boolean {
    return !this.exchange.ended;
  }

  *receive(timeoutMs?: number): Task<unknown> {
    const inbox = this.exchange.inbox;
    if (inbox === undefined) return undefined;

    const data: unknown = yield* inbox.take(timeoutMs);
    if (data === undefined && this.exchange.failure !== undefined && inbox.size === 0)
      throw this.exchange.failure;
    return data;
  }

  send(data: unknown, note?: string): void {
    if (this.exchange.ended) return;
    this.link.connection.send(
      { kind: 'data', stream: this.id, data } satisfies HttpFrame,
      note,
      this.family,
    );
  }

  close(): void {
    if (this.exchange.ended) return;
    this.exchange.ended = true;
    this.exchange.inbox?.close();
    this.link.exchanges.delete(this.id);
    if (this.link.connection.open)
      this.link.connection.send({ kind: 'end', stream: this.id } satisfies HttpFrame, 'end');
  }
}
