// A client outside the cluster that sends requests to a Service at a fixed rate and counts the
// results. Flags: --name=N --target=web.default[:80]|ip:port --rate=R, --entrance=JSON to come in by
// the app's front door, --protocol=tcp if a connection is enough, and --keep-alive to reuse connections.
import { definedFields } from '#lib/defined-fields.ts';
import { parseAddress } from '#wire/address.ts';
import { parseFlags } from '#client/flags.ts';
import type { PrivilegedHost, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { ConnectionPool, keepAll } from '#wire/http/connection-pool.ts';
import { HttpClient, type RequestCall } from '#wire/http/http-client.ts';
import { Edge, type Directory } from './edge.ts';
import {
  fromController,
  type AnswerReport,
  type Entrance,
  type StatusCount,
  type TrafficEvent,
} from './events.ts';

const requestTimeoutMs = 1000;

interface Client {
  readonly name: string;
  readonly target: string;
  readonly onlyConnects: boolean;
  readonly entrance: Entrance | undefined;
  /** Without one, each request opens its own connection. */
  readonly pool: ConnectionPool | undefined;
}

interface Tally {
  ok: number;
  failed: number;
  totalMs: number;
  status?: StatusCount;
}

export const createTraffic = (directory: Directory): Program => ({
  name: 'traffic',
  *main(plain, args) {
    const host = plain as PrivilegedHost;
    const flags = parseFlags(args);
    const name = flags.get('name') ?? 'traffic';
    const target = flags.get('target') ?? '';
    const rate = Number(flags.get('rate') ?? '1');
    const written = flags.get('entrance');
    const entrance = written === undefined ? undefined : (JSON.parse(written) as Entrance);
    const edge = new Edge(host, directory, entrance?.through);
    const keepAlive = args.includes('--keep-alive') || undefined;
    const client: Client = {
      name,
      target,
      onlyConnects: flags.get('protocol') === 'tcp',
      entrance,
      pool: keepAlive && new ConnectionPool(host, keepAll),
    };
    edge.watchNewNodes();
    host.trace.emit<TrafficEvent>({
      type: 'traffic.started',
      name,
      target,
      ratePerSecond: rate,
      ...definedFields({ entrance, keepAlive }),
    });

    let tally: Tally = { ok: 0, failed: 0, totalMs: 0 };
    host.tasks.spawn(
      'sum',
      (function* () {
        for (;;) {
          yield* host.clock.sleep(1000);
          edge.watchNewNodes();

          const { totalMs, ...counts } = tally;
          tally = { ok: 0, failed: 0, totalMs: 0 };
          host.trace.emit<TrafficEvent>({
            type: 'traffic.second',
            name,
            target,
            ratePerSecond: rate,
            ...counts,
            meanMs: counts.ok === 0 ? 0 : totalMs / counts.ok,
          });
        }
      })(),
    );

    for (;;) {
      yield* host.clock.sleep(1000 / rate);
      host.tasks.spawn(
        'request',
        request(host, edge, client, () => tally),
      );
    }
  },
});

function* request(
  host: PrivilegedHost,
  edge: Edge,
  client: Client,
  tally: () => Tally,
): Task<void> {
  const { name } = client;
  const sentMs = host.clock.nowMs();
  const outcome = yield* tryOnce(host, edge, client);
  const counts = tally();
  if ('error' in outcome) {
    counts.failed++;
    host.trace.emit<TrafficEvent>({ type: 'traffic.failed', name, error: outcome.error, sentMs });
    return;
  }

  const code = outcome.status >= 300 ? outcome.status : undefined;
  counts.ok++;
  counts.totalMs += host.clock.nowMs() - sentMs;
  if (code !== undefined) counts.status = { code, count: (counts.status?.count ?? 0) + 1 };
  host.trace.report<AnswerReport>({ type: 'traffic.answered', name, sentMs, code });
}

/** The address for a new connection. Throws NetworkError if there is none. */
function routeConnection(edge: Edge, { target, entrance }: Client): string {
  const { host: where, port = 80 } = parseAddress(target);
  const way = entrance ? edge.routeToEntrance(entrance.port) : edge.routeInside(where, port);
  if ('error' in way) throw new NetworkError('EHOSTUNREACH', way.error);
  return way.address;
}

/** A connection that is all that the client wants counts as status 200. */
function* tryOnce(
  host: PrivilegedHost,
  edge: Edge,
  client: Client,
): Task<{ readonly status: number } | { readonly error: string }> {
  const { entrance, onlyConnects, pool } = client;
  const route = entrance?.route;
  const serverName = route?.host ?? entrance?.through ?? '';
  const open = () =>
    new HttpClient(host, routeConnection(edge, client), {
      // Visitors accept any certificate, because no public authority exists here.
      ...(route?.tls && { tls: {}, serverName }),
      family: 'data',
      timeoutMs: requestTimeoutMs,
      dialTimeoutMs: requestTimeoutMs,
    });

  let single: HttpClient | undefined;
  try {
    if (onlyConnects) {
      const address = routeConnection(edge, client);
      (yield* host.network.dial(address, { family: 'data', timeoutMs: requestTimeoutMs })).close();
      return { status: 200 };
    }

    const page: RequestCall = {
      method: 'GET',
      path: route?.path ?? '/',
      headers: { 'user-agent': 'traffic', ...(route && { host: serverName, via: '1.1 edge' }) },
    };
    const scheme = route?.tls ? 'https' : 'http';
    const call = pool ? pool.call(scheme, page, open) : (single = open()).call(page);
    const { status, headers } = yield* call;
    if (status >= 500) return { error: `HTTP status ${status}` };

    // A proxy adds `Via` to what it has forwarded. Any other response is the controller's own.
    if (!entrance || !route || headers['via'] !== undefined) return { status };
    if (route.tls || !headers['location']?.startsWith('https:'))
      return { error: `HTTP status ${status} ${fromController}` };

    const secure = { ...entrance, port: 443, route: { ...route, tls: true } };
    return yield* tryOnce(host, edge, { ...client, entrance: secure });
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return { error: error.message };
  } finally {
    single?.close();
  }
}
