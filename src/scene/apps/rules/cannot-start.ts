// The kubelet or the runtime cannot create or start a container.
import { defineTexts } from '#actions/text.ts';
import type { ContainerStatus } from '#api/generated/core-v1.ts';
import { containersWhere, describe, recentEnd, type Rule } from '../problem.ts';

const texts = defineTexts('problem.cannot-start', {
  title: { en: 'The container cannot start', ko: '컨테이너를 시작할 수 없어요' },
  usual: {
    en: 'The container `{{container}}` of `{{name}}` does not start: `{{message}}`',
    ko: '`{{name}}`의 `{{container}}` 컨테이너가 시작되지 않아요: `{{message}}`',
  },
});

function fieldBlamedBy(message: string): 'command' | 'securityContext' | 'name' {
  if (message.startsWith('exec: ')) return 'command';
  return message.includes('root') ? 'securityContext' : 'name';
}

export const cannotStart: Rule = {
  name: 'cannot-start',
  level: 'broken',
  lesson: 'configuration',
  isSymptom: true,
  *find(app) {
    const failureOf = (status: ContainerStatus) =>
      [status.state?.waiting, recentEnd(app, status)].find((state) =>
        /^(CreateContainer|RunContainer|Start)\w*Error$/.test(state?.reason ?? ''),
      );
    for (const { workload, pod, container, field, status } of containersWhere(
      app,
      (each) => failureOf(each) !== undefined,
    )) {
      const message =
        failureOf(status)
          ?.message?.replace(/^.*(?=exec: )/, '')
          .replace(/ \(pod: .*/, '') ?? '';
      yield {
        about: workload,
        title: texts.title(),
        sentence: texts.usual({ name: workload.name, container: container.name, message }),
        field: [...field, fieldBlamedBy(message)],
        commands: [describe(pod)],
      };
    }
  },
};
