// Jobs count completions, and CronJobs create Jobs on a schedule.
import { defineTexts } from '#text/text.ts';
import type { CronJob, Job } from '#api/generated/batch-v1.ts';
import { nextRunOf } from '../../../model/apps/cards.ts';
import { isAction, versionsOf } from '../../../judge/effects/effect.ts';
import { defineExplainer, lastOf, nameOf, offerKubectl } from '../explainer.ts';
import { stateStep } from '../states/states.ts';
import { kindTerms } from './kinds.ts';
import { reconciliationOf } from './replicas.ts';

const texts = defineTexts('explain.jobs', {
  progress: 'The Job controller counts {{done}} of {{total}} completions.',
  complete: 'Job {{name}} is complete: {{count, pod|pods}} succeeded.',
  aboutComplete: '**Completed** pods stay until the Job is deleted, so you can read their logs.',
  failed: 'Job {{name}} has failed: `{{reason}}`.',
  stopping: 'The Job controller stops Job {{name}}: `{{message}}`.',
  gaveUp:
    'The Job controller gives up on {{name}}, with {{count, failed pod|failed pods}}: `{{reason}}`.',
  aboutFailed: 'A Job retries until it reaches its **backoffLimit** or its deadline.',
  retries: 'The Job controller has counted a pod as failed, and creates a new one.',
  aboutRetries:
    "Failures in a row double the delay. The Job's **backoffLimit** allows {{limit, retry|retries}}.",
  soon: "The CronJob's next scheduled time is in {{seconds, second|seconds}}.",
  later: "The CronJob's next scheduled time is in {{minutes, minute|minutes}}.",
  due: 'The CronJob controller creates a Job for the scheduled run.',
  didComplete: 'Marked {{names, and}} complete',
  didFail: 'Marked {{names, and}} failed',
});
const offers = defineTexts('offer.jobs', {
  runNow: 'Run it now',
});

const longestWaitMs = 310_000;

const endOf = (job: Job | undefined) =>
  job?.status?.conditions?.find(
    ({ type, status }) => status === 'True' && ['Complete', 'Failed'].includes(type),
  );

const failureTargetOf = (job: Job | undefined) =>
  job?.status?.conditions?.find(({ type }) => type === 'FailureTarget');

export const jobProgress = defineExplainer({
  name: 'job-progress',
  on: ['write'],
  beat: 'completion',
  kind: 'minor',
  matches(effect) {
    const { before, after } = versionsOf(effect, 'Job');
    const done = after?.status?.succeeded ?? 0;
    const isPartway =
      done > (before?.status?.succeeded ?? 0) && done < (after?.spec.completions ?? 0);

    return isPartway && effect.actor === 'job-controller';
  },
  *explain(group) {
    const effect = lastOf(group);
    const { status, spec } = versionsOf(effect, 'Job').after ?? {};
    const sentence = texts.progress({
      done: status?.succeeded ?? 0,
      total: spec?.completions ?? 0,
    });
    yield {
      at: effect,
      sentence,
      about: kindTerms.Job(),
      closeUp: { name: 'change', focus: 'succeeded' },
    };
  },
});

export const jobRetry = defineExplainer({
  name: 'job-retry',
  on: ['write'],
  beat: 'restart',
  matches: (effect) => effect.actor === 'job-controller' && isAction(effect, 'create', 'Pod'),
  key: ({ workload = '' }) => workload,
  *explain([effect], story) {
    const { namespace = '', ownerReferences: [owner] = [] } = effect.data.object.metadata;
    const job = story.at(effect).get<Job>('Job', namespace, owner?.name ?? '');
    // With a limit per index, the Job as a whole has no backoffLimit.
    if (!job?.status?.failed || job.spec.backoffLimitPerIndex !== undefined) return;
    yield {
      ...reconciliationOf(effect, story).step,
      sentence: texts.retries(),
      about: texts.aboutRetries({ limit: job.spec.backoffLimit ?? 0 }),
    };
  },
});

