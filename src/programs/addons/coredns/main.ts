// CoreDNS: the cluster's name server. It opens the ports specified in its Corefile, and reloads the
// file when it changes.
import { notSimulated } from '#lib/not-simulated.ts';
import { parseFlags } from '#client/flags.ts';
import { logIgnoredFlags } from '#client/settings/ignored-flags.ts';
import type { Host, Listener, Program, Transport } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { serveHttp } from '#wire/http/http-server.ts';
import { CorefileError, parseCorefile } from './corefile.ts';
import type { CorednsEvent } from './events.ts';
import { NameServer } from './name-server.ts';

export const coredns: Program = {
  name: 'coredns',
  *main(host: Host, args) {
    // Go flags accept one or two dashes.
    const flags = parseFlags(
      args.map((arg) => arg.replace(/^-(?=\w)/, '--')),
      ['plugins', 'quiet', 'version'],
    );
    const unknown = flags.findUnknown([
      'conf',
      'dns.port',
      'p',
      'pidfile',
      'plugins',
      'quiet',
      'version',
    ]);

    if (unknown !== undefined) {
      host.output.error(`flag provided but not defined: ${unknown.slice(1)}\n`);
      return 2;
    }

    logIgnoredFlags(host, 'CoreDNS', args, /^conf$/);

    const path = flags.get('conf') ?? '/etc/coredns/Corefile';
    const text = host.disk.readText(path);
    if (text === undefined)
      throw new Error(`loading Caddyfile via flag: open ${path}: no such file or directory`);

    const corefile = parseCorefile(text, path);
    const terminate = host.signals.catchTerminate();
    host.usage.memoryBytes = 25 << 20;
    host.trace.emit<CorednsEvent>({
      type: 'coredns.started',
      zones: corefile.servers.flatMap((each) => each.kubernetes?.zones ?? []),
    });

    const server = new NameServer(host, corefile);
    const listeners = new Map<string, Listener>();
    activate(host, server, listeners);
    host.tasks.spawn(
      'reload',
      reload(host, server, path, text, () => activate(host, server, listeners)),
    );
    if ((yield* host.tasks.race(terminate.wait(), server.looped.wait())).index === 1) return 1;
    // Lame duck mode: report not ready, but keep serving for a while.
    server.isStopping = true;

    const { lameduckMs } = server.corefile;
    host.output.write(
      `[INFO] SIGTERM: Shutting down servers then terminating\n[INFO] plugin/health: Going into lameduck mode for ${lameduckMs / 1000}s\n`,
    );
    yield* host.clock.sleep(lameduckMs);
    return 0;
  },
};

/**
 * The reload plugin. A file with an error leaves the old configuration running, so the error
 * appears only at the next start.
 */
function* reload(
  { clock, disk, output }: Host,
  server: NameServer,
  path: string,
  first: string,
  onReload: () => void,
): Task<void> {
  let seen = first;
  while (server.corefile.reloadMs !== undefined) {
    yield* clock.sleep(server.corefile.reloadMs);

    const text = disk.readText(path) ?? seen;
    if (text === seen) continue;
    seen = text;
    output.write('[INFO] Reloading\n');
    try {
      server.corefile = parseCorefile(text, path);
      onReload();
      output.write('[INFO] Reloading complete\n');
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error;
      output.error(
        `[ERROR] plugin/reload: Corefile changed but reload failed: starting with listener file descriptors: ${error.message}\n`,
      );
    }
  }
}

/**
 * Applies the server's Corefile: opens its ports, closes those that it no longer lists, and checks
 * for loops.
 */
function activate(host: Host, server: NameServer, listeners: Map<string, Listener>): void {
  const { servers, healthPort, readyPort, metricsPort, gaps } = server.corefile;
  for (const gap of gaps)
    host.output.error(`[WARNING] ${notSimulated(gap, 'It has no effect here.')}\n`);
  const unused = new Map(listeners);

  function open(
    what: Transport | `/${string}`,
    port: number | undefined,
    serve: (listener: Listener) => Task<void>,
  ): void {
    const key = `${what} ${port}`;
    unused.delete(key);
    if (port === undefined || listeners.has(key)) return;

    const listener = host.network.listen(
      `:${port}`,
      what === 'udp' || what === 'tcp' ? { transport: what, family: 'dns' } : { family: 'probe' },
    );
    listeners.set(key, listener);
    host.tasks.spawn(key, serve(listener));
  }

  function openStatus(
    path: `/${string}`,
    port: number | undefined,
    respond: () => [status: number, body: string],
  ): void {
    open(path, port, (listener) =>
      serveHttp(host, listener, function* (request) {
        if (request.path !== path) return { status: 404, headers: {}, body: '404 page not found' };

        const [status, body] = respond();
        return { status, headers: { 'content-type': 'text/plain' }, body };
      }),
    );
  }

  for (const { port } of servers)
    for (const transport of ['udp', 'tcp'] as const)
      open(transport, port, (listener) => server.serve(listener));
  const counter = 'coredns_dns_requests_total';
  openStatus('/health', healthPort, () => [200, 'OK']);
  openStatus('/ready', readyPort, () =>
    server.isSynced && !server.isStopping ? [200, 'OK'] : [503, 'kubernetes'],
  );
  openStatus('/metrics', metricsPort, () => [
    200,
    `# TYPE ${counter} counter\n${counter} ${server.answered}\n`,
  ]);

  for (const [key, listener] of unused) {
    listener.close();
    listeners.delete(key);
  }

  for (const block of servers) host.tasks.spawn('loop', server.probeForLoop(block));
}
