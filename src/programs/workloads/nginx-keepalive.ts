// Reads the directives that make nginx keep its connections to an upstream open.
import type { PoolLimits } from '#wire/http/connection-pool.ts';
import { type Directive, named, NginxError, setsConnectionHeader } from './nginx-config.ts';

const unitMs = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 };

const readCount = (text: string): number => (/^\d+$/.test(text) ? Number(text) : NaN);

/** `1m30s`. A number without a unit is seconds. */
function readTime(text: string): number {
  if (!/^(\d+(ms|[smhdw]) *)*\d*$/.test(text) || text === '') return NaN;

  let totalMs = 0;
  for (const [, count, unit = 's'] of text.matchAll(/(\d+)(ms|[smhdw])?/g))
    totalMs += Number(count) * unitMs[unit as keyof typeof unitMs];
  return totalMs;
}

/**
 * The limits in an `upstream` block, if it has `keepalive`. Directives of the same names elsewhere
 * are about nginx's own clients. Throws NginxError for an invalid value.
 */
export function readPoolLimits(upstream: readonly Directive[]): PoolLimits | undefined {
  const read = (name: string, parse: (text: string) => number, usual: number): number => {
    const [directive] = named(upstream, name);
    if (directive === undefined) return usual;

    const [text = ''] = directive.args;
    const value = parse(text);
    if (!Number.isNaN(value)) return value;

    const problem =
      name === 'keepalive'
        ? `invalid value "${text}" in "keepalive" directive`
        : `"${name}" directive invalid ${parse === readCount ? 'number' : 'value'}`;
    throw new NginxError(`${problem} in ${directive.place}`);
  };

  if (named(upstream, 'keepalive').length === 0) return undefined;
  return {
    maxIdle: read('keepalive', readCount, 0),
    maxIdleMs: read('keepalive_timeout', readTime, 60_000),
    maxRequests: read('keepalive_requests', readCount, 1000),
    maxAgeMs: read('keepalive_time', readTime, 3_600_000),
  };
}

/**
 * Whether a proxied request lets the server keep its connection. By default nginx sends HTTP/1.0 and
 * `Connection: close`, so `keepalive` alone does nothing. `blocks` go from the location outward.
 */
export function asksToKeep(blocks: readonly (readonly Directive[])[]): boolean {
  // A block inherits headers only if it sets none of its own.
  const headers = blocks.find((block) => named(block, 'proxy_set_header').length > 0);
  const connection = headers?.find(setsConnectionHeader)?.args[1]?.toLowerCase() ?? 'close';
  const version = named(blocks.flat(), 'proxy_http_version')[0]?.args[0];
  return version === '1.1' ? connection !== 'close' : connection === 'keep-alive';
}
