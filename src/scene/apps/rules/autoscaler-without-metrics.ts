// An autoscaler needs figures of CPU or memory, and nothing serves them.
import { describe, type Rule } from '../problem.ts';

export const autoscalerWithoutMetrics: Rule = {
  name: 'autoscaler-without-metrics',
  level: 'broken',
  lesson: 'more-pods',
  *find(app) {
    if (
      !app.catalog.knows('APIService') ||
      app.catalog.get('APIService', '', 'v1beta1.metrics.k8s.io') !== undefined
    )
      return;
    for (const autoscaler of app.catalog.list('HorizontalPodAutoscaler'))
      if (autoscaler.object.spec?.metrics?.some(({ type }) => type.endsWith('Resource')))
        yield {
          about: autoscaler,
          level: 'warning',
          install: 'metrics',
          commands: [describe(autoscaler), 'kubectl top nodes'],
        };
  },
};
