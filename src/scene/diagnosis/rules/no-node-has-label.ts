// A pod's nodeSelector names a label that no node has.
import { defineTexts } from '#actions/text.ts';
import { matchesMap } from '#api/meta/labels.ts';
import { closeUpOfPod, describe, formatLabels, unschedulable, type Rule } from '../problem.ts';

const texts = defineTexts('problem.no-node-has-label', {
  title: {
    en: 'No node has the label that {{name}} needs',
    ko: '{{name}}에 필요한 레이블이 붙은 노드가 없어요',
  },
  usual: {
    en: 'The `nodeSelector` in `{{name}}` requires `{{selector}}`, but no node matches.',
    ko: '`{{name}}`의 파드에는 `{{selector}}` 레이블이 붙은 노드가 필요해요. 그런 노드가 없어요.',
  },
});

export const noNodeHasLabel: Rule = {
  name: 'no-node-has-label',
  level: 'broken',
  lesson: 'placement',
  *find(app) {
    if (!app.catalog.knows('Node')) return;
    const nodes = app.catalog.list('Node').map(({ object }) => object.metadata.labels);
    for (const { workload, pod } of nodes.length === 0 ? [] : unschedulable(app)) {
      const selector = pod.object.spec?.nodeSelector ?? {};
      if (nodes.some((labels) => matchesMap(selector, labels))) continue;
      yield {
        about: workload,
        title: texts.title({ name: workload.name }),
        sentence: texts.usual({ name: workload.name, selector: formatLabels(selector) }),
        field: [...workload.template, 'spec', 'nodeSelector'],
        why: closeUpOfPod('choice', pod),
        commands: [describe(pod), 'kubectl get nodes --show-labels'],
      };
    }
  },
};
