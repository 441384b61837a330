// An init container has been running for minutes, so the application does not start.
import { defineTexts } from '#actions/text.ts';
import { isSidecar } from '#api/core/pod-resources.ts';
import { containersWhere, kubectl, type Rule } from '../problem.ts';

const texts = defineTexts('problem.init-waits', {
  title: { en: 'An init container does not end', ko: '초기화 컨테이너가 끝나지 않아요' },
  usual: {
    en: 'The init container `{{container}}` of `{{name}}` still runs. The application starts only after it has ended.',
    ko: '`{{name}}`의 `{{container}}` 초기화 컨테이너가 아직 실행 중이에요. 이것이 끝나야 애플리케이션이 시작돼요.',
  },
});

export const initWaits: Rule = {
  name: 'init-waits',
  level: 'warning',
  lesson: 'sidecar',
  isSymptom: true,
  *find(app) {
    for (const { workload, pod, container, field } of containersWhere(
      app,
      ({ state }, { object }) =>
        object.status?.phase === 'Pending' && app.since(state?.running?.startedAt) > 90_000,
    ))
      if (!isSidecar(container))
        yield {
          about: workload,
          title: texts.title(),
          sentence: texts.usual({ name: workload.name, container: container.name }),
          field,
          commands: [kubectl(`logs ${pod.name} -c ${container.name}`, pod)],
        };
  },
};
