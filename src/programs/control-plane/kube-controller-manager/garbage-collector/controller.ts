// The garbage collector: deletes objects whose last owner is gone, and completes foreground and
// orphan deletions.
import { omitEmpty } from '#lib/defined-fields.ts';
import type { ApiObject, OwnerReference } from '#api/meta/object.ts';
import { ApiError, ignoring, isConflict, isNotFound, isRequestError } from '#client/api-error.ts';
import type { ResourceRef } from '#client/contract.ts';
import { RetryError } from '#client/controller.ts';
import { mergePatch, strategicPatch } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { runConcurrently } from '../shared/batch.ts';
import type { ControllerContext } from '../shared/context.ts';
import { apiVersionOf, discover } from '../shared/discovery.ts';
import {
  decideCollection,
  foregroundFinalizer,
  orphanFinalizer,
  OwnerGraph,
  type GraphNode,
} from './graph.ts';

const discoveryPeriodMs = 30_000;

export function startGarbageCollector(context: ControllerContext): void {
  const { host } = context;
  const client = context.client('generic-garbage-collector', { qps: 2 });
  const recorder = context.recorder('garbage-collector-controller', client);
  const removing = context.queue('garbage_collector_attempt_to_delete');
  const orphaning = context.queue('garbage_collector_attempt_to_orphan');
  const graph = new OwnerGraph({
    attemptToDelete: ({ uid }) => removing.add(uid),
    attemptToOrphan: ({ uid }) => orphaning.add(uid),
    reportOtherNamespace: ({ apiVersion, kind, namespace, name, uid }, owner) =>
      recorder.event(
        { apiVersion, kind, metadata: { name, uid, ...omitEmpty({ namespace }) } },
        'Warning',
        'OwnerRefInvalidNamespace',
        `ownerRef [${owner.apiVersion}/${owner.kind}, namespace: ${namespace}, name: ${owner.name}, uid: ${owner.uid}] does not exist in namespace "${namespace}"`,
      ),
  });
  /** The watched resources, keyed by `group/resource`. */
  const monitored = new Map<string, ResourceRef>();

  /**
   * Watches every kind that can be listed and deleted. New (custom) kinds are added as they appear
   * in discovery.
   */
  function* monitorKinds(): Task<void> {
    for (;;) {
      try {
        const found = yield* discover(client, true);
        context.kinds.note(found);
        for (const resource of found) {
          const key = `${resource.group}/${resource.resource}`;
          if (monitored.has(key) || resource.resource === 'events') continue;
          if (!['delete', 'list', 'watch'].every((verb) => resource.verbs.includes(verb))) continue;

          const ref: ResourceRef = {
            group: resource.group,
            version: resource.version,
            resource: resource.resource,
          };
          monitored.set(key, ref);
          context.informer(ref).onChange(({ type, object }) => {
            if (type === 'delete') graph.forget(object.metadata.uid ?? '');
            else
              graph.observe(
                object.kind === undefined || object.kind === ''
                  ? { ...object, apiVersion: apiVersionOf(resource), kind: resource.kind }
                  : object,
                ref,
              );
          });
        }

        // Stop watching custom kinds that are no longer served. Their objects were deleted first.
        const served = new Set(found.map((resource) => `${resource.group}/${resource.resource}`));
        for (const [key, ref] of monitored) {
          if (served.has(key)) continue;
          monitored.delete(key);
          context.forget(ref);
        }
      } catch (error) {
        if (!isRequestError(error)) throw error;
      }

      yield* host.clock.sleep(discoveryPeriodMs);
    }
  }

  function* attemptToDelete(uid: string): Task<void> {
    const node = graph.get(uid);
    if (node === undefined) return;
    if (node.beingDeleted && !node.deletingDependents) return;

    const discovered = yield* context.kinds.find(node.apiVersion, node.kind);
    const resource = node.ref ?? discovered;
    // The kind's CRD may be newer than the last discovery, so retry.
    if (resource === undefined)
      throw new RetryError(`unable to get REST mapping for ${node.apiVersion}/${node.kind}`);

    // A virtual node has its dependent's namespace, which may not suit its kind.
    if (discovered?.namespaced === true && node.namespace === '') return;

    const namespace = discovered?.namespaced === false ? '' : node.namespace;
    let latest = yield* read(resource, { namespace, name: node.name });
    if (latest === undefined || latest.metadata.uid !== uid) {
      // The informer will report the deletion, except for a virtual node, which exists only because
      // of an invalid reference.
      if (node.virtual) graph.forget(uid);
      return;
    }

    // Retry until the informer has seen this owner. If it were deleted before its kind is watched,
    // it would stay in the graph forever.
    if (node.virtual) throw new RetryError('not observed yet');
    if (node.deletingDependents) return yield* finishForeground(node, resource, latest);

    const owners = latest.metadata.ownerReferences ?? [];
    if (owners.length === 0) return;

    const solid: string[] = [];
    const dangling: string[] = [];
    const waiting: string[] = [];
    for (const owner of owners) {
      const state = yield* ownerState(node, owner);
      if (state === 'absent') dangling.push(owner.uid);
      else if (state === 'waiting') waiting.push(owner.uid);
      else solid.push(owner.uid);
    }

    const verdict = decideCollection(
      { solid, dangling, waiting },
      node.dependents.size > 0,
      latest.metadata.finalizers ?? [],
    );
    if (verdict.kind === 'keep') return;
    if (verdict.kind === 'drop-owners') {
      yield* dropOwners(resource, latest, verdict.uids);
      return;
    }

    if (
      verdict.policy === 'Foreground' &&
      waiting.length > 0 &&
      [...node.dependents].some((dependent) => dependent.deletingDependents)
    ) {
      // Owners and dependents may wait for each other in a cycle. Break it by no longer blocking
      // this object's owners.
      latest = yield* patchMetadata(resource, latest, {
        metadata: {
          resourceVersion: latest.metadata.resourceVersion,
          ownerReferences: owners.map((owner) => ({ ...owner, blockOwnerDeletion: false })),
        },
      });
      if (latest === undefined) return;
    }

    context.decided('garbage-collector', `${node.namespace}/${node.name}`, 'delete', {
      says: 'no-owner',
      kind: node.kind,
    });

    try {
      const options = {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        propagationPolicy: verdict.policy,
        preconditions: {
          uid,
          ...(latest.metadata.resourceVersion === undefined
            ? {}
            : { resourceVersion: latest.metadata.resourceVersion }),
        },
      };
      yield* client.delete(resource, node.namespace, node.name, options);
    } catch (error) {
      if (isNotFound(error)) return;
      if (isConflict(error)) throw new RetryError('changed meanwhile');
      throw error;
    }
  }

  function* ownerState(
    node: GraphNode,
    reference: OwnerReference,
  ): Task<'absent' | 'waiting' | 'solid'> {
    const { uid, apiVersion, kind, name } = reference;
    if (graph.isAbsent(node.namespace, reference) || graph.isAbsent('', reference)) return 'absent';

    const resource = yield* context.kinds.find(apiVersion, kind);
    if (resource === undefined)
      throw new RetryError(`unable to get REST mapping for ${apiVersion}/${kind}`);

    // A cluster-scoped object can't have a namespaced owner, and is never collected for it.
    if (resource.namespaced && node.namespace === '') return 'solid';

    const owner = yield* read(resource, {
      namespace: resource.namespaced ? node.namespace : '',
      name,
    });

    if (owner === undefined || owner.metadata.uid !== uid) {
      graph.noteAbsent(node.namespace, reference);
      return 'absent';
    }

    return owner.metadata.deletionTimestamp !== undefined &&
      (owner.metadata.finalizers ?? []).includes(foregroundFinalizer)
      ? 'waiting'
      : 'solid';
  }

  function* finishForeground(
    node: GraphNode,
    resource: ResourceRef,
    latest: ApiObject,
  ): Task<void> {
    const blocking = graph.blockingDependents(node);
    if (blocking.length === 0) return yield* removeFinalizer(resource, latest, foregroundFinalizer);
    for (const dependent of blocking)
      if (!dependent.deletingDependents) removing.add(dependent.uid);
  }

  function* attemptToOrphan(uid: string): Task<void> {
    const node = graph.get(uid);
    if (node?.ref === undefined) return;

    const { ref } = node;
    const errors = yield* runConcurrently(
      host,
      'orphan',
      [...node.dependents].map((dependent) => letGo(dependent, uid)),
    );
    if (errors[0] !== undefined) throw errors[0];

    const latest = yield* read(ref, node);
    if (latest !== undefined && latest.metadata.uid === uid)
      yield* removeFinalizer(ref, latest, orphanFinalizer);
  }

  function* letGo(dependent: GraphNode, owner: string): Task<void> {
    if (dependent.ref === undefined) return;

    const patch = {
      metadata: { ownerReferences: [{ $patch: 'delete', uid: owner }], uid: dependent.uid },
    };

    try {
      yield* client.patch(
        dependent.ref,
        dependent.namespace,
        dependent.name,
        strategicPatch,
        patch,
      );
    } catch (error) {
      if (isNotFound(error)) return;
      // Custom resources don't support strategic merge.
      if (!(error instanceof ApiError) || error.code !== 415) throw error;

      const latest = yield* read(dependent.ref, dependent);
      if (latest !== undefined) yield* dropOwners(dependent.ref, latest, [owner]);
    }
  }

  function* dropOwners(
    resource: ResourceRef,
    object: ApiObject,
    uids: readonly string[],
  ): Task<void> {
    const kept = (object.metadata.ownerReferences ?? []).filter(({ uid }) => !uids.includes(uid));
    const patch = {
      metadata: {
        resourceVersion: object.metadata.resourceVersion,
        ownerReferences: kept.length === 0 ? null : kept,
      },
    };
    yield* patchMetadata(resource, object, patch);
  }

  function* removeFinalizer(
    resource: ResourceRef,
    object: ApiObject,
    finalizer: string,
  ): Task<void> {
    const finalizers = object.metadata.finalizers ?? [];
    if (!finalizers.includes(finalizer)) return;

    const kept = finalizers.filter((other) => other !== finalizer);
    yield* patchMetadata(resource, object, {
      metadata: {
        resourceVersion: object.metadata.resourceVersion,
        finalizers: kept.length === 0 ? null : kept,
      },
    });
  }

  function* patchMetadata(
    resource: ResourceRef,
    { metadata }: ApiObject,
    patch: object,
  ): Task<ApiObject | undefined> {
    try {
      return yield* client.patch(
        resource,
        metadata.namespace ?? '',
        metadata.name,
        mergePatch,
        patch,
      );
    } catch (error) {
      if (isNotFound(error)) return undefined;
      if (isConflict(error)) throw new RetryError('changed meanwhile');
      throw error;
    }
  }

  function* read(
    resource: ResourceRef,
    { namespace, name }: { readonly namespace: string; readonly name: string },
  ): Task<ApiObject | undefined> {
    return yield* ignoring(isNotFound, client.get(resource, namespace, name));
  }

  const workers = context.flags.number('concurrent-gc-syncs', 20);
  context.host.tasks.spawn('garbage-collector discovery', monitorKinds());
  context.start({
    name: 'garbage-collector',
    queue: removing,
    workers,
    watches: [],
    reconcile: attemptToDelete,
  });
  context.start({
    name: 'garbage-collector',
    queue: orphaning,
    workers,
    watches: [],
    reconcile: attemptToOrphan,
  });
}
