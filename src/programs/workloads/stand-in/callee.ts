// A server that a stand-in calls. The stand-in requests a page. If the server doesn't speak HTTP,
// as with a database, connecting is enough.
import type { Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { resolve } from '#wire/dns-resolver.ts';
import type { HttpRequest, HttpResponse } from '#wire/http.ts';
import { HttpClient } from '#wire/http-client.ts';

const timeoutMs = 3000;
/**
 * Calls share an address and a connection for this long. After that, a new connection can reach
 * other replicas and is subject to new policies.
 */
const reuseMs = 1000;
const connected: HttpResponse = { status: 200, headers: {} };

interface Link {
  readonly address: string;
  readonly client: HttpClient;
  readonly untilMs: number;
}

export class Callee {
  readonly #process: Host;
  #link: Link | undefined;
  /** Undefined until the server has responded to a request or closed the connection on one. */
  #speaksHttp: boolean | undefined;

  constructor(
    process: Host,
    readonly host: string,
    readonly port: number,
  ) {
    this.#process = process;
  }

  /** Throws NetworkError or DnsError. */
  *call(headers: HttpRequest['headers']): Task<HttpResponse> {
    const { address, client } = this.#freshLink() ?? (yield* this.#renewLink());
    if (this.#speaksHttp !== false) {
      try {
        const response = yield* this.#ask(client, headers);
        this.#speaksHttp = true;
        return response;
      } catch (error) {
        const hasHungUp = error instanceof NetworkError && error.message === 'EOF';
        if (!hasHungUp || this.#speaksHttp === true) throw error;
      }
    }

    (yield* this.#process.network.dial(address, { family: 'data', timeoutMs })).close();
    this.#speaksHttp ??= false;
    return connected;
  }

  *#ask(client: HttpClient, headers: HttpRequest['headers']): Task<HttpResponse> {
    const request = client.call({
      method: 'GET',
      path: '/',
      query: [],
      headers: { ...headers, host: this.host },
    });
    if (client.connected) return yield* request;

    // Add a separate timeout, because the client dials for one request at a time and the others
    // wait.
    const response = yield* this.#process.tasks.timeout(timeoutMs + 1, request);
    if (response === undefined)
      throw new NetworkError('ETIMEDOUT', `dial tcp ${this.host}:${this.port}: i/o timeout`);
    return response;
  }

  #freshLink(): Link | undefined {
    return this.#link !== undefined && this.#link.untilMs > this.#process.clock.nowMs()
      ? this.#link
      : undefined;
  }

  *#renewLink(): Task<Link> {
    const { clock, tasks, random } = this.#process;
    const addresses = yield* resolve(this.#process, this.host);
    const renewed = this.#freshLink();
    if (renewed !== undefined) return renewed;

    const address = `${addresses[random.below(addresses.length)]}:${this.port}`;
    const client = new HttpClient(this.#process, address, {
      family: 'data',
      timeoutMs,
      dialTimeoutMs: timeoutMs,
    });
    this.#link = { address, client, untilMs: clock.nowMs() + reuseMs };
    tasks.spawn('close link', this.#closeAfterLastCall(client));
    return this.#link;
  }

  *#closeAfterLastCall(client: HttpClient): Task<void> {
    yield* this.#process.clock.sleep(reuseMs + timeoutMs + 2);
    client.close();
  }
}
