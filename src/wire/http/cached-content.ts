// HTTP caching: ETags, conditional requests and content-addressed URLs.
import { civilTime, formatTime, fromCivil, rfc1123 } from '#lib/time.ts';
import type { HttpRequest, HttpResponse } from './http.ts';
import { digest } from '../security/tls-handshake.ts';

/** A hash with the same length and alphabet as the real server's SHA-512. */
export function contentHash(text: string): string {
  const first = digest(text);
  return [first, ...['1', '2', '3'].map((each) => digest(`${first} ${each}`))]
    .join('')
    .toUpperCase();
}

/** Discovery (apiserver's discovery/aggregated/etag.go): only an exact ETag matches. */
export function withTag(
  { headers }: HttpRequest,
  hash: string,
  make: () => HttpResponse,
): HttpResponse {
  const etag = `"${hash}"`;
  const own = { etag, vary: 'Accept', 'cache-control': 'public' };
  if (headers['if-none-match'] === etag) return { status: 304, headers: own };

  const response = make();
  return { ...response, headers: { ...response.headers, ...own } };
}

/**
 * Serves content as Go's http.ServeContent does: by ETag if the client sends one, and otherwise by
 * modification time.
 */
export function serveContent(
  { headers: asked }: HttpRequest,
  hash: string,
  madeMs: number,
  response: HttpResponse,
): HttpResponse {
  const etag = `"${hash}"`;
  const lastModified = httpTime(madeMs);
  const tags = asked['if-none-match'];
  const same =
    tags === undefined
      ? asked['if-modified-since'] === lastModified
      : tags
          .split(',')
          .some((each) => each.trim() === '*' || each.trim().replace(/^W\//, '') === etag);
  if (!same)
    return { ...response, headers: { ...response.headers, etag, 'last-modified': lastModified } };

  const { 'content-type': _, ...headers } = response.headers;
  return { status: 304, headers: { ...headers, etag } };
}

/**
 * Like kube-openapi's handler3: a request with the current hash may be cached forever; one with
 * another hash is redirected.
 */
export function serveHashed(
  request: HttpRequest,
  url: string,
  hash: string,
  madeMs: number,
  nowMs: number,
  response: HttpResponse,
): HttpResponse {
  const asked = request.query.find(([key]) => key === 'hash')?.[1] ?? '';
  const headers = { ...response.headers, vary: 'Accept' };
  if (asked === '') return serveContent(request, hash, madeMs, { ...response, headers });
  if (asked !== hash)
    return {
      status: 301,
      headers: { ...headers, etag: `"${hash}"`, location: `${url}?hash=${hash}` },
    };
  return serveContent(request, hash, madeMs, {
    ...response,
    headers: {
      ...headers,
      'cache-control': 'public, immutable',
      expires: httpTime(aYearAfter(nowMs), 'UTC'),
    },
  });
}

/** Formats a time like `Thu, 01 Jan 2026 00:00:00 GMT`. */
function httpTime(ms: number, zone = 'GMT'): string {
  return rfc1123(formatTime(ms)).replace('+0000', zone);
}

/** The same day next year. February 29 becomes March 1, as in Go. */
function aYearAfter(ms: number): number {
  const { year, month, day, hour, minute, second } = civilTime(ms);
  return fromCivil(year + 1, month, day, hour, minute, second);
}
