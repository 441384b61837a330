// The DaemonSet controller: runs one pod on every eligible node.
import { isTerminating } from '#api/core/pod-state.ts';
import { sameJson } from '#lib/equality.ts';
import type { ControllerRevision, DaemonSet } from '#api/generated/apps-v1.ts';
import type { Pod, PodTemplateSpec } from '#api/generated/core-v1.ts';
import { canonicalText } from '#lib/hash.ts';
import { matchesSelector, toSelector } from '#api/meta/labels.ts';
import { templateGenerationAnnotation } from '#api/meta/well-known.ts';
import { isNamespaceTerminating, isNotFound } from '#client/api-error.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { claimObjects, formerAndFutureOwners } from '../shared/adopt.ts';
import { slowStart, runConcurrently } from '../shared/batch.ts';
import type { ControllerContext } from '../shared/context.ts';
import { Expectations } from '../shared/expectations.ts';
import { ownerFinder, ownerRef } from '../shared/objects.ts';
import { PodControl } from '../shared/pod-control.ts';
import { nextAvailableInMs } from '../shared/pods.ts';
import { claimHistory, currentRevision, truncateHistory } from '../shared/revisions.ts';
import {
  computeStatus,
  decidePlacement,
  decidePods,
  decideUpdate,
  groupByNode,
  nodeOf,
  pinToNode,
} from './decide.ts';
import { addDaemonTolerations } from '#api/apps/daemon-tolerations.ts';

const apiVersion = 'apps/v1';
const hashLabel = 'controller-revision-hash';
const generationLabel = 'pod-template-generation';
const burst = 250;
const failedBackoffMs = 1000;

