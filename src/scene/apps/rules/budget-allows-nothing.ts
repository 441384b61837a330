// A disruption budget allows no eviction although all its pods are healthy, so a drain waits for
// ever.
import { isSystemNamespace } from '../application.ts';
import type { Rule } from '../problem.ts';

export const budgetAllowsNothing: Rule = {
  name: 'budget-allows-nothing',
  level: 'warning',
  lesson: 'upgrade',
  *find(app) {
    for (const budget of app.catalog.list('PodDisruptionBudget')) {
      const { expectedPods: count = 0, desiredHealthy = 0 } = budget.object.status ?? {};
      const field = [
        'spec',
        budget.object.spec?.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable',
      ];
      if (count > 0 && desiredHealthy >= count && !isSystemNamespace(budget.namespace))
        yield { about: budget, field, params: { count, desired: desiredHealthy } };
    }
  },
};
