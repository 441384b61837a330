// Serves metrics.k8s.io/v1beta1: discovery, and node and pod usage, as JSON and as tables.
import type { Pod } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { matchesFields, parseFieldSelector } from '#api/meta/field-selector.ts';
import { matchesSelector, parseSelector } from '#api/meta/labels.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import { addResources, formatQuantity } from '#api/meta/quantity.ts';
import { formatDuration, formatTime } from '#lib/time.ts';
import { failureStatus } from '#client/api-error.ts';
import { jsonResponse } from '#wire/http/http-responses.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import type { MetricStore, Usage } from './metric-store.ts';

const group = 'metrics.k8s.io';
const groupVersion = `${group}/v1beta1`;

/** A parsed request path. `name` is '' for a list, and `namespace` is '' for all namespaces. */
export interface MetricsPath {
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}

/** The nodes and pods in the API. */
export interface Listed {
  nodes(): readonly ApiObject[];
  pods(namespace: string): readonly Pod[];
}

type UsageText = Readonly<Record<'cpu' | 'memory', string>>;
interface Metrics {
  readonly kind: 'NodeMetrics' | 'PodMetrics';
  readonly apiVersion: string;
  readonly metadata: object;
  readonly timestamp: string;
  readonly window: string;
  readonly usage?: UsageText;
  readonly containers?: readonly { readonly name: string; readonly usage: UsageText }[];
}

export const failure = (
  code: number,
  reason: string,
  message: string,
  details: object = {},
): HttpResponse => jsonResponse(code, failureStatus(code, reason, message, details));

const notFound = (resource: string, of: string, name: string): HttpResponse =>
  failure(404, 'NotFound', `${of === '' ? resource : `${resource}.${of}`} "${name}" not found`, {
    name,
    ...(of === '' ? {} : { group: of }),
    kind: resource,
  });

/** The discovery documents, open to every authenticated user. */
export function discovery(path: string): HttpResponse | undefined {
  const version = { groupVersion, version: 'v1beta1' };
  const about = { name: group, versions: [version], preferredVersion: version };
  const resource = (name: string, kind: string, namespaced: boolean): object => ({
    name,
    singularName: '',
    namespaced,
    kind,
    verbs: ['get', 'list'],
  });

  switch (path.replace(/\/$/, '')) {
    case '/apis':
      return jsonResponse(200, { kind: 'APIGroupList', apiVersion: 'v1', groups: [about] });
    case `/apis/${group}`:
      return jsonResponse(200, { kind: 'APIGroup', apiVersion: 'v1', ...about });
    case `/apis/${groupVersion}`:
      return jsonResponse(200, {
        kind: 'APIResourceList',
        apiVersion: 'v1',
        groupVersion,
        resources: [resource('nodes', 'NodeMetrics', false), resource('pods', 'PodMetrics', true)],
      });
    default:
      return undefined;
  }
}

/** `/apis/metrics.k8s.io/v1beta1/[namespaces/NS/]pods[/NAME]`; undefined for any other path. */
export function readPath(path: string): MetricsPath | undefined {
  const match =
    /^\/apis\/metrics\.k8s\.io\/v1beta1\/(?:namespaces\/([^/]+)\/(?=pods))?(nodes|pods)(?:\/([^/]+))?\/?$/.exec(
      path,
    );
  if (match === null) return undefined;

  const [, namespace = '', resource = '', name = ''] = match;
  // Getting a single pod requires its namespace.
  return resource === 'pods' && name !== '' && namespace === ''
    ? undefined
    : { resource, namespace, name };
}