export function startDaemonSetController(context: ControllerContext): void {
  const { host } = context;
  const client = context.client('daemon-set-controller');
  const recorder = context.recorder('daemonset-controller', client);
  const control = new PodControl(client, recorder);
  const sets = context.informer(refs.daemonSets);
  const pods = context.informer(refs.pods);
  const nodes = context.informer(refs.nodes);
  const revisions = context.informer(refs.controllerRevisions);
  const queue = context.queue('daemonset');
  const expectations = new Expectations(() => context.nowMs());
  /** Backoff for deleting failed pods, by set, generation and node. */
  const failures = new Map<string, { readonly afterMs: number; readonly nextMs: number }>();

  const ownerKey = ownerFinder('DaemonSet', sets);
  const others = formerAndFutureOwners<DaemonSet, Pod>(sets, ownerKey, (set, pod) =>
    matchesSelector(toSelector(set.spec.selector), pod.metadata.labels),
  );
  sets.onChange(({ type, object }) => {
    if (type === 'delete') expectations.forget(keyOf(object));
    queue.add(keyOf(object));
  });
  pods.onChange(({ type, object, old }) => {
    const key = ownerKey(object);
    if (type !== 'delete') for (const other of others(object, old)) queue.add(other);
    if (key === undefined) return;
    if (type === 'add' && !isTerminating(object)) expectations.created(key);
    if (type === 'delete' || (isTerminating(object) && (old === undefined || !isTerminating(old))))
      expectations.deleted(key, keyOf(object));
    queue.add(key);
  });
  revisions.onChange(({ type, object }) => {
    const key = ownerKey(object);
    if (type === 'delete' && key !== undefined) queue.add(key);
  });
  nodes.onChange(({ type, object, old }) => {
    if (
      type === 'update' &&
      old !== undefined &&
      sameJson(old.spec ?? {}, object.spec ?? {}) &&
      sameJson(old.metadata.labels ?? {}, object.metadata.labels ?? {})
    )
      return;
    for (const set of sets.list()) {
      const { spec } = set.spec.template;
      const now = decidePlacement(spec, object);
      const before = old === undefined ? undefined : decidePlacement(spec, old);
      if (
        type === 'delete' ||
        (before === undefined
          ? now.shouldRun
          : before.shouldRun !== now.shouldRun || before.shouldContinue !== now.shouldContinue)
      )
        queue.add(keyOf(set));
    }
  });

  function* reconcile(key: string): Task<void> {
    yield* context.workOn(nodes.list().length);

    const set = sets.get(key);
    if (set === undefined) {
      expectations.forget(key);
      return;
    }

    if (Object.keys(set.spec.selector).length === 0) {
      recorder.event(
        named(set),
        'Warning',
        'SelectingAll',
        'This daemon set is selecting all pods. A non-empty selector is required.',
      );

      return;
    }

    if (set.metadata.deletionTimestamp !== undefined) return;

    const reference = ownerRef(set, apiVersion, 'DaemonSet');
    const selector = toSelector(set.spec.selector);
    const claimant = { client, owner: set, ownerRef: refs.daemonSets, reference, selector };
    const history = yield* claimHistory({ ...claimant, informer: revisions });
    const current = yield* currentRevision({
      client,
      owner: set,
      reference,
      template: set.spec.template,
      existing: history,
      collisionCount: set.status?.collisionCount,
      labels: (hash) => ({ ...set.spec.template.metadata?.labels, [hashLabel]: hash }),
      annotations: set.metadata.annotations,
    });
    const hash = current.metadata.labels?.[hashLabel] ?? '';
    const isUpdated = (pod: Pod): boolean =>
      pod.metadata.labels?.[hashLabel] === hash ||
      pod.metadata.labels?.[generationLabel] === String(templateGeneration(set));
    const mine = yield* claimObjects<Pod>({ ...claimant, ref: refs.pods, informer: pods });
    let failed: Error | undefined;
    if (expectations.satisfied(key)) {
      failed = yield* manage(key, set, mine, hash, isUpdated);

      // Continue the rolling update only when no creation or deletion is pending.
      const isRolling =
        (set.spec.updateStrategy?.type ?? 'RollingUpdate') === 'RollingUpdate' &&
        !mine.every(isUpdated);

      if (failed === undefined && isRolling && expectations.satisfied(key)) {
        const plan = decideUpdate(
          set,
          nodes.list(),
          groupByNode(mine),
          isUpdated,
          context.wallMs(),
        );
        failed = yield* carryOut(key, set, plan.create, plan.remove, hash);
      }
    }

    if (history.length > 0) {
      const live = (revision: ControllerRevision): boolean =>
        revision.metadata.name === current.metadata.name ||
        mine.some(
          (pod) => pod.metadata.labels?.[hashLabel] === revision.metadata.labels?.[hashLabel],
        );
      // Unlike a StatefulSet's, old revisions that are in use count toward the limit.
      const oldInUse = history.filter(
        (each) => each.metadata.name !== current.metadata.name && live(each),
      );
      yield* truncateHistory(
        client,
        history,
        live,
        (set.spec.revisionHistoryLimit ?? 10) - oldInUse.length,
      );
    }

    yield* writeStatus(key, set, isUpdated);
    if (failed !== undefined && !isNamespaceTerminating(failed)) throw failed;
  }

  function* manage(
    key: string,
    set: DaemonSet,
    mine: readonly Pod[],
    hash: string,
    isUpdated: (pod: Pod) => boolean,
  ): Task<Error | undefined> {
    const surge =
      set.spec.updateStrategy?.type !== 'OnDelete' &&
      (set.spec.updateStrategy?.rollingUpdate?.maxSurge ?? 0) !== 0 &&
      set.spec.updateStrategy?.rollingUpdate?.maxSurge !== '0%';
    const plan = decidePods(
      set.spec.template.spec,
      nodes.list(),
      groupByNode(mine),
      surge,
      isUpdated,
    );
    for (const pod of plan.remove.filter(({ status }) => status?.phase === 'Succeeded'))
      recorder.event(
        named(set),
        'Normal',
        'SucceededDaemonPod',
        `Found succeeded daemon pod ${keyOf(pod)} on node ${nodeOf(pod)}, will try to delete it`,
      );

    const remove = [...plan.remove];
    for (const pod of plan.failed) {
      const node = nodeOf(pod);
      // A corrected template doesn't inherit the backoff.
      const place = `${set.metadata.uid}/${set.metadata.generation}/${node}`;
      const known = failures.get(place);
      const nowMs = context.nowMs();
      if (known !== undefined && nowMs < known.nextMs) {
        queue.addAfter(key, known.nextMs - nowMs);
        continue;
      }

      const afterMs = Math.min(
        known === undefined ? failedBackoffMs : known.afterMs * 2,
        15 * 60_000,
      );
      failures.set(place, { afterMs, nextMs: nowMs + afterMs });
      recorder.event(
        named(set),
        'Warning',
        'FailedDaemonPod',
        `Found failed daemon pod ${keyOf(pod)} on node ${node}, will try to kill it`,
      );
      remove.push(pod);
    }

    return yield* carryOut(key, set, plan.create, remove, hash);
  }

  function* carryOut(
    key: string,
    set: DaemonSet,
    create: readonly string[],
    remove: readonly Pod[],
    hash: string,
  ): Task<Error | undefined> {
    const creating = create.slice(0, burst);
    const removing = remove.slice(0, burst);
    if (creating.length === 0 && removing.length === 0) return undefined;
    context.decided('daemonset', key, 'sync', {
      says: 'nodes',
      creating: creating.length,
      removing: removing.length,
    });
    expectations.expectBoth(key, creating.length, removing.map(keyOf));

    const reference = ownerRef(set, apiVersion, 'DaemonSet');
    const template = podTemplate(set, hash);
    const made = yield* slowStart(host, 'create pod', creating.length, (index) =>
      control.create(
        { ...template, spec: pinToNode(template.spec, creating[index] ?? '') },
        named(set),
        reference,
      ),
    );
    if (made.done < creating.length) expectations.created(key, creating.length - made.done);

    function* drop(pod: Pod): Task<void> {
      try {
        yield* control.delete(pod, named(set));
      } catch (error) {
        expectations.deleted(key, keyOf(pod));
        if (!isNotFound(error)) throw error;
      }
    }

    const errors = yield* runConcurrently(host, 'delete pod', removing.map(drop));
    return made.error ?? errors[0];
  }

  function podTemplate(set: DaemonSet, hash: string): PodTemplateSpec {
    const { template } = set.spec;
    return {
      ...template,
      metadata: {
        ...template.metadata,
        labels: {
          ...template.metadata?.labels,
          [generationLabel]: String(templateGeneration(set)),
          [hashLabel]: hash,
        },
      },
      spec: addDaemonTolerations(template.spec),
    };
  }

  function* writeStatus(key: string, set: DaemonSet, isUpdated: (pod: Pod) => boolean): Task<void> {
    const mine = pods.byIndex('owner', set.metadata.uid ?? '');
    const status = computeStatus(set, nodes.list(), groupByNode(mine), isUpdated, context.wallMs());
    const againMs = nextAvailableInMs(mine, set.spec.minReadySeconds ?? 0, context.wallMs());
    if (againMs !== undefined) queue.addAfter(key, againMs);

    if (canonicalText(status) === canonicalText(set.status ?? {})) return;
    yield* client.updateStatus(refs.daemonSets, set.metadata.namespace ?? '', {
      ...named(set),
      status,
    });
  }

  context.start({
    name: 'daemonset',
    queue,
    workers: context.flags.number('concurrent-daemonset-syncs', 2),
    watches: [sets, pods, nodes, revisions],
    reconcile,
  });
}

function named(set: DaemonSet): DaemonSet {
  return { ...set, apiVersion, kind: 'DaemonSet' };
}

function templateGeneration(set: DaemonSet): number {
  return Number(
    set.metadata.annotations?.[templateGenerationAnnotation] ?? set.metadata.generation ?? 0,
  );
}
