// The kubelet restarts a container because its liveness or startup probe fails.
import { findProbeFailure } from '../probes.ts';
import { containersWhere, describe, recentEnd, type Rule } from '../problem.ts';

export const probeKills: Rule = {
  name: 'probe-kills',
  level: 'broken',
  lesson: 'probes',
  isSymptom: true,
  *find(app) {
    for (const { workload, pod, container, field, status } of containersWhere(
      app,
      (each) => recentEnd(app, each) !== undefined,
    )) {
      const endMs = app.nowMs - app.since(recentEnd(app, status)?.finishedAt);
      for (const kind of ['startup', 'liveness'] as const) {
        const probe = container[`${kind}Probe`];
        const failure = probe && findProbeFailure(app, pod, container, kind);
        // A program that crashes by itself fails no probe, or only the last one.
        if (
          probe === undefined ||
          failure === undefined ||
          ![0, 137, 143].includes(recentEnd(app, status)?.exitCode ?? 0)
        )
          continue;
        if (
          failure.atMs <
          endMs - 1000 * ((pod.object.spec?.terminationGracePeriodSeconds ?? 30) + 60)
        )
          continue;
        yield {
          about: workload,
          field: [...field, `${kind}Probe`],
          params: { ...failure.params, kindOfProbe: kind },
          commands: [describe(pod)],
        };
        break;
      }
    }
  },
};
