// The StatefulSet controller, which manages ordered pods with stable names and their own claims.
import type { ControllerRevision, StatefulSet } from '#api/generated/apps-v1.ts';
import type { Pod, PodTemplateSpec } from '#api/generated/core-v1.ts';
import { reportHold } from '#wire/waits.ts';
import { omitEmpty } from '#lib/defined-fields.ts';
import { canonicalText } from '#lib/hash.ts';
import { matchesSelector, toSelector } from '#api/meta/labels.ts';
import { isAlreadyExists, isNotFound, isRequestError } from '#client/api-error.ts';
import { isRetriable, RetryError } from '#client/controller.ts';
import { keyOf } from '#client/informer.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { claimObjects, formerAndFutureOwners } from '../shared/adopt.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ownerFinder, ownerRef } from '../shared/objects.ts';
import { podFromTemplate } from '../shared/pod-control.ts';
import { nextAvailableInMs } from '../shared/pods.ts';
import { claimHistory, currentRevision, truncateHistory } from '../shared/revisions.ts';
import {
  computeStatus,
  decideClaimOwner,
  decideSteps,
  isInRange,
  ordinalOf,
  revisionLabel,
  revisionOf,
  type Revisions,
} from './decide.ts';

const apiVersion = 'apps/v1';
const podNameLabel = 'statefulset.kubernetes.io/pod-name';

