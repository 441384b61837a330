// kube-apiserver's /metrics. Names, labels and stability follow upstream's reference; only
// simulated values are included.
import { ascending } from '#lib/order.ts';
import type { Host } from '#kernel/host.ts';
import {
  countUpTo,
  Histogram,
  family,
  latencyBounds,
  processFamilies,
  Counter,
  type Family,
  type Sample,
} from '#wire/metrics.ts';
import { buildFamily } from '#images/build-info.ts';
import type { FlowControl } from './flow-control/flow-control.ts';
import type { RequestContext, Pipeline } from './pipeline.ts';
import type { ResourceTable } from './registry/resources.ts';
import type { EtcdClient } from './storage/etcd-client.ts';
import type { WatchHub } from './storage/watch-hub.ts';

export interface ServerState {
  /** In wall clock time. */
  readonly startedMs: number;
  readonly pipeline: Pipeline;
  /** Not every API server has one. */
  readonly flowControl?: FlowControl;
  /** The Kubernetes version; undefined for an extension server. */
  readonly version?: string;
  readonly hub: WatchHub;
  readonly etcd: EtcdClient;
  readonly table: ResourceTable;
}

export function apiserverMetrics(
  host: Host,
  { startedMs, pipeline, flowControl, hub, etcd, table, version }: ServerState,
): readonly Family[] {
  const families = [
    ...processFamilies(host, startedMs),
    ...requestFamilies(pipeline),
    inflightFamily(pipeline.inFlightRequests.values()),
    ...objectFamilies(hub, table),
    etcdFamily(etcd, table),
  ];
  if (version !== undefined) families.push(buildFamily(version));
  if (flowControl !== undefined)
    families.push(...flowFamilies(flowControl, pipeline.inFlightRequests.values()));
  return families;
}

// ---------------------------------------------------------------- requests

const verbs: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT' };
const connecting = new Set(['attach', 'exec', 'portforward', 'proxy']);
/** The only non-resource paths that the real server counts. */
const counted = /^\/(?:healthz|livez|readyz|metrics)(?:\/|$)/;

function requestFamilies({ answered }: Pipeline): readonly Family[] {
  const total = new Counter();
  const seconds = new Histogram((bucket) => latencyBounds[bucket] ?? Infinity);
  for (const [key, measured] of answered.measured) {
    const [
      verb = '',
      group = '',
      version = '',
      resource = '',
      subresource = '',
      code = '',
      collection = '',
      how = '',
      dryRun = '',
    ] = key.split('\n');
    if (resource === '' && !counted.test(subresource)) continue;

    const scope = scopeLabelOf(resource, verb, collection);
    const verbLabel = verbLabelOf(verb, subresource, how);
    const about = [
      resource === '' ? '' : 'apiserver',
      dryRun,
      group,
      resource,
      scope,
      subresource,
      verbLabel,
      version,
    ].join('\n');
    total.add(`${code}\n${about}`, countUpTo(Infinity, measured.counts));
    // Streams are excluded from the latency histogram.
    if (verb !== 'watch' && !connecting.has(subresource)) seconds.merge(measured, about);
  }

  const labels = [
    'component',
    'dry_run',
    'group',
    'resource',
    'scope',
    'subresource',
    'verb',
    'version',
  ];

  return [
    family(
      'histogram',
      'apiserver_request_duration_seconds',
      '[STABLE] How long requests took that are no streams, in seconds, by what they asked for.',
      seconds.samples(latencyBounds.length, labels),
    ),
    family(
      'counter',
      'apiserver_request_total',
      '[STABLE] Requests that were answered, by what they asked for and the code of the answer.',
      total.samples(['code', ...labels]),
    ),
  ];
}

const isLong = ({ info }: RequestContext): boolean =>
  info.verb === 'watch' || connecting.has(info.subresource);

function inflightFamily(inFlightRequests: readonly RequestContext[]): Family {
  const now = { mutating: 0, readOnly: 0 };
  for (const passage of inFlightRequests)
    if (!isLong(passage))
      now[['get', 'list'].includes(passage.info.verb) ? 'readOnly' : 'mutating']++;
  return family(
    'gauge',
    'apiserver_current_inflight_requests',
    '[STABLE] Requests that are being answered, by kind; no streams.',
    Object.entries(now).map(([kind, value]) => ({ labels: { request_kind: kind }, value })),
  );
}

// ---------------------------------------------------------------- priority and fairness

