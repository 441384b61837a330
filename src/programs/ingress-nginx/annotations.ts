// The annotations that decide who may ask and which backend answers. Source: ingress-nginx's user guide, "Annotations".
import { isInRanges } from '../../kernel/network/cidr.ts';
import type { HttpRequest } from '../../wire/http.ts';

type Annotations = Readonly<Record<string, string>>;

const prefix = 'nginx.ingress.kubernetes.io/';
const obeyed = new Set(
  `rewrite-target use-regex ssl-redirect allowlist-source-range whitelist-source-range denylist-source-range canary canary-by-header
  canary-by-header-value canary-by-cookie canary-weight canary-weight-total`.split(/\s+/),
);

/** `name` comes without the prefix. */
export const annotation = (annotations: Annotations, name: string): string | undefined => annotations[prefix + name];

/** The annotations that the real controller may obey, and ours does not. */
export function findIgnored(annotations: Annotations = {}): readonly string[] {
  return Object.keys(annotations).filter((key) => key.startsWith(prefix) && !obeyed.has(key.slice(prefix.length)));
}

export function admitsClient(annotations: Annotations, ip: string): boolean {
  const allowed = annotation(annotations, 'allowlist-source-range') ?? annotation(annotations, 'whitelist-source-range');
  const denied = annotation(annotations, 'denylist-source-range') ?? '';
  return !isInRanges(denied.split(','), ip) && (allowed === undefined || isInRanges(allowed.split(','), ip));
}

/** The header decides first, then the cookie, then the weight. `draw` returns a random whole number below its argument. */
export function choosesCanary(annotations: Annotations, headers: HttpRequest['headers'], draw: (below: number) => number): boolean {
  const header = headers[annotation(annotations, 'canary-by-header')?.toLowerCase() ?? ''];
  const wanted = annotation(annotations, 'canary-by-header-value');
  if (wanted !== undefined && header === wanted) return true;
  const cookies = (headers['cookie'] ?? '').split(';').map((cookie) => cookie.trim().split('='));
  const cookie = cookies.find(([name]) => name === annotation(annotations, 'canary-by-cookie'))?.[1];
  const order = [wanted === undefined ? header : undefined, cookie].find((value) => value === 'always' || value === 'never');
  if (order !== undefined) return order === 'always';
  return draw(Number(annotation(annotations, 'canary-weight-total')) || 100) < Number(annotation(annotations, 'canary-weight'));
}