export function startStatefulSetController(context: ControllerContext): void {
  const client = context.client('statefulset-controller');
  const recorder = context.recorder('statefulset-controller', client);
  const sets = context.informer(refs.statefulSets);
  const pods = context.informer(refs.pods);
  const claims = context.informer(refs.claims);
  const revisions = context.informer(refs.controllerRevisions);
  const queue = context.queue('statefulset');

  sets.onChange(({ object }) => queue.add(keyOf(object)));

  const ownerKey = ownerFinder('StatefulSet', sets);
  const others = formerAndFutureOwners<StatefulSet, Pod>(sets, ownerKey, (set, pod) =>
    matchesSelector(toSelector(set.spec.selector), pod.metadata.labels),
  );
  pods.onChange(({ type, object, old }) => {
    const key = ownerKey(object);
    if (key !== undefined) queue.add(key);
    if (type !== 'delete') for (const other of others(object, old)) queue.add(other);
  });

  function* reconcile(key: string): Task<void> {
    yield* context.workOn(sets.get(key)?.status?.replicas ?? 0);

    const set = sets.get(key);
    if (set === undefined) return;

    const reference = ownerRef(set, apiVersion, 'StatefulSet');
    const selector = toSelector(set.spec.selector);
    const claimant = { client, owner: set, ownerRef: refs.statefulSets, reference, selector };
    if (set.metadata.deletionTimestamp !== undefined) {
      const { currentRevision: current = '', updateRevision: update = '' } = set.status ?? {};
      return yield* writeStatus(set, { current, update });
    }

    const history = yield* claimHistory({ ...claimant, informer: revisions });
    const update = yield* currentRevision({
      client,
      owner: set,
      reference,
      template: set.spec.template,
      existing: history,
      collisionCount: set.status?.collisionCount,
      labels: (hash) => ({
        ...set.spec.template.metadata?.labels,
        'controller.kubernetes.io/hash': hash,
      }),
      annotations: set.metadata.annotations,
    });
    const current =
      history.find(({ metadata }) => metadata.name === set.status?.currentRevision) ?? update;
    const names = { current: current.metadata.name, update: update.metadata.name };
    const mine = yield* claimObjects<Pod>({
      ...claimant,
      ref: refs.pods,
      informer: pods,
      mayAdopt: (pod) => ordinalOf(set, pod) >= 0,
    });

    let failure: Error | undefined;
    try {
      // The cache may not have the pod that we have just created, or still have the one we deleted.
      for (const step of decideSteps(set, mine, names, context.wallMs())) {
        if (step.kind === 'wait') reportHold(context.host, `StatefulSet/${key}`, step.hold);
        else if (step.kind === 'repair') yield* repair(set, step.pod);
        else if (step.kind === 'delete') yield* remove(set, step.pod, step.why);
        else yield* create(set, step.ordinal, step.revision === names.update ? update : current);
      }
    } catch (error) {
      if (!isRetriable(error)) throw error;
      failure = error;
    }

    const used = new Set([names.current, names.update, ...mine.map(revisionOf)]);
    yield* truncateHistory(
      client,
      history,
      ({ metadata }) => used.has(metadata.name),
      set.spec.revisionHistoryLimit ?? 10,
    );

    const againMs = nextAvailableInMs(mine, set.spec.minReadySeconds ?? 0, context.wallMs());
    if (againMs !== undefined) queue.addAfter(key, againMs);

    yield* writeStatus(set, names);
    if (failure !== undefined) throw failure;
  }

  function* writeStatus(set: StatefulSet, names: Revisions): Task<void> {
    const mine = pods.byIndex('owner', set.metadata.uid ?? '');
    const status = computeStatus(set, mine, names, context.wallMs());
    if (canonicalText(status) === canonicalText(set.status ?? {})) return;
    yield* client.updateStatus(refs.statefulSets, set.metadata.namespace ?? '', {
      ...named(set),
      status,
    });
  }

  function* create(set: StatefulSet, ordinal: number, from: ControllerRevision): Task<void> {
    const name = `${set.metadata.name}-${ordinal}`;
    const namespace = set.metadata.namespace ?? '';
    const template = templateOf(set, from);
    const reference = ownerRef(set, apiVersion, 'StatefulSet');
    const made = podFromTemplate(template, namespace, reference, `${set.metadata.name}-`);
    const { metadata } = made;
    const claimed = (set.spec.volumeClaimTemplates ?? []).map(({ metadata: claim }) => ({
      name: claim.name,
      persistentVolumeClaim: { claimName: `${claim.name}-${name}` },
    }));
    const volumes = [
      ...claimed,
      ...(made.spec.volumes ?? []).filter(
        (volume) => !claimed.some((claim) => claim.name === volume.name),
      ),
    ];
    const pod: Pod = {
      ...made,
      metadata: {
        ...metadata,
        name,
        labels: {
          ...metadata.labels,
          [revisionLabel]: from.metadata.name,
          ...identityLabels(name, ordinal),
        },
      },
      spec: {
        ...made.spec,
        ...omitEmpty({ volumes }),
        hostname: name,
        ...omitEmpty({ subdomain: set.spec.serviceName }),
      },
    };

    // A claim that belongs to an earlier pod of this name is about to be garbage collected.
    const isClaimStale = claimed.some(({ persistentVolumeClaim: { claimName } }) =>
      claims
        .get(`${namespace}/${claimName}`)
        ?.metadata.ownerReferences?.some((owner) => owner.kind === 'Pod' && owner.name === name),
    );
    if (isClaimStale) throw new RetryError(`a claim of pod ${name} belongs to its predecessor`);

    try {
      yield* createClaims(set, pod);
      yield* client.create(refs.pods, namespace, pod);
    } catch (error) {
      // If the pod exists, either the cache is stale, or we wait for a stranger's pod to be deleted.
      if (!isAlreadyExists(error)) recordFailure(set, 'Create', `Pod ${name}`, error);
      throw error;
    }

    context.decided('statefulset', keyOf(set), 'create', { says: 'create', kind: 'Pod', name });
    recordSuccess(set, 'Create', name);
  }

  function recordSuccess(set: StatefulSet, verb: string, pod: string): void {
    const message = `${verb} Pod ${pod} in StatefulSet ${set.metadata.name} successful`;
    recorder.event(named(set), 'Normal', `Successful${verb}`, message);
  }

  function recordFailure(set: StatefulSet, verb: string, what: string, error: unknown): void {
    if (!isRetriable(error)) return;

    const message = `${verb} ${what} in StatefulSet ${set.metadata.name} failed error: ${error.message}`;
    recorder.event(named(set), 'Warning', `Failed${verb}`, message);
  }

  function* repair(set: StatefulSet, pod: Pod): Task<void> {
    yield* assignClaims(set, pod);
    if (!isInRange(set, pod)) return;
    if (pod.status?.phase === 'Pending') yield* createClaims(set, pod);

    const { name, namespace = '', labels } = pod.metadata;
    if (labels?.[podNameLabel] === name) return;

    const metadata = { labels: identityLabels(name, ordinalOf(set, pod)) };
    yield* client.patch(refs.pods, namespace, name, strategicPatch, { metadata });
    recordSuccess(set, 'Update', name);
  }

  /** Sets the claims' owner according to persistentVolumeClaimRetentionPolicy. */
  function* assignClaims(set: StatefulSet, pod: Pod): Task<void> {
    const namespace = set.metadata.namespace ?? '';
    const reference = ownerRef(set, apiVersion, 'StatefulSet');
    for (const { metadata } of set.spec.volumeClaimTemplates ?? []) {
      const claim = claims.get(`${namespace}/${metadata.name}-${pod.metadata.name}`);
      if (claim === undefined) continue;

      const { ownerReferences = [] } = claim.metadata;
      const others = ownerReferences.filter(
        ({ uid }) => uid !== set.metadata.uid && uid !== pod.metadata.uid,
      );
      const owner = others.some(({ controller }) => controller === true)
        ? undefined
        : decideClaimOwner(set, pod, reference);
      const wanted = owner === undefined ? others : [...others, owner];
      if (canonicalText(wanted) !== canonicalText(ownerReferences))
        yield* client.update(refs.claims, namespace, {
          ...claim,
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { ...claim.metadata, ownerReferences: wanted },
        });
    }
  }

  /** Creates the pod's missing claims. Throws while one is being deleted, since no pod can use it. */
  function* createClaims(set: StatefulSet, pod: Pod): Task<void> {
    const podName = pod.metadata.name;
    const owner = decideClaimOwner(set, pod, ownerRef(set, apiVersion, 'StatefulSet'));
    const namespace = set.metadata.namespace ?? '';
    const owned = owner === undefined ? {} : { ownerReferences: [owner] };
    for (const template of set.spec.volumeClaimTemplates ?? []) {
      const name = `${template.metadata.name}-${podName}`;
      const existing = claims.get(`${namespace}/${name}`);
      if (existing?.metadata.deletionTimestamp !== undefined)
        throw new RetryError(`pvc ${name} is being deleted`);
      if (existing !== undefined) continue;

      try {
        yield* client.create(refs.claims, namespace, {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: {
            ...template.metadata,
            name,
            namespace,
            labels: { ...template.metadata.labels, ...set.spec.selector.matchLabels },
            ...owned,
          },
          spec: template.spec,
        } as never);
      } catch (error) {
        if (!isRequestError(error)) throw error;
        if (isAlreadyExists(error)) continue;

        recordFailure(set, 'Create', `Claim ${name} for Pod ${podName}`, error);
        throw new RetryError(`failed to create PVC ${name}: ${error.message}`);
      }

      recorder.event(
        named(set),
        'Normal',
        'SuccessfulCreate',
        `Create Claim ${name} Pod ${podName} in StatefulSet ${set.metadata.name} success`,
      );
    }
  }

  function* remove(set: StatefulSet, pod: Pod, why: 'ended' | 'surplus' | 'old'): Task<void> {
    const { name, namespace = '' } = pod.metadata;
    context.decided('statefulset', keyOf(set), 'delete', { says: `delete-${why}`, name });
    try {
      yield* client.delete(refs.pods, namespace, name);
    } catch (error) {
      if (isNotFound(error)) return;
      recordFailure(set, 'Delete', `Pod ${name}`, error);
      throw error;
    }

    recordSuccess(set, 'Delete', name);
  }

  context.start({
    name: 'statefulset',
    queue,
    workers: context.flags.number('concurrent-statefulset-syncs', 5),
    watches: [sets, pods, claims, revisions],
    reconcile,
  });
}

const identityLabels = (name: string, ordinal: number) => ({
  [podNameLabel]: name,
  'apps.kubernetes.io/pod-index': String(ordinal),
});

function named(set: StatefulSet): StatefulSet {
  return { ...set, apiVersion, kind: 'StatefulSet' };
}

function templateOf(set: StatefulSet, revision: ControllerRevision): PodTemplateSpec {
  const saved = (revision.data as Pick<StatefulSet, 'spec'> | undefined)?.spec.template as
    | (PodTemplateSpec & { readonly $patch?: string })
    | undefined;
  if (saved === undefined) return set.spec.template;

  const { $patch: _patch, ...template } = saved;
  return template;
}
