// Chooses the HTTPRoute rule for a request, using Gateway API precedence, and applies the rule's
// filters.
import { ascending } from '#lib/order.ts';
import type { RouteFailure } from '#client/events.ts';
import { queryText } from '#client/service-proxy.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import type {
  HeaderChange,
  HttpRoute,
  Listener,
  Match,
  Reference,
  Rule,
  UrlChange,
} from './gateway-api.ts';

export interface Choice {
  readonly route: HttpRoute;
  readonly rule: Rule;
  readonly match: Match;
}

export const hostOf = ({ headers }: HttpRequest): string =>
  (headers['host'] ?? '').replace(/:\d+$/, '').toLowerCase();

/** '' matches every host. Unlike in an Ingress, a wildcard matches any number of labels. */
export const coversHost = (pattern: string, host: string): boolean =>
  pattern === '' ||
  pattern === host ||
  (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)));

/** Among the patterns that match a host, an exact name ranks highest, then longer wildcards. */
export const rankHost = (pattern = ''): number => pattern.replace('*', '').length;

const supported = [
  'Exact',
  'PathPrefix',
  'RequestHeaderModifier',
  'ResponseHeaderModifier',
  'RequestRedirect',
  'URLRewrite',
];

/** The first type of match or filter that is not implemented. */
export function findUnsupported(rules: readonly Rule[]): string | undefined {
  const parts = rules.flatMap(({ matches = [], filters = [] }) => [
    ...filters,
    ...matches.flatMap(({ path = {}, headers = [], queryParams = [] }) => [
      path,
      ...headers,
      ...queryParams,
    ]),
  ]);

  return parts.find(({ type }) => type !== undefined && !supported.includes(type))?.type;
}

const withoutSlash = (path = '/'): string => path.replace(/\/$/, '');

function matchesRequest(
  { path = {}, method, headers = [], queryParams = [] }: Match,
  request: HttpRequest,
): boolean {
  return (
    (path.type === 'Exact'
      ? request.path === path.value
      : `${request.path}/`.startsWith(`${withoutSlash(path.value)}/`)) &&
    (method ?? request.method) === request.method &&
    headers.every(({ name, value }) => request.headers[name.toLowerCase()] === value) &&
    queryParams.every(
      ({ name, value }) => request.query.find(([key]) => key === name)?.[1] === value,
    )
  );
}

function rankMatch({
  path: { type, value = '/' } = {},
  method,
  headers = [],
  queryParams = [],
}: Match): readonly number[] {
  return [
    Number(type === 'Exact'),
    value.length,
    Number(method !== undefined),
    headers.length,
    queryParams.length,
  ];
}

const hostsOf = ({ spec }: HttpRoute): readonly string[] =>
  spec.hostnames?.length ? spec.hostnames : [''];

export const refOfRoute = ({ metadata }: HttpRoute): string =>
  `HTTPRoute/${metadata.namespace}/${metadata.name}`;

const conditionsOf = ({ method, headers = [], queryParams = [] }: Match): readonly string[] => [
  ...(method === undefined ? [] : [method]),
  ...headers.map(({ name, value }) => `${name}: ${value}`),
  ...queryParams.map(({ name, value }) => `?${name}=${value}`),
];

function formatMatch(match: Match): string {
  const { type = 'PathPrefix', value = '/' } = match.path ?? {};
  return `${value} (${[type, ...conditionsOf(match)].join(', ')})`;
}

/** Its path, and whatever else tells it from another match for that path. */
export function nameMatch(match: Match): string {
  const [path, conditions] = [match.path?.value ?? '/', conditionsOf(match)];
  return conditions.length === 0 ? path : `${path} (${conditions.join(', ')})`;
}

/** Why `chooseRule` found nothing for this host. */
export function explainNoRule(routes: readonly HttpRoute[], host: string): RouteFailure {
  const ofHost = routes.filter((route) => hostsOf(route).some((each) => coversHost(each, host)));
  const list = (among: readonly HttpRoute[], valuesOf: typeof hostsOf) =>
    among.flatMap((route) => valuesOf(route).map((value) => ({ route: refOfRoute(route), value })));
  if (ofHost.length === 0) return { reason: 'host', candidates: list(routes, hostsOf) };

  const matchesOf = ({ spec: { rules = [] } }: HttpRoute) =>
    rules.flatMap(({ matches = [] }) => matches.map(formatMatch));

  return { reason: 'path', candidates: list(ofHost, matchesOf) };
}

