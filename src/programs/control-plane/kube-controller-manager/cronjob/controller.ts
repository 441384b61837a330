// The CronJob controller: creates a Job whenever the schedule is due.
import { formatTimeIn } from '#api/meta/time-zone.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import { ascending } from '#lib/order.ts';
import type { Job, CronJob } from '#api/generated/batch-v1.ts';
import type { ObjectReference } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { canonicalText } from '#lib/hash.ts';
import { controllerOf } from '#api/meta/owners.ts';
import { formatTime, parseTime, rfc1123 } from '#lib/time.ts';
import {
  isAlreadyExists,
  isNamespaceTerminating,
  isNotFound,
  isRequestError,
} from '#client/api-error.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ownerRef } from '../shared/objects.ts';
import { isFinished } from '../job/decide.ts';
import { nextTime, parseSchedule, type Schedule } from '#api/batch/cron-schedule.ts';

const scheduledAnnotation = 'batch.kubernetes.io/cronjob-scheduled-timestamp';
/** Wake slightly after the minute, so that the clock has definitely passed it. */
const slackMs = 100;

export function startCronJobController(context: ControllerContext): void {
  const client = context.client('cronjob-controller');
  const recorder = context.recorder('cronjob-controller', client);
  const cronJobs = context.informer(refs.cronJobs);
  const jobs = context.informer(refs.jobs);
  const queue = context.queue('cronjob');
  cronJobs.onChange(({ object }) => queue.add(keyOf(object)));
  jobs.onChange(({ object }) => {
    const owner = controllerOf(object);
    if (owner?.kind === 'CronJob') queue.add(`${object.metadata.namespace ?? ''}/${owner.name}`);
  });

  function* reconcile(key: string): Task<void> {
    let cron = cronJobs.get(key);
    if (cron === undefined) return;

    const mine = jobs.byIndex('owner', cron.metadata.uid ?? '');
    const deleted = yield* cleanUp(cron, mine);
    // A Job missing from status.active may mean that the cached CronJob is stale, so read it again.
    if (mine.some((job) => isMissingFromStatus(cron as CronJob, job)))
      cron = yield* client.get<CronJob>(
        refs.cronJobs,
        cron.metadata.namespace ?? '',
        cron.metadata.name,
      );

    let status = yield* noteJobs(cron, mine, deleted);
    const schedule = parseSchedule(cron.spec.schedule);
    if ('problem' in schedule) {
      recorder.event(
        named(cron),
        'Warning',
        'UnparseableSchedule',
        `unparseable schedule: ${cron.spec.schedule}`,
      );

      return yield* write(cron, status);
    }

    if (cron.spec.suspend === true || cron.metadata.deletionTimestamp !== undefined)
      return yield* write(cron, status);

    const nowMs = context.wallMs();
    const due = mostRecentDue(cron, schedule, nowMs);
    const next = nextTime(schedule, nowMs, cron.spec.timeZone);
    if (next !== undefined) queue.addAfter(key, next - nowMs + slackMs);
    else
      recorder.event(
        named(cron),
        'Warning',
        'InvalidSchedule',
        `invalid schedule: ${cron.spec.schedule} : time difference between two schedules is less than 1 second`,
      );
    if (due === undefined) return yield* write(cron, status);

    const deadline = cron.spec.startingDeadlineSeconds;
    if (deadline !== undefined && due + deadline * 1000 < nowMs) {
      recorder.event(
        named(cron),
        'Warning',
        'MissSchedule',
        `Missed scheduled time to start a job: ${rfc1123(formatTime(due))}`,
      );

      return yield* write(cron, status);
    }

    const active = status.active ?? [];
    if (cron.spec.concurrencyPolicy === 'Forbid' && active.length > 0) {
      recorder.event(
        named(cron),
        'Normal',
        'JobAlreadyActive',
        'Not starting job because prior execution is running and concurrency policy is Forbid',
      );

      return yield* write(cron, status);
    }

    if (cron.spec.concurrencyPolicy === 'Replace') {
      for (const { name = '' } of active) yield* deleteJob(cron, name);
      status = { ...status, active: [] };
    }

    let created: Job | undefined;
    try {
      created = yield* createJob(cron, due);
    } catch (error) {
      // Jobs that have ended must leave the status even so.
      if (isRequestError(error)) yield* write(cron, status);
      throw error;
    }

    if (created !== undefined)
      status = {
        ...status,
        active: [...(status.active ?? []), referenceTo(created)],
        lastScheduleTime: formatTime(due),
      };
    yield* write(cron, status);
  }

  function mostRecentDue(cron: CronJob, schedule: Schedule, nowMs: number): number | undefined {
    let fromMs =
      parseTime(cron.status?.lastScheduleTime) ??
      parseTime(cron.metadata.creationTimestamp) ??
      nowMs;
    const deadline = cron.spec.startingDeadlineSeconds;
    if (deadline !== undefined) fromMs = Math.max(fromMs, nowMs - deadline * 1000);

    let found: number | undefined;
    // Missed schedules aren't caught up. Only the latest one runs.
    for (
      let at = nextTime(schedule, fromMs, cron.spec.timeZone), steps = 0;
      at !== undefined && at <= nowMs;
      at = nextTime(schedule, at, cron.spec.timeZone), steps++
    ) {
      found = at;
      if (steps === 100)
        recorder.event(
          named(cron),
          'Warning',
          'TooManyMissedTimes',
          'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
        );
      if (steps > 100_000) break;
    }

    return found;
  }

  function* createJob(cron: CronJob, dueMs: number): Task<Job | undefined> {
    const namespace = cron.metadata.namespace ?? '';
    const { jobTemplate } = cron.spec;
    const name = `${cron.metadata.name}-${Math.floor(dueMs / 60_000)}`;
    const job: Job = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {
        name,
        namespace,
        ...(jobTemplate.metadata?.labels === undefined
          ? {}
          : { labels: jobTemplate.metadata.labels }),
        annotations: {
          ...jobTemplate.metadata?.annotations,
          [scheduledAnnotation]: formatTimeIn(cron.spec.timeZone, dueMs),
        },
        ownerReferences: [ownerRef(cron, 'batch/v1', 'CronJob')],
      },
      spec: jobTemplate.spec,
    };

    try {
      const created = yield* client.create(refs.jobs, namespace, job);
      recorder.event(named(cron), 'Normal', 'SuccessfulCreate', `Created job ${name}`);
      context.decided('cronjob', keyOf(cron), 'create', { says: 'create', kind: 'Job', name });
      return created;
    } catch (error) {
      if (isNamespaceTerminating(error)) return undefined;
      if (isAlreadyExists(error)) {
        const existing = yield* client.get<Job>(refs.jobs, namespace, name);
        return controllerOf(existing)?.uid === cron.metadata.uid &&
          cron.status?.active?.some(({ uid }) => uid === existing.metadata.uid) !== true
          ? existing
          : undefined;
      }

      recorder.event(
        named(cron),
        'Warning',
        'FailedCreate',
        `Error creating job: ${error instanceof Error ? error.message : String(error)}`,
      );
      throw error;
    }
  }

  /**
   * Removes finished and missing Jobs from status.active. An unexpected Job only causes an event.
   */
  function* noteJobs(
    cron: CronJob,
    mine: readonly Job[],
    deleted: readonly Job[],
  ): Task<NonNullable<CronJob['status']>> {
    let { active = [], lastSuccessfulTime } = cron.status ?? {};
    for (const job of mine) {
      if (isMissingFromStatus(cron, job))
        recorder.event(
          named(cron),
          'Warning',
          'UnexpectedJob',
          `Saw a job that the controller did not create or forgot: ${job.metadata.name}`,
        );
      if (!isFinished(job)) continue;

      // Only a completed Job has a completion time.
      const at = job.status?.completionTime;
      if (at !== undefined && (lastSuccessfulTime === undefined || at > lastSuccessfulTime))
        lastSuccessfulTime = at;
      if (!active.some(({ uid }) => uid === job.metadata.uid)) continue;
      active = active.filter(({ uid }) => uid !== job.metadata.uid);
      if (deleted.includes(job)) continue;
      recorder.event(
        named(cron),
        'Normal',
        'SawCompletedJob',
        `Saw completed job: ${job.metadata.name}, condition: ${at === undefined ? 'Failed' : 'Complete'}`,
      );
    }

    for (const { uid, name = '' } of active) {
      if (mine.some(({ metadata }) => metadata.uid === uid)) continue;
      try {
        // A Job that was just created may not be in the cache yet.
        yield* client.get(refs.jobs, cron.metadata.namespace ?? '', name);
      } catch (error) {
        if (!isNotFound(error)) throw error;
        recorder.event(named(cron), 'Normal', 'MissingJob', `Active job went missing: ${name}`);
        active = active.filter((reference) => reference.uid !== uid);
      }
    }

    return {
      ...(active.length === 0 ? {} : { active }),
      ...definedFields({ lastScheduleTime: cron.status?.lastScheduleTime, lastSuccessfulTime }),
    };
  }

  /** Deletes the finished Jobs beyond the history limits, and returns them. */
  function* cleanUp(cron: CronJob, mine: readonly Job[]): Task<readonly Job[]> {
    const surplus: Job[] = [];
    for (const [type, limit] of [
      ['Complete', cron.spec.successfulJobsHistoryLimit ?? 3],
      ['Failed', cron.spec.failedJobsHistoryLimit ?? 1],
    ] as const) {
      const finished = mine.filter(
        (job) =>
          isConditionTrue(job.status?.conditions, type) &&
          job.metadata.deletionTimestamp === undefined,
      );
      finished.sort((left, right) =>
        ascending(left.status?.startTime ?? '', right.status?.startTime ?? ''),
      );
      surplus.push(...finished.slice(0, Math.max(0, finished.length - limit)));
    }

    for (const { metadata } of surplus) yield* deleteJob(cron, metadata.name);
    return surplus;
  }

  function* deleteJob(cron: CronJob, name: string): Task<void> {
    try {
      yield* client.delete(refs.jobs, cron.metadata.namespace ?? '', name, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        propagationPolicy: 'Background',
      });
      recorder.event(named(cron), 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }

  function* write(cron: CronJob, status: NonNullable<CronJob['status']>): Task<void> {
    if (canonicalText(status) === canonicalText(cron.status ?? {})) return;
    yield* client.updateStatus(refs.cronJobs, cron.metadata.namespace ?? '', {
      ...named(cron),
      status,
    });
  }

  context.start({
    name: 'cronjob',
    queue,
    workers: context.flags.number('concurrent-cron-job-syncs', 5),
    watches: [cronJobs, jobs],
    reconcile,
  });
}

/** Whether an unfinished Job of this CronJob is missing from status.active. */
function isMissingFromStatus({ status }: CronJob, job: Job): boolean {
  return !isFinished(job) && status?.active?.some(({ uid }) => uid === job.metadata.uid) !== true;
}

function named(cron: CronJob): CronJob {
  return { ...cron, apiVersion: 'batch/v1', kind: 'CronJob' };
}

function referenceTo({ metadata }: Job): ObjectReference {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    name: metadata.name,
    ...definedFields({
      namespace: metadata.namespace,
      uid: metadata.uid,
      resourceVersion: metadata.resourceVersion,
    }),
  };
}
