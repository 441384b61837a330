// Jobs count completions, and CronJobs create Jobs on a schedule.
import { defineTexts } from '#actions/text.ts';
import { nextTime, parseSchedule } from '#api/batch/cron-schedule.ts';
import type { Job } from '#api/generated/batch-v1.ts';
import { isAction, versionsOf } from '../effects/effect.ts';
import { defineExplainer, lastOf, nameOf, offerKubectl } from '../explainer.ts';
import { stateStep } from '../states/states.ts';
import { kindTerms } from './kinds.ts';
import { reconciliationOf } from './replicas.ts';

const texts = defineTexts('explain.jobs', {
  progress: {
    en: 'The Job controller counts {{done}} of {{total}} completions, so the Job continues.',
    ko: '필요한 {{total}}개 중 {{done}}개만 완료돼서 잡이 계속 진행돼요.',
  },
  complete: {
    en: {
      one: 'Job {{name}} is complete: one pod succeeded.',
      other: 'Job {{name}} is complete: {{count}} pods succeeded.',
    },
    ko: '잡 {{name, 이}} 완료됐어요. 파드 {{count}}개가 성공했어요.',
  },
  aboutComplete: {
    en: '**Completed** pods stay until the Job is deleted, so you can read their logs.',
    ko: '**완료된** 파드는 잡을 삭제할 때까지 남아 있어서 로그를 볼 수 있어요.',
  },
  failed: {
    en: 'Job {{name}} has failed: `{{reason}}`.',
    ko: '잡 {{name, 이}} 실패했어요: `{{reason}}`.',
  },
  stopping: {
    en: 'The Job controller stops Job {{name}}: `{{message}}`.',
    ko: '잡 컨트롤러가 {{name}} 잡을 중단해요: `{{message}}`.',
  },
  gaveUp: {
    en: 'The Job controller gives up on {{name}} after {{count, failed pod|failed pods}}: `{{reason}}`.',
    ko: '파드 {{count}}개가 실패해서 잡 컨트롤러가 {{name}} 잡을 중단해요: `{{reason}}`.',
  },
  aboutFailed: {
    en: 'A Job retries until it reaches its **backoffLimit** or its deadline.',
    ko: '잡은 **backoffLimit**이나 기한에 도달할 때까지 재시도해요.',
  },
  retries: {
    en: 'A pod has failed. The Job controller creates a new one, {{name}}.',
    ko: '파드가 실패했어요. 잡 컨트롤러가 새 파드 {{name, 을}} 만들어요.',
  },
  aboutRetries: {
    en: 'The delay doubles after each failure. Its **backoffLimit** allows {{limit, retry|retries}}.',
    ko: '실패할 때마다 대기 시간이 두 배로 늘어요. **backoffLimit**에 따라 {{limit}}번까지 재시도해요.',
  },
  soon: {
    en: 'The next run of `{{schedule}}` is in {{seconds, second|seconds}}.',
    ko: '`{{schedule}}` 스케줄의 다음 실행은 {{seconds}}초 뒤예요.',
  },
  later: {
    en: 'The next run of `{{schedule}}` is in {{minutes, minute|minutes}}.',
    ko: '`{{schedule}}` 스케줄의 다음 실행은 {{minutes}}분 뒤예요.',
  },
  due: {
    en: 'A scheduled run is due, so the CronJob controller creates Job {{name}}.',
    ko: '예약된 실행 차례가 되어 크론잡 컨트롤러가 잡 {{name, 을}} 만들어요.',
  },
  didComplete: { en: 'Marked {{names, and}} complete', ko: '{{names, and}} 완료 처리' },
  didFail: { en: 'Marked {{names, and}} failed', ko: '{{names, and}} 실패 처리' },
});
const offers = defineTexts('offer.jobs', {
  runNow: { en: 'Run it now', ko: '지금 실행하기' },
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
  matches(effect) {
    const { before, after } = versionsOf(effect, 'Job');
    const done = after?.status?.succeeded ?? 0;
    return done > (before?.status?.succeeded ?? 0) && done < (after?.spec.completions ?? 0);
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
      sentence: texts.retries({ name: nameOf(effect.object) }),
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
    if (type === 'Failed')
      yield {
        ...step,
        sentence: (count > 1 && reason === 'BackoffLimitExceeded' ? texts.gaveUp : texts.failed)({
          name,
          reason,
          count,
        }),
        about: reason === 'PodFailurePolicy' ? undefined : texts.aboutFailed(),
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
    const { schedule = '', timeZone, suspend } = versionsOf(effect, 'CronJob').after?.spec ?? {};
    const step = {
      about: kindTerms.CronJob(),
      at: effect,
      closeUp: 'loop',
      arrows: [],
    } as const;

    if (suspend === true) {
      const state = stateStep(ref, effect, story);
      if (state !== undefined) yield { ...step, ...state };
      return;
    }

    const nowMs = story.at(effect).epochMs + effect.atMs;
    const parsed = parseSchedule(schedule);
    const dueMs = 'problem' in parsed ? undefined : nextTime(parsed, nowMs, timeZone);
    if (dueMs === undefined) return;

    const leftMs = dueMs - nowMs;
    if (leftMs < longestWaitMs)
      return yield {
        ...step,
        sentence: texts.soon({ schedule, seconds: Math.round(leftMs / 1000) }),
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
      sentence: texts.later({ schedule, minutes: Math.round(leftMs / 60_000) }),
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
      sentence: texts.due({ name: nameOf(effect.object) }),
      about: kindTerms.CronJob(),
      object: effect.workload,
      closeUp: 'loop',
    };
  },
});
