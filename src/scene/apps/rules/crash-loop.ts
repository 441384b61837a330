// A container ends again and again, with an error or because it has nothing more to do.
import type { ContainerStatus, Pod } from '#api/generated/core-v1.ts';
import type { Entry } from '../catalog.ts';
import { containersWhere, describe, kubectl, recentEnd, type Rule } from '../problem.ts';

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
      const context =
        (code === 0 && 'done') || (pod.object.status?.phase === 'Failed' && 'once') || '';
      yield {
        about: workload,
        field: [...field, container.command === undefined ? 'image' : 'command'],
        params: {
          context,
          container: container.name,
          code,
          count: status.restartCount + Number(status.state?.running === undefined),
        },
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
