// Tables of the routing rules behind one entry point: where each host and path leads.
import { defineTexts } from '#text/text.ts';
import type { Ingress } from '#api/generated/networking-v1.ts';
import type { GatewayObject } from '../../sites.ts';
import type { Snapshot } from '../../snapshot.ts';
import type { Candidate, MatchTable } from './table.ts';
import { pathsOfIngress } from '../../relations.ts';

const texts = defineTexts('match.routes', {
  request: 'Host and path',
  service: 'Service',
  all: 'Leads to this Service',
  longer: 'Longer path: checked first',
  rest: 'Checked after longer paths',
  same: 'Another rule has this path',
  share: 'Gets {{percent}}% of requests',
  missing: 'No such Service',
});

interface Route {
  readonly host: string;
  readonly path: string;
  readonly service: string;
  /** The Service's namespace, if the rule names one. */
  readonly namespace?: string | undefined;
  /** Set if the rule has several backends. From 0 to 1. */
  readonly share?: number | undefined;
}

function routeTable(snapshot: Snapshot, namespace: string, routes: readonly Route[]): MatchTable {
  const judge = (route: Route): Pick<Candidate, 'verdict' | 'result'> => {
    const { host, path, service, share } = route;
    if (snapshot.get('Service', route.namespace ?? namespace, service) === undefined)
      return { verdict: 'bad', result: texts.missing() };
    if (share !== undefined)
      return {
        verdict: share === 0 ? 'neutral' : 'good',
        result: texts.share({ percent: Math.round(share * 100) }),
      };

    const rivals = routes.filter((each) => each.host === host && each !== route);
    if (rivals.some((each) => each.path === path))
      return { verdict: 'later', result: texts.same() };
    if (rivals.some((each) => each.path.startsWith(path)))
      return { verdict: 'good', result: texts.rest() };

    const wins = rivals.some((each) => path.startsWith(each.path));
    return { verdict: 'good', result: wins ? texts.longer() : texts.all() };
  };

  const hosts = routes.map(({ host }) => host);
  const candidates = routes
    .toSorted(
      (a, b) => hosts.indexOf(a.host) - hosts.indexOf(b.host) || b.path.length - a.path.length,
    )
    .map((route) => ({ name: route.host + route.path, values: [route.service], ...judge(route) }));

  return { columns: [texts.request(), texts.service()], candidates };
}

/** The controller merges the rules of all Ingresses of its class. This lists one namespace's. */
export function ingressTable(snapshot: Snapshot, namespace: string, name: string) {
  const all = snapshot.list<Ingress>('Ingress', namespace);
  const own = all.find(({ metadata }) => metadata.name === name);
  if (own === undefined) return undefined;

  const className = own.spec?.ingressClassName;
  const peers = all.filter(({ spec }) => spec?.ingressClassName === className);
  const routes = peers.flatMap(pathsOfIngress);
  const values = peers.map(({ metadata }) => metadata.name);
  return {
    ...routeTable(snapshot, namespace, routes),
    rule: { kind: 'IngressClass', name: className ?? '<none>', field: 'Ingresses', values },
  };
}

/** Lists the namespace's HTTPRoutes that are attached to the same Gateway as this one. */
export function httpRouteTable(snapshot: Snapshot, namespace: string, name: string) {
  const all = snapshot.list<GatewayObject>('HTTPRoute', namespace);
  const gateway = all.find(({ metadata }) => metadata.name === name)?.spec?.parentRefs?.[0]?.name;
  if (gateway === undefined) return undefined;

  const attached = all.filter(({ spec }) =>
    spec?.parentRefs?.some((each) => each.name === gateway),
  );
  const routes = attached.flatMap(({ spec: { hostnames = ['*'], rules = [] } = {} }) =>
    rules.flatMap(({ matches = [], backendRefs = [] }) => {
      const total = backendRefs.reduce((sum, { weight = 1 }) => sum + weight, 0);
      return backendRefs.map(({ name: service, namespace: serviceNamespace, weight = 1 }) => ({
        host: hostnames.join(', '),
        path: matches[0]?.path?.value ?? '/',
        service,
        namespace: serviceNamespace,
        share: backendRefs.length > 1 || weight === 0 ? weight / (total || 1) : undefined,
      }));
    }),
  );
  const values = attached.map(({ metadata }) => metadata.name);
  return {
    ...routeTable(snapshot, namespace, routes),
    rule: { kind: 'Gateway', name: gateway, field: 'HTTPRoutes', values },
  };
}
