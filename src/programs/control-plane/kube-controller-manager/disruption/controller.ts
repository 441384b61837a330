// Maintains the status of PodDisruptionBudgets: how many pods may be evicted now.
import { isReady, isTerminating } from '#api/core/pod-state.ts';
import type { Scale } from '#api/generated/autoscaling-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { LabelSelector } from '#api/generated/meta-v1.ts';
import type { PodDisruptionBudget } from '#api/generated/policy-v1.ts';
import { setCondition, type Condition } from '#api/meta/conditions.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { canonicalText } from '#lib/hash.ts';
import { matchesSelector, toSelector } from '#api/meta/labels.ts';
import type { ApiObject, OwnerReference } from '#api/meta/object.ts';
import { controllerOf } from '#api/meta/owners.ts';
import { parseTime } from '#lib/time.ts';
import { ignoring, isNotFound } from '#client/api-error.ts';
import { isRetriable, RetryError } from '#client/controller.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { scaled } from '#api/apps/rollout-limits.ts';
import { startStaleConditionCleaner } from './stale-conditions.ts';

type Scalable = ApiObject & { readonly spec?: { readonly replicas?: number } };

const evictionTimeoutMs = 2 * 60_000;

export function startDisruptionController(context: ControllerContext): void {
  const client = context.client('disruption-controller');
  const recorder = context.recorder('controllermanager', client);
  const budgets = context.informer(refs.budgets);
  const pods = context.informer(refs.pods);
  const replicaSets = context.informer(refs.replicaSets);
  const deployments = context.informer(refs.deployments);
  const statefulSets = context.informer(refs.statefulSets);
  const replicationControllers = context.informer(refs.replicationControllers);
  const workloads = new Map<string, { get(key: string): Scalable | undefined }>([
    ['ReplicaSet', replicaSets],
    ['Deployment', deployments],
    ['StatefulSet', statefulSets],
    ['ReplicationController', replicationControllers],
  ]);
  const queue = context.queue('disruption');
  budgets.onChange(({ type, object }) => {
    if (type !== 'delete') queue.add(keyOf(object));
  });
  pods.onChange(({ object, old = object }) => {
    const { namespace, name } = object.metadata;
    const affected = budgets
      .list(namespace)
      .filter((budget) => covers(budget, object) || covers(budget, old));
    for (const budget of affected) queue.add(keyOf(budget));

    const [first, second] = affected.filter((budget) => covers(budget, object));
    if (first !== undefined && second !== undefined)
      recorder.event(
        { ...object, apiVersion: 'v1', kind: 'Pod' },
        'Warning',
        'MultiplePodDisruptionBudgets',
        `Pod "${namespace}"/"${name}" matches multiple PodDisruptionBudgets.  Chose "${first.metadata.name}" arbitrarily.`,
      );
  });

  function* reconcile(key: string): Task<void> {
    yield* context.workOn(budgets.get(key)?.status?.expectedPods ?? 0);

    const budget = budgets.get(key);
    if (budget === undefined) return;

    const covered = pods.list(budget.metadata.namespace).filter((pod) => covers(budget, pod));
    if (covered.length === 0)
      recorder.event(named(budget), 'Normal', 'NoPods', 'No matching pods found');

    let expected: number;
    try {
      expected = yield* countExpected(budget, covered);
    } catch (error) {
      if (!isRetriable(error)) throw error;
      return yield* forbidDisruptions(budget, error.message);
    }

    const { minAvailable = 0, maxUnavailable } = budget.spec ?? {};
    const desired =
      maxUnavailable === undefined
        ? scaled(minAvailable, expected, Math.ceil)
        : Math.max(0, expected - scaled(maxUnavailable, expected, Math.ceil));

    const disrupted: Record<string, string> = {};
    for (const [name, at] of Object.entries(budget.status?.disruptedPods ?? {})) {
      const pod = pods.get(`${budget.metadata.namespace ?? ''}/${name}`);
      const atMs = parseTime(at) ?? 0;
      if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) continue;
      if (atMs + evictionTimeoutMs < context.wallMs())
        recorder.event(
          { ...pod, apiVersion: 'v1', kind: 'Pod' },
          'Warning',
          'NotDeleted',
          `Pod was expected by PDB ${key} to be deleted but it wasn't`,
        );
      else {
        disrupted[name] = at;
        queue.addAfter(key, atMs + evictionTimeoutMs - context.wallMs() + 1);
      }
    }

    const healthy = covered.filter(
      (pod) => isReady(pod) && !isTerminating(pod) && disrupted[pod.metadata.name] === undefined,
    ).length;
    const allowed = expected <= 0 ? 0 : Math.max(0, healthy - desired);
    const conditions = setCondition(
      budget.status?.conditions,
      allowed > 0
        ? condition('True', 'SufficientPods', budget)
        : condition('False', 'InsufficientPods', budget),
      context.now(),
    );
    yield* writeStatus(budget, {
      ...omitEmpty({ disruptedPods: disrupted }),
      disruptionsAllowed: allowed,
      currentHealthy: healthy,
      desiredHealthy: desired,
      expectedPods: expected,
      ...definedFields({ observedGeneration: budget.metadata.generation }),
      conditions,
    });
  }

  function* forbidDisruptions(budget: PodDisruptionBudget, message: string): Task<void> {
    recorder.event(
      named(budget),
      'Warning',
      'CalculateExpectedPodCountFailed',
      `Failed to calculate the number of expected pods: ${message}`,
    );

    const { status = { currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 } } = budget;
    const failed = { ...condition('False', 'SyncFailed', budget), message };
    const conditions = setCondition(budget.status?.conditions, failed, context.now());
    yield* writeStatus(budget, { ...status, disruptionsAllowed: 0, conditions });
  }

  function* writeStatus(budget: PodDisruptionBudget, status: object): Task<void> {
    if (canonicalText(status) === canonicalText(budget.status ?? {})) return;
    yield* client.updateStatus(refs.budgets, budget.metadata.namespace ?? '', {
      ...named(budget),
      status,
    });
  }

  /** How many pods there should be. Throws if that depends on a controller without a scale. */
  function* countExpected(budget: PodDisruptionBudget, covered: readonly Pod[]): Task<number> {
    const { minAvailable, maxUnavailable, selector = {} } = budget.spec ?? {};
    if (typeof minAvailable === 'number') return covered.length;
    if ((minAvailable ?? maxUnavailable) === undefined) return 0;

    const scales = new Map<string | undefined, number>();
    for (const pod of covered) {
      const owner = controllerOf(pod);
      if (owner === undefined || scales.has(owner.uid)) continue;

      const { name, namespace = '' } = pod.metadata;
      const found = cachedWorkload(namespace, owner) ?? (yield* readScale(namespace, owner));
      if (found === undefined) throw new RetryError(`found no controllers for pod "${name}"`);
      scales.set(found.metadata.uid, found.spec?.replicas ?? 0);
    }

    if (covered.some((pod) => controllerOf(pod) === undefined))
      recorder.event(
        named(budget),
        'Warning',
        'UnmanagedPods',
        `Pods selected by this PodDisruptionBudget (selector: ${printSelector(selector)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`,
      );

    return [...scales.values()].reduce((sum, replicas) => sum + replicas, 0);
  }

  /** For a ReplicaSet, this is the owning Deployment, which may be in a rollout. */
  function cachedWorkload(
    namespace: string,
    { kind, name, uid }: OwnerReference,
  ): Scalable | undefined {
    const found = workloads.get(kind)?.get(`${namespace}/${name}`);
    if (found === undefined || found.metadata.uid !== uid) return undefined;

    const owner = kind === 'ReplicaSet' ? controllerOf(found) : undefined;
    return owner?.kind === 'Deployment' ? cachedWorkload(namespace, owner) : found;
  }

  function* readScale(
    namespace: string,
    { apiVersion, kind, name, uid }: OwnerReference,
  ): Task<Scalable | undefined> {
    const ref = yield* context.kinds.find(apiVersion, kind);
    if (ref === undefined)
      throw new RetryError(`no matches for kind "${kind}" in version "${apiVersion}"`);
    if (!ref.hasScale) {
      const resource = ref.group === '' ? ref.resource : `${ref.resource}.${ref.group}`;
      throw new RetryError(`${resource} does not implement the scale subresource`);
    }

    const scale = yield* ignoring(
      isNotFound,
      client.subresource<Scale>('GET', ref, namespace, name, 'scale'),
    );

    return scale?.metadata.uid === uid ? scale : undefined;
  }

  context.start({
    name: 'disruption',
    queue,
    workers: 1,
    watches: [budgets, pods, replicaSets, deployments, statefulSets, replicationControllers],
    reconcile,
  });
  startStaleConditionCleaner(context, client);
}

/** As Go prints it. */
function printSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const labels = Object.keys(matchLabels)
    .sort()
    .map((key) => `${key}: ${matchLabels[key]},`);
  const expressions = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );

  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${expressions.join('')}},}`;
}

function covers(budget: PodDisruptionBudget, pod: Pod): boolean {
  return matchesSelector(toSelector(budget.spec?.selector), pod.metadata.labels);
}

function condition(
  status: 'True' | 'False',
  reason: string,
  budget: PodDisruptionBudget,
): Condition {
  return {
    type: 'DisruptionAllowed',
    status,
    reason,
    message: '',
    ...(budget.metadata.generation === undefined
      ? {}
      : { observedGeneration: budget.metadata.generation }),
  };
}

function named(budget: PodDisruptionBudget): PodDisruptionBudget {
  return { ...budget, apiVersion: 'policy/v1', kind: 'PodDisruptionBudget' };
}
