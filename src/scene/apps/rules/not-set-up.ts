// The kubelet cannot mount a pod's volumes or make its network.
import { findCondition } from '#api/meta/conditions.ts';
import { describe, livePods, type Rule } from '../problem.ts';

export const notSetUp: Rule = {
  name: 'not-set-up',
  level: 'broken',
  lesson: 'volumes',
  isSymptom: true,
  *find(app) {
    for (const workload of app.workloads) {
      const pod = livePods(workload).find(
        ({ object }) =>
          findCondition(object.status?.conditions, 'PodReadyToStartContainers')?.status === 'False',
      );
      const warning =
        pod &&
        app.catalog
          .warningsOf(pod)
          .find(({ reason }) => /^Failed(Mount|AttachVolume|CreatePodSandBox)$/.test(reason));
      if (
        pod === undefined ||
        warning === undefined ||
        app.since(pod.object.metadata.creationTimestamp) < 40_000
      )
        continue;
      const field = [...workload.template, 'spec', 'volumes'];
      yield {
        about: workload,
        field: warning.reason.endsWith('SandBox') ? undefined : field,
        params: { message: warning.message },
        commands: [describe(pod)],
      };
    }
  },
};
