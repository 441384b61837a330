// The kubelet or the runtime cannot create or start a container.
import { defineTexts } from '#text/text.ts';
import type { ContainerStatus } from '#api/generated/core-v1.ts';
import {
  closeUpOfPod,
  setField,
  type RunningContainer,
  containersWhere,
  describe,
  recentEnd,
  type Rule,
} from '../../problem.ts';
import { explainSystemError } from '../../system-errors.ts';

const texts = defineTexts('problem.cannot-start', {
  title: '{{name}} can’t start',
  usual: 'Container `{{container}}` in `{{name}}` can’t start: `{{message}}`',
  mode: 'Container `{{container}}` runs a file from a volume, but the file isn’t executable. Set the volume’s `defaultMode` to `0755`.',
});

/** The `defaultMode` field of the ConfigMap or Secret volume that holds a non-executable file. */
function findModeField({ workload, container }: RunningContainer, message: string) {
  const path = /^exec: "([^"]+)": permission denied/.exec(message)?.[1];
  const mount = container.volumeMounts?.find(({ mountPath }) => path?.startsWith(mountPath));
  const volumes = workload.spec.volumes ?? [];
  const index = volumes.findIndex(({ name }) => name === mount?.name);
  const source = (['configMap', 'secret', 'projected'] as const).find(
    (key) => volumes[index]?.[key],
  );

  return source && [...workload.template, 'spec', 'volumes', index, source, 'defaultMode'];
}

function fieldBlamedBy(message: string): 'command' | 'volumeMounts' | 'securityContext' | 'name' {
  if (message.startsWith('create mountpoint ')) return 'volumeMounts';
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
    const isFailing = (status: ContainerStatus) =>
      status.state?.running === undefined && failureOf(status) !== undefined;

    for (const failed of containersWhere(app, isFailing)) {
      const { workload, pod, container, field, status } = failed;
      const message =
        failureOf(status)
          ?.message?.replace(/^.*(?=exec: |create mountpoint )/, '')
          .replace(/ \(pod: .*/, '') ?? '';
      const mode = findModeField(failed, message);
      const common = {
        about: workload,
        pod,
        commands: [describe(pod)],
        why: closeUpOfPod('start', pod),
      };

      if (mode !== undefined) {
        yield {
          ...common,
          title: texts.title({ name: workload.name }),
          sentence: texts.mode({ container: container.name }),
          evidence: { source: 'status', text: message },
          field: mode,
          repair: setField(workload, mode, 0o755),
        };
        continue;
      }

      const cause = message.startsWith('exec: ') && explainSystemError(app, failed, message);
      yield {
        ...common,
        title: texts.title({ name: workload.name }),
        sentence: texts.usual({ name: workload.name, container: container.name, message }),
        field: [...field, fieldBlamedBy(message)],
        ...(cause && { ...cause, evidence: { source: 'status', text: message } }),
      };
    }
  },
};
