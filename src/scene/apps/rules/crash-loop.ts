// A container ends again and again, with an error or because it has nothing more to do.
import { defineTexts } from '#actions/text.ts';
import type { ContainerStatus, Pod } from '#api/generated/core-v1.ts';
import type { Entry } from '../catalog.ts';
import { containersWhere, describe, kubectl, recentEnd, type Rule } from '../problem.ts';

const texts = defineTexts('problem.crash-loop', {
  title: { en: 'The container keeps ending', ko: '컨테이너가 자꾸 끝나요' },
  onceTitle: { en: 'The container failed', ko: '컨테이너가 실패했어요' },
  usual: {
    en: 'The container `{{container}}` of `{{name}}` has ended {{count}} times, last with exit code `{{code}}`. Its log may say why.',
    ko: '`{{name}}`의 `{{container}}` 컨테이너가 {{count}}번 끝났고, 마지막 종료 코드: `{{code}}`. 로그에서 이유를 찾아보세요.',
  },
  done: {
    en: 'The container `{{container}}` of `{{name}}` ends without an error, and the kubelet starts it again. It needs a program that keeps running, or a Job.',
    ko: '`{{name}}`의 `{{container}}` 컨테이너가 오류 없이 끝나고, kubelet이 다시 시작해요. 계속 실행되는 프로그램을 쓰거나 잡으로 만드세요.',
  },
  once: {
    en: 'The container `{{container}}` of `{{name}}` ended with exit code `{{code}}`. Its log may say why.',
    ko: '`{{name}}`의 `{{container}}` 컨테이너가 끝났고, 종료 코드: `{{code}}`. 로그에서 이유를 찾아보세요.',
  },
});

function textFor(exitCode: number, hasPodFailed: boolean) {
  if (exitCode === 0) return texts.done;
  return hasPodFailed ? texts.once : texts.usual;
}

export const crashLoop: Rule = {
  name: 'crash-loop',
  level: 'broken',
  lesson: 'debugging',
  isSymptom: true,
  *find(app) {
    const isLooping = (status: ContainerStatus, { object }: Entry<Pod>) => {
      const end = recentEnd(app, status);
      const isInit = object.status?.initContainerStatuses?.includes(status) === true;
      if (
        end === undefined ||
        (end.exitCode === 0 && (isInit || object.spec?.restartPolicy !== 'Always'))
      )
        return false;
      // A program may fail once while what it needs is still starting.
      return (
        object.status?.phase === 'Failed' ||
        status.restartCount >= (status.state?.running === undefined ? 1 : 3)
      );
    };
    for (const { workload, pod, container, field, status } of containersWhere(app, isLooping)) {
      const code = recentEnd(app, status)?.exitCode ?? 0;
      const hasFailed = pod.object.status?.phase === 'Failed';
      const count = status.restartCount + Number(status.state?.running === undefined);
      const params = { name: workload.name, container: container.name, code, count };
      yield {
        about: workload,
        field: [...field, container.command === undefined ? 'image' : 'command'],
        title: hasFailed && code !== 0 ? texts.onceTitle() : texts.title(),
        sentence: textFor(code, hasFailed)(params),
        commands: [
          kubectl(
            `logs ${pod.name} -c ${container.name}${status.state?.running === undefined ? '' : ' --previous'}`,
            pod,
          ),
          describe(pod),
        ],
      };
    }
  },
};
