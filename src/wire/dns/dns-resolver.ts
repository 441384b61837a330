// The stub resolver that every program uses: /etc/hosts, then the name servers in /etc/resolv.conf,
// with search domains, ndots, timeouts and retries.
import { memoize } from '#lib/memoize.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { DnsAnswer, DnsQuery, LookupFailedEvent } from './dns.ts';

/** `message` matches Go's wording: `lookup web on 10.96.0.10:53: no such host`. */
export class DnsError extends Error {
  readonly isNotFound: boolean;
  readonly isTimeout: boolean;
  /** Set if a server responded with a failure. */
  readonly status: DnsAnswer['status'] | undefined;
  constructor(
    message: string,
    isNotFound: boolean,
    isTimeout: boolean,
    status?: DnsAnswer['status'],
  ) {
    super(message);
    this.name = 'DnsError';
    this.isNotFound = isNotFound;
    this.isTimeout = isTimeout;
    this.status = status;
  }
}

export interface ResolverConfig {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly ndots: number;
  readonly timeoutMs: number;
  readonly attempts: number;
}

export function parseResolvConf(text: string): ResolverConfig {
  const servers: string[] = [];
  let searches: string[] = [];
  let ndots = 1;
  let timeoutMs = 5000;
  let attempts = 2;
  for (const line of text.split('\n')) {
    const [word, ...rest] = line
      .replace(/[#;].*$/, '')
      .trim()
      .split(/\s+/);
    if (word === 'nameserver' && rest[0] !== undefined) servers.push(rest[0]);
    if (word === 'search' || word === 'domain') searches = rest;
    if (word !== 'options') continue;
    for (const option of rest) {
      const [name, value] = option.split(':');
      const number = Number(value);
      if (!(number >= 0)) continue;
      if (name === 'ndots') ndots = number;
      if (name === 'timeout' && number > 0) timeoutMs = number * 1000;
      if (name === 'attempts' && number > 0) attempts = number;
    }
  }

  return { servers, searches, ndots, timeoutMs, attempts };
}

/** The addresses that a hosts file maps `name` to. */
export function findInHosts(text: string, name: string): readonly string[] {
  return parseHosts(text).get(name.toLowerCase()) ?? [];
}

/** Addresses keyed by lowercase name. All nodes have the same file, which lists every machine. */
const parseHosts = memoize((text: string): ReadonlyMap<string, readonly string[]> => {
  const addresses = new Map<string, readonly string[]>();
  for (const line of text.split('\n')) {
    const [address = '', ...names] = line.replace(/#.*$/, '').trim().split(/\s+/);
    for (const name of new Set(names.map((each) => each.toLowerCase())))
      addresses.set(name, [...(addresses.get(name) ?? []), address]);
  }

  return addresses;
});

/** Pods have no IPv6 here, but their hosts file also maps localhost to `::1`. */
const isIpv4 = (address: string): boolean => !address.includes(':');

/** The fully qualified names to query, in order. */
export function computeCandidates(name: string, config: ResolverConfig): readonly string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];

  const dots = name.split('.').length - 1;
  const searched = config.searches.map((domain) => `${name}.${domain}`);
  return dots >= config.ndots ? [name, ...searched] : [...searched, name];
}

export function isAddress(text: string): boolean {
  return (
    /^\d{1,3}(\.\d{1,3}){3}$/.test(text) || (text.includes(':') && /^[0-9a-fA-F:.]+$/.test(text))
  );
}

/** `10.244.1.4` -> `4.1.244.10.in-addr.arpa`. */
export function reverseName(address: string): string {
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

/**
 * The record values for `name`. Throws DnsError when there are none. An address resolves to itself.
 */
export function* resolve(
  host: Host,
  name: string,
  type: DnsQuery['type'] = 'A',
): Task<readonly string[]> {
  return (yield* resolveFully(host, name, type)).values;
}

/** Like `resolve`, but also returns the fully qualified name that was found. */
export function* resolveFully(
  host: Host,
  name: string,
  type: DnsQuery['type'] = 'A',
): ReturnType<typeof lookUp> {
  if (type === 'A') {
    const local = isAddress(name)
      ? [name]
      : findInHosts(host.disk.readText('/etc/hosts') ?? '', name).filter(isIpv4);
    if (local.length > 0) return { fullName: name, values: local };
    if (name === 'localhost') return { fullName: name, values: ['127.0.0.1'] };
  }

  return yield* lookUp(host, name, type);
}

/**
 * Queries the name servers, or just `only`, and also returns the fully qualified name found through
 * the search domains. Throws DnsError when there is no record.
 */
export function* lookUp(
  host: Host,
  name: string,
  type: DnsQuery['type'],
  only?: string,
): Task<{ fullName: string; values: readonly string[] }> {
  const usual = parseResolvConf(host.disk.readText('/etc/resolv.conf') ?? '');
  const config = only === undefined ? usual : { ...usual, servers: [only] };
  if (type !== 'A' || only !== undefined) return yield* search(host, config, name, type);

  const failure = { type: 'dns.failed', client: host.network.address, name } as const;
  let isAbandoned = true;
  try {
    const found = yield* search(host, config, name, type);
    isAbandoned = false;
    return found;
  } catch (error) {
    if (error instanceof DnsError) {
      isAbandoned = false;

      // Omit the local port. It differs each time, which would make one problem look like many.
      const message = error.message.replace(/read udp \S+ /, '');
      host.trace.emit<LookupFailedEvent>({ ...failure, error: message });
    }

    throw error;
  } finally {
    // A caller with a short timeout cancels this task before the resolver gives up.
    const error = `lookup ${name} on ${config.servers[0]}:53: no answer in time`;
    if (isAbandoned) host.trace.report<LookupFailedEvent>({ ...failure, error });
  }
}

/** Tries `name` with each search domain. */
function* search(host: Host, config: ResolverConfig, name: string, type: DnsQuery['type']) {
  // On a machine without name servers, the hosts file lists every external host, so any other name
  // doesn't exist.
  if (config.servers.length === 0) throw new DnsError(`lookup ${name}: no such host`, true, false);

  let lastServer = '';
  for (const candidate of computeCandidates(name, config)) {
    const { server, records } = yield* askServers(host, config, name, { name: candidate, type });
    lastServer = server;

    const values = records.filter((record) => record.type === type).map((record) => record.value);
    if (values.length > 0) return { fullName: candidate, values };
  }

  throw new DnsError(`lookup ${name} on ${lastServer}:53: no such host`, true, false);
}

/**
 * Tries each server in turn. Throws if none responds, which ends the search for `name`, as in Go.
 */
function* askServers(
  host: Host,
  config: ResolverConfig,
  name: string,
  query: Pick<DnsQuery, 'name' | 'type'>,
) {
  const { servers } = config;
  let last: {
    server: string | undefined;
    failure: string;
    timedOut: boolean;
    status?: DnsAnswer['status'];
  } = {
    server: servers[0],
    failure: 'server misbehaving',
    timedOut: false,
  };
  for (let attempt = 0; attempt < config.attempts; attempt++) {
    for (const server of servers) {
      const got = yield* ask(host, server, query, config.timeoutMs);
      if (got.answer === undefined)
        last = { server, failure: got.failure ?? 'server misbehaving', timedOut: got.timedOut };
      else if (got.answer.status === 'SERVFAIL' || got.answer.status === 'REFUSED')
        last = {
          server,
          failure: 'server misbehaving',
          timedOut: false,
          status: got.answer.status,
        };
      else return { server, records: got.answer.records };
    }
  }

  // A machine without a name server can only resolve the names in its hosts file.
  throw new DnsError(
    `lookup ${name} on ${last.server}:53: ${last.failure}`,
    config.servers.length === 0,
    last.timedOut,
    last.status,
  );
}

function* ask(
  host: Host,
  server: string,
  question: { name: string; type: DnsQuery['type'] },
  timeoutMs: number,
): Task<{ answer?: DnsAnswer; failure?: string; timedOut: boolean }> {
  const query: DnsQuery = { id: host.random.below(65536), ...question };
  const startedMs = host.clock.nowMs();
  try {
    const connection = yield* host.network.dial(`${server}:53`, {
      transport: 'udp',
      family: 'dns',
      timeoutMs,
    });

    try {
      connection.send(query, `${query.type} ${query.name}`, 'dns');
      for (;;) {
        const leftMs = timeoutMs - (host.clock.nowMs() - startedMs);
        const answer = (leftMs > 0 ? yield* connection.receive(leftMs) : undefined) as
          | DnsAnswer
          | undefined;

        if (answer === undefined) {
          if (!connection.open && connection.error !== undefined)
            return {
              failure: `read udp ${connection.local}->${server}:53: read: connection refused`,
              timedOut: false,
            };
          return {
            failure: `read udp ${connection.local}->${server}:53: i/o timeout`,
            timedOut: true,
          };
        }

        if (answer.id === query.id) return { answer, timedOut: false };
      }
    } finally {
      connection.close();
    }
  } catch (error) {
    const code = (error as { code?: string }).code;
    if (code === undefined) throw error;

    // UDP has no connect step, so Go reports the failure as a read from a local port.
    const own = `${server.startsWith('127.') ? '127.0.0.1' : host.network.address}:${32_768 + host.random.below(28_000)}`;
    if (code === 'ECONNREFUSED')
      return {
        failure: `read udp ${own}->${server}:53: read: connection refused`,
        timedOut: false,
      };
    if (code === 'ETIMEDOUT')
      return { failure: `read udp ${own}->${server}:53: i/o timeout`, timedOut: true };
    return { failure: (error as Error).message, timedOut: false };
  }
}
