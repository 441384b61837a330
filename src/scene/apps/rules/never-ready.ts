// A container runs, but its readiness probe keeps failing.
import { findProbeFailure } from '../probes.ts';
import { containersWhere, describe, type Rule } from '../problem.ts';

export const neverReady: Rule = {
  name: 'never-ready',
  level: 'broken',
  lesson: 'probes',
  isSymptom: true,
  *find(app) {
    for (const { workload, pod, container, field, status } of containersWhere(
      app,
      ({ ready, state }) => !ready && state?.running !== undefined,
    )) {
      const { initialDelaySeconds = 0, periodSeconds = 10 } = container.readinessProbe ?? {};
      const failure = findProbeFailure(app, pod, container, 'readiness');
      // A port that is still closed may open: programs take time to start.
      const patienceMs =
        1000 * (initialDelaySeconds + periodSeconds) +
        (failure?.params.context === 'silent' ? 45_000 : 5000);
      if (failure !== undefined && app.since(status.state?.running?.startedAt) > patienceMs)
        yield {
          about: workload,
          field: [...field, 'readinessProbe'],
          params: failure.params,
          commands: [describe(pod)],
        };
    }
  },
};
