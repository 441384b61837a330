// A kubelet has recently evicted pods of a workload.
import { defineTexts } from '#actions/text.ts';
import { describe, type Rule } from '../problem.ts';

const texts = defineTexts('problem.evicted', {
  title: { en: 'Pods were evicted', ko: '파드가 축출됐어요' },
  usual: {
    en: 'The kubelet on `{{node}}` evicted `{{name}}` pods: `{{message}}`',
    ko: '`{{node}}`의 kubelet이 `{{name}}`의 파드를 축출했어요: `{{message}}`',
  },
});

export const evicted: Rule = {
  name: 'evicted',
  level: 'warning',
  lesson: 'limits',
  *find(app) {
    for (const workload of app.workloads) {
      const evicted = workload.pods.filter(({ object }) => object.status?.reason === 'Evicted');
      const pod = evicted.find((each) =>
        app.catalog.warningsOf(each).some(({ atMs }) => app.nowMs - atMs < 600_000),
      );
      if (pod === undefined) continue;
      const message = pod.object.status?.message?.split('. ')[0]?.replace(/\.?\s*$/, '') ?? '';
      yield {
        about: workload,
        title: texts.title(),
        sentence: texts.usual({
          name: workload.name,
          node: pod.object.spec?.nodeName ?? '',
          message,
        }),
        commands: [describe(pod)],
      };
    }
  },
};