/** A Job that must fail says so first. It only ends once its running pods have stopped. */
export const jobGivesUp = defineExplainer({
  name: 'job-gives-up',
  on: ['write'],
  beat: 'completion',
  matches(effect) {
    const { before, after } = versionsOf(effect, 'Job');
    return !failureTargetOf(before) && !!failureTargetOf(after) && !!after?.status?.terminating;
  },
  key: ({ workload = '' }) => workload,
  *explain([effect]) {
    const { message = '' } = failureTargetOf(versionsOf(effect, 'Job').after) ?? {};
    yield {
      at: effect,
      sentence: texts.stopping({ name: nameOf(effect.object), message }),
      closeUp: { name: 'change', focus: 'FailureTarget' },
    };
  },
});

export const jobEnd = defineExplainer({
  name: 'job-end',
  on: ['write'],
  beat: 'completion',
  matches(effect) {
    const { before, after } = versionsOf(effect, 'Job');
    return endOf(before) === undefined && endOf(after) !== undefined;
  },
  key: ({ workload = '' }) => workload,
  *explain([effect]) {
    const job = versionsOf(effect, 'Job').after;
    const name = nameOf(effect.object);
    const { type, reason = '' } = endOf(job) ?? {};
    const ttlMs = 1000 * ((job?.spec.ttlSecondsAfterFinished ?? 0) + 2);
    const step = {
      at: effect,
      closeUp: { name: 'change', focus: type },
      waitMs: ttlMs < longestWaitMs ? ttlMs : 0,
    } as const;
    const count = job?.status?.failed ?? 0;
    const isAtLimit = ['BackoffLimitExceeded', 'DeadlineExceeded'].includes(reason);
    const hasGivenUp = count > 1 && reason === 'BackoffLimitExceeded';
    if (type === 'Failed')
      yield {
        ...step,
        kind: hasGivenUp ? 'stop' : undefined,
        sentence: (hasGivenUp ? texts.gaveUp : texts.failed)({ name, reason, count }),
        about: isAtLimit ? texts.aboutFailed() : undefined,
      };
    else
      yield {
        ...step,
        sentence: texts.complete({ name, count: job?.status?.succeeded ?? 0 }),
        about: texts.aboutComplete(),
      };
  },
  summarize: (effect) => ({
    text:
      endOf(versionsOf(effect, 'Job').after)?.type === 'Failed' ? texts.didFail : texts.didComplete,
  }),
});

export const cronSchedule = defineExplainer({
  name: 'cron-schedule',
  on: ['write'],
  beat: 'controllers',
  matches: (effect) => effect.actor === 'user' && versionsOf(effect, 'CronJob').after !== undefined,
  *explain([effect], story) {
    const { object: ref = '' } = effect;
    const cronJob = effect.data.object as CronJob;
    const step = {
      about: kindTerms.CronJob(),
      at: effect,
      closeUp: 'loop',
      arrows: [],
    } as const;

    if (cronJob.spec?.suspend === true) {
      const state = stateStep(ref, effect, story);
      if (state !== undefined) yield { ...step, ...state };
      return;
    }

    const nowMs = story.at(effect).epochMs + effect.atMs;
    const dueMs = nextRunOf(cronJob, nowMs);
    if (dueMs === undefined) return;

    const leftMs = dueMs - nowMs;
    if (leftMs < longestWaitMs)
      return yield {
        ...step,
        sentence: texts.soon({ seconds: Math.round(leftMs / 1000) }),
        waitMs: leftMs + 2000,
      };

    const name = nameOf(ref);
    const next = offerKubectl(
      offers.runNow(),
      `create job ${name}-now --from=cronjob/${name}`,
      ref,
    );
    yield {
      ...step,
      sentence: texts.later({ minutes: Math.round(leftMs / 60_000) }),
      next,
    };
  },
});

export const cronRun = defineExplainer({
  name: 'cron-run',
  on: ['write'],
  beat: 'controllers',
  matches: (effect) => effect.actor === 'cronjob-controller' && isAction(effect, 'create', 'Job'),
  *explain([effect]) {
    yield {
      at: effect,
      sentence: texts.due(),
      about: kindTerms.CronJob(),
      object: effect.workload,
      closeUp: 'loop',
    };
  },
});
