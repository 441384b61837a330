// Keeps connections open between requests, as an HTTP/1.1 client does. A connection carries one
// request at a time, so requests that overlap open more of them.
import type { Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { HttpClient, type RequestCall } from './http-client.ts';
import type { HttpResponse } from './http.ts';

export interface PoolLimits {
  /** Beyond this many idle connections, the one that has been idle the longest is closed. */
  readonly maxIdle: number;
  readonly maxIdleMs: number;
  /** A connection that has reached one of these two is closed after its next response. */
  readonly maxRequests: number;
  readonly maxAgeMs: number;
}

/** Every connection stays open for as long as it's used. The idle time is that of Go's client. */
export const keepAll: PoolLimits = {
  maxIdle: Infinity,
  maxIdleMs: 90_000,
  maxRequests: Infinity,
  maxAgeMs: Infinity,
};

interface Pooled {
  readonly server: string;
  readonly client: HttpClient;
  readonly openedMs: number;
  requests: number;
  idleSinceMs: number;
}

/** The server may have closed an idle connection just as the request left. */
const mayRetry = ({ method }: RequestCall, error: unknown): boolean =>
  error instanceof NetworkError &&
  error.code === 'ECONNRESET' &&
  method !== 'POST' &&
  method !== 'PATCH';

export class ConnectionPool {
  readonly #host: Host;
  #limits: PoolLimits;
  /** The most recently used one is last, and is used next. */
  #idle: Pooled[] = [];
  #isExpiring = false;

  constructor(host: Host, limits: PoolLimits) {
    this.#host = host;
    this.#limits = limits;
  }

  /**
   * Sends the request on an idle connection to `server`, or else with a new client from `open`.
   * A connection whose request fails or times out is closed. Throws NetworkError, or what `open` does.
   */
  *call(
    server: string,
    request: RequestCall,
    open: () => HttpClient | Task<HttpClient>,
  ): Task<HttpResponse> {
    const { clock, trace } = this.#host;
    const { cause } = trace;
    for (let idle = this.#take(server); idle !== undefined; idle = this.#take(server)) {
      try {
        return yield* this.#callOver(idle, request);
      } catch (error) {
        if (!mayRetry(request, error)) throw error;
        trace.follow(cause);
      }
    }

    const opening = open();
    const client = opening instanceof HttpClient ? opening : yield* opening;
    const opened = { server, client, openedMs: clock.nowMs(), requests: 0, idleSinceMs: 0 };
    return yield* this.#callOver(opened, request);
  }

  /** Closes the idle connections now, and the others after their responses. */
  close(): void {
    this.#limits = { ...this.#limits, maxIdle: 0 };
    for (const { client } of this.#idle.splice(0)) client.close();
  }

  #take(server: string): Pooled | undefined {
    const at = this.#idle.findLastIndex((each) => each.server === server && each.client.connected);
    return at < 0 ? undefined : this.#idle.splice(at, 1)[0];
  }

  *#callOver(pooled: Pooled, request: RequestCall): Task<HttpResponse> {
    let isKept = false;
    try {
      const response = yield* pooled.client.call(request);
      isKept = this.#keep(pooled);
      return response;
    } finally {
      if (!isKept) pooled.client.close();
    }
  }

  #keep(pooled: Pooled): boolean {
    const { maxIdle, maxRequests, maxAgeMs } = this.#limits;
    const nowMs = this.#host.clock.nowMs();
    pooled.requests++;
    if (maxIdle === 0 || pooled.requests >= maxRequests || nowMs - pooled.openedMs > maxAgeMs)
      return false;

    pooled.idleSinceMs = nowMs;
    this.#idle = [...this.#idle, pooled].filter(({ client }) => client.connected);
    if (this.#idle.length > maxIdle) this.#idle.shift()?.client.close();
    if (!this.#isExpiring) {
      this.#isExpiring = true;
      this.#host.tasks.spawn('close idle connections', this.#expire());
    }

    return true;
  }

  *#expire(): Task<void> {
    const { clock } = this.#host;
    for (let oldest = this.#idle[0]; oldest !== undefined; oldest = this.#idle[0]) {
      const leftMs = oldest.idleSinceMs + this.#limits.maxIdleMs - clock.nowMs();
      if (leftMs >= 1) yield* clock.sleep(leftMs);
      else this.#idle.shift()?.client.close();
    }

    this.#isExpiring = false;
  }
}
