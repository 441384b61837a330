// An autoscaler aims at a share of the requests, and a container has none.
import { autoscalersOf } from '../cards.ts';
import { describe, livePods, type Rule } from '../problem.ts';

export const autoscalerWithoutRequests: Rule = {
  name: 'autoscaler-without-requests',
  level: 'warning',
  lesson: 'more-pods',
  *find(app) {
    for (const workload of app.workloads)
      for (const autoscaler of autoscalersOf(app, workload))
        for (const { resource } of autoscaler.object.spec?.metrics ?? []) {
          if (resource?.target.type !== 'Utilization') continue;
          // A LimitRange or a limit gives the pod a request that its template lacks.
          const containers = livePods(workload)[0]?.object.spec?.containers ?? [];
          const at = containers.findIndex(
            ({ resources }) => resources?.requests?.[resource.name] === undefined,
          );
          if (at < 0) continue;
          yield {
            about: workload,
            field: [...workload.template, 'spec', 'containers', at, 'resources'],
            against: { object: autoscaler.ref, field: ['spec', 'metrics'] },
            params: { resource: resource.name, container: containers[at]?.name ?? '' },
            commands: [describe(autoscaler)],
          };
        }
  },
};
