// The pod subresources `binding` and `eviction`, which assign a pod to a node and evict it.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { LabelSelector } from '#api/generated/meta-v1.ts';
import { removeCondition, setCondition, type Condition } from '#api/meta/conditions.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { formatTime } from '#lib/time.ts';
import { ApiError } from '#client/api-error.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import type { AdmissionChain } from '../admission/chain.ts';
import { fieldsOf, specOf, withSpec } from '../admission/plugin.ts';
import { requireDeletable } from '../registry/deletion.ts';
import { type ApiRequest, type DeleteOptions, withMeta } from '../registry/request.ts';
import type { RestStore } from '../registry/rest-store.ts';
import { type Target, admissionRequest } from '../registry/target.ts';
import { badRequest, conflict, success, tooManyRequests, unknownError } from '../status.ts';
import type { Storage } from '../storage/storage.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { keyFor, type WatchCaches } from '../storage/watch-caches.ts';
import { respond } from './negotiate.ts';

const pods = { group: '', resource: 'pods' };

function withDisruption(pod: StoredObject, wallMs: number): StoredObject {
  const status = fieldsOf(pod['status']);
  const observed =
    pod.metadata.generation === undefined ? {} : { observedGeneration: pod.metadata.generation };
  const condition: Condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
    ...observed,
  };

  return {
    ...pod,
    status: {
      ...status,
      conditions: setCondition(
        (status['conditions'] ?? []) as readonly Condition[],
        condition,
        formatTime(wallMs),
      ),
    },
  };
}

/** Assigns the node. Fails if the pod is already bound or is being deleted. */
function assignNode(
  pod: StoredObject,
  node: string,
  binding: StoredObject,
  wallMs: number,
): StoredObject {
  if (pod.metadata.deletionTimestamp !== undefined)
    throw conflict(
      { group: '', resource: 'pods/binding' },
      pod.metadata.name,
      `pod ${pod.metadata.name} is being deleted, cannot be assigned to a host`,
    );

  const spec = specOf(pod);
  const now = String(spec['nodeName'] ?? '');
  if (now !== '')
    throw conflict(
      { group: '', resource: 'pods/binding' },
      pod.metadata.name,
      `pod ${pod.metadata.name} is already assigned to node "${now}"`,
    );
  if (((spec['schedulingGates'] ?? []) as readonly unknown[]).length > 0)
    throw conflict(
      { group: '', resource: 'pods/binding' },
      pod.metadata.name,
      `pod ${pod.metadata.name} has non-empty .spec.schedulingGates`,
    );

  const labels = binding.metadata.labels ?? {};
  let next = withSpec(pod, { nodeName: node });
  const meta: { labels?: object; annotations?: object } = {};
  if (Object.keys(labels).length > 0) meta.labels = { ...pod.metadata.labels, ...labels };
  if (binding.metadata.annotations !== undefined)
    meta.annotations = { ...pod.metadata.annotations, ...binding.metadata.annotations };
  if (meta.labels !== undefined || meta.annotations !== undefined) next = withMeta(next, meta);

  // Clear the nomination and the reason why the pod was unschedulable.
  const { nominatedNodeName: _past, ...status } = fieldsOf(pod['status']);
  const time = formatTime(wallMs);
  const conditions = setCondition(
    removeCondition((status['conditions'] ?? []) as readonly Condition[], 'PodScheduled'),
    {
      type: 'PodScheduled',
      status: 'True',
      lastProbeTime: null,
      lastTransitionTime: time,
      ...(pod.metadata.generation === undefined
        ? {}
        : { observedGeneration: pod.metadata.generation }),
    } as unknown as Condition,
    time,
  );

  return { ...next, status: { ...status, conditions } };
}

interface PodWriteParts {
  readonly host: Host;
  readonly store: RestStore;
  readonly storage: Storage;
  readonly watchCaches: WatchCaches;
  readonly admission: AdmissionChain;
}

/** Throws 409 Conflict if the pod is already bound to a node. */
export function* bindPod(
  parts: PodWriteParts,
  request: ApiRequest,
  target: Target,
  binding: StoredObject,
): Task<HttpResponse> {
  const to = fieldsOf(binding['target']);
  const node = String(to['name'] ?? '');
  if (node === '' || (to['kind'] !== undefined && to['kind'] !== '' && to['kind'] !== 'Node'))
    throw badRequest('Binding.target.name: Required value');

  const admitted = yield* parts.admission.mutate(
    admissionRequest(request, { ...target, subresource: 'binding' }, 'CREATE', binding, undefined),
    request,
  );
  yield* parts.admission.validate(
    admissionRequest(request, { ...target, subresource: 'binding' }, 'CREATE', admitted, undefined),
    request,
  );

  const uid = binding.metadata.uid;
  yield* parts.store.update(
    request,
    target,
    (pod) => {
      if (uid !== undefined && uid !== '' && uid !== pod.metadata.uid)
        throw conflict(
          pods,
          target.name,
          `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${pod.metadata.uid ?? ''}`,
        );
      return assignNode(pod, node, admitted, parts.host.clock.wallMs());
    },
    { prepare: 'none', skipAdmission: true },
  );

  return respond(201, success());
}