/**
 * The most specific match wins. Ties go to the oldest route, then to the first by name, then to its
 * first rule.
 */
export function chooseRule(routes: readonly HttpRoute[], request: HttpRequest): Choice | undefined {
  const age = ({ metadata }: HttpRoute): string =>
    `${metadata.creationTimestamp} ${metadata.namespace}/${metadata.name}`;
  const choices: (Choice & { readonly rank: readonly number[] })[] = [];
  for (const route of [...routes].sort((a, b) => ascending(age(a), age(b)))) {
    const hosts = hostsOf(route).filter((each) => coversHost(each, hostOf(request)));
    if (hosts.length === 0) continue;

    const hostRank = Math.max(...hosts.map(rankHost));
    for (const rule of route.spec.rules ?? [])
      for (const match of rule.matches?.length ? rule.matches : [{}])
        if (matchesRequest(match, request))
          choices.push({ route, rule, match, rank: [hostRank, ...rankMatch(match)] });
  }

  return choices.sort(
    (a, b) => b.rank.map((value, at) => value - (a.rank[at] ?? 0)).find((gap) => gap !== 0) ?? 0,
  )[0];
}

/**
 * Weighted round robin: picks the backend whose next turn is due first, and counts that turn in
 * `turns`.
 */
export function chooseBackend(
  { backendRefs = [] }: Rule,
  turns: WeakMap<Reference, number>,
): Reference | undefined {
  const due = (ref: Reference): number => ((turns.get(ref) ?? 0) + 1) / (ref.weight ?? 1);
  const [chosen] = backendRefs.filter(({ weight }) => weight !== 0).sort((a, b) => due(a) - due(b));
  if (chosen !== undefined) turns.set(chosen, (turns.get(chosen) ?? 0) + 1);
  return chosen;
}

function changeHeaders(
  headers: HttpRequest['headers'],
  { set = [], add = [], remove = [] }: HeaderChange = {},
): HttpRequest['headers'] {
  const changed = new Map(Object.entries(headers));
  for (const { name, value } of set) changed.set(name.toLowerCase(), value);
  for (const { name, value } of add) {
    const before = changed.get(name.toLowerCase());
    changed.set(name.toLowerCase(), before === undefined ? value : `${before},${value}`);
  }

  for (const name of remove) changed.delete(name.toLowerCase());
  return Object.fromEntries(changed);
}

function changePath(
  path: string,
  match: Match,
  { replaceFullPath, replacePrefixMatch }: UrlChange['path'] = {},
): string {
  if (replacePrefixMatch === undefined) return replaceFullPath ?? path;
  return (
    withoutSlash(replacePrefixMatch) + path.slice(withoutSlash(match.path?.value).length) || '/'
  );
}

export function filterRequest({ rule, match }: Choice, request: HttpRequest): HttpRequest {
  let { path, headers } = request;
  for (const { requestHeaderModifier, urlRewrite } of rule.filters ?? []) {
    headers = changeHeaders(headers, requestHeaderModifier);
    path = changePath(path, match, urlRewrite?.path);
    if (urlRewrite?.hostname !== undefined) headers = { ...headers, host: urlRewrite.hostname };
  }

  return { ...request, path, headers };
}

export function filterResponse(
  { rule: { filters = [] } }: Choice,
  response: HttpResponse,
): HttpResponse {
  return {
    ...response,
    headers: filters.reduce(
      (headers, each) => changeHeaders(headers, each.responseHeaderModifier),
      response.headers,
    ),
  };
}

/** The response of the rule's RequestRedirect filter, if it has one. */
export function computeRedirect(
  { rule, match }: Choice,
  listener: Listener,
  request: HttpRequest,
): HttpResponse | undefined {
  const redirect = rule.filters?.find(({ type }) => type === 'RequestRedirect')?.requestRedirect;
  if (redirect === undefined) return undefined;

  const {
    scheme = listener.protocol.toLowerCase(),
    hostname = hostOf(request),
    statusCode = 302,
  } = redirect;
  const usualPort = scheme === 'https' ? 443 : 80;
  const port = redirect.port ?? (redirect.scheme === undefined ? listener.port : usualPort);
  const authority = port === usualPort ? hostname : `${hostname}:${port}`;
  const location = `${scheme}://${authority}${changePath(request.path, match, redirect.path)}${queryText(request)}`;
  return { status: statusCode, headers: { location } };
}
