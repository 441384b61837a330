// Simulates the server that an image describes (see known/known-image.ts): its startup log, ports
// and responses.
import { formatTime } from '#lib/time.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { textResponse } from '#wire/http/http-responses.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { traceAssumed } from './guesses.ts';
import { type AppPort, serveApp, signOwnCertificate } from './http-app.ts';
import { otherFlags, reportIgnored } from './ignored-settings.ts';
import { readImageFacts } from './image-facts.ts';
import { type ServerDescription, versionOf } from './known/known-image.ts';
import { findAddressesInFlags, inferPorts } from './listening-ports.ts';

type Values = Readonly<Record<string, string>>;

export const imageServer: Program = {
  name: 'image-server',
  *main(host, args) {
    const facts = readImageFacts(host.env);
    const server = facts?.server ?? {};
    const values = valuesOf(host, args, facts?.image ?? '');
    const { needs } = server;
    if (needs !== undefined && !isGiven(needs, values, host.env)) {
      host.output.error(`${needs.otherwise}\n`);
      return 1;
    }

    const flagged = findAddressesInFlags(args, host.env);
    const addresses =
      flagged.length > 0 && server.ports !== undefined
        ? flagged
        : (server.ports ?? []).map((port) => ({ port }));
    const ports = addresses.map(({ port }) => port);
    const known = { ...values, ports: ports.join(', '), port: `${ports[0] ?? ''}` };
    traceAssumed(host, 'memory', facts?.image ?? '');
    reportIgnored(host, findIgnoredFlags(server, args));
    for (const line of server.log ?? []) host.output.write(`${fill(host, line, known)}\n`);
    if (server.exitCode !== undefined) return server.exitCode;

    const isConfigured =
      server.isConfigurable === true && (args.length > 0 || host.disk.mountPoints.some(isVolume));
    if (!isConfigured || facts === undefined)
      return yield* serve(host, server, addresses, known, false);

    const inferred = inferPorts(facts, args, host.env);
    traceAssumed(host, 'ports', facts.image);

    const usual = (server.ports ?? []).map((port): AppPort => ({ port }));
    // Offer TLS on every port and make all ports optional, because the configuration may change
    // both.
    const tls = { own: signOwnCertificate(host) };
    const all = [...inferred, ...usual].map((each): AppPort => ({
      ...each,
      tls,
      isOptional: true,
    }));

    return yield* serve(host, server, all, known, true);
  },
};

/**
 * The flags that have no effect: those that neither set the address nor appear in the server's
 * description.
 */
function findIgnoredFlags(server: ServerDescription, args: readonly string[]): readonly string[] {
  const description = JSON.stringify(server);
  const rest = args.filter((arg, at) => {
    const value = args.slice(at + 1, at + 2).filter((next) => !next.startsWith('-'));
    return findAddressesInFlags([arg, ...value], {}).length === 0;
  });

  return otherFlags(rest).filter(
    (flag) => !description.includes(`{flag:${flag.replace(/^-+/, '')}`),
  );
}

/** Whether a mount is one of the pod's volumes, rather than one that every container has. */
const isVolume = (path: string): boolean =>
  !/^\/($|(dev|sys|proc)\/|etc\/(hosts|hostname|resolv\.conf)$|(var\/)?run\/secrets\/kubernetes\.io\/)/.test(
    path,
  );

function* serve(
  host: Host,
  server: ServerDescription,
  ports: readonly AppPort[],
  values: Values,
  answersEveryPath: boolean,
): Task<number> {
  const startedMs = host.clock.nowMs();
  let count = 0;
  const requestValues = (request: HttpRequest, remote: string, status: number): Values => ({
    ...values,
    method: request.method,
    path: request.path,
    host: request.headers['host'] ?? '',
    remote,
    client: remote.slice(0, remote.lastIndexOf(':')),
    status: `${status}`,
    count: `${count}`,
    uptime: `${Math.round((host.clock.nowMs() - startedMs) / 1000)}`,
    Headers: Object.entries({ host: '', ...request.headers })
      .map(
        ([name, value]) =>
          `${name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase())}: ${value}`,
      )
      .join('\n'),
    'header-list': Object.entries(request.headers)
      .map(([name, value]) => `\t${name}=${value}`)
      .sort()
      .join('\n'),
  });

  return yield* serveApp(
    host,
    ports,
    (request, remote): HttpResponse => {
      count++;

      const page =
        findPage(server.pages ?? {}, request.path) ?? (answersEveryPath ? 'OK' : undefined);
      if (page === undefined) return textResponse(404, '404 page not found\n');

      const body = fill(host, page, requestValues(request, remote, 200));
      return { status: 200, headers: { 'content-type': typeOf(body) }, body };
    },
    (request, response, remote) => {
      if (server.accessLog !== undefined)
        host.output.write(
          `${fill(host, server.accessLog, requestValues(request, remote, response.status))}\n`,
        );
    },
  );
}

function findPage(pages: Readonly<Record<string, string>>, path: string): string | undefined {
  if (Object.hasOwn(pages, path)) return pages[path];

  const key = Object.keys(pages).find(
    (each) => each.endsWith('*') && path.startsWith(each.slice(0, -1)),
  );

  return key === undefined ? undefined : pages[key];
}

function typeOf(body: string): string {
  if (/^\s*[{[]/.test(body)) return 'application/json';
  return /^\s*</.test(body) ? 'text/html' : 'text/plain; charset=utf-8';
}

function valuesOf(host: Host, args: readonly string[], image: string): Values {
  const tag = /:([\w.-]+)(?:@.*)?$/.exec(image)?.[1] ?? 'latest';
  const version = versionOf(tag, host.env['TERRARIUM_VERSION'] ?? tag);
  const values: Record<string, string> = {
    hostname: host.hostname,
    address: host.network.address,
    image,
    tag,
    version,
    major: version.split('.')[0] ?? version,
  };
  args.forEach((arg, at) => {
    const match = /^--?([\w.-]+)(?:=([\s\S]*))?$/.exec(arg);
    if (match !== null) values[`flag:${match[1] as string}`] = match[2] ?? args[at + 1] ?? '';
  });

  return values;
}

function isGiven(
  { variables = [], flags = [] }: NonNullable<ServerDescription['needs']>,
  values: Values,
  env: Host['env'],
): boolean {
  return (
    flags.some((name) => values[`flag:${name}`] !== undefined) ||
    variables.some((name) => env[name] !== undefined)
  );
}

/** Replaces names in braces with their values. Other braces are left alone. */
function fill(host: Host, text: string, values: Values): string {
  return text.replace(/\{([\w:.|-]+)\}/g, (whole, names: string) => {
    const name =
      names.split('|').find((each, at, all) => each in values || at === all.length - 1) ?? '';
    if (name === 'time') return formatTime(host.clock.wallMs());
    if (name === 'id') return host.random.hex(32);
    if (name.startsWith('env:')) return host.env[name.slice(4)] ?? '';
    return values[name] ?? whole;
  });
}
