// The Job controller: runs pods until enough of them have succeeded. Every pod carries a finalizer
// until it has been counted.
import { isTerminating } from '#api/core/pod-state.ts';
import type { Job, JobCondition } from '#api/generated/batch-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { matchesSelector, toSelector } from '#api/meta/labels.ts';
import { controllerOf } from '#api/meta/owners.ts';
import { parseTime } from '#lib/time.ts';
import { isNamespaceTerminating } from '#client/api-error.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { claimObjects, formerAndFutureOwners } from '../shared/adopt.ts';
import type { ControllerContext } from '../shared/context.ts';
import { Expectations } from '../shared/expectations.ts';
import { ownerFinder, ownerRef } from '../shared/objects.ts';
import { PodControl } from '../shared/pod-control.ts';
import {
  countEnded,
  countPods,
  decideOutcome,
  isFinished,
  isManagedElsewhere,
  isTracked,
  trackingFinalizer,
  withoutUnreplaced,
} from './decide.ts';
import { apiVersion, JobPods, named } from './job-pods.ts';
import { condition, JobTally } from './job-tally.ts';

export function startJobController(context: ControllerContext): void {
  const client = context.client('job-controller');
  const recorder = context.recorder('job-controller', client);
  const control = new PodControl(client, recorder);
  const jobs = context.informer(refs.jobs);
  const pods = context.informer(refs.pods);
  // Wait a second between syncs of one Job, to batch pod changes as upstream does.
  const queue = context.queue('job', { baseDelayMs: 1000, maxDelayMs: 60_000 });
  const expectations = new Expectations(() => context.nowMs());
  const batchMs = 1000;
  const jobPods = new JobPods(context, client, control, expectations, queue);
  const tally = new JobTally(context, client, recorder, jobPods);

  const ownerKey = ownerFinder('Job', jobs);
  const wouldAdopt = (job: Job | undefined, pod: Pod): boolean =>
    job !== undefined && matchesSelector(toSelector(job.spec.selector), pod.metadata.labels);
  const others = formerAndFutureOwners<Job, Pod>(jobs, ownerKey, wouldAdopt);
  jobs.onChange(({ type, object, old }) => {
    const key = keyOf(object);
    if (type === 'delete') {
      expectations.forget(key);
      jobPods.forget(key);
      for (const pod of pods.byIndex('owner', object.metadata.uid ?? ''))
        if (isTracked(pod)) queue.add(`orphan:${keyOf(pod)}`);
      return;
    }

    if (type === 'update' && old?.metadata.generation === object.metadata.generation)
      queue.addAfter(key, batchMs);
    else queue.add(key);
  });
  pods.onChange(({ type, object, old }) => {
    const key = ownerKey(object);
    const otherOwners = type === 'delete' ? [] : others(object, old);
    for (const other of otherOwners) queue.add(other);
    if (key === undefined) {
      const owner = controllerOf(object);
      if (
        type !== 'delete' &&
        isTracked(object) &&
        (owner === undefined
          ? !otherOwners.some((each) => wouldAdopt(jobs.get(each), object))
          : owner.kind === 'Job')
      )
        queue.add(`orphan:${keyOf(object)}`);
      return;
    }

    if (type === 'add' && !isTerminating(object)) expectations.created(key);
    if (type === 'delete' || (isTerminating(object) && (old === undefined || !isTerminating(old))))
      expectations.deleted(key, keyOf(object));

    const finished = object.status?.phase !== old?.status?.phase;
    if (type === 'add' || type === 'delete' || finished)
      queue.addAfter(key, type === 'update' ? batchMs : 1);
    else queue.addAfter(key, batchMs);
  });

  function* reconcile(key: string): Task<void> {
    yield* context.workOn(jobs.get(key)?.status?.active ?? 0);
    if (key.startsWith('orphan:')) return yield* releaseOrphan(key.slice('orphan:'.length));

    const job = jobs.get(key);
    if (job === undefined) {
      expectations.forget(key);
      return;
    }

    if (isManagedElsewhere(job)) return;
    if (isFinished(job)) {
      jobPods.forget(key);
      for (const pod of pods.byIndex('owner', job.metadata.uid ?? ''))
        yield* jobPods.removeFinalizer(pod);
      return;
    }

    const reference = ownerRef(job, apiVersion, 'Job');
    const mine = yield* claimObjects<Pod>({
      client,
      ref: refs.pods,
      informer: pods,
      owner: job,
      ownerRef: refs.jobs,
      reference,
      selector: toSelector(job.spec.selector),
      finalizer: trackingFinalizer,
    });
    // Such a pod would be counted again. The cache's update queues the Job.
    if (mine.some((pod) => jobPods.outdated.has(pod))) return;

    const needsSync = expectations.satisfied(key);
    let count = countPods(job, mine);
    jobPods.noteEnded(key, count);

    let startTime = job.status?.startTime;
    if (startTime === undefined && job.spec.suspend !== true) startTime = context.now();

    let ending = decideOutcome(
      startTime === undefined ? job : { ...job, status: { ...job.status, startTime } },
      count,
      context.wallMs(),
    );
    let conditions: readonly JobCondition[] = job.status?.conditions ?? [];
    let active = count.active.length;
    let { terminating, ready } = count;
    let failed: Error | undefined;
    if (ending !== undefined) {
      const errors = yield* jobPods.endAll(job, count.active);
      failed = errors[0];
      terminating += active - errors.length;
      active = errors.length;
      ready = 0;

      const type = ending.type === 'Complete' ? 'SuccessCriteriaMet' : 'FailureTarget';
      // Don't finish yet if pods still exist or aren't in the cache, because they would go
      // uncounted.
      if (active > 0 || !needsSync) ending = undefined;
      else {
        count = countEnded(count, mine, ending);
        if (findCondition(conditions, type) === undefined)
          conditions = [
            ...conditions,
            condition(context.now(), type, 'True', ending.reason, ending.message),
          ];
      }
    } else {
      const deadline = job.spec.activeDeadlineSeconds;
      if (deadline !== undefined && job.spec.suspend !== true)
        queue.addAfter(key, (parseTime(startTime) ?? 0) + deadline * 1000 - context.wallMs());
      if (needsSync && job.metadata.deletionTimestamp === undefined) {
        const managed = yield* jobPods.manage(key, job, mine, count);
        active += managed.created - managed.deleted;
        terminating += managed.deleted;
        // Unready pods are deleted first.
        ready = Math.min(ready, active);
        failed = managed.error;
      }

      count = withoutUnreplaced(job, count, mine);

      const suspended = findCondition(conditions, 'Suspended');
      if (job.spec.suspend === true && suspended?.status !== 'True') {
        conditions = replace(
          conditions,
          condition(context.now(), 'Suspended', 'True', 'JobSuspended', 'Job suspended'),
        );
        recorder.event(named(job), 'Normal', 'Suspended', 'Job suspended');
        startTime = undefined;
      } else if (job.spec.suspend !== true && suspended?.status === 'True') {
        conditions = replace(
          conditions,
          condition(context.now(), 'Suspended', 'False', 'JobResumed', 'Job resumed'),
        );
        recorder.event(named(job), 'Normal', 'Resumed', 'Job resumed');
        startTime = context.now();
      }
    }

    yield* tally.track(job, count, { conditions, startTime, active, ready, terminating }, ending);
    if (failed !== undefined && !isNamespaceTerminating(failed)) throw failed;
  }

  /** Removes the finalizer of a pod that its Job will never count. */
  function* releaseOrphan(key: string): Task<void> {
    const pod = pods.get(key);
    const owner = pod === undefined ? undefined : controllerOf(pod);
    if (
      pod === undefined ||
      !isTracked(pod) ||
      ownerKey(pod) !== undefined ||
      (owner !== undefined && owner.kind !== 'Job')
    )
      return;
    yield* jobPods.removeFinalizer(pod);
  }

  context.start({
    name: 'job',
    queue,
    workers: context.flags.number('concurrent-job-syncs', 5),
    watches: [jobs, pods],
    reconcile,
  });
}

function replace(conditions: readonly JobCondition[], next: JobCondition): readonly JobCondition[] {
  return [...conditions.filter(({ type }) => type !== next.type), next];
}
