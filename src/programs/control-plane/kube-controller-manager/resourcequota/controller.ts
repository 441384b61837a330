// Recomputes a namespace's usage for its ResourceQuotas. Admission adds usage on writes; this
// controller corrects it.
import { isTerminal } from '#api/core/pod-state.ts';
import type {
  ContainerStatus,
  ResourceQuota,
  PersistentVolumeClaim,
  PodSpec,
  Service,
  Pod,
} from '#api/generated/core-v1.ts';
import { sameJson } from '#lib/equality.ts';
import { canonicalText } from '#lib/hash.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { countedResource, isInScopes, isTerminating, usageOf } from '#api/core/quota-usage.ts';
import { addQuantity, formatQuantity, zeroQuantity, type Quantity } from '#api/meta/quantity.ts';
import { isRequestError } from '#client/api-error.ts';
import type { ResourceRef } from '#client/contract.ts';
import { keyOf, type RunningInformer } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { discover } from '../shared/discovery.ts';
import { splitKey } from '../shared/objects.ts';

const resyncMs = 5 * 60_000;
const discoveryPeriodMs = 30_000;

/** The node resized a running container. */
function wasResized(before: Pod, after: Pod): boolean {
  const old = new Map(
    (before.status?.containerStatuses as readonly ContainerStatus[] | undefined)?.map((each) => [
      each.name,
      each.resources,
    ]),
  );

  return ((after.status?.containerStatuses ?? []) as readonly ContainerStatus[]).some(
    ({ name, resources }) => {
      const had = old.get(name);
      return had !== undefined && !sameJson(had, resources);
    },
  );
}

/**
 * Whether an update frees quota or moves the object to another quota. Admission has already counted
 * increases.
 */
function changesUsage(name: string, old: ApiObject, object: ApiObject): boolean {
  if (name === 'pods') {
    const [before, after] = [old as Pod, object as Pod];
    if (isTerminal(after) && !isTerminal(before)) return true;
    return (
      isTerminating(before.spec as PodSpec) !== isTerminating(after.spec as PodSpec) ||
      wasResized(before, after)
    );
  }

  if (name === 'services') return (old as Service).spec?.type !== (object as Service).spec?.type;
  if (name !== 'persistentvolumeclaims') return false;

  const [before, after] = [old as PersistentVolumeClaim, object as PersistentVolumeClaim];
  return (
    before.spec?.volumeAttributesClassName !== after.spec?.volumeAttributesClassName ||
    !sameJson(before.status?.allocatedResources, after.status?.allocatedResources)
  );
}

export function startResourceQuotaController(context: ControllerContext): void {
  const client = context.client('resourcequota-controller');
  const quotas = context.informer(refs.resourceQuotas);
  const pods = context.informer(refs.pods);
  const queue = context.queue('resourcequota_primary');
  /** The countable resources from discovery, keyed like `deployments.apps`. */
  let known: ReadonlyMap<string, ResourceRef> = new Map();
  const copies = new Map<string, RunningInformer>();
  // Recount only when the spec changes. A recount after admission's status update would miss the
  // object that is not stored yet.
  quotas.onChange(({ type, object, old }) => {
    if (type !== 'delete' && (old === undefined || !sameJson(old.spec, object.spec)))
      queue.add(keyOf(object));
  });

  /**
   * The informer for a counted resource. Freed usage triggers a recount; admission counts added
   * usage.
   */
  function copyOf(group: string, resource: string): RunningInformer | undefined {
    const name = group === '' ? resource : `${resource}.${group}`;
    const ref = known.get(name);
    let copy = copies.get(name);
    if (copy !== undefined || ref === undefined) return copy;
    copy = context.informer(ref);
    copies.set(name, copy);
    copy.onChange(({ type, object, old }) => {
      if (type === 'delete' || (old !== undefined && changesUsage(name, old, object)))
        for (const quota of quotas.list(object.metadata.namespace)) queue.add(keyOf(quota));
    });

    return copy;
  }

  function* reconcile(key: string): Task<void> {
    yield* context.workOn(pods.list(splitKey(key).namespace).length);

    const quota = quotas.get(key);
    if (quota === undefined) return;
    queue.addAfter(key, resyncMs);

    const hard = quota.spec?.hard ?? {};
    const { namespace } = splitKey(key);
    const used: Record<string, string> = {};
    for (const name of Object.keys(hard)) {
      const { group, resource } = countedResource(name);
      const copy = copyOf(group, resource);
      if (copy === undefined) continue;
      yield* copy.waitForSync();
      used[name] = formatQuantity(total(quota, group, resource, copy.list(namespace), name));
    }

    const status = { hard, used };
    if (canonicalText(quota.status ?? {}) === canonicalText(status)) return;
    yield* client.updateStatus(refs.resourceQuotas, namespace, {
      ...quota,
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      status,
    });
  }

  function total(
    quota: ResourceQuota,
    group: string,
    resource: string,
    objects: readonly ApiObject[],
    name: string,
  ): Quantity {
    let sum: Quantity | undefined;
    for (const object of objects) {
      const value = isInScopes(quota.spec, group, resource, object)
        ? usageOf(group, resource, object, context.wallMs()).get(name)
        : undefined;
      if (value !== undefined) sum = sum === undefined ? value : addQuantity(sum, value);
    }

    return sum ?? zeroQuantity;
  }

  /** Upstream checks for new resource types to track every 30 seconds. */
  function* watchDiscovery(): Task<void> {
    for (;;) {
      try {
        const found = (yield* discover(client, true)).filter(
          ({ namespaced, verbs, resource }) =>
            namespaced &&
            verbs.includes('list') &&
            verbs.includes('watch') &&
            !resource.includes('/'),
        );
        const before = known;
        known = new Map(
          found.map((each) => [
            each.group === '' ? each.resource : `${each.resource}.${each.group}`,
            each,
          ]),
        );

        for (const name of [...copies.keys()]) {
          const ref = before.get(name);
          if (known.has(name) || ref === undefined) continue;
          copies.delete(name);
          context.forget(ref);
        }

        if (known.size !== before.size) for (const quota of quotas.list()) queue.add(keyOf(quota));
      } catch (error) {
        if (!isRequestError(error)) throw error;
      }

      yield* context.host.clock.sleep(discoveryPeriodMs);
    }
  }

  context.host.tasks.spawn('resourcequota discovery', watchDiscovery());
  context.start({ name: 'resourcequota', queue, workers: 5, watches: [quotas, pods], reconcile });
}
