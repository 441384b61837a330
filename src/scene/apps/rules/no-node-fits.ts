// The scheduler finds no node for a pod, for a reason that has no rule of its own.
import { describe, unschedulable, type Rule } from '../problem.ts';

export const noNodeFits: Rule = {
  name: 'no-node-fits',
  level: 'broken',
  lesson: 'placement',
  isSymptom: true,
  *find(app) {
    for (const { workload, pod, message } of unschedulable(app))
      // A new claim is bound a moment after its pod was created.
      if (
        !message.includes('unbound immediate') ||
        app.since(pod.object.metadata.creationTimestamp) > 30_000
      )
        yield {
          about: workload,
          field: [...workload.template, 'spec'],
          params: { message },
          commands: [describe(pod)],
        };
  },
};
