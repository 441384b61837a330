// The scheduler finds no node for a pod, for a reason that has no rule of its own.
import { defineTexts } from '#actions/text.ts';
import { closeUpOfPod, describe, unschedulable, type Rule } from '../problem.ts';

const texts = defineTexts('problem.no-node-fits', {
  title: { en: '{{name}} can’t be scheduled', ko: '{{name, 을}} 스케줄링할 수 없어요' },
  usual: {
    en: 'A `{{name}}` pod is Pending. The scheduler reports: `{{message}}`',
    ko: '`{{name}}`의 파드가 Pending 상태예요. 스케줄러 메시지: `{{message}}`',
  },
});

export const noNodeFits: Rule = {
  name: 'no-node-fits',
  level: 'broken',
  lesson: 'placement',
  isSymptom: true,
  *find(app) {
    for (const { workload, pod, message } of unschedulable(app))
      // A new claim is bound a moment after its pod was created.
      if (
        !message.includes('unbound immediate') ||
        app.since(pod.object.metadata.creationTimestamp) > 30_000
      )
        yield {
          about: workload,
          title: texts.title({ name: workload.name }),
          sentence: texts.usual({ name: workload.name, message }),
          field: [...workload.template, 'spec'],
          why: closeUpOfPod('choice', pod),
          commands: [describe(pod)],
        };
  },
};
