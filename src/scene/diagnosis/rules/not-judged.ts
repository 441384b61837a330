// A step of a script passed only because Terrarium cannot know what its image holds.
import { defineTexts } from '#actions/text.ts';
import { isOwn } from '../../apps/application.ts';
import { containersWhere, type Rule } from '../problem.ts';

const texts = defineTexts('problem.not-judged', {
  title: {
    en: 'Part of a script in {{name}} wasn’t simulated',
    ko: '{{name}}의 스크립트 일부는 시뮬레이션하지 않았어요',
  },
  usual: {
    en: 'Container `{{container}}` needs `{{subject}}` from its real image. Terrarium assumed that this step succeeds.',
    ko: '`{{container}}` 컨테이너에는 실제 이미지의 `{{subject}}` 항목이 필요해요. 이 단계는 성공했다고 가정했어요.',
  },
});

export const notJudged: Rule = {
  name: 'not-judged',
  level: 'note',
  *find(app) {
    const stepOf = (uid: string, container: string) =>
      app.observed.factsOf(uid, container)?.assumedStep;
    for (const { workload, pod, container, field } of containersWhere(
      app,
      ({ name }, { uid }) => stepOf(uid, name) !== undefined,
    ))
      if (isOwn(workload))
        yield {
          about: workload,
          certainty: 'not-judged',
          field,
          title: texts.title({ name: workload.name }),
          sentence: texts.usual({
            container: container.name,
            subject: stepOf(pod.uid, container.name) ?? '',
          }),
          commands: [],
        };
  },
};
