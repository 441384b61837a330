// A disruption budget allows no eviction although all its pods are healthy, so a drain waits for
// ever.
import { defineTexts } from '#actions/text.ts';
import { isSystemNamespace } from '../../apps/application.ts';
import type { Rule } from '../problem.ts';

const texts = defineTexts('problem.budget-allows-nothing', {
  title: { en: 'A PodDisruptionBudget blocks node drains', ko: 'PDB가 노드 드레인을 막아요' },
  usual: {
    en: 'PodDisruptionBudget `{{name}}` requires {{desired}} of {{count}} pods to stay available. None can be evicted, so a drain never finishes.',
    ko: '`{{name}}` PDB에 따라 파드 {{count}}개 중 {{desired}}개를 유지해야 해요. 축출할 수 있는 파드가 없어서 드레인이 끝나지 않아요.',
  },
});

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
        yield {
          about: budget,
          title: texts.title(),
          sentence: texts.usual({ name: budget.name, count, desired: desiredHealthy }),
          field,
        };
    }
  },
};