export function answer(
  request: HttpRequest,
  { resource, namespace, name }: MetricsPath,
  listed: Listed,
  store: MetricStore,
  wallMs: number,
): HttpResponse {
  const all: readonly ApiObject[] = resource === 'nodes' ? listed.nodes() : listed.pods(namespace);
  const make = (object: ApiObject): Metrics | undefined =>
    resource === 'nodes'
      ? nodeMetrics(object, store, wallMs)
      : podMetrics(object as Pod, store, wallMs);

  if (name !== '') {
    const object = all.find((each) => each.metadata.name === name);
    if (object === undefined) return notFound(resource, '', name);

    const metrics = make(object);
    if (metrics === undefined)
      return resource === 'nodes'
        ? notFound('nodemetrics', group, name)
        : notFound('podmetrics', group, `${namespace}/${name}`);
    return jsonResponse(200, asTable(request) ? tableOf([metrics], request) : metrics);
  }

  const query = new Map(request.query);
  const labels = parseSelector(query.get('labelSelector') ?? '');
  const fields = parseFieldSelector(query.get('fieldSelector') ?? '');
  if (labels.problem !== undefined || fields.problem !== undefined)
    return failure(400, 'BadRequest', labels.problem ?? fields.problem ?? '');

  const items = [...all]
    .filter(
      ({ metadata }) =>
        matchesSelector(labels.selector, metadata.labels) &&
        matchesFields(fields.selector, {
          'metadata.name': metadata.name,
          'metadata.namespace': metadata.namespace ?? '',
        }),
    )
    .sort(
      (a, b) =>
        order(a.metadata.namespace ?? '', b.metadata.namespace ?? '') ||
        order(a.metadata.name, b.metadata.name),
    )
    .map(make)
    .filter((each) => each !== undefined);
  if (asTable(request)) return jsonResponse(200, tableOf(items, request));
  return jsonResponse(200, {
    kind: resource === 'nodes' ? 'NodeMetricsList' : 'PodMetricsList',
    apiVersion: groupVersion,
    metadata: {},
    items: items.map(({ kind: _kind, apiVersion: _version, ...item }) => item),
  });
}

const order = (a: string, b: string): number => ascending(a, b);

const usageText = ({ cpuNanoCores, memoryBytes }: Usage): UsageText => ({
  cpu: formatQuantity({ nanos: BigInt(cpuNanoCores), format: 'DecimalSI' }),
  memory: formatQuantity({
    nanos: BigInt(Math.round(memoryBytes)) * 1_000_000_000n,
    format: 'BinarySI',
  }),
});

function head(
  kind: Metrics['kind'],
  { metadata: { name, namespace, labels } }: ApiObject,
  usage: Usage,
  wallMs: number,
): Metrics {
  return {
    kind,
    apiVersion: groupVersion,
    metadata: {
      name,
      ...definedFields({ namespace }),
      creationTimestamp: formatTime(wallMs),
      ...definedFields({ labels }),
    },
    timestamp: formatTime(usage.atMs),
    window: formatDuration(usage.windowMs),
  };
}

function nodeMetrics(node: ApiObject, store: MetricStore, wallMs: number): Metrics | undefined {
  const usage = store.node(node.metadata.name);
  return usage === undefined
    ? undefined
    : { ...head('NodeMetrics', node, usage, wallMs), usage: usageText(usage) };
}

function podMetrics(pod: Pod, store: MetricStore, wallMs: number): Metrics | undefined {
  if (pod.status?.phase !== 'Running') return undefined;

  const usages = [...(store.pod(`${pod.metadata.namespace ?? ''}/${pod.metadata.name}`) ?? [])];
  const [first, ...rest] = usages.map(([, usage]) => usage);
  if (first === undefined) return undefined;

  const earliest = rest.reduce((found, each) => (each.atMs < found.atMs ? each : found), first);
  return {
    ...head('PodMetrics', pod, earliest, wallMs),
    containers: usages.map(([name, usage]) => ({ name, usage: usageText(usage) })),
  };
}

// ---------------------------------------------------------------- tables

const asTable = ({ headers }: HttpRequest): boolean =>
  (headers['accept'] ?? '').includes('as=Table');

function tableOf(items: readonly Metrics[], request: HttpRequest): object {
  const include = new Map(request.query).get('includeObject') ?? 'Metadata';
  const column = (name: string, format: string, description = ''): object => ({
    name,
    type: 'string',
    format,
    description,
    priority: 0,
  });

  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: {},
    columnDefinitions: [
      column('Name', 'name', 'Name of the resource'),
      column('cpu', 'quantity'),
      column('memory', 'quantity'),
      column('Window', 'duration'),
    ],
    rows: items.map((each) => {
      const usage =
        each.usage ??
        (each.containers ?? [])
          .map((container) => container.usage)
          .reduce<Readonly<Record<string, string>>>(addResources, {});
      const partial =
        include === 'None'
          ? null
          : {
              kind: 'PartialObjectMetadata',
              apiVersion: 'meta.k8s.io/v1',
              metadata: each.metadata,
            };
      const object = include === 'Object' ? each : partial;
      return {
        cells: [
          (each.metadata as { readonly name: string }).name,
          usage['cpu'] ?? '0',
          usage['memory'] ?? '0',
          each.window,
        ],
        object,
      };
    }),
  };
}
