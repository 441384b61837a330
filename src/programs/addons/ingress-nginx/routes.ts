// Chooses the backend for a request. Matches hosts and paths as networking.k8s.io/v1 defines them,
// and follows nginx where the spec leaves a choice.
import { compilePerlPattern } from '#lang/regex/perl-pattern.ts';
import type { Match } from '#lang/regex/regex.ts';
import { ascending } from '#lib/order.ts';
import type { HTTPIngressPath, Ingress, IngressBackend } from '#api/generated/networking-v1.ts';
import type { RouteFailure } from '#client/events.ts';
import { annotation } from './annotations.ts';

export interface Route {
  readonly ingress: string;
  readonly namespace: string;
  /** '' matches every host. */
  readonly host: string;
  readonly path: string;
  readonly pathType: string;
  readonly backend: IngressBackend;
  /** From `spec.defaultBackend`. It gets the requests that match none of its host's paths. */
  readonly isDefault?: boolean;
  readonly annotations: Readonly<Record<string, string>>;
}

/** The routes of all ingresses, oldest first. For the same host and path the oldest wins. */
export function computeRoutes(ingresses: readonly Ingress[]): readonly Route[] {
  const age = ({ metadata }: Ingress): string =>
    `${metadata.creationTimestamp ?? ''} ${metadata.namespace ?? ''}/${metadata.name}`;
  const sorted = [...ingresses].sort((a, b) => ascending(age(a), age(b)));
  return sorted.flatMap((ingress) => {
    const { name, namespace = 'default', annotations = {} } = ingress.metadata;
    const route = (
      host: string,
      path: Pick<HTTPIngressPath, 'path' | 'pathType' | 'backend'>,
    ): Route => ({
      ingress: `${namespace}/${name}`,
      namespace,
      host,
      path: path.path ?? '/',
      pathType: path.pathType,
      backend: path.backend,
      annotations,
    });
    const { defaultBackend, rules = [] } = ingress.spec;
    const hosts = [...new Set(['', ...rules.map((rule) => rule.host ?? '')])];
    const fallback =
      defaultBackend === undefined
        ? []
        : hosts.map((host) => ({
            ...route(host, { path: '/', pathType: 'Prefix', backend: defaultBackend }),
            isDefault: true,
          }));

    return [
      ...rules.flatMap((rule) =>
        (rule.http?.paths ?? []).map((path) => route(rule.host ?? '', path)),
      ),
      ...fallback,
    ];
  });
}

/** A wildcard matches one label. */
export function matchesHost(pattern: string, host: string): boolean {
  if (pattern === '' || pattern === host) return true;
  return pattern.startsWith('*.') && host.slice(host.indexOf('.')) === pattern.slice(1);
}

/** Matches a path as a regular expression. A path that doesn't compile matches nothing. */
function findGroups(path: string, asked: string): Match['groups'] | undefined {
  const pattern = compilePerlPattern(`^${path}`, true);
  return 'problem' in pattern ? undefined : pattern.findAll(asked, 1)[0]?.groups;
}

function matchesPath({ path, pathType, annotations }: Route, asked: string): boolean {
  const usesRegex =
    annotation(annotations, 'use-regex') === 'true' ||
    annotation(annotations, 'rewrite-target') !== undefined;
  if (usesRegex && /[()[\]*+?|$]/.test(path)) return findGroups(path, asked) !== undefined;
  if (pathType === 'Exact') return asked === path;

  const folder = path.endsWith('/') ? path : `${path}/`;
  return asked === path || asked.startsWith(folder) || `${asked}/` === folder;
}

/** The routes for the exact host, or else for a wildcard, or else for any host. */
function routesOfHost(routes: readonly Route[], host: string): readonly Route[] {
  const name = host.replace(/:\d+$/, '');
  const candidates = routes.filter((each) => !isCanary(each) && matchesHost(each.host, name));
  const best = Math.max(...candidates.map(hostRank));
  return candidates.filter((each) => hostRank(each) === best);
}

/** Why `findRoute` found nothing for this host. */
export function explainNoRoute(routes: readonly Route[], host: string): RouteFailure {
  const ofHost = routesOfHost(routes, host);
  const candidate = ({ ingress }: Route, value: string) => ({ route: `Ingress/${ingress}`, value });
  if (ofHost.length > 0)
    return {
      reason: 'path',
      candidates: ofHost.map((each) => candidate(each, `${each.path} (${each.pathType})`)),
    };
  return {
    reason: 'host',
    candidates: routes.filter((each) => !isCanary(each)).map((each) => candidate(each, each.host)),
  };
}

/** Among the host's routes, the longest path wins, with exact matches preferred. */
export function findRoute(routes: readonly Route[], host: string, path: string): Route | undefined {
  const rank = ({ path: own, pathType, isDefault }: Route): number =>
    isDefault ? 0 : own.length * 2 + (pathType === 'Exact' ? 1 : 0);
  let best: Route | undefined;
  for (const route of routesOfHost(routes, host))
    if (matchesPath(route, path) && (best === undefined || rank(route) > rank(best))) best = route;
  return best;
}

const isCanary = ({ annotations }: Route): boolean => annotation(annotations, 'canary') === 'true';
const isSamePlace = (a: Route, b: Route): boolean =>
  a.host === b.host && a.path === b.path && a.pathType === b.pathType;

/** The route that takes a share of this one's requests. A canary gets no requests on its own. */
export function findCanary(routes: readonly Route[], main: Route): Route | undefined {
  return routes.find((route) => isCanary(route) && isSamePlace(route, main));
}

/** For the path `/api(/|$)(.*)`, `/$2` rewrites to what the second group matched. */
export function rewritePath({ path, annotations }: Route, asked: string): string {
  const target = annotation(annotations, 'rewrite-target');
  if (target === undefined) return asked;

  const match = findGroups(path, asked) ?? [];
  return target.replace(/\$(\d)/g, (_, digit: string) => match[Number(digit)] ?? '') || '/';
}

/** The error for an ingress whose host and path are already taken, or undefined. */
export function findClash(ingress: Ingress, others: readonly Ingress[]): string | undefined {
  const mine = computeRoutes([ingress]);
  const theirs = computeRoutes(
    others.filter(
      ({ metadata }) =>
        metadata.name !== ingress.metadata.name ||
        metadata.namespace !== ingress.metadata.namespace,
    ),
  );

  for (const route of mine) {
    const clash = theirs.find(
      (each) =>
        !each.isDefault &&
        !route.isDefault &&
        isSamePlace(each, route) &&
        isCanary(each) === isCanary(route),
    );
    if (clash !== undefined && route.host !== '')
      return `host "${route.host}" and path "${route.path}" is already defined in ingress ${clash.ingress}`;
  }

  return undefined;
}

/** An exact host wins over a wildcard, and a wildcard over no host. */
function hostRank(route: Route): number {
  if (route.host === '') return 0;
  if (route.host.startsWith('*.')) return 1;
  return 2;
}
