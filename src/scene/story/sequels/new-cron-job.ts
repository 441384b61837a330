// A new CronJob waits for its time. Then its controller creates a Job, and the Job's controller a
// pod.
import type { CronJob, Job } from '#api/generated/batch-v1.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import { minutesToNextRun } from '../../apps/cards.ts';
import { refOf } from '../../apps/catalog.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import { objectThing } from '../story.ts';
import { text } from '../teller.ts';
import { WorkloadSequel, type Workload } from './workload.ts';

/** The story waits for a first run that comes within so many minutes. */
const mostMinutes = 10;

export class NewCronJob extends WorkloadSequel {
  readonly title = text('title.cronjobs', { name: this.request.name });
  readonly beats = ['schedule', 'create', 'choose', 'run', 'report'];
  override readonly answerKey = 'record.printed';
  private cronJob: CronJob | undefined;

  protected judge(_event: TraceEvent, workload: Workload): void {
    this.cronJob = workload as CronJob;
  }

  override see(event: TraceEvent): void {
    super.see(event);
    const { teller, cronJob } = this;
    // By then kubectl has ended.
    if (cronJob === undefined || event.atMs < teller.root.atMs + 500 || !teller.once('schedule'))
      return;
    const { name, namespace } = this.request;
    const count = minutesToNextRun(teller.context.judgeAt(event).app, cronJob);
    const isPaused = cronJob.spec?.suspend === true || count === undefined;
    const params = {
      schedule: cronJob.spec?.schedule ?? '',
      count: count ?? 0,
      hours: Math.round((count ?? 0) / 60),
    };
    const key = params.count < 120 ? 'cron.next' : 'cron.later';
    teller.tell(event, 'schedule', isPaused ? 'cron.never' : key, params, [
      objectThing(refOf('CronJob', namespace, name)),
    ]);
    if (isPaused || params.count > mostMinutes)
      teller.finish(
        'cron-waits',
        {},
        this.offer(
          'run-now',
          {},
          `kubectl create job ${name.slice(0, 50)}-now --from=cronjob/${name}`,
        ),
      );
  }

  protected decided(event: TraceEvent, decision: Decision): void {
    if (decision.says === 'create' && this.teller.once('job'))
      this.control(event, 'create', 'cron.fires', { name: decision.name }, 'object', {
        kind: 'Job',
        name: decision.name,
      });
    if (decision.says === 'too-few' && this.teller.once('create.pods'))
      this.control(
        event,
        'create',
        'create.pods',
        { kind: 'Job', count: decision.count, wanted: decision.wanted },
        'pods',
      );
  }

  override changed(event: TraceEvent, change: ObjectChange): void {
    super.changed(event, change);
    if (change.parts.resource !== 'jobs' || !this.owned.takes(change)) return;
    const { status } = (change.after ?? {}) as Partial<Job>;
    if ((status?.failed ?? 0) > 0) this.teller.fail('job-failed');
    if (!isConditionTrue(status?.conditions, 'Complete')) return;
    this.teller.tell(event, 'report', 'report.job', { pod: this.pods.followedName }, [
      this.controllers,
      ...this.podThings,
    ]);
    this.teller.finish('cron');
  }
}
