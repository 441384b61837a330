// Deletes everything in a namespace that is being deleted, kind by kind, and then removes its
// finalizer.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { Pod, Namespace } from '#api/generated/core-v1.ts';
import { setCondition, type Condition } from '#api/meta/conditions.ts';
import { canonicalText } from '#lib/hash.ts';
import type { ApiObject, ListOf } from '#api/meta/object.ts';
import { parseTime } from '#lib/time.ts';
import { ApiError, ignoring, isConflict, isNotFound } from '#client/api-error.ts';
import type { ResourceRef } from '#client/contract.ts';
import { RetryError } from '#client/controller.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { discover, type Discovered } from '../shared/discovery.ts';

/** The objects of one kind that remain after a deletion pass. */
interface RemainingObjects {
  readonly kind: string;
  readonly count: number;
  readonly finalizers: readonly string[];
  /** The estimated time until they are gone: the pods' grace period, or 15 s for finalizers. */
  readonly seconds: number;
}

export function startNamespaceController(context: ControllerContext): void {
  const client = context.client('namespace-controller', { qps: 20, burst: 100 });
  const namespaces = context.informer(refs.namespaces);
  const queue = context.queue('namespace');
  namespaces.onChange(({ type, object }) => {
    // Wait a little, so that other API servers also see the deletion and reject new objects.
    if (type !== 'delete' && object.metadata.deletionTimestamp !== undefined)
      queue.addAfter(object.metadata.name, 5000);
  });

  function* reconcile(name: string): Task<void> {
    const cached = namespaces.get(name);
    if (cached?.metadata.deletionTimestamp === undefined) return;

    let namespace: Namespace;
    try {
      namespace = yield* client.get<Namespace>(refs.namespaces, '', name);
    } catch (error) {
      if (isNotFound(error)) return;
      throw error;
    }

    if (namespace.metadata.deletionTimestamp === undefined) return;
    if (namespace.status?.phase !== 'Terminating')
      namespace = yield* client.updateStatus(refs.namespaces, '', {
        ...namespace,
        status: { ...namespace.status, phase: 'Terminating' },
      });
    if (!(namespace.spec?.finalizers ?? []).includes('kubernetes')) return;

    const passedSeconds =
      (context.wallMs() - (parseTime(namespace.metadata.deletionTimestamp) ?? 0)) / 1000;
    const remains: RemainingObjects[] = [];
    const failures: string[] = [];
    const stale: string[] = [];
    const resources = yield* discover(client, true, (groupVersion) => stale.push(groupVersion));
    // Delete pods first, and nothing else while one remains (KEP 5080), so that their configuration
    // and network policies outlive them.
    for (const resource of podsFirst(resources)) {
      if (!resource.namespaced || !resource.verbs.includes('delete')) continue;
      if (remains.length > 0 && remains[0]?.kind === 'pods.') break;
      try {
        const left = yield* deleteAll(resource, name, passedSeconds);
        if (left !== undefined) remains.push(left);
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        failures.push(error.message);
      }
    }

    namespace = yield* writeConditions(namespace, remains, failures, stale);
    if (failures.length > 0) throw new RetryError(failures.join('; '));
    if (remains.length > 0) {
      // Like upstream, retry after half the estimate plus a second.
      queue.addAfter(
        name,
        (Math.floor(Math.max(...remains.map(({ seconds }) => seconds)) / 2) + 1) * 1000,
      );

      return;
    }

    // An unavailable API may still hold objects in this namespace.
    if (stale.length > 0) return queue.addAfter(name, 30_000);

    const finalizers = (namespace.spec?.finalizers ?? []).filter(
      (finalizer) => finalizer !== 'kubernetes',
    );
    yield* ignoring(
      isNotFound,
      client.subresource('PUT', refs.namespaces, '', name, 'finalize', {
        ...namespace,
        apiVersion: 'v1',
        kind: 'Namespace',
        spec: { ...namespace.spec, finalizers },
      }),
    );
  }

  function* deleteAll(
    resource: Discovered,
    namespace: string,
    passedSeconds: number,
  ): Task<RemainingObjects | undefined> {
    const path = collectionPath(resource, namespace);
    if (resource.verbs.includes('deletecollection')) {
      const before = yield* list(resource, namespace);
      if (before.items.length === 0) return undefined;
      yield* client.raw('DELETE', path, {
        body: { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' },
      });
    } else {
      for (const { metadata } of (yield* list(resource, namespace)).items) {
        yield* ignoring(
          isNotFound,
          client.delete(resource, namespace, metadata.name, {
            kind: 'DeleteOptions',
            apiVersion: 'v1',
            propagationPolicy: 'Background',
          }),
        );
      }
    }

    const left = yield* list(resource, namespace);
    if (left.items.length === 0) return undefined;

    const finalizers = left.items.flatMap(({ metadata }) => metadata.finalizers ?? []);
    const grace =
      resource.group === '' && resource.resource === 'pods'
        ? longestGrace(left.items as readonly Pod[])
        : 0;
    const finalizerSeconds = finalizers.length > 0 ? 15 : 0;
    const seconds = grace > passedSeconds ? grace : finalizerSeconds;
    return {
      kind: `${resource.resource}.${resource.group}`,
      count: left.items.length,
      finalizers,
      seconds,
    };
  }

  function* list(resource: ResourceRef, namespace: string): Task<ListOf<ApiObject>> {
    return yield* client.list<ApiObject>(resource, namespace);
  }

  function* writeConditions(
    namespace: Namespace,
    remains: readonly RemainingObjects[],
    failures: readonly string[],
    stale: readonly string[],
  ): Task<Namespace> {
    const now = context.now();
    const held = remains.filter(({ finalizers }) => finalizers.length > 0);
    const counts = new Map<string, number>();
    for (const { finalizers } of held)
      for (const finalizer of finalizers) counts.set(finalizer, (counts.get(finalizer) ?? 0) + 1);
    const wanted: readonly Condition[] = [
      stale.length > 0
        ? {
            type: 'NamespaceDeletionDiscoveryFailure',
            status: 'True',
            reason: 'DiscoveryFailed',
            message: `Discovery failed for some groups, ${stale.length} failing: unable to retrieve the complete list of server APIs: ${stale.map((each) => `${each}: stale GroupVersion discovery: ${each}`).join(', ')}`,
          }
        : {
            type: 'NamespaceDeletionDiscoveryFailure',
            status: 'False',
            reason: 'ResourcesDiscovered',
            message: 'All resources successfully discovered',
          },
      {
        type: 'NamespaceDeletionGroupVersionParsingFailure',
        status: 'False',
        reason: 'ParsedGroupVersions',
        message: 'All legacy kube types successfully parsed',
      },
      failures.length > 0
        ? {
            type: 'NamespaceDeletionContentFailure',
            status: 'True',
            reason: 'ContentDeletionFailed',
            message: `Failed to delete all resource types, ${failures.length} remaining: ${failures.join(', ')}`,
          }
        : {
            type: 'NamespaceDeletionContentFailure',
            status: 'False',
            reason: 'ContentDeleted',
            message: 'All content successfully deleted, may be waiting on finalization',
          },
      remains.length > 0
        ? {
            type: 'NamespaceContentRemaining',
            status: 'True',
            reason: 'SomeResourcesRemain',
            message: `Some resources are remaining: ${remains
              .map(({ kind, count }) => `${kind} has ${count} resource instances`)
              .sort()
              .join(', ')}`,
          }
        : {
            type: 'NamespaceContentRemaining',
            status: 'False',
            reason: 'ContentRemoved',
            message: 'All content successfully removed',
          },
      held.length > 0
        ? {
            type: 'NamespaceFinalizersRemaining',
            status: 'True',
            reason: 'SomeFinalizersRemain',
            message: `Some content in the namespace has finalizers remaining: ${[...counts]
              .map(([name, count]) => `${name} in ${count} resource instances`)
              .sort()
              .join(', ')}`,
          }
        : {
            type: 'NamespaceFinalizersRemaining',
            status: 'False',
            reason: 'ContentHasNoFinalizers',
            message: 'All content-preserving finalizers finished',
          },
    ];
    let conditions: readonly Condition[] = namespace.status?.conditions ?? [];
    for (const condition of wanted) conditions = setCondition(conditions, condition, now);
    if (canonicalText(conditions) === canonicalText(namespace.status?.conditions ?? []))
      return namespace;
    try {
      return yield* client.updateStatus<Namespace>(refs.namespaces, '', {
        ...namespace,
        apiVersion: 'v1',
        kind: 'Namespace',
        status: { ...namespace.status, conditions },
      });
    } catch (error) {
      if (isConflict(error)) throw new RetryError('namespace changed');
      throw error;
    }
  }

  context.start({
    name: 'namespace',
    queue,
    workers: context.flags.number('concurrent-namespace-syncs', 10),
    watches: [namespaces],
    reconcile,
  });
}

function longestGrace(pods: readonly Pod[]): number {
  const running = pods.filter(({ status }) => !isTerminalPhase(status?.phase));
  return Math.max(0, ...running.map(({ spec }) => Number(spec.terminationGracePeriodSeconds ?? 0)));
}

function podsFirst(resources: readonly Discovered[]): readonly Discovered[] {
  const isPods = ({ group, resource }: Discovered): boolean => group === '' && resource === 'pods';
  return [...resources.filter(isPods), ...resources.filter((each) => !isPods(each))];
}

function collectionPath({ group, version, resource }: ResourceRef, namespace: string): string {
  return `${group === '' ? `/api/${version}` : `/apis/${group}/${version}`}/namespaces/${namespace}/${resource}`;
}
