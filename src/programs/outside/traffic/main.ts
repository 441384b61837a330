// A client outside the cluster that sends requests to a Service at a fixed rate and counts the
// results. Flags: --name=N --target=web.default[:80]|ip:port --rate=R, --entrance=JSON to come in by
// the app's front door, and --protocol=tcp if a connection is enough.
import { definedFields } from '#lib/defined-fields.ts';
import { parseAddress } from '#wire/address.ts';
import { parseFlags } from '#client/flags.ts';
import type { PrivilegedHost, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { HttpClient } from '#wire/http/http-client.ts';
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
    const client: Client = {
      name,
      target,
      onlyConnects: flags.get('protocol') === 'tcp',
      entrance,
    };
    edge.watchNewNodes();
    host.trace.emit<TrafficEvent>({
      type: 'traffic.started',
      name,
      target,
      ratePerSecond: rate,
      ...definedFields({ entrance }),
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

/** A connection that is all that the client wants counts as status 200. */
function* tryOnce(
  host: PrivilegedHost,
  edge: Edge,
  client: Client,
): Task<{ readonly status: number } | { readonly error: string }> {
  const { target, entrance, onlyConnects } = client;
  const { host: where, port = 80 } = parseAddress(target);
  const way = entrance ? edge.routeToEntrance(entrance.port) : edge.routeInside(where, port);
  if ('error' in way) return way;

  const { address } = way;
  const route = entrance?.route;
  const serverName = route?.host ?? entrance?.through ?? '';
  const http = new HttpClient(host, address, {
    // Visitors accept any certificate, because no public authority exists here.
    ...(route?.tls && { tls: {}, serverName }),
    family: 'data',
    timeoutMs: requestTimeoutMs,
    dialTimeoutMs: requestTimeoutMs,
  });

  try {
    if (onlyConnects) {
      (yield* host.network.dial(address, { family: 'data', timeoutMs: requestTimeoutMs })).close();
      return { status: 200 };
    }

    const { status, headers } = yield* http.call({
      method: 'GET',
      path: route?.path ?? '/',
      headers: { 'user-agent': 'traffic', ...(route && { host: serverName, via: '1.1 edge' }) },
    });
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
    http.close();
  }
}