/** Throws 429 Too Many Requests if a PodDisruptionBudget forbids the eviction. */
export function* evictPod(
  parts: PodWriteParts,
  received: ApiRequest,
  target: Target,
  eviction: StoredObject,
): Task<HttpResponse> {
  const options = fieldsOf(eviction['deleteOptions']) as DeleteOptions;
  // `kubectl drain` asks for a dry run in the body.
  const request = (options.dryRun ?? []).length > 0 ? { ...received, dryRun: true } : received;
  if (eviction.metadata.name !== target.name)
    throw badRequest('name in URL does not match name in Eviction object');

  yield* parts.admission.validate(
    admissionRequest(request, target, 'CREATE', eviction, undefined),
    request,
  );

  const pod = yield* parts.store.get(target);
  const phase = fieldsOf(pod['status'])['phase'];
  // Finished, pending and terminating pods do not count against a disruption budget.
  const free =
    isTerminalPhase(phase) || phase === 'Pending' || pod.metadata.deletionTimestamp !== undefined;
  if (!free) yield* takeFromBudget(parts, request, target, pod);
  // Set the DisruptionTarget condition first. A Job's pod failure policy reads it.
  if (!request.dryRun)
    yield* parts.store.update(
      request,
      target,
      (now) =>
        withDisruption(requireDeletable(target, now, options, false), parts.host.clock.wallMs()),
      { prepare: 'none', skipAdmission: true },
    );

  // That checked the caller's preconditions, and changed the resourceVersion.
  const preconditions = definedFields({ uid: pod.metadata.uid });
  yield* parts.store.delete(
    request,
    target,
    request.dryRun ? options : { ...options, preconditions },
  );

  return respond(201, success());
}

function* takeFromBudget(
  parts: PodWriteParts,
  request: ApiRequest,
  target: Target,
  pod: StoredObject,
): Task<void> {
  const cache = parts.watchCaches.cache('poddisruptionbudgets');
  yield* cache.waitReady(3000);

  const budgets = cache
    .list(target.namespace)
    .filter((each) =>
      matchesLabelSelector(
        specOf(each)['selector'] as LabelSelector | undefined,
        pod.metadata.labels ?? {},
      ),
    );
  if (budgets.length === 0) return;
  if (budgets.length > 1)
    throw unknownError(
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    );

  const name = (budgets[0] as StoredObject).metadata.name;
  const key = keyFor('poddisruptionbudgets', target.namespace, name);
  for (let attempt = 0; attempt < 10; attempt++) {
    const budget = yield* parts.storage.get(key);
    if (budget === undefined) return;

    const status = fieldsOf(budget['status']);
    const allowed = Number(status['disruptionsAllowed'] ?? 0);
    const spec = specOf(budget);
    const ready = ((fieldsOf(pod['status'])['conditions'] ?? []) as readonly Condition[]).some(
      (each) => each.type === 'Ready' && each.status === 'True',
    );
    const healthy = Number(status['currentHealthy'] ?? 0);
    const desired = Number(status['desiredHealthy'] ?? 0);
    // A pod that is not ready does not count toward the budget.
    if (
      !ready &&
      (spec['unhealthyPodEvictionPolicy'] === 'AlwaysAllow' || (healthy >= desired && desired > 0))
    )
      return;

    const refuse = (detail: string, retryAfterSeconds = 0): ApiError =>
      tooManyRequests(
        "Cannot evict pod as it would violate the pod's disruption budget.",
        retryAfterSeconds,
        [{ reason: 'DisruptionBudget', message: detail }],
      );
    if (Number(status['observedGeneration'] ?? 0) < (budget.metadata.generation ?? 0))
      throw refuse(`The disruption budget ${name} is still being processed by the server.`, 10);

    const failure = ((status['conditions'] ?? []) as readonly Condition[]).find(
      ({ reason }) => reason === 'SyncFailed',
    );
    if (allowed <= 0 && failure !== undefined)
      throw refuse(
        `The disruption budget ${name} does not allow evicting pods currently because it failed sync: ${failure.message}`,
      );
    if (allowed <= 0 && healthy > desired)
      throw refuse(`The disruption budget ${name} does not allow evicting pods currently`);
    if (allowed <= 0)
      throw refuse(
        `The disruption budget ${name} needs ${desired} healthy pods and has ${healthy} currently`,
      );
    if (request.dryRun) return;

    const disrupted = {
      ...fieldsOf(status['disruptedPods']),
      [pod.metadata.name]: formatTime(parts.host.clock.wallMs()),
    };
    const written = yield* parts.storage.write(
      key,
      {
        ...budget,
        status: { ...status, disruptionsAllowed: allowed - 1, disruptedPods: disrupted },
      },
      Number(budget.metadata.resourceVersion),
    );
    if (written.ok) return;
  }

  throw tooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 10);
}
