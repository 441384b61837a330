// ResourceQuota: checks an object's usage against its namespace's quotas and records it there
// before the object is stored.
import { ascending } from '#lib/order.ts';
import {
  isInScopes,
  isTerminating,
  missingConstraints,
  usageOf,
  type Usage,
} from '#api/core/quota-usage.ts';
import type { ResourceQuotaSpec, PodSpec } from '#api/generated/core-v1.ts';
import {
  addQuantity,
  compareQuantity,
  formatQuantity,
  quantityOf,
  subtractQuantity,
  type Quantity,
  type ResourceList,
} from '#api/meta/quantity.ts';
import type { Task } from '#kernel/task.ts';
import { forbidden } from '../status.ts';
import { keyFor } from '../storage/watch-caches.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import {
  type AdmissionContext,
  type AdmissionPlugin,
  type AdmissionRequest,
  specOf,
} from './plugin.ts';

interface Quota extends StoredObject {
  readonly spec: ResourceQuotaSpec;
  /**
   * Only the status is enforced, so a quota takes effect once its controller has computed the
   * usage.
   */
  readonly status?: { readonly hard?: ResourceList; readonly used?: ResourceList };
}

/** Resources whose usage can grow in an update. */
const measuredOnUpdate = new Set(['services', 'persistentvolumeclaims']);
const uncounted = new Set(['events', 'leases', 'bindings', 'localsubjectaccessreviews']);
const attempts = 10;

export const resourceQuota: AdmissionPlugin = {
  name: 'ResourceQuota',
  handles: (request) => {
    const { namespace, subresource, operation, group, resource } = request;
    if (namespace === '' || uncounted.has(resource)) return false;
    if (operation === 'CREATE') return subresource === '';
    if (operation !== 'UPDATE' || group !== '') return false;
    if (subresource !== '') return subresource === 'resize';
    return measuredOnUpdate.has(resource) || (resource === 'pods' && movesPod(request));
  },
  *validateSlowly(request, context) {
    const quotas = context.watchCaches
      .cache('resourcequotas')
      .list(request.namespace) as readonly Quota[];
    if (quotas.length === 0) return;

    const usage = measure(request, context.host.clock.wallMs());
    const matchingQuotas = quotas.filter((quota) => check(request, quota, usage) !== undefined);
    if (request.dryRun) return;
    for (const quota of matchingQuotas) yield* recordUsage(request, context, quota, usage);
  },
};

/** Adding or removing a pod's deadline changes which quotas it counts against. */
function movesPod({ object, old }: AdmissionRequest): boolean {
  if (object === undefined || old === undefined) return false;
  return (
    isTerminating(specOf(object) as unknown as PodSpec) !==
    isTerminating(specOf(old) as unknown as PodSpec)
  );
}

/**
 * Records the usage in the quota's status. After a conflict it checks again against the new status.
 */
function* recordUsage(
  request: AdmissionRequest,
  { storage }: AdmissionContext,
  known: Quota,
  usage: Measured,
): Task<void> {
  let quota: Quota | undefined = known;
  for (let attempt = 0; attempt < attempts && quota !== undefined; attempt++) {
    const used = check(request, quota, usage);
    if (used === undefined) return;

    const next: Quota = {
      ...quota,
      status: { ...quota.status, used: { ...quota.status?.used, ...used } },
    };
    const written = yield* storage.write(
      keyFor('resourcequotas', request.namespace, quota.metadata.name),
      next,
      Number(quota.metadata.resourceVersion),
    );
    if (written.ok) return;
    quota = written.current as Quota | undefined;
  }
}

interface Measured {
  /** The object's total usage. */
  readonly whole: Usage;
  /** The increase in usage, charged to quotas that already count the object. */
  readonly more: Usage;
}

function measure(request: AdmissionRequest, wallMs: number): Measured {
  const { group, resource } = request;
  const after = usageOf(group, resource, request.object as StoredObject, wallMs);
  if (request.operation === 'CREATE' || request.old === undefined)
    return { whole: after, more: after };

  const before = usageOf(group, resource, request.old, wallMs);
  const change = new Map<string, Quantity>();
  for (const [name, value] of after) {
    const was = before.get(name);
    const more = was === undefined ? value : subtractQuantity(value, was);
    if (more.nanos > 0n) change.set(name, more);
  }

  return { whole: after, more: change };
}

/**
 * The quota's new `used` values; undefined if it does not match the request. Throws if a limit is
 * exceeded.
 */
function check(
  request: AdmissionRequest,
  quota: Quota,
  measured: Measured,
): ResourceList | undefined {
  const hard = quota.status?.hard ?? {};
  const object = request.object as StoredObject;
  const isPod = request.resource === 'pods' && request.group === '';
  if (!isInScopes(quota.spec, request.group, request.resource, object)) return undefined;

  const { old } = request;
  const usage =
    old === undefined || isInScopes(quota.spec, request.group, request.resource, old)
      ? measured.more
      : measured.whole;
  const name = object.metadata.name;
  const missing = isPod
    ? missingConstraints(specOf(object) as unknown as PodSpec, Object.keys(hard))
    : [];
  if (missing.length > 0)
    throw forbidden(
      request,
      name,
      `failed quota: ${quota.metadata.name}: must specify ${missing.join('; ')}`,
    );

  const asked = [...usage]
    .filter(([resource, value]) => hard[resource] !== undefined && value.nanos !== 0n)
    .sort(([a], [b]) => ascending(a, b));
  if (asked.length === 0) return undefined;

  const used = quota.status?.used ?? {};
  const unknown = asked.filter(([resource]) => used[resource] === undefined);
  if (unknown.length > 0)
    throw forbidden(
      request,
      name,
      `status unknown for quota: ${quota.metadata.name}, resources: ${unknown.map(([resource]) => resource).join(',')}`,
    );

  const next: Record<string, string> = {};
  const exceeded: (readonly [string, Quantity])[] = [];
  for (const [resource, value] of asked) {
    const sum = addQuantity(quantityOf(used[resource]), value);
    if (compareQuantity(sum, quantityOf(hard[resource])) > 0) exceeded.push([resource, value]);
    next[resource] = formatQuantity(sum);
  }

  if (exceeded.length === 0) return next;

  const say = (pick: (resource: string, value: Quantity) => string): string =>
    exceeded.map(([resource, value]) => `${resource}=${pick(resource, value)}`).join(',');
  throw forbidden(
    request,
    name,
    `exceeded quota: ${quota.metadata.name}, requested: ${say((_, value) => formatQuantity(value))}, used: ${say((resource) => used[resource] as string)}, limited: ${say((resource) => hard[resource] as string)}`,
  );
}
