// The API server refuses the pods that a controller creates: by Pod Security, a LimitRange or a
// webhook.
import { defineTexts } from '#actions/text.ts';
import { creationFailure, kubectl, type Rule } from '../problem.ts';

const texts = defineTexts('problem.pods-refused', {
  title: { en: '{{name}} can’t create pods', ko: '{{name}}의 파드가 거부돼요' },
  usual: {
    en: '{{kind}} `{{name}}` was created, but the API server rejects its pods: `{{message}}`',
    ko: '`{{name}}` {{kind, kind, 은}} 저장됐지만 파드가 거부돼요: `{{message}}`',
  },
});

export const podsRefused: Rule = {
  name: 'pods-refused',
  level: 'broken',
  lesson: 'admission',
  isSymptom: true,
  *find(app) {
    for (const workload of app.workloads) {
      const message = creationFailure(app, workload);
      const commands = [kubectl('get events --field-selector reason=FailedCreate', workload)];
      if (message !== undefined)
        yield {
          about: workload,
          title: texts.title({ name: workload.name }),
          sentence: texts.usual({ kind: workload.kind, name: workload.name, message }),
          field: [...workload.template, 'spec'],
          commands,
        };
    }
  },
};
