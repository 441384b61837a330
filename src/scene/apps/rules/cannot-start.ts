// The kubelet or the runtime cannot create or start a container.
import type { ContainerStatus } from '#api/generated/core-v1.ts';
import { containersWhere, describe, recentEnd, type Rule } from '../problem.ts';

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
      const part =
        (message.startsWith('exec: ') && 'command') ||
        (message.includes('root') && 'securityContext') ||
        'name';
      yield {
        about: workload,
        field: [...field, part],
        params: { container: container.name, message },
        commands: [describe(pod)],
      };
    }
  },
};
