// What an open row says about its kind of workload, in every layer: Jobs and their attempts, a
// CronJob's next run, a disruption budget, and the figure that an autoscaler goes by.
import { defineTexts } from '#text/text.ts';
import type { HorizontalPodAutoscaler } from '#api/generated/autoscaling-v2.ts';
import type { CronJob, Job } from '#api/generated/batch-v1.ts';
import { findCondition, isConditionTrue } from '#api/meta/conditions.ts';
import { formatTime } from '#lib/time.ts';
import { autoscalersOf, budgetsOf, nextRunOf, jobsOf } from '../../model/apps/cards.ts';
import { createdMs, type Application, type Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';
import { quote, type Fact } from './layer.ts';
import { nextImagesOf, type NextImages } from './next-images.ts';
import type { PodDisruptionBudget } from '#api/generated/policy-v1.ts';

const texts = defineTexts('map.open', {
  schedule: 'Schedule {{schedule}}',
  nextSeconds: 'next due in {{count}} s',
  nextMinutes: 'next due in {{count}} min',
  nextAt: 'next due at {{time}} UTC',
  suspended: 'suspended',
  job: 'Job {{time}}',
  completions: '{{done}} of {{wanted}} done',
  failures: { one: '1 failure, {{limit}} allowed', other: '{{count}} failures, {{limit}} allowed' },
  attempt: 'attempt {{number}}',
  range: 'Autoscaler, {{min}} to {{max}} pods',
  measured: '{{resource}} is at {{value}}, target {{target}}',
  noMetrics: 'no metrics',
  formula: '{{current}} × {{value}} ÷ {{target}} rounds up to {{count}}',
  wants: { one: 'wants 1 pod', other: 'wants {{count}} pods' },
  atMaximum: 'held at its maximum',
  stabilizing: 'waiting to scale down',
  budget: 'Disruption budget',
  evictions: {
    zero: 'allows no eviction now',
    one: 'allows 1 eviction now',
    other: 'allows {{count}} evictions now',
  },
});

export interface OpenRow {
  /** Each entry is one line across the row. */
  readonly summary: readonly (readonly Fact[])[];
  /** The label of each Job's line, by the Job's UID. */
  readonly jobs: Readonly<Record<string, readonly Fact[]>>;
  /** What the row's buttons need to know. */
  readonly containers: readonly { readonly name: string; readonly image: string }[];
  /** For the first container. */
  readonly nextImages?: NextImages;
  readonly port: number | undefined;
  readonly isAutoscaled: boolean;
  readonly isSuspended: boolean;
}

function nextRun(app: Application, cronJob: CronJob): readonly Fact[] {
  if (cronJob.spec?.suspend === true) return [{ text: texts.suspended(), tone: 'warn' }];

  const dueMs = nextRunOf(cronJob, app.nowMs);
  if (dueMs === undefined) return [];

  const leftMs = dueMs - app.nowMs;
  const time = formatTime(dueMs).slice(0, 16).replace('T', ' ');
  let text = texts.nextAt({ time });
  if (leftMs < 3_600_000) text = texts.nextMinutes({ count: Math.ceil(leftMs / 60_000) });
  if (leftMs <= 120_000) text = texts.nextSeconds({ count: Math.ceil(leftMs / 1000) });
  return [{ text, tone: 'warn' }];
}

function describeJob({ spec, status }: Job): readonly Fact[] {
  const { succeeded = 0, failed = 0, conditions } = status ?? {};
  if (isConditionTrue(conditions, 'Failed'))
    return [quote(`Failed: ${findCondition(conditions, 'Failed')?.reason}`, { tone: 'bad' })];

  // Without `completions`, each of the parallel pods runs to its end.
  const wanted = spec?.completions ?? spec?.parallelism ?? 1;
  const done = { text: texts.completions({ done: succeeded, wanted }) };
  if (isConditionTrue(conditions, 'Complete')) return [quote('Complete', { tone: 'good' }), done];
  if (failed === 0) return [done];

  const failures = texts.failures({ count: failed, limit: spec?.backoffLimit ?? 6 });
  return [done, { text: failures, tone: 'bad' }];
}

/** The Jobs of a CronJob are told apart by the time at which they were created. */
function labelJob(job: Entry<Job>, { uid }: Workload): readonly Fact[] {
  const time = formatTime(createdMs(job)).slice(11, 16);
  const title: readonly Fact[] =
    job.uid === uid ? [] : [{ text: texts.job({ time }), tone: 'title' }];

  return [...title, ...describeJob(job.object)];
}

/** Numbers a Job's pods if they are attempts at one task, by the id of each pod's record. */
export function attemptsOf(app: Application, workload: Workload): Map<string, readonly Fact[]> {
  const attempts = jobsOf(app, workload).flatMap(({ uid, object: { spec, status } }) => {
    const pods = workload.pods.filter(
      ({ object }) => object.metadata.ownerReferences?.[0]?.uid === uid,
    );
    const isOneTask = (spec?.completions ?? 1) === 1 && (spec?.parallelism ?? 1) === 1;
    // If an earlier pod was deleted, the place in this list is no longer the attempt's number.
    const areAllKept =
      pods.length >= (status?.failed ?? 0) + (status?.succeeded ?? 0) + (status?.active ?? 0);
    if (!isOneTask || !areAllKept || pods.length < 2) return [];

    return pods.map(({ id }, at) => [id, [{ text: texts.attempt({ number: at + 1 }) }]] as const);
  });

  return new Map(attempts);
}

/** Each metric's latest value and its target, as `kubectl get hpa` prints them. */
function measurementsOf({ spec, status }: HorizontalPodAutoscaler) {
  return (spec?.metrics ?? []).flatMap(({ resource }) => {
    const { current } =
      status?.currentMetrics?.find((each) => each.resource?.name === resource?.name)?.resource ??
      {};
    if (resource === undefined || current === undefined) return [];

    const name = resource.name === 'cpu' ? 'CPU' : resource.name;
    const { averageUtilization, averageValue = '' } = resource.target;
    return averageUtilization === undefined
      ? { resource: name, value: current.averageValue ?? '?', target: averageValue }
      : {
          resource: name,
          value: `${current.averageUtilization ?? '?'}%`,
          target: `${averageUtilization}%`,
        };
  });
}

/** The formula is shown only where it gives the autoscaler's own result. */
function decisionOf(scaler: HorizontalPodAutoscaler): Fact {
  const {
    currentReplicas: current = 0,
    desiredReplicas: count = 0,
    conditions,
  } = scaler.status ?? {};
  if (findCondition(conditions, 'ScalingLimited')?.reason === 'TooManyReplicas')
    return { text: texts.atMaximum(), tone: 'warn' };

  const [first] = measurementsOf(scaler);
  const [value = NaN, target = NaN] = [first?.value, first?.target].map((text) =>
    text?.endsWith('%') ? Number.parseInt(text) : NaN,
  );
  const computed = Math.ceil((current * value) / target);
  if (computed === count) return { text: texts.formula({ current, value, target, count }) };

  const isHeld = findCondition(conditions, 'AbleToScale')?.reason === 'ScaleDownStabilized';
  const canShrink = count > (scaler.spec?.minReplicas ?? 1);
  return { text: isHeld && canShrink ? texts.stabilizing() : texts.wants({ count }) };
}

function describeAutoscaler(scaler: HorizontalPodAutoscaler): readonly Fact[] {
  const { minReplicas: min = 1, maxReplicas: max = 1 } = scaler.spec ?? {};
  const title: Fact = { text: texts.range({ min, max }), tone: 'title' };
  const measured = measurementsOf(scaler).map((each) => ({ text: texts.measured(each) }));
  // Only a pod's own resources are listed, but an autoscaler can go by other metrics.
  const hasOthers = scaler.status?.currentMetrics?.some(({ type }) => type && type !== 'Resource');
  if (measured.length === 0 && !hasOthers)
    return [title, { text: texts.noMetrics(), tone: 'warn' }];

  return [title, ...measured, decisionOf(scaler)];
}

function describeBudget({ spec = {}, status }: PodDisruptionBudget): readonly Fact[] {
  const limits = (['minAvailable', 'maxUnavailable'] as const).filter((key) => key in spec);
  const count = status?.disruptionsAllowed ?? 0;

  return [
    { text: texts.budget(), tone: 'title' },
    ...limits.map((key) => quote(`${key}: ${spec[key]}`)),
    { text: texts.evictions({ count }), tone: count === 0 ? 'warn' : undefined },
  ];
}

export function describeOpenRow(app: Application, workload: Workload): OpenRow {
  const { containers } = workload.spec;
  const autoscalers = autoscalersOf(app, workload.ref);
  const summary = autoscalers.map(({ object }) => describeAutoscaler(object));
  summary.push(...budgetsOf(app, workload).map(({ object }) => describeBudget(object)));

  const cronJob = workload.kind === 'CronJob' ? (workload.object as CronJob) : undefined;
  if (cronJob !== undefined) {
    const schedule = texts.schedule({ schedule: cronJob.spec?.schedule ?? '' });
    summary.push([{ text: schedule, tone: 'title' }, ...nextRun(app, cronJob)]);
  }

  return {
    summary,
    jobs: Object.fromEntries(
      jobsOf(app, workload).map((job) => [job.uid, labelJob(job, workload)]),
    ),
    containers: containers.map(({ name, image = '' }) => ({ name, image })),
    nextImages: nextImagesOf(containers[0]?.image ?? ''),
    port: containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort,
    isAutoscaled: autoscalers.length > 0,
    isSuspended: cronJob?.spec?.suspend === true,
  };
}
