// A container ends again and again, with an error or because it has nothing more to do.
import { defineTexts } from '#actions/text.ts';
import type { ContainerStatus, Pod } from '#api/generated/core-v1.ts';
import type { Entry } from '../../apps/catalog.ts';
import { explainLog, findTellingLine, servicesNamedIn } from '../log-causes.ts';
import {
  closeUpOfPod,
  containersWhere,
  describe,
  kubectl,
  recentEnd,
  type Rule,
} from '../problem.ts';

const texts = defineTexts('problem.crash-loop', {
  title: { en: '{{name}} keeps crashing', ko: '{{name, 이}} 반복해서 종료돼요' },
  onceTitle: { en: '{{name}} has failed', ko: '{{name, 이}} 실패했어요' },
  usual: {
    en: 'Container `{{container}}` in `{{name}}` has exited {{count}} times, most recently with exit code `{{code}}`.',
    ko: '`{{name}}`의 `{{container}}` 컨테이너가 {{count}}번 종료됐어요. 마지막 종료 코드: `{{code}}`.',
  },
  done: {
    en: 'Container `{{container}}` in `{{name}}` exits successfully, so the kubelet restarts it. Use a command that keeps running in the foreground, or use a Job.',
    ko: '`{{name}}`의 `{{container}}` 컨테이너가 정상 종료되어 kubelet이 계속 재시작해요. 포그라운드에서 계속 실행되는 명령을 쓰거나 잡으로 만드세요.',
  },
  once: {
    en: 'Container `{{container}}` in `{{name}}` exited with code `{{code}}`.',
    ko: '`{{name}}`의 `{{container}}` 컨테이너가 종료됐어요. 종료 코드: `{{code}}`.',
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
        // The machine lost its power, and the program did nothing wrong.
        end.reason === 'Unknown' ||
        (end.exitCode === 0 && (isInit || object.spec?.restartPolicy !== 'Always'))
      )
        return false;
      // A program may fail once while what it needs is still starting.
      return (
        object.status?.phase === 'Failed' ||
        status.restartCount >= (status.state?.running === undefined ? 1 : 3)
      );
    };
    for (const failed of containersWhere(app, isLooping)) {
      const { workload, pod, container, field, status } = failed;
      const { exitCode: code = 0, finishedAt, message = '' } = recentEnd(app, status) ?? {};
      const logged = code === 0 ? [] : app.observed.factsOf(pod.uid, container.name)?.lastLines;
      const lines = logged ?? message.split('\n');
      const line = findTellingLine(lines);
      const known = explainLog(app, failed, lines.join('\n'));
      const hasFailed = pod.object.status?.phase === 'Failed';
      const count = status.restartCount + Number(status.state?.running === undefined);
      const params = { name: workload.name, container: container.name, code, count };
      yield {
        about: workload,
        field: [...field, container.command === undefined ? 'image' : 'command'],
        title:
          hasFailed && code !== 0
            ? texts.onceTitle({ name: workload.name })
            : texts.title({ name: workload.name }),
        sentence: known?.sentence ?? textFor(code, hasFailed)(params),
        evidence: line === undefined ? undefined : { source: 'log', text: line },
        repair: known?.repair,
        waitsFor: known === undefined ? servicesNamedIn(app, pod.namespace, line ?? '') : [],
        why: closeUpOfPod('life', pod, finishedAt),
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