function flowFamilies(
  flowControl: FlowControl,
  inFlightRequests: readonly RequestContext[],
): readonly Family[] {
  const dispatched = new Counter();
  const rejected = new Counter();
  for (const [key, times] of flowControl.admissions.counts) {
    const [schema = '', level = '', admission = ''] = key.split('\n');
    if (admission === 'at once' || admission === 'waited')
      dispatched.add(`${schema}\n${level}`, times);
    else rejected.add(`${schema}\n${level}\n${admission}`, times);
  }

  const requests = new Counter();
  const seats = new Counter();
  for (const { seated } of inFlightRequests) {
    if (seated === undefined) continue;

    const key = `${seated.schema.metadata.name}\n${seated.level.shape.name}`;
    requests.add(key);
    seats.add(key, seated.width);
  }

  const labels = ['flow_schema', 'priority_level'];
  const limits = flowControl
    .shapes()
    .map(({ name, seats: most }): Sample => ({ labels: { priority_level: name }, value: most }));

  return [
    family(
      'gauge',
      'apiserver_flowcontrol_current_executing_requests',
      '[BETA] Requests that hold seats.',
      requests.samples(labels),
    ),
    family(
      'gauge',
      'apiserver_flowcontrol_current_executing_seats',
      '[BETA] Seats that requests hold.',
      seats.samples(labels),
    ),
    family(
      'counter',
      'apiserver_flowcontrol_dispatched_requests_total',
      '[BETA] Requests that got their seats.',
      dispatched.samples(labels),
    ),
    family(
      'gauge',
      'apiserver_flowcontrol_nominal_limit_seats',
      '[BETA] Seats of each priority level.',
      limits.sort((a, b) =>
        ascending(a.labels?.['priority_level'] ?? '', b.labels?.['priority_level'] ?? ''),
      ),
    ),
    family(
      'counter',
      'apiserver_flowcontrol_rejected_requests_total',
      '[BETA] Requests that got none, by reason.',
      rejected.samples([...labels, 'reason']),
    ),
  ];
}

// ---------------------------------------------------------------- objects

/** Object counts, only for resources whose watch cache is populated. */
function objectFamilies(hub: WatchHub, table: ResourceTable): readonly Family[] {
  const sizes = new Map(
    hub.all.filter((cache) => cache.ready).map((cache) => [cache.prefix, cache.size]),
  );
  const found = new Map<
    string,
    { readonly group: string; readonly resource: string; readonly value: number }
  >();

  for (const { declaration } of table.all()) {
    const { group, resource, storagePrefix } = declaration;
    const value = sizes.get(`/registry/${storagePrefix}/`);
    if (value !== undefined && !found.has(storagePrefix))
      found.set(storagePrefix, { group, resource, value });
  }

  const rows = [...found.values()].sort((a, b) =>
    ascending(`${a.group}/${a.resource}`, `${b.group}/${b.resource}`),
  );

  return [
    family(
      'gauge',
      'apiserver_resource_objects',
      '[ALPHA] Objects that are stored, by resource.',
      rows.map(({ group, resource, value }) => ({ labels: { group, resource }, value })),
    ),
    family(
      'gauge',
      'apiserver_storage_objects',
      '[STABLE] (Deprecated since 1.34.0) Objects that are stored, by resource: see apiserver_resource_objects.',
      rows.map(({ group, resource, value }) => ({
        labels: { resource: group === '' ? resource : `${resource}.${group}` },
        value,
      })),
    ),
  ];
}

/** etcd request metrics, only for keys of API objects. */
function etcdFamily({ answered }: EtcdClient, table: ResourceTable): Family {
  const byPrefix = new Map(
    table
      .all()
      .toReversed()
      .map(({ declaration }) => [declaration.storagePrefix.split('/')[0], declaration]),
  );
  const seconds = new Histogram((bucket) => latencyBounds[bucket] ?? Infinity);
  for (const [key, measured] of answered.measured) {
    const [operation = '', prefix = ''] = key.split('\n');
    const declaration = byPrefix.get(prefix);
    if (declaration !== undefined)
      seconds.merge(measured, `${declaration.group}\n${operation}\n${declaration.resource}`);
  }

  return family(
    'histogram',
    'etcd_request_duration_seconds',
    '[ALPHA] How long etcd took, in seconds, by what was done with which resource.',
    seconds.samples(latencyBounds.length, ['group', 'operation', 'resource']),
  );
}

function scopeLabelOf(resource: string, verb: string, collection: string): string {
  if (resource === '') return '';
  if (verb === 'create' || collection === '') return 'resource';
  return collection;
}

function verbLabelOf(verb: string, subresource: string, how: string | undefined): string {
  if (connecting.has(subresource)) return 'CONNECT';
  if (how === 'apply') return 'APPLY';
  return verbs[verb] ?? verb.toUpperCase();
}
