// A Job has given up. Of a CronJob only the latest Job counts.
import { defineTexts } from '#actions/text.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { describe, kubectl, type Rule } from '../problem.ts';

const texts = defineTexts('problem.job-failed', {
  title: { en: 'Job {{name}} failed', ko: '{{name}} 잡이 실패했어요' },
  usual: {
    en: 'Job `{{job}}` failed and won’t be retried: `{{message}}`',
    ko: '`{{job}}` 잡이 실패했고 더는 재시도하지 않아요: `{{message}}`',
  },
});

export const jobFailed: Rule = {
  name: 'job-failed',
  level: 'broken',
  lesson: 'jobs',
  isSymptom: true,
  *find(app) {
    for (const workload of app.workloads) {
      const jobs =
        workload.kind === 'Job'
          ? app.catalog.list('Job', workload.namespace).filter(({ ref }) => ref === workload.ref)
          : app.catalog.ownedBy(workload, 'Job');
      const job = jobs.findLast(({ object }) => (object.status?.active ?? 0) === 0);
      const failure = findCondition(job?.object.status?.conditions, 'Failed');
      if (job === undefined || failure?.status !== 'True') continue;
      yield {
        about: workload,
        title: texts.title({ name: workload.name }),
        sentence: texts.usual({ job: job.name, message: failure.message ?? '' }),
        commands: [kubectl(`logs job/${job.name}`, job), describe(job)],
      };
    }
  },
};
