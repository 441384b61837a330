// Decides a Job's next step: how many pods it needs now, which indexes to run, and whether it has
// finished.
import { isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import type { Job } from '#api/generated/batch-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { ascending } from '#lib/order.ts';
import { parseTime } from '#lib/time.ts';

export const trackingFinalizer = 'batch.kubernetes.io/job-tracking';
export const indexAnnotation = 'batch.kubernetes.io/job-completion-index';
/** The number of times this pod's index failed before this pod. */
export const failureCountAnnotation = 'batch.kubernetes.io/job-index-failure-count';
/** Likewise, for the failures that the pod failure policy ignored. */
export const ignoredCountAnnotation = 'batch.kubernetes.io/job-index-ignored-failure-count';

export function isFinished(job: Job): boolean {
  return (job.status?.conditions ?? []).some(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  );
}

/** Whether spec.managedBy specifies another controller. */
export const isManagedElsewhere = ({ spec }: Job): boolean =>
  (spec.managedBy ?? 'kubernetes.io/job-controller') !== 'kubernetes.io/job-controller';

export function isIndexed(job: Job): boolean {
  return job.spec.completionMode === 'Indexed';
}

export function indexOf(pod: Pod): number {
  const text = pod.metadata.annotations?.[indexAnnotation];
  return text === undefined || !/^\d+$/.test(text) ? -1 : Number(text);
}

export function isTracked(pod: Pod): boolean {
  return (pod.metadata.finalizers ?? []).includes(trackingFinalizer);
}

export const replacesOnlyFailed = ({ spec }: Job): boolean =>
  spec.podReplacementPolicy === 'Failed' || spec.podFailurePolicy !== undefined;

/** A deleted pod counts as failed if it is replaced immediately. */
const hasFailed = (job: Job, pod: Pod): boolean =>
  pod.status?.phase === 'Failed' ||
  (isTerminating(pod) && !isTerminal(pod) && !replacesOnlyFailed(job));

/** An Indexed Job has no use for a pod whose index it lacks, such as after it was scaled down. */
const isOutOfRange = (job: Job, pod: Pod): boolean =>
  isIndexed(job) && (indexOf(pod) < 0 || indexOf(pod) >= (job.spec.completions ?? 0));

/** `1,3-5,7` */
function parseIndexes(text: string | undefined): Set<number> {
  const indexes = new Set<number>();
  for (const part of (text ?? '').split(',')) {
    if (part === '') continue;

    const [first, last] = part.split('-').map(Number);
    for (let index = first ?? 0; index <= (last ?? first ?? 0); index++) indexes.add(index);
  }

  return indexes;
}

export function formatIndexes(indexes: ReadonlySet<number>): string {
  const sorted = [...indexes].sort((left, right) => left - right);
  const parts: string[] = [];
  for (let at = 0; at < sorted.length; at++) {
    const first = sorted[at] ?? 0;
    let last = first;
    while (sorted[at + 1] === last + 1) last = sorted[++at] ?? last;
    // Two consecutive indexes are listed individually. Three form a range.
    if (last === first) parts.push(String(first));
    else if (last === first + 1) parts.push(`${first},${last}`);
    else parts.push(`${first}-${last}`);
  }

  return parts.join(',');
}

export interface Count {
  /** Running or pending, not being deleted. */
  readonly active: readonly Pod[];
  readonly ready: number;
  readonly terminating: number;
  /** Newly finished pods that still carry the finalizer: they are counted, then it is removed. */
  readonly newSucceeded: readonly Pod[];
  readonly newFailed: readonly Pod[];
  /** Pods that aren't counted, or are already noted in the status. Only their finalizer is removed. */
  readonly newIgnored: readonly Pod[];
  readonly succeeded: number;
  readonly failed: number;
  readonly succeededIndexes: ReadonlySet<number>;
  /**
   * Failed indexes, whose backoff limit is exceeded or that matched a FailIndex rule. Empty without
   * backoffLimitPerIndex.
   */
  readonly failedIndexes: ReadonlySet<number>;
}

/** Sorts the pods whose tracking finalizer can be removed by how they count in the status. */
function findNewlyFinished(
  job: Job,
  pods: readonly Pod[],
): Pick<Count, 'newSucceeded' | 'newFailed' | 'newIgnored'> {
  const newSucceeded: Pod[] = [];
  const newFailed: Pod[] = [];
  const newIgnored: Pod[] = [];
  const uncounted = new Set([
    ...(job.status?.uncountedTerminatedPods?.succeeded ?? []),
    ...(job.status?.uncountedTerminatedPods?.failed ?? []),
  ]);

  for (const pod of pods.filter(isTracked)) {
    const hasEnded = isTerminal(pod) || hasFailed(job, pod);
    if (uncounted.has(pod.metadata.uid ?? '') || (hasEnded && isOutOfRange(job, pod)))
      newIgnored.push(pod);
    else if (pod.status?.phase === 'Succeeded') newSucceeded.push(pod);
    else if (hasEnded)
      (matchingRule(job, pod)?.action === 'Ignore' ? newIgnored : newFailed).push(pod);
    else if (job.metadata.deletionTimestamp !== undefined) newIgnored.push(pod);
  }

  return { newSucceeded, newFailed, newIgnored };
}

export function countPods(job: Job, pods: readonly Pod[]): Count {
  const active = pods.filter((pod) => !isTerminal(pod) && !isTerminating(pod));
  const { newSucceeded, newFailed, newIgnored } = findNewlyFinished(job, pods);

  const completions = job.spec.completions ?? 0;
  const succeededIndexes = new Set(
    [...parseIndexes(job.status?.completedIndexes)].filter((index) => index < completions),
  );
  if (isIndexed(job)) for (const pod of newSucceeded) succeededIndexes.add(indexOf(pod));

  const already = job.status?.succeeded ?? 0;
  const waiting = job.status?.uncountedTerminatedPods;
  return {
    active,
    ready: active.filter(isReady).length,
    terminating: pods.filter((pod) => isTerminating(pod) && !isTerminal(pod)).length,
    newSucceeded,
    newFailed,
    newIgnored,
    succeeded: isIndexed(job)
      ? succeededIndexes.size
      : already + newSucceeded.length + (waiting?.succeeded?.length ?? 0),
    failed: (job.status?.failed ?? 0) + newFailed.length + (waiting?.failed?.length ?? 0),
    succeededIndexes,
    failedIndexes: findFailedIndexes(job, pods, succeededIndexes),
  };
}

/**
 * Counts a finished Job's remaining pods as failed if the Job failed, and ignores them otherwise.
 */
export function countEnded(count: Count, pods: readonly Pod[], { type }: JobOutcome): Count {
  const counted = new Set([...count.newSucceeded, ...count.newFailed, ...count.newIgnored]);
  const left = pods.filter((pod) => isTracked(pod) && !counted.has(pod));
  if (type === 'Complete') return { ...count, newIgnored: [...count.newIgnored, ...left] };
  return { ...count, newFailed: [...count.newFailed, ...left], failed: count.failed + left.length };
}

/**
 * Only an index's last pod knows how often that index has failed. So with backoffLimitPerIndex, it
 * stays uncounted, and keeps its finalizer, until its replacement exists.
 */
export function withoutUnreplaced(job: Job, count: Count, pods: readonly Pod[]): Count {
  if (job.spec.backoffLimitPerIndex === undefined || job.metadata.deletionTimestamp !== undefined)
    return count;

  const settled = new Set([
    ...count.succeededIndexes,
    ...count.failedIndexes,
    ...count.active.map(indexOf),
  ]);
  const mayLeave = (pod: Pod): boolean =>
    settled.has(indexOf(pod)) ||
    isOutOfRange(job, pod) ||
    pod !== lastFailureOf(job, pods, indexOf(pod));
  const newFailed = count.newFailed.filter(mayLeave);
  return {
    ...count,
    newFailed,
    newIgnored: count.newIgnored.filter(mayLeave),
    failed: count.failed - count.newFailed.length + newFailed.length,
  };
}

function findFailedIndexes(
  job: Job,
  pods: readonly Pod[],
  succeeded: ReadonlySet<number>,
): ReadonlySet<number> {
  const limit = job.spec.backoffLimitPerIndex;
  if (limit === undefined) return new Set();

  const failed = parseIndexes(job.status?.failedIndexes);
  for (const pod of pods) {
    const index = indexOf(pod);
    if (!isTracked(pod) || !hasFailed(job, pod) || index < 0 || succeeded.has(index)) continue;

    const action = matchingRule(job, pod)?.action;
    if (action === 'FailIndex' || (action !== 'Ignore' && failuresBefore(pod) >= limit))
      failed.add(index);
  }

  return new Set([...failed].filter((index) => index < (job.spec.completions ?? 0)));
}

const failuresBefore = (pod: Pod, annotation = failureCountAnnotation): number =>
  Number(pod.metadata.annotations?.[annotation] ?? 0) || 0;

function lastFailureOf(job: Job, pods: readonly Pod[], index: number): Pod | undefined {
  const attempt = (pod: Pod) => failuresBefore(pod) + failuresBefore(pod, ignoredCountAnnotation);
  return pods
    .filter((pod) => isTracked(pod) && hasFailed(job, pod) && indexOf(pod) === index)
    .sort((left, right) => attempt(left) - attempt(right))
    .at(-1);
}

export interface IndexFailures {
  readonly count: number;
  /** These don't count toward the limit, but do lengthen the backoff. */
  readonly ignored: number;
  readonly lastMs: number;
}

/** How often an index has failed so far, according to its last failed pod. */
export function failuresOf(job: Job, pods: readonly Pod[], index: number): IndexFailures {
  const last = lastFailureOf(job, pods, index);
  if (last === undefined) return { count: 0, ignored: 0, lastMs: -Infinity };

  const isIgnored = matchingRule(job, last)?.action === 'Ignore';
  return {
    count: failuresBefore(last) + Number(!isIgnored),
    ignored: failuresBefore(last, ignoredCountAnnotation) + Number(isIgnored),
    lastMs: finishedMs(last),
  };
}

/** The backoff grows with every failure: 10 s, 20 s, ... up to 10 minutes. */
const backoffMs = (failures: number): number =>
  Math.min(5000 * 2 ** Math.min(failures, 7), 600_000);

export const indexBackoffLeftMs = (
  { count, ignored, lastMs }: IndexFailures,
  wallMs: number,
): number => Math.max(0, lastMs + backoffMs(count + ignored) - wallMs);

export type JobOutcome = {
  readonly type: 'Complete' | 'Failed';
  readonly reason: string;
  readonly message: string;
};

/** Whether the Job has finished, and why. */
export function decideOutcome(job: Job, count: Count, wallMs: number): JobOutcome | undefined {
  const decided = decidedBefore(job) ?? decideByFailurePolicy(job, count);
  if (decided !== undefined) return decided;

  const startedMs = parseTime(job.status?.startTime);
  const deadline = job.spec.activeDeadlineSeconds;
  const limit = job.spec.backoffLimit ?? 6;
  if (count.failed > limit || restartsBeyond(job, count.active))
    return {
      type: 'Failed',
      reason: 'BackoffLimitExceeded',
      message: 'Job has reached the specified backoff limit',
    };
  if (
    deadline !== undefined &&
    startedMs !== undefined &&
    job.spec.suspend !== true &&
    wallMs - startedMs >= deadline * 1000
  )
    return {
      type: 'Failed',
      reason: 'DeadlineExceeded',
      message: 'Job was active longer than specified deadline',
    };

  const byIndexes = decideByIndexes(job, count);
  if (byIndexes !== undefined) return byIndexes;

  const { completions } = job.spec;
  const done =
    completions === undefined
      ? count.succeeded > 0 && count.active.length === 0
      : count.succeeded >= completions;

  return done
    ? {
        type: 'Complete',
        reason: 'CompletionsReached',
        message: 'Reached expected number of succeeded pods',
      }
    : undefined;
}

/**
 * The outcome that an earlier reconcile recorded. It is final, regardless of how the remaining pods
 * end.
 */
function decidedBefore(job: Job): JobOutcome | undefined {
  for (const { type, status, reason = '', message = '' } of job.status?.conditions ?? []) {
    if (status !== 'True') continue;
    if (type === 'SuccessCriteriaMet') return { type: 'Complete', reason, message };
    if (type === 'FailureTarget') return { type: 'Failed', reason, message };
  }

  return undefined;
}

function decideByIndexes(job: Job, count: Count): JobOutcome | undefined {
  const { completions = 0, maxFailedIndexes, successPolicy } = job.spec;
  const { failedIndexes, succeededIndexes } = count;
  if (maxFailedIndexes !== undefined && failedIndexes.size > maxFailedIndexes)
    return {
      type: 'Failed',
      reason: 'MaxFailedIndexesExceeded',
      message: 'Job has exceeded the specified maximal number of failed indexes',
    };
  if (failedIndexes.size > 0 && failedIndexes.size + succeededIndexes.size >= completions)
    return { type: 'Failed', reason: 'FailedIndexes', message: 'Job has failed indexes' };
  for (const [at, rule] of (successPolicy?.rules ?? []).entries()) {
    const wanted =
      rule.succeededIndexes === undefined ? undefined : parseIndexes(rule.succeededIndexes);
    const met =
      wanted === undefined
        ? succeededIndexes.size
        : [...wanted].filter((index) => succeededIndexes.has(index)).length;
    if (met >= (rule.succeededCount ?? wanted?.size ?? Infinity))
      return { type: 'Complete', reason: 'SuccessPolicy', message: `Matched rules at index ${at}` };
  }

  return undefined;
}

/** With restartPolicy OnFailure, container restarts count as failures. */
function restartsBeyond(job: Job, active: readonly Pod[]): boolean {
  if (job.spec.template.spec.restartPolicy !== 'OnFailure') return false;

  let restarts = 0;
  for (const { status } of active)
    for (const { restartCount } of [
      ...(status?.initContainerStatuses ?? []),
      ...(status?.containerStatuses ?? []),
    ])
      restarts += restartCount ?? 0;
  const limit = job.spec.backoffLimit ?? 6;
  return limit === 0 ? restarts > 0 : restarts >= limit;
}

function matchingRule(
  job: Job,
  pod: Pod,
): { readonly action: string; readonly detail: string; readonly rule: number } | undefined {
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  for (const [index, rule] of (job.spec.podFailurePolicy?.rules ?? []).entries()) {
    const codes = rule.onExitCodes;
    for (const { name, state } of [...containerStatuses, ...initContainerStatuses]) {
      const code = state?.terminated?.exitCode;
      if (
        codes === undefined ||
        code === undefined ||
        code === 0 ||
        (codes.containerName !== undefined && codes.containerName !== name)
      )
        continue;
      if (codes.values.includes(code) === (codes.operator === 'In'))
        return {
          action: rule.action,
          detail: `Container ${name} for pod ${pod.metadata.namespace ?? ''}/${pod.metadata.name} failed with exit code ${code}`,
          rule: index,
        };
    }

    for (const wanted of rule.onPodConditions ?? []) {
      const found = findCondition(pod.status?.conditions, wanted.type);
      if (found !== undefined && found.status === (wanted.status ?? 'True'))
        return {
          action: rule.action,
          detail: `Pod ${pod.metadata.namespace ?? ''}/${pod.metadata.name} has condition ${wanted.type}`,
          rule: index,
        };
    }
  }

  return undefined;
}

function decideByFailurePolicy(job: Job, count: Count): JobOutcome | undefined {
  for (const pod of count.newFailed) {
    const match = matchingRule(job, pod);
    if (match?.action === 'FailJob')
      return {
        type: 'Failed',
        reason: 'PodFailurePolicy',
        message: `${match.detail} matching FailJob rule at index ${match.rule}`,
      };
  }

  return undefined;
}

/** How many pods should be active now. */
export function computeWantedActive(job: Job, count: Count): number {
  if (job.spec.suspend === true) return 0;

  const parallelism = job.spec.parallelism ?? 1;
  const { completions } = job.spec;
  if (completions === undefined) return count.succeeded > 0 ? count.active.length : parallelism;
  return Math.min(completions - count.succeeded - count.failedIndexes.size, parallelism);
}

/** The active pods to delete: those without an index of their own, and any beyond `wanted`. */
export function decideSurplus(job: Job, active: readonly Pod[], wanted: number): readonly Pod[] {
  if (!isIndexed(job) && active.length <= wanted) return [];

  // Keep the pods that got furthest, then the oldest.
  const progress = (pod: Pod): number =>
    [pod.spec.nodeName, pod.status?.phase === 'Running', isReady(pod)].filter(Boolean).length;
  const bestFirst = active.toSorted(
    (left, right) =>
      progress(right) - progress(left) ||
      ascending(left.metadata.creationTimestamp ?? '', right.metadata.creationTimestamp ?? ''),
  );

  const kept = new Set<number>();
  return bestFirst.filter((pod, at) => {
    const slot = isIndexed(job) ? indexOf(pod) : at;
    const isSurplus = kept.size >= wanted || kept.has(slot) || isOutOfRange(job, pod);
    if (!isSurplus) kept.add(slot);
    return isSurplus;
  });
}

/** The lowest indexes that have neither succeeded nor an active pod. */
export function firstIndexes(
  job: Job,
  count: Count,
  pods: readonly Pod[],
  wanted: number,
): readonly number[] {
  const busy = new Set(
    pods
      .filter(
        (pod) =>
          !isTerminal(pod) && (!isTerminating(pod) || job.spec.podReplacementPolicy === 'Failed'),
      )
      .map(indexOf),
  );
  const found: number[] = [];
  for (let index = 0; index < (job.spec.completions ?? 0) && found.length < wanted; index++) {
    if (!count.succeededIndexes.has(index) && !count.failedIndexes.has(index) && !busy.has(index))
      found.push(index);
  }

  return found;
}

/** `ended` are pods that succeeded or count as failed. Only failures since the last success matter. */
export function backoffLeftMs(ended: readonly Pod[], wallMs: number): number {
  const successes = ended.filter(({ status }) => status?.phase === 'Succeeded');
  const lastSuccess = Math.max(...successes.map(finishedMs));
  const failures = ended.map(finishedMs).filter((at) => at > lastSuccess);
  return Math.max(0, Math.max(...failures) + backoffMs(failures.length) - wallMs);
}

/** When the pod's last container exited, or else when it turned unready, was deleted, or was created. */
function finishedMs({ metadata, status }: Pod): number {
  const exits = (status?.containerStatuses ?? []).flatMap(
    ({ state }) => parseTime(state?.terminated?.finishedAt) ?? [],
  );
  if (exits.length > 0) return Math.max(...exits);

  const ready = findCondition(status?.conditions, 'Ready');
  if (ready?.status === 'False') return parseTime(ready.lastTransitionTime) ?? 0;

  const graceMs = (metadata.deletionGracePeriodSeconds ?? 0) * 1000;
  return (parseTime(metadata.deletionTimestamp ?? metadata.creationTimestamp) ?? 0) - graceMs;
}
