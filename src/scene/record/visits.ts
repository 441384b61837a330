// The Services that have had visitors, each with its own counts. Two are never added together.
import { RequestCounts } from './request-counts.ts';
import { record, type Series } from './series.ts';

export interface Visited {
  /** '' if the target is an address that belongs to no Service. `name` is then that address. */
  readonly namespace: string;
  readonly name: string;
  readonly isDemo: boolean;
  readonly sinceMs: number;
  /** Requests per second, of all of its clients. */
  readonly rate: Series<number>;
  readonly counts: RequestCounts;
}

export class Visits {
  readonly all: Visited[] = [];
  /** The Ingress or HTTPRoute through which each client comes in, by the client's name. */
  readonly routes = new Map<string, string | undefined>();
  private readonly clients = new Map<string, { visited: Visited; ratePerSecond: number }>();

  /** What the traffic client with this name visits, or last visited. */
  of(client: string): Visited | undefined {
    return this.clients.get(client)?.visited;
  }

  start(
    client: string,
    { namespace, name, isDemo }: Pick<Visited, 'namespace' | 'name' | 'isDemo'>,
    ratePerSecond: number,
    atMs: number,
  ): void {
    let visited = this.all.find((each) => each.namespace === namespace && each.name === name);
    if (visited === undefined) {
      visited = { namespace, name, isDemo, sinceMs: atMs, rate: [], counts: new RequestCounts() };
      this.all.push(visited);
    }

    this.clients.set(client, { visited, ratePerSecond });
    this.recordRate(visited, atMs);
  }

  stop(client: string, atMs: number): void {
    const visited = this.of(client);
    if (visited !== undefined) this.start(client, visited, 0, atMs);
  }

  /** What the page speaks of at a virtual time: the user's own apps once one has visitors, and the demo until then. */
  primaryAt(atMs: number): readonly Visited[] {
    const visited = this.all.filter(({ sinceMs }) => sinceMs <= atMs);
    const own = visited.filter(({ isDemo }) => !isDemo);
    return own.length > 0 ? own : visited;
  }

  isPrimary(client: string, atMs: number): boolean {
    const visited = this.of(client);
    return visited === undefined || this.primaryAt(atMs).includes(visited);
  }

  private recordRate(visited: Visited, atMs: number): void {
    let total = 0;
    for (const each of this.clients.values())
      if (each.visited === visited) total += each.ratePerSecond;
    record(visited.rate, atMs, total);
  }
}
