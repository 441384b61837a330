// The annotations that decide which clients are allowed and which backend responds. Source:
// ingress-nginx's user guide, "Annotations".
import { decodeBase64 } from '#lib/base64.ts';
import { sha256Hex } from '#lib/sha256.ts';
import { isInRanges } from '#kernel/network/cidr.ts';
import { matchesHash } from '#wire/security/htpasswd.ts';
import type { HttpRequest } from '#wire/http/http.ts';

type Annotations = Readonly<Record<string, string>>;

const prefix = 'nginx.ingress.kubernetes.io/';
const obeyed = new Set(
  `rewrite-target use-regex ssl-redirect allowlist-source-range whitelist-source-range denylist-source-range canary canary-by-header
  canary-by-header-value canary-by-cookie canary-weight canary-weight-total auth-type auth-secret auth-secret-type auth-realm affinity
  session-cookie-name session-cookie-path session-cookie-max-age session-cookie-expires force-ssl-redirect proxy-body-size`.split(
    /\s+/,
  ),
);

/** `name` excludes the prefix. */
export const annotation = (annotations: Annotations, name: string): string | undefined =>
  annotations[prefix + name];

/** The annotations that the real controller may support, but ours doesn't. */
export function findIgnored(annotations: Annotations = {}): readonly string[] {
  return Object.keys(annotations).filter(
    (key) => key.startsWith(prefix) && !obeyed.has(key.slice(prefix.length)),
  );
}

export function admitsClient(annotations: Annotations, ip: string): boolean {
  const allowed =
    annotation(annotations, 'allowlist-source-range') ??
    annotation(annotations, 'whitelist-source-range');
  const denied = annotation(annotations, 'denylist-source-range') ?? '';
  return (
    !isInRanges(denied.split(','), ip) &&
    (allowed === undefined || isInRanges(allowed.split(','), ip))
  );
}

/**
 * nginx's client_max_body_size is 1m unless the annotation says otherwise, and 0 means no limit.
 */
export function isTooLarge(annotations: Annotations, bodyBytes: number): boolean {
  const size = annotation(annotations, 'proxy-body-size')?.toLowerCase() ?? '';
  const [, count = '1', unit = 'm'] = /^(\d+)([bkmg]?)$/.exec(size) ?? [];
  const limit = Number(count) * (1 << (10 * 'bkmg'.indexOf(unit)));
  return limit > 0 && bodyBytes > limit;
}

function readCookie(
  headers: HttpRequest['headers'],
  wanted: string | undefined,
): string | undefined {
  const cookies = (headers['cookie'] ?? '').split(';').map((cookie) => cookie.trim().split('='));
  return cookies.find(([name]) => name === wanted)?.[1];
}

/**
 * The header takes precedence, then the cookie, then the weight. `draw` returns a random integer
 * below its argument.
 */
export function choosesCanary(
  annotations: Annotations,
  headers: HttpRequest['headers'],
  draw: (below: number) => number,
): boolean {
  const header = headers[annotation(annotations, 'canary-by-header')?.toLowerCase() ?? ''];
  const wanted = annotation(annotations, 'canary-by-header-value');
  if (wanted !== undefined && header === wanted) return true;

  const cookie = readCookie(headers, annotation(annotations, 'canary-by-cookie'));
  const order = [wanted === undefined ? header : undefined, cookie].find(
    (value) => value === 'always' || value === 'never',
  );
  if (order !== undefined) return order === 'always';
  return (
    draw(Number(annotation(annotations, 'canary-weight-total')) || 100) <
    Number(annotation(annotations, 'canary-weight'))
  );
}

/** The user and password of a request with basic authentication. */
export function readAccount(
  headers: HttpRequest['headers'],
): readonly [user: string, password: string] | undefined {
  const [, user, password = ''] =
    /^([^:]+):(.*)$/.exec(
      decodeBase64(/^Basic (.+)/.exec(headers['authorization'] ?? '')?.[1] ?? '') ?? '',
    ) ?? [];

  return user === undefined ? undefined : [user, password];
}

/**
 * `data` is the auth-secret's data. Returns nginx's status for a rejected request: 503 for an
 * unusable secret, 500 for an unknown hash.
 */
export function checkPassword(
  annotations: Annotations,
  data: Annotations | undefined,
  headers: HttpRequest['headers'],
): 401 | 500 | 503 | undefined {
  const isMap = annotation(annotations, 'auth-secret-type') === 'auth-map';
  if (
    annotation(annotations, 'auth-type') !== 'basic' ||
    data === undefined ||
    (!isMap && data['auth'] === undefined)
  )
    return 503;

  const lines = isMap
    ? Object.entries(data).map(([user, hash]) => `${user}:${decodeBase64(hash)}`)
    : (decodeBase64(data['auth'] ?? '') ?? '').split('\n');
  const [user, password = ''] = readAccount(headers) ?? [];
  const hash = lines.map((line) => line.trim().split(':')).find(([name]) => name === user)?.[1];
  const isRight = hash !== undefined && matchesHash(password, hash);
  if (isRight === undefined) return 500;
  return isRight ? undefined : 401;
}

const sessionCookie = (annotations: Annotations): string | undefined =>
  annotation(annotations, 'affinity') === 'cookie'
    ? (annotation(annotations, 'session-cookie-name') ?? 'INGRESSCOOKIE')
    : undefined;
const sessionOf = (endpoint: string): string => sha256Hex(endpoint).slice(0, 32);

/** The endpoint identified by the request's session cookie, if it still exists. */
export function findSticky(
  annotations: Annotations,
  headers: HttpRequest['headers'],
  endpoints: readonly string[],
): string | undefined {
  const session = readCookie(headers, sessionCookie(annotations));
  return session === undefined
    ? undefined
    : endpoints.find((endpoint) => sessionOf(endpoint) === session);
}

/** The Set-Cookie header that pins a client to an endpoint. Undefined without affinity. */
export function startSession(
  annotations: Annotations,
  path: string,
  endpoint: string,
): string | undefined {
  const name = sessionCookie(annotations);
  if (name === undefined) return undefined;

  const seconds =
    annotation(annotations, 'session-cookie-max-age') ??
    annotation(annotations, 'session-cookie-expires');
  const age = seconds === undefined ? '' : ` Max-Age=${seconds};`;
  return `${name}=${sessionOf(endpoint)};${age} Path=${annotation(annotations, 'session-cookie-path') ?? path}; HttpOnly`;
}

/** The annotation that made nginx reject a request with this status, as `name: value`. */
export function findRefusing(annotations: Annotations, status: number): string {
  if (status === 413)
    return `proxy-body-size: ${annotation(annotations, 'proxy-body-size') ?? '1m'}`;

  const names =
    status === 401
      ? ['auth-type']
      : [
          'allowlist-source-range',
          'whitelist-source-range',
          'denylist-source-range',
          'auth-secret',
        ];

  return names
    .filter((name) => annotation(annotations, name) !== undefined)
    .map((name) => `${name}: ${annotation(annotations, name)}`)
    .join(', ');
}
