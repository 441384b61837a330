// Creates a pod's ResourceClaims from their templates, and frees a claim's devices when its last
// pod has terminated.
import { isActive, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import type { Pod, PodResourceClaim, PodResourceClaimStatus } from '#api/generated/core-v1.ts';
import type { ResourceClaim, ResourceClaimConsumerReference } from '#api/generated/resource-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { controllerOf } from '#api/meta/owners.ts';
import {
  claimFinalizer,
  claimKeysOf,
  claimNameOf,
  isReservedFor,
  ownershipProblem,
  withReservation,
} from '#api/resource/claims.ts';
import { ignoring, isNotFound, isRequestError } from '#client/api-error.ts';
import { RetryError } from '#client/controller.ts';
import { keyOf } from '#client/informer.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ownerRef } from '../shared/objects.ts';

const name = 'resourceclaim';
const entryAnnotation = 'resource.kubernetes.io/pod-claim-name';
const maxPrefixLength = 57;
/** How long the controller waits for a claim it created to appear in its informer. */
const createdTtlMs = 60_000;

/** Whether the pod has no running containers and never will again. */
const isDone = (pod: Pod): boolean => isTerminal(pod) || (isTerminating(pod) && !pod.spec.nodeName);

/** Returns `pod-entry-`. If that is too long, both parts are shortened proportionally. */
function computePrefix(pod: string, entry: string): string {
  const whole = `${pod}-${entry}-`;
  if (whole.length <= maxPrefixLength) return whole;
  return [pod, entry]
    .map((part) => part.slice(0, Math.floor((part.length * maxPrefixLength) / whole.length)))
    .join('-');
}

export function startResourceClaimController(context: ControllerContext): void {
  const client = context.client('resource-claim-controller');
  const recorder = context.recorder('resource_claim', client);
  const pods = context.informer(refs.pods);
  const claims = context.informer(refs.resourceClaims);
  const templates = context.informer(refs.resourceClaimTemplates);
  const queue = context.queue('resource_claim');
  /** The active pods that have claims. */
  const consumers = new Map<string, Pod>();
  /**
   * Claims that the informer has not seen yet. Without this, a second sync would create a duplicate
   * claim.
   */
  const created = new Map<string, { readonly claim: ResourceClaim; readonly atMs: number }>();

  pods.onChange(({ type, object: pod, old }) => {
    if (old?.spec.resourceClaims !== undefined && old.metadata.uid !== pod.metadata.uid)
      onPod(old, true);
    if (pod.spec.resourceClaims !== undefined) onPod(pod, type === 'delete');
  });
  claims.onChange(({ type, object }) => {
    const key = keyOf(object);
    created.delete(key);
    if (type !== 'delete') queue.add(`claim:${key}`);
    for (const [podKey, pod] of consumers)
      if (claimKeysOf(pod).includes(key)) queue.add(`pod:${podKey}`);
  });
  templates.onChange(({ object: { metadata } }) => {
    for (const [podKey, { spec }] of consumers)
      if (spec.resourceClaims?.some((entry) => entry.resourceClaimTemplateName === metadata.name))
        queue.add(`pod:${podKey}`);
  });

  function onPod(pod: Pod, isGone: boolean): void {
    if (isGone || isDone(pod)) {
      consumers.delete(keyOf(pod));
      for (const key of claimKeysOf(pod)) queue.add(`claim:${key}`);
    } else {
      consumers.set(keyOf(pod), pod);
      queue.add(`pod:${keyOf(pod)}`);
    }
  }

  function* syncPod(key: string): Task<void> {
    const pod = pods.get(key);
    if (pod === undefined || !isActive(pod)) return;

    const { namespace = '', uid } = pod.metadata;
    const resourceClaimStatuses: PodResourceClaimStatus[] = [];
    for (const entry of pod.spec.resourceClaims ?? []) {
      const claimName = claimNameOf(pod, entry);
      if (claimName === null) continue;

      const claim = claims.get(`${namespace}/${claimName ?? ''}`);
      if (claim !== undefined && ownershipProblem(pod, entry, claim) === undefined) {
        // Reserve the claim here, because the scheduler never sees a pod that was created with a
        // nodeName.
        if (
          pod.spec.nodeName &&
          claim.status?.allocation !== undefined &&
          !isReservedFor(claim, pod)
        )
          yield* client.updateStatus(refs.resourceClaims, namespace, withReservation(claim, pod));
      } else if (entry.resourceClaimTemplateName !== undefined) {
        const resourceClaimName = (findGenerated(pod, entry) ?? (yield* generate(pod, entry)))
          .metadata.name;
        if (resourceClaimName !== claimName)
          resourceClaimStatuses.push({ name: entry.name, resourceClaimName });
      }
    }

    if (resourceClaimStatuses.length === 0) return;

    const patch = { metadata: { uid }, status: { resourceClaimStatuses } };
    yield* client.patch(refs.pods, namespace, pod.metadata.name, strategicPatch, patch, {
      subresource: 'status',
    });
  }

  function findGenerated(
    { metadata: { uid = '' } }: Pod,
    entry: PodResourceClaim,
  ): ResourceClaim | undefined {
    for (const [key, { atMs }] of created)
      if (context.nowMs() - atMs > createdTtlMs) created.delete(key);
    return [
      ...claims.byIndex('owner', uid),
      ...[...created.values()].map(({ claim }) => claim),
    ].find(
      (claim) =>
        controllerOf(claim)?.uid === uid &&
        claim.metadata.annotations?.[entryAnnotation] === entry.name,
    );
  }

  function* generate(
    pod: Pod,
    { name: entry, resourceClaimTemplateName: source }: PodResourceClaim,
  ): Task<ResourceClaim> {
    const { namespace = '' } = pod.metadata;
    const failure = (message: string): RetryError => {
      recorder.event(
        { ...pod, apiVersion: 'v1', kind: 'Pod' },
        'Warning',
        'FailedResourceClaimCreation',
        `PodResourceClaim ${entry}: ${message}`,
      );

      return new RetryError(message);
    };

    const template = templates.get(`${namespace}/${source}`)?.spec;
    if (template === undefined)
      throw failure(
        `resource claim template "${source}": resourceclaimtemplate.resource.k8s.io "${source}" not found`,
      );

    const metadata = {
      name: '',
      generateName: computePrefix(pod.metadata.name, entry),
      ownerReferences: [ownerRef(pod, 'v1', 'Pod')],
      annotations: { ...template.metadata?.annotations, [entryAnnotation]: entry },
      ...definedFields({ labels: template.metadata?.labels }),
    };

    try {
      const wanted = {
        apiVersion: 'resource.k8s.io/v1',
        kind: 'ResourceClaim',
        metadata,
        spec: template.spec,
      };
      const claim = yield* client.create<ResourceClaim>(refs.resourceClaims, namespace, wanted);
      if (claims.get(keyOf(claim)) === undefined)
        created.set(keyOf(claim), { claim, atMs: context.nowMs() });
      context.decided(name, keyOf(pod), 'create', {
        says: 'create',
        kind: 'ResourceClaim',
        name: claim.metadata.name,
      });

      return claim;
    } catch (error) {
      throw isRequestError(error)
        ? failure(`create ResourceClaim ${metadata.generateName}: ${error.message}`)
        : error;
    }
  }

  function* isConsuming(
    namespace: string,
    consumer: ResourceClaimConsumerReference,
  ): Task<boolean> {
    if (consumer.apiGroup || consumer.resource !== 'pods') return true;

    let pod = pods.get(`${namespace}/${consumer.name}`);
    // This informer may lag behind the scheduler's, so only the API server can confirm that a pod
    // is gone.
    if (pod?.metadata.uid !== consumer.uid)
      pod = yield* ignoring(isNotFound, client.get<Pod>(refs.pods, namespace, consumer.name));
    return pod?.metadata.uid === consumer.uid && !isDone(pod);
  }

  function* syncClaim(key: string): Task<void> {
    let claim = claims.get(key);
    if (claim === undefined) return;

    const { namespace = '', finalizers = [], deletionTimestamp } = claim.metadata;
    const before = claim.status?.reservedFor ?? [];
    const reservedFor: ResourceClaimConsumerReference[] = [];
    for (const consumer of before)
      if (yield* isConsuming(namespace, consumer)) reservedFor.push(consumer);
    const hasShrunk = reservedFor.length < before.length;
    // The finalizer marks the scheduler's allocations. Other allocations are left alone.
    if (
      reservedFor.length === 0 &&
      finalizers.includes(claimFinalizer) &&
      (hasShrunk || deletionTimestamp !== undefined)
    ) {
      claim = yield* client.updateStatus<ResourceClaim>(refs.resourceClaims, namespace, {
        ...claim,
        status: {},
      });

      const metadata = {
        ...claim.metadata,
        finalizers: finalizers.filter((each) => each !== claimFinalizer),
      };
      yield* client.update(refs.resourceClaims, namespace, { ...claim, metadata });
    } else if (hasShrunk)
      yield* client.updateStatus(refs.resourceClaims, namespace, {
        ...claim,
        status: { ...claim.status, reservedFor },
      });

    // The garbage collector deletes the generated claims of deleted pods, but a finished pod may
    // remain for a long time.
    const owner = controllerOf(claim);
    const pod = pods.get(`${namespace}/${owner?.name ?? ''}`);
    if (
      reservedFor.length === 0 &&
      pod !== undefined &&
      pod.metadata.uid === owner?.uid &&
      isDone(pod)
    )
      yield* client.delete(refs.resourceClaims, namespace, claim.metadata.name);
  }

  function* reconcile(key: string): Task<void> {
    const [kind, objectKey = ''] = key.split(':');
    yield* ignoring(isNotFound, kind === 'pod' ? syncPod(objectKey) : syncClaim(objectKey));
  }

  context.start({ name, queue, watches: [pods, claims, templates], reconcile });
}
