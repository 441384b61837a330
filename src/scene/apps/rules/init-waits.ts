// An init container has been running for minutes, so the application does not start.
import { isSidecar } from '#api/core/pod-resources.ts';
import { containersWhere, kubectl, type Rule } from '../problem.ts';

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
          field,
          params: { container: container.name },
          commands: [kubectl(`logs ${pod.name} -c ${container.name}`, pod)],
        };
  },
};
